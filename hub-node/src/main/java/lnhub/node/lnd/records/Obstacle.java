package lnhub.node.lnd.records;

/**
 * A reason why a channel, or the node, cannot be imported now.
 *
 * @param remedy what the operator does about it in lnd
 * @param amountSat of the operator's funds that it concerns
 * @param takes how long the remedy may take, in words
 */
public record Obstacle(String cause, String remedy, long amountSat, String takes) {
}
