/**
 * Derives the books from the history, the ledger, the wallet and the channels, in the background; reports, exports and
 * checks them. No channel waits for any of it.
 */
package lnhub.actors.books;
