/**
 * Decides which outputs on chain are taken together, at what fee, and with which UTXOs of the wallet. It is pure and
 * holds no keys: channels say what is theirs, and build, record and sign what is ordered here. ops/guide/sweeper.md
 * states the promise that it keeps.
 */
package lnhub.protocol.sweep;
