/** Sends the UTXOs of lnd's on-chain wallet to the hub's wallet, with nothing but lnd's root key and bitcoind. */
package lnhub.node.lnd.sweep;
