package lnhub.protocol.channel.fsm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Acks;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Receipts;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.closing.SimpleClose;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.enforcement.Enforcement;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Establishment;
import lnhub.protocol.channel.opening.FundingSignature;
import lnhub.protocol.channel.splicing.SpliceWatch;
import lnhub.protocol.channel.splicing.Splicing;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.TxSignatures;
import lnhub.protocol.wire.UpdateMessage;

/** The one way into a channel: the state's handler, with the rules that hold in every state. */
public final class Channel {
    /** More outcomes than the usual channel has HTLCs. */
    private static final int MOST_ACKNOWLEDGED = 256;

    private Channel() {
    }

    /** What {@code command} leads to in {@code state}. Never throws for anything a peer can send. */
    public static Decision decide(ChannelState state, Command command, Link link, Context context) {
        Link following = link.following(command);
        try {
            Decision decision = Receipts.beforeAbandoning(state,
                    Splicing.after(state, command, handle(state, command, following, context), context), context);
            boolean takesOver = command instanceof Command.CaughtUp && link.chainHeight().isEmpty();
            return recordAcknowledgements(state, takesOver ? Barrier.atTakeover(state, decision) : decision, context);
        } catch (Violation violation) {
            return recordAcknowledgements(state, onViolation(state, command, following, context, violation), context);
        }
    }

    private static Decision handle(ChannelState state, Command command, Link link, Context context) {
        Optional<SpliceWatch> splice = SpliceWatch.of(state, context);
        return splice.isEmpty() ? StateHandler.of(state).decide(command, link, context)
                : splice.get().decide(command, link, seen -> StateHandler.of(seen).decide(command, link, context));
    }

    /** The signer's answer has completed a transaction that the last decision asked for. Nothing came in between. */
    public static Decision signed(ChannelState state, Unsigned.Transaction asked, Bytes signed, Link link,
            Context context) {
        return switch (asked) {
            case Unsigned.LocalCommitment ours -> UnilateralClose.signed(state, ours, signed, link);
            case Unsigned.AbandonedCommitment ours -> new ClosedHandler((Closed) state).restore(ours, signed, link);
            case Unsigned.MutualClose _ -> new SimpleClose((Live) state).signed(signed, link);
            case Unsigned.Splice _ -> new Splicing((Normal) state, context).signed(signed, link);
            case Unsigned.Sweep sweep -> Enforcement.signed((OnChain) state, sweep, signed, link, context);
        };
    }

    private static Decision onViolation(ChannelState state, Command command, Link before, Context context,
            Violation violation) {
        Link base = isReestablish(command) && !before.isUp() ? before.contradicted() : before;
        boolean counts = isRetransmitted(command) && violation.countsWhenRepeated();
        Link link = counts ? base.refusing(violation.getMessage(), context.steadyMs()) : base;
        boolean forEver = counts && link.isRefusedForEver();
        return switch (state) {
            case Unfunded unfunded -> Establishment.refuse(link, violation.getMessage());
            case Closed closed -> Decision.none(link);
            // Without its link it would take itself for restarted, and its funding for perhaps published.
            case AwaitingSignature unsigned when link.isUp() -> new FundingSignature(unsigned)
                    .abandon(link, violation.getMessage());
            // It only waits for the chain. The connection is the other channels' too.
            case Closing agreed when !violation.failsChannel() ->
                    Decision.of(link, Disconnection.warning(agreed, violation.getMessage()));
            // We may have lost data, and publish nothing; but the connection is the other channels' too.
            case Live live when forEver && !violation.failsChannel() && isReestablish(command) ->
                    Decision.then(Disconnection.disconnect(live, link),
                            Disconnection.error(live, violation.getMessage()));
            case Live live when violation.failsChannel() || forEver ->
                    UnilateralClose.fail(live, link, context, violation.getMessage());
            // Core Lightning asks for its close a second later, and never dials again.
            case Live open when (open instanceof Normal || open instanceof NegotiatingClose) && isReestablish(command)
                    && link.wasBehind() ->
                    Decision.then(Disconnection.disconnect(open, link),
                            Disconnection.warning(open, violation.getMessage()));
            case Live live -> Disconnection.hangUp(live, link, violation.getMessage());
        };
    }

    private static boolean isReestablish(Command command) {
        return command instanceof Command.FromPeer from && from.message() instanceof ChannelReestablish;
    }

    private static boolean isRetransmitted(Command command) {
        return command instanceof Command.FromPeer from && switch (from.message()) {
            case ChannelReestablish _, UpdateMessage _, CommitmentSigned _ -> true;
            case TxSignatures _, SpliceLocked _ -> true;
            case Shutdown _, ClosingSigned _, ClosingComplete _, ClosingSig _ -> true;
            default -> false;
        };
    }

    /**
     * Acknowledged debts ride along with the next event: repeating them until then is harmless. A preimage can be
     * acknowledged before it is a debt, since it travels at once: that acknowledgement waits for a later event.
     */
    private static Decision recordAcknowledgements(ChannelState state, Decision decision, Context context) {
        if (!(state instanceof Live live)) {
            return decision;
        }
        Debts debts = live.funded().debts();
        Acks acks = decision.link().acks();
        boolean revoked = acks.revokedStored() > debts.revoked().stored();
        if (decision instanceof Decision.Unrecorded && !arePilingUp(live, decision.link(), revoked, context)) {
            return decision;
        }
        List<Origin> paid = acks.paid().stream().filter(debts.upstream()::containsKey).toList();
        if (paid.isEmpty() && acks.stored().isEmpty() && !revoked) {
            return decision;
        }
        List<Event> events = new ArrayList<>(decision.events());
        if (!paid.isEmpty()) {
            events.add(new Event.UpstreamAcked(paid));
        }
        if (!acks.stored().isEmpty()) {
            events.add(new Event.HistoryAcked(acks.stored().stream().sorted().toList()));
        }
        if (revoked) {
            events.add(new Event.RevokedStored(acks.revokedStored()));
        }
        return new Decision.Recorded(decision.link().with(acks.recorded(paid)), events,
                List.copyOf(decision.effects()));
    }

    /**
     * Acknowledgements get a record of their own when no event follows, as with a peer that is slow or silent.
     * They count as HTLCs: more than its slots nobody has paid for, and where they fill its room no event would follow.
     */
    private static boolean arePilingUp(Live state, Link link, boolean revoked, Context context) {
        Debts debts = state.funded().debts();
        Set<Origin> paid = link.acks().paid();
        int slots = Math.min(MOST_ACKNOWLEDGED, state.funded().params().local().maxAcceptedHtlcs());
        int most = !paid.isEmpty() && context.room().isFull(state, link) ? 0 : slots;
        return revoked && debts.revoked().isLong()
                || paid.size() > most && paid.stream().filter(debts.upstream()::containsKey).count() > most;
    }
}
