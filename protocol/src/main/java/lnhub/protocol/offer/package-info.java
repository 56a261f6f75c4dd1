/**
 * Offers, invoice requests and their invoices (BOLT 12): text, signatures and the readers' rules. Whatever is wrong
 * with one is a {@link lnhub.protocol.wire.MalformedMessage} that names the cause. Refunds are not here.
 */
package lnhub.protocol.offer;
