/**
 * Double-entry bookkeeping in millisatoshi: which entries follow from a channel's state and from a transaction.
 * Storing and summing them is elsewhere.
 */
package lnhub.protocol.books;
