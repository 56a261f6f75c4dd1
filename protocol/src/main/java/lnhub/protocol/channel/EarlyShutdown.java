package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;

/**
 * LDK repeats its answer to our shutdown ahead of the HTLCs that it had signed before, and closes alone for a
 * closing_signed while it has them. So that answer counts only from the peer's next signature, or the second tick: to
 * take an HTLC behind a shutdown that is recorded would be to take one beside a close that may be signed.
 *
 * @param possible whether the answer may have been lost with an earlier connection
 * @param script of the answer that waits
 * @param ticked whether a tick has found it waiting
 */
public record EarlyShutdown(boolean possible, Optional<Bytes> script, boolean ticked) {
    static final EarlyShutdown NONE = new EarlyShutdown(false, Optional.empty(), false);

    /** At the start of a connection. */
    static Link expect(Funded funded, Link link) {
        boolean unanswered = funded.localShutdown().isPresent() && funded.remoteShutdown().isEmpty();
        return unanswered ? new EarlyShutdown(true, Optional.empty(), false).in(link) : link;
    }

    static Decision received(Live state, Link link, Shutdown message, Context context) {
        if (!link.isUp() || link.phase() == Link.Phase.UP || !link.closingFees().early().possible()) {
            return ShuttingDown.received(state, NONE.in(link), message, context);
        }
        ShuttingDown.check(message, state.funded().params(), link);
        return Decision.none(new EarlyShutdown(false, Optional.of(message.scriptPubkey()), false).in(link));
    }

    static boolean canBeTaken(Link link) {
        return link.isUp() && link.closingFees().early().script().isPresent()
                && link.received().stream().noneMatch(Update.Add.class::isInstance);
    }

    /** That decision, and then the answer that waits, unless an HTLC still lacks its signature. */
    static Decision takeAfter(Live state, Decision first, Context context) {
        Link link = first.link();
        if (!canBeTaken(link) || !(first.appliedTo(state) instanceof Live open)
                || !(open instanceof Normal || open instanceof AwaitingReady)) {
            return first;
        }
        Shutdown message = new Shutdown(open.funded().params().channelId(),
                link.closingFees().early().script().orElseThrow(), TlvStream.EMPTY);
        return first.and(ShuttingDown.received(open, NONE.in(link), message, context));
    }

    /** One tick may come right behind the answer, ahead of the HTLCs: two are a silence. */
    static Decision afterTick(Live state, Decision tick, Context context) {
        EarlyShutdown early = tick.link().closingFees().early();
        return early.script().isEmpty() || early.ticked() ? takeAfter(state, tick, context)
                : tick.and(Decision.none(new EarlyShutdown(false, early.script(), true).in(tick.link())));
    }

    /** A funder that proposes a fee has no HTLC to repeat. */
    static Decision takeBefore(Live state, Link link, Command next, Context context) {
        Decision taken = takeAfter(state, Decision.none(link), context);
        return taken.and(taken.appliedTo(state).decide(next, taken.link(), context));
    }

    private Link in(Link link) {
        return link.with(link.closingFees().with(this));
    }
}
