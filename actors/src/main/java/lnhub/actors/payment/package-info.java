/**
 * Payments that this node makes, with route search and mission control: one event-sourced entity each, sharded by
 * payment hash. {@link lnhub.actors.payment.Payments} is the entry. Forwarding for others does not live here.
 */
package lnhub.actors.payment;
