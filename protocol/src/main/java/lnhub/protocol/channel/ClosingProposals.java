package lnhub.protocol.channel;

import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.wire.ClosingComplete;

/**
 * What is kept in memory of a close with option_simple_close. Nothing here is needed to recognise a version on chain.
 *
 * @param ours our last closing_complete on this connection, until its closing_sig comes
 * @param waitingSinceMs since when we wait for that, or else for the peer's first version; empty after a refusal
 * @param failures how many of our proposals in a row were refused or not answered
 * @param retryHeight below it we propose only when the operator asks
 * @param answered how many of the peer's proposals we have signed on this connection at {@code answeredHeight}
 * @param anySigned whether the peer has a signature of ours
 */
public record ClosingProposals(Optional<ClosingComplete> ours, OptionalLong waitingSinceMs, int failures,
        int retryHeight, int answered, int answeredHeight, boolean anySigned) {
    public static final ClosingProposals NONE =
            new ClosingProposals(Optional.empty(), OptionalLong.empty(), 0, 0, 0, 0, false);

    /** Eclair refuses a closing_complete within so many blocks of the last. */
    private static final int FIRST_PAUSE_BLOCKS = 3;
    private static final int MOST_DOUBLINGS = 5;

    /** A proposal ends with its connection (BOLT 2, "Message Retransmission"). */
    ClosingProposals connected() {
        return new ClosingProposals(Optional.empty(), OptionalLong.empty(), failures, retryHeight, 0, 0, anySigned);
    }

    public boolean awaitsAnswer() {
        return ours.isPresent() && waitingSinceMs.isPresent();
    }

    public boolean hasProposed() {
        return ours.isPresent() || failures > 0;
    }

    public long waitedMs(long steadyMs) {
        return steadyMs - waitingSinceMs.orElse(steadyMs);
    }

    public ClosingProposals waitingSince(long steadyMs) {
        return new ClosingProposals(ours, OptionalLong.of(steadyMs), failures, retryHeight, answered, answeredHeight,
                anySigned);
    }

    public ClosingProposals sent(ClosingComplete proposal, long steadyMs) {
        return new ClosingProposals(Optional.of(proposal), OptionalLong.of(steadyMs), failures, retryHeight, answered,
                answeredHeight, true);
    }

    public ClosingProposals accepted() {
        return new ClosingProposals(Optional.empty(), OptionalLong.empty(), 0, 0, answered, answeredHeight, anySigned);
    }

    /** The proposal is kept: the peer's warning may have been about something else, and its signature follow. */
    public ClosingProposals refused(int height) {
        return failed(height + (FIRST_PAUSE_BLOCKS << Math.min(failures, MOST_DOUBLINGS)));
    }

    /** The first time it may have been the connection, so the next one is tried at once. */
    public ClosingProposals unanswered(int height) {
        return failures == 0 ? failed(0) : refused(height);
    }

    private ClosingProposals failed(int retryHeight) {
        return new ClosingProposals(ours, OptionalLong.empty(), failures + 1, retryHeight, answered, answeredHeight,
                anySigned);
    }

    public int answeredAt(int height) {
        return height == answeredHeight ? answered : 0;
    }

    public ClosingProposals answering(int height) {
        return new ClosingProposals(ours, waitingSinceMs, failures, retryHeight, answeredAt(height) + 1, height, true);
    }
}
