/** The keys of the on-chain wallet: its public accounts, the scripts that it watches, and what signs for them. */
package lnhub.protocol.wallet;
