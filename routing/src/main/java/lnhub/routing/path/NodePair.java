package lnhub.routing.path;

import lnhub.protocol.crypto.PublicKey;

/** All channels that lead from one node to another. Which of them carries an HTLC is the first node's choice. */
public record NodePair(PublicKey from, PublicKey to) implements Comparable<NodePair> {
    /** A payee chooses the ids of his hints, and so their hash codes: by this a HashMap stays fast. */
    @Override
    public int compareTo(NodePair other) {
        int first = from.compareTo(other.from);
        return first != 0 ? first : to.compareTo(other.to);
    }
}
