/**
 * The API's queries and calls, by subject. Queries are answered from snapshots and tables that are there anyway, and
 * only what must change something wakes an entity. No rule of a channel, of gossip or of gRPC is here.
 */
package lnhub.actors.rpc;
