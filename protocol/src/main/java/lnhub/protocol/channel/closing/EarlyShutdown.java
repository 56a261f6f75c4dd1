package lnhub.protocol.channel.closing;

import java.util.Optional;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.ClosingFees;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;

/**
 * LDK repeats its answer to our shutdown ahead of the HTLCs that it had signed before, and closes alone for a
 * closing_signed while it has them. So that answer counts only from the peer's next signature, or the second tick: to
 * take an HTLC behind a shutdown that is recorded would be to take one beside a close that may be signed.
 */
public final class EarlyShutdown {
    private EarlyShutdown() {
    }

    /** At the start of a connection. */
    public static Link expect(Funded funded, Link link) {
        boolean unanswered = funded.localShutdown().isPresent() && funded.remoteShutdown().isEmpty();
        return unanswered ? new ClosingFees.Early(true, Optional.empty(), false).in(link) : link;
    }

    public static Decision received(Live state, Link link, Shutdown message, Context context) {
        Violation.check(!link.quiescence().isActive(), "shutdown while the channel is quiescent");
        if (!link.isUp() || link.phase() == Link.Phase.UP || !link.closingFees().early().possible()) {
            return ShuttingDown.received(state, ClosingFees.Early.NONE.in(link), message, context);
        }
        ShuttingDown.check(message.scriptPubkey(), state.funded().params(), link);
        return Decision.none(new ClosingFees.Early(false, Optional.of(message.scriptPubkey()), false).in(link));
    }

    public static boolean canBeTaken(Link link) {
        return link.isUp() && link.closingFees().early().script().isPresent()
                && link.received().stream().noneMatch(Update.Add.class::isInstance);
    }

    /** That decision, and then the answer that waits, unless an HTLC still lacks its signature. */
    public static Decision takeAfter(Live state, Decision first, Context context) {
        Link link = first.link();
        if (!canBeTaken(link) || !(first.appliedTo(state) instanceof Live open)
                || !(open instanceof Normal || open instanceof AwaitingReady)) {
            return first;
        }
        Shutdown message = new Shutdown(open.funded().params().channelId(),
                link.closingFees().early().script().orElseThrow(), TlvStream.EMPTY);
        return first.and(ShuttingDown.received(open, ClosingFees.Early.NONE.in(link), message, context));
    }

    /** One tick may come right behind the answer, ahead of the HTLCs: two are a silence. */
    public static Decision afterTick(Live state, Decision tick, Context context) {
        ClosingFees.Early early = tick.link().closingFees().early();
        return early.script().isEmpty() || early.ticked() ? takeAfter(state, tick, context)
                : tick.and(Decision.none(new ClosingFees.Early(false, early.script(), true).in(tick.link())));
    }
}
