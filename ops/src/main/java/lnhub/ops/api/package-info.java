/** The gRPC server with its guards, and what all services share. The services are in {@code lnhub.ops.service}. */
package lnhub.ops.api;
