package lnhub.protocol.channel.closing;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;

/**
 * Shutdown (BOLT 2, "Closing Initiation"), from the first of the two messages to the last HTLC. Either side may send it
 * before channel_ready too.
 */
public final class ShuttingDown {

    /** Each is written to the journal. lnd before 0.18 names one for each connection, all others keep their first. */
    private static final int ADDRESSES_PER_CONNECTION = 3;

    private ShuttingDown() {
    }

    /** The operator wants to close. Its rate and limit are recorded; the limit may change until a fee is agreed. */
    public static Decision close(Live state, Command.Close close, Link link, Context context) {
        Funded funded = state.funded();
        Optional<String> undeliverable = close.deliveryScript().flatMap(funded::whyNotDeliveredTo);
        if (undeliverable.isPresent()) {
            return Decision.refused(link, undeliverable.get());
        }
        if (funded.localShutdown().isPresent()) {
            return close.highestPerKw().isEmpty() || close.highestPerKw().equals(funded.highestClosingPerKw())
                    ? Decision.none(link) : Decision.recorded(link, new Event.ShutdownDecided(
                            funded.localShutdown().orElseThrow(), close.highestPerKw(), funded.chosenClosingPerKw()));
        }
        if (funded.splices().unlocked().isPresent() || link.quiescence().isActive()) {
            return Decision.refused(link,
                    "the channel is being spliced; close it when the splice is locked, or with force");
        }
        if (!link.isUp()) {
            return Decision.refused(link, "the peer is not connected; close with force, or wait for it");
        }
        DecisionDraft draft = new DecisionDraft(link);
        Live decided = decide(state, close, draft);
        Optional<String> refusal = whyNotPaid(decided.funded(), link, context).or(() -> context.keys()
                .objection(new SignerRequest.ApproveDelivery(decided.funded().deliveryScript())));
        if (refusal.isPresent()) {
            return Decision.refused(link, refusal.get());
        }
        sayIfDue(decided, draft);
        return draft.decision();
    }

    /** Asked before our shutdown, which cannot be taken back. In a legacy close only the funder pays. */
    private static Optional<String> whyNotPaid(Funded funded, Link link, Context context) {
        boolean simple = SimpleClose.isNegotiated(link);
        int perKw = Math.min(funded.chosenClosingPerKw().orElse(context.feeratePerKw()),
                funded.highestClosingPerKw().orElse(Integer.MAX_VALUE));
        return simple || funded.params().funder() ? CloseBudget.of(funded, simple).whyNotPaid(perKw) : Optional.empty();
    }

    /** Recorded first: neither a lost connection nor a crash loses what the operator wants. */
    private static Live decide(Live state, Command.Close close, DecisionDraft draft) {
        Event event = new Event.ShutdownDecided(close.deliveryScript().orElse(state.funded().deliveryScript()),
                close.highestPerKw(), close.feeratePerKw());
        draft.event(event);
        draft.link(draft.link().shutdown(Link.ShutdownDue.SOON));
        return (Live) state.apply(event);
    }

    /** Over a new connection a shutdown is said again (BOLT 2, "Message Retransmission"), or for the first time. */
    public static void repeat(Funded funded, DecisionDraft draft) {
        if (hasNoHtlcsLeft(funded, draft.link())) {
            draft.effect(message(funded));
        } else if (funded.localShutdown().isPresent()) {
            draft.link(draft.link().shutdown(Link.ShutdownDue.SOON));
        }
    }

    public static void sayIfDue(Live state, DecisionDraft draft) {
        boolean due = switch (draft.link().shutdown()) {
            case NOT -> false;
            case SOON -> canBeTaken(state.funded().commitments(), draft.link());
            case LAST -> isSettled(state, draft);
        };
        // BOLT 2: no shutdown while a splice is not locked.
        if (due && state.funded().splices().unlocked().isEmpty()) {
            draft.link(draft.link().shutdown(Link.ShutdownDue.NOT));
            draft.effect(message(state.funded()));
        }
    }

    /**
     * Our signature for updates of either side goes first: Core Lightning takes no more of them when both have sent
     * their shutdown, and parts from us for one at every connection. New HTLCs of ours must be revoked for: inside lnd
     * a shutdown overtakes them, and it fails the link for an HTLC that comes after a shutdown.
     */
    private static boolean canBeTaken(Commitments commitments, Link link) {
        return link.proposed().isEmpty() && commitments.unsigned() == 0
                && commitments.unacked().stream().noneMatch(Update.Add.class::isInstance);
    }

    private static Effect.Send message(Funded funded) {
        return new Effect.Send(new Shutdown(funded.params().channelId(), funded.localShutdown().orElseThrow(),
                TlvStream.EMPTY));
    }

    static void check(Bytes script, ChannelParams params, Link link) {
        Violation.check(isAcceptable(script, params, link), "the shutdown script is not an accepted form");
        Violation.check(params.remote().upfrontShutdownScript().map(script::equals).orElse(true),
                "the shutdown script is not the upfront_shutdown_script");
    }

    /** The link once the peer has named an address that is not the recorded one. */
    static Link addressed(Link link) {
        Violation.check(link.closingFees().addresses() < ADDRESSES_PER_CONNECTION,
                "the shutdown script changes again and again");
        return link.with(link.closingFees().anew());
    }

    static Decision received(Live state, Link link, Shutdown message, Context context) {
        Funded funded = state.funded();
        ChannelParams params = funded.params();
        check(message.scriptPubkey(), params, link);
        Violation.check(link.received().stream().noneMatch(Update.Add.class::isInstance),
                "shutdown while update_add_htlc is not signed");
        DecisionDraft draft = new DecisionDraft(link);
        Live after = state;
        if (!funded.remoteShutdown().map(message.scriptPubkey()::equals).orElse(false)) {
            draft.link(addressed(link));
            Event event = new Event.ShutdownReceived(message.scriptPubkey());
            draft.event(event);
            after = (Live) state.apply(event);
        }
        return finish(answer(after, draft), draft, context);
    }

    /**
     * A peer that closes wants our shutdown too. Over a new connection as well: lnd before 0.18 does not repeat what it
     * has sent, and goes on with HTLCs until it has ours.
     *
     * @return the state after that
     */
    public static Live answer(Live state, DecisionDraft draft) {
        Funded funded = state.funded();
        return funded.remoteShutdown().isEmpty() || funded.localShutdown().isPresent() ? state
                : decide(state, new Command.Close(), draft);
    }

    /** Peers learn of new forms after the opening, and lnd sends old ones where its operator asks for them. */
    private static boolean isAcceptable(Bytes script, ChannelParams params, Link link) {
        boolean anySegwit = params.anySegwit() || link.features().filter(Command.PeerFeatures::anySegwit).isPresent();
        return ShutdownScript.isAcceptable(script, anySegwit) || ShutdownScript.isOfOldKind(script)
                || SimpleClose.isNegotiated(link) && ShutdownScript.isOpReturn(script);
    }

    /** The draft's decision, and the start of the fee negotiation when nothing is left to settle. */
    public static Decision finish(Live after, DecisionDraft draft, Context context) {
        sayIfDue(after, draft);
        if (!isFinished(after, draft)) {
            return draft.decision();
        }
        Decision before = draft.decision();
        return start(after, before, context);
    }

    public static Decision finish(Live after, DecisionDraft draft, Event first, List<Effect.Binding> binding,
            Context context) {
        sayIfDue(after, draft);
        Decision before = draft.decision(first, binding);
        return isFinished(after, draft) ? start(after, before, context) : before;
    }

    private static boolean isFinished(Live after, DecisionDraft draft) {
        return after.funded().localShutdown().isPresent() && after.funded().remoteShutdown().isPresent()
                && after.funded().splices().unlocked().isEmpty() && isSettled(after, draft);
    }

    private static boolean isSettled(Live after, DecisionDraft draft) {
        return draft.link().isUp() && after.funded().commitments().isQuiet() && !draft.link().hasProposals();
    }

    /**
     * Core Lightning negotiates as soon as there are no HTLCs, while a fee rate still lacks a signature: one of ours
     * that it cannot read any more, or, where our rate has crossed its shutdown, one that it never gives. Eclair does
     * not repeat the revocation that has taken the last HTLC away. What each side owns does not depend on that.
     */
    public static boolean hasNoHtlcsLeft(Funded funded, Link link) {
        return funded.maySignClose() && link.proposed().isEmpty();
    }

    public static Decision start(Live after, Decision before, Context context) {
        Link link = before.link();
        return before.and(Decision.recorded(link, new Event.NegotiationStarted())).and(SimpleClose.isNegotiated(link)
                ? new SimpleClose(new NegotiatingClose(after.funded())).proposeIfDue(link, context)
                : new LegacyClose(after.funded()).begin(link, context));
    }
}
