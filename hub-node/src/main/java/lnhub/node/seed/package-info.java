/** The seed at rest: its file, its encryption, and where the passphrase comes from. Key derivation is in protocol. */
package lnhub.node.seed;
