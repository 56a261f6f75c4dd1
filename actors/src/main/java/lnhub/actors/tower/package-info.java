/**
 * The client of lnd's watchtowers. Channels hand revoked states to a queue; one thread of each process moves them into
 * the database, and another signs and sends them. No channel waits for either.
 */
package lnhub.actors.tower;
