/**
 * Invoices that others pay: one event-sourced entity each, sharded by payment hash. {@link
 * lnhub.actors.invoice.Invoices} is the entry.
 */
package lnhub.actors.invoice;
