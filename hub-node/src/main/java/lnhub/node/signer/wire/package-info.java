/** What the signer and its callers agree on: the messages, the gRPC methods and mutual TLS. */
package lnhub.node.signer.wire;
