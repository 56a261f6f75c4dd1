/** The RPCs that open channels, and the channel acceptor. */
package lnhub.ops.service.funding;
