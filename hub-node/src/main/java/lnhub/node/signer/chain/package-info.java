/** The signer's view of the chain, from its own bitcoind, and the penalties that it publishes there. */
package lnhub.node.signer.chain;
