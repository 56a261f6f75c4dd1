package lnhub.protocol.channel.limits;

/**
 * How much HTLCs take of something that a channel has only so much of, such as its slots. The three are in one unit.
 *
 * @param used by all HTLCs, the one in question included
 * @param byPeer by those with the same peer at their other end; 0 if that one is alone, or peers are not told apart
 * @param free what is left, at least 0
 */
public record Usage(long used, long byPeer, long free) {
    public Usage {
        free = Math.max(0, free);
    }

    public long total() {
        return used + free;
    }
}
