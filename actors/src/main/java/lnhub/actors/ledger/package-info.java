/**
 * The lists of payments and invoices in the database, which number them for the API.
 */
package lnhub.actors.ledger;
