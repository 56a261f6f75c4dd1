package lnhub.actors.api;

/**
 * Of this process, since it started.
 *
 * @param journalBytes of the events, without what a database adds
 * @param clusterMessages sent to other processes
 */
public record Counters(long journalTransactions, long journalEvents, long journalBytes, long clusterMessages) {
}
