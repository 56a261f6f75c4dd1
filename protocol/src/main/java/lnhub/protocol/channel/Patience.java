package lnhub.protocol.channel;

import java.util.Optional;

/**
 * With what goes wrong between us and the peer. It outlives a connection: what a new one has not mended is tried again
 * less and less often, since the connection is the other channels' too.
 *
 * @param refusal how what the peer repeats was last refused, until updates are accepted
 * @param answer that the peer owes us, once that was noticed
 * @param lowerFee until when no lower fee rate is proposed again: the peer may have objected to the last one
 * @param splices how many of the peer's splice proposals were accepted in the latest block that had any
 */
public record Patience(Optional<Refusal> refusal, Optional<Awaited> answer, Optional<Awaited> lowerFee,
        BlockCount splices) {
    static final Patience NEW = new Patience(Optional.empty(), Optional.empty(), Optional.empty(),
            new BlockCount(0, 0));
    public static final String PEERS_ERROR = "the peer sent an error: ";
    private static final long DAY_MS = 24 * 3_600_000L;

    /**
     * @param times in a row for this reason
     * @param sinceMs when it was the first time, by {@link Context#steadyMs}: a clock that jumps must publish nothing
     * @param recent whether no connection has begun since then
     */
    public record Refusal(String reason, int times, long sinceMs, boolean recent) {
    }

    /**
     * @param commitment the number of the peer's commitment that it has not gone beyond since
     * @param sinceMs when it was noticed, or asked for over a new connection
     * @param patienceMs how long it is waited for until the next one
     */
    public record Awaited(long commitment, long sinceMs, long patienceMs) {
        /** Instead of a commitment: the peer has answered, and is left alone for so long. */
        private static final long ANSWERED = -1;
        /** lnd, LDK and Eclair wait for one minute or two. */
        private static final long PATIENCE_MS = 120_000;
        private static final long MOST_PATIENCE_MS = 3_600_000;
        /** LDK closes alone when a close is not agreed within 96 s, others sign at once or never. */
        private static final long FEE_PATIENCE_MS = 20_000;

        public Awaited(long commitment, long nowMs) {
            this(commitment, nowMs, PATIENCE_MS);
        }

        public Awaited from(long nowMs) {
            return commitment == ANSWERED ? this : new Awaited(commitment, nowMs, patienceMs);
        }

        public Awaited longer(long nowMs) {
            return new Awaited(commitment, nowMs, Math.min(2 * patienceMs, MOST_PATIENCE_MS));
        }

        /** Whether a new connection was tried already. */
        public boolean isRepeated() {
            return patienceMs > PATIENCE_MS;
        }

        /** For a peer that is to sign a fee rate before a close. */
        public boolean isLateForFee(long nowMs) {
            return waitedMs(nowMs) >= FEE_PATIENCE_MS;
        }

        public boolean isOver(long nowMs) {
            return waitedMs(nowMs) >= patienceMs;
        }

        /** A time to come is of a clock that was ahead: it is not waited for. */
        private long waitedMs(long nowMs) {
            return Math.abs(nowMs - sinceMs);
        }
    }

    /** How often something has happened at one block height. */
    public record BlockCount(int height, int count) {
    }

    public int splicesAcceptedAt(int height) {
        return splices.height() == height ? splices.count() : 0;
    }

    public Patience acceptingSplice(int height) {
        return new Patience(refusal, answer, lowerFee, new BlockCount(height, splicesAcceptedAt(height) + 1));
    }

    Patience refusing(String reason, long steadyMs) {
        Refusal next = refusal.filter(last -> last.reason.equals(reason))
                .map(last -> new Refusal(reason, last.times + 1, last.sinceMs, last.recent))
                .orElse(new Refusal(reason, 1, steadyMs, true));
        return new Patience(Optional.of(next), answer, lowerFee, splices);
    }

    public boolean hasLastedADay(long steadyMs) {
        return refusal.filter(last -> steadyMs - last.sinceMs >= DAY_MS).isPresent();
    }

    Patience overANewConnection() {
        return new Patience(refusal.map(last -> new Refusal(last.reason, last.times, last.sinceMs, false)), answer,
                lowerFee, splices);
    }

    public Patience accepting() {
        return new Patience(Optional.empty(), answer, lowerFee, splices);
    }

    Patience awaiting(Optional<Awaited> next) {
        return new Patience(refusal, next, lowerFee, splices);
    }

    /** An error was the peer's answer to what we have said of a channel that ends. */
    public Patience rebuffed(long nowMs) {
        return isRebuffed(nowMs) ? this : awaiting(Optional.of(longer(rebuff(), nowMs)));
    }

    /**
     * Whether to say nothing more of the channel for now: Core Lightning ends the connection for each word of one that
     * it has closed. Where we do not see that on chain, it is asked less and less often.
     */
    public boolean isRebuffed(long nowMs) {
        return rebuff().filter(last -> !last.isOver(nowMs)).isPresent();
    }

    public Optional<Awaited> rebuff() {
        return answer.filter(last -> last.commitment == Awaited.ANSWERED);
    }

    /** Until it is signed, a lower fee rate may be what ends the connection. */
    Patience loweringFee(long nowMs) {
        return new Patience(refusal, answer, Optional.of(longer(lowerFee, nowMs)), splices);
    }

    Patience withoutObjection() {
        return new Patience(refusal, answer, Optional.empty(), splices);
    }

    public boolean mayLowerFee(long nowMs) {
        return lowerFee.filter(last -> !last.isOver(nowMs)).isEmpty();
    }

    private static Awaited longer(Optional<Awaited> last, long nowMs) {
        return last.map(before -> before.longer(nowMs)).orElse(new Awaited(Awaited.ANSWERED, nowMs));
    }
}
