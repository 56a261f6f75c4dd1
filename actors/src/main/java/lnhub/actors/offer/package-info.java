/**
 * BOLT 12 in the node: fetches invoices for the offers of others, and answers requests for its own. Nothing is stored
 * until a payment is made or arrives, so any process can do any step.
 */
package lnhub.actors.offer;
