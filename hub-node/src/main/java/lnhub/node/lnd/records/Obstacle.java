package lnhub.node.lnd.records;

/**
 * A reason why a channel, or the node, cannot be imported now.
 *
 * @param remedy what the operator does about it in lnd
 */
public record Obstacle(String cause, String remedy) {
}
