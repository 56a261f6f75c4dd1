/**
 * The lists of payments and invoices in the database, and the answers to the API that are read from them.
 */
package lnhub.actors.ledger;
