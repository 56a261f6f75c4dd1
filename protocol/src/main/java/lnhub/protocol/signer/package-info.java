/**
 * The holder of the node key. The keys of channels and of the wallet are not here, nor is where the key comes from.
 */
package lnhub.protocol.signer;
