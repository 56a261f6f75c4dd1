package lnhub.protocol.channel.closing;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.ClosingProposals;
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
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingOutputs;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Shutdown;

/**
 * Each side proposes closing transactions whose fee it pays, and signs the other's (BOLT 2, "Closing Negotiation:
 * closing_complete and closing_sig"). The channel keeps the version that pays most; any of them may confirm.
 *
 * <p>We propose at once only if the operator asked for the close. BOLT 2 would have both sides propose, but then we
 * would often pay for a close that the peer wanted.
 *
 * @param state {@link NegotiatingClose} or {@link Closing}
 */
public record SimpleClose(Live state) {
    /** Each is a journal write, as each connection is. So many are signed for one connection and block. */
    private static final int MOST_ANSWERS = 10;
    private static final long ANSWER_WITHIN_MS = 60_000;
    /** How long we wait for the version of a peer that asked to close. A funder pays for a force close too. */
    private static final long FUNDER_WAITS_MS = 60_000;
    private static final long FUNDEE_WAITS_MS = 3_600_000;
    /** From here on a lock time is in seconds since the epoch. */
    private static final long LOCK_TIME_THRESHOLD = 500_000_000;
    /** Such a lock time counts by the median time of the last blocks (BIP 113), which is well behind the clock. */
    private static final long MEDIAN_TIME_LAG_SECONDS = 6 * 3_600;
    private static final int PER_KW_IN_PER_VBYTE = 250;
    private static final String OR_CHILD = ", or pay for it with a child (bumpforceclosefee)";

    /** It holds for one connection: a close may begin in one protocol and end in the other. */
    public static boolean isNegotiated(Link link) {
        return link.has(Features.SIMPLE_CLOSE);
    }

    // --- as closer ---

    /** Our first version, or one at the operator's rate where the close pays less than that. */
    public Decision proposeIfDue(Link link, Context context) {
        ClosingProposals proposals = link.closingProposals();
        if (!mayPropose(link) || context.blockHeight() < proposals.retryHeight()) {
            return Decision.none(link);
        }
        OptionalInt chosenPerKw = funded().chosenClosingPerKw();
        if (state instanceof Closing && chosenPerKw.isEmpty()) {
            return Decision.none(link);
        }
        if (state instanceof NegotiatingClose && isPeersTurn(proposals, context)) {
            return Decision.none(proposals.waitingSinceMs().isPresent() ? link
                    : link.with(proposals.waitingSince(context.steadyMs())));
        }
        int perKw = chosenPerKw.orElse(context.feeratePerKw());
        // A first version pays what relays. A close that exists is replaced only for the operator's own rate.
        long feeSat = Math.min(terms().mostSat(),
                terms().feeSat(state instanceof Closing ? perKw : Math.max(perKw, context.mempoolMinimum())));
        return feeSat >= leastSat(context) ? propose(feeSat, link, context) : Decision.none(link);
    }

    /** Who asks for a close pays for it, if it can. */
    private boolean isPeersTurn(ClosingProposals proposals, Context context) {
        long patienceMs = funded().params().funder() ? FUNDER_WAITS_MS : FUNDEE_WAITS_MS;
        return !isWantedByUs() && !proposals.hasProposed() && proposals.waitedMs(context.steadyMs()) < patienceMs
                && terms().balanceSat(false) >= terms().feeSat(context.feeratePerKw());
    }

    private boolean isWantedByUs() {
        return funded().localShutdownFirst().orElse(funded().params().funder())
                || funded().chosenClosingPerKw().isPresent();
    }

    /**
     * A replacement for a close that does not confirm. It is cheaper than a child, and leaves the next one cheap.
     *
     * @return empty if it cannot be had or is not worth its fee; a child may still be
     */
    Optional<Decision> replaceIfOverdue(CloseCpfp waiting, Link link, Context context) {
        OptionalInt perKw = waiting.overduePerKw(context);
        if (perKw.isEmpty() || !mayPropose(link) || link.closingProposals().failures() > 0) {
            return Optional.empty();
        }
        long feeSat = Math.max(terms().feeSat(perKw.getAsInt()), leastSat(context));
        boolean worthIt = isWantedByUs() || waiting.isWorthIt(feeSat, terms().balanceSat(true), link, context);
        return worthIt && feeSat <= terms().mostSat() ? Optional.of(propose(feeSat, link, context)) : Optional.empty();
    }

    /** The operator names a fee rate. It is recorded, so that it is proposed again if the connection breaks. */
    public Decision replace(Command.Close close, Link link, Context context) {
        Event.ShutdownDecided decided = new Event.ShutdownDecided(funded().deliveryScript(),
                close.highestPerKw().isPresent() ? close.highestPerKw() : funded().highestClosingPerKw(),
                close.feeratePerKw());
        SimpleClose raised = new SimpleClose((Live) state.apply(decided));
        long feeSat = terms().feeSat(close.feeratePerKw().orElseThrow());
        return close.deliveryScript().flatMap(funded()::whyNotDeliveredTo).or(() -> whyNotProposed(link))
                .or(() -> terms().budget().whyNotPaid(close.feeratePerKw().orElseThrow()))
                .or(() -> raised.whyNotPaid(feeSat, context))
                .map(why -> Decision.refused(link, why))
                .orElseGet(() -> Decision.recorded(link, decided).and(raised.propose(feeSat, link, context)));
    }

    private boolean mayPropose(Link link) {
        return whyNotProposed(link).isEmpty();
    }

    private Optional<String> whyNotProposed(Link link) {
        String orElse = state instanceof Closing ? OR_CHILD : ", or close with force";
        if (state.isLost()) {
            return Optional.of("the channel has lost data and signs no other close: wait for this one" + orElse);
        }
        if (!link.isUp()) {
            return Optional.of("the peer is not connected, and must sign a close at another fee rate: wait for it"
                    + orElse);
        }
        if (!isNegotiated(link)) {
            return Optional.of("the channel is being closed already, and without option_simple_close on this connection"
                    + " its fee rate cannot be changed: wait for the close" + orElse);
        }
        return link.closingProposals().awaitsAnswer()
                ? Optional.of("the peer has not answered our last closing_complete yet: ask again in a minute")
                : Optional.empty();
    }

    private Optional<String> whyNotPaid(long feeSat, Context context) {
        SimpleCloseTerms terms = terms();
        if (feeSat < leastSat(context)) {
            return Optional.of("a fee of " + feeSat + " sat is too low for the mempool to take this close"
                    + (state instanceof Closing ? " as a replacement" : "") + ": ask for at least "
                    + terms.satPerVbyte(leastSat(context)) + " sat per virtual byte");
        }
        if (feeSat > terms.affordableSat()) {
            return Optional.of("our balance in the channel can pay " + terms.affordableSat() + " sat, not a fee of "
                    + feeSat + " sat: ask for a lower rate, or leave the fee to the peer");
        }
        return feeSat <= terms.mostSat() ? Optional.empty()
                : Optional.of("the fee rate is above this close's max_fee_rate of "
                        + funded().highestClosingPerKw().orElseThrow() / PER_KW_IN_PER_VBYTE
                        + " sat per virtual byte: raise that too");
    }

    /** The least fee with which a mempool takes a version of ours. */
    private long leastSat(Context context) {
        long relayingSat = terms().feeSat(context.mempoolMinimum());
        return state instanceof Closing agreed ? Math.max(relayingSat, terms().replacingSat(agreed)) : relayingSat;
    }

    private Decision propose(long feeSat, Link link, Context context) {
        Unsigned.ToPeer unsigned = terms().proposal(feeSat, terms().mostSat(), context);
        ClosingComplete proposal = (ClosingComplete) unsigned.blank();
        return Decision.recorded(link.with(link.closingProposals().sent(proposal, context.steadyMs())),
                new Event.ClosingSignedSent(proposal.feeSat()), new Effect.SignBinding(unsigned));
    }

    /** The field is not checked: lnd answers closee_output_only in that of closer_and_closee_outputs. */
    public Decision received(ClosingSig message, Link link, Context context) {
        ClosingComplete proposal = link.closingProposals().ours()
                .filter(ours -> ours.answer(message.tlvs()).equals(message))
                .orElseThrow(() -> Violation.warn("closing_sig does not match our last closing_complete"));
        List<Signature> signatures = Arrays.stream(ClosingOutputs.values())
                .flatMap(outputs -> outputs.signatureIn(message.tlvs()).stream()).toList();
        Violation.check(signatures.size() == 1, "closing_sig must have one signature");
        for (ClosingOutputs outputs : ClosingOutputs.values()) {
            ClosingTransaction closing = terms().transaction(proposal, outputs, true);
            if (outputs.signatureIn(proposal.tlvs()).isPresent() && isSigned(closing, signatures.getFirst())) {
                return Decision.of(link.with(link.closingProposals().accepted()),
                        new Effect.Sign(new Unsigned.MutualClose(closing, signatures.getFirst())));
            }
        }
        throw Violation.warn("invalid signature of the closing transaction");
    }

    /** A warning is how a peer refuses a closing_complete. */
    public Decision warned(String text, Link link, Context context) {
        if (!link.isUp() || !link.closingProposals().awaitsAnswer()) {
            return Decision.none(link);
        }
        ClosingProposals refused = link.closingProposals().refused(context.blockHeight());
        return Decision.of(link.with(refused), new Effect.Answer(new Effect.Outcome.Refused("the peer has refused our"
                + " closing transaction (" + text + "): it is proposed again from block " + refused.retryHeight()
                + " on, or when you ask again")));
    }

    /** No other closing_complete may follow one that is not answered: BOLT 2 has us reconnect. */
    public Decision tick(Link link, Context context) {
        ClosingProposals proposals = link.closingProposals();
        if (!link.isUp() || !proposals.awaitsAnswer() || proposals.waitedMs(context.steadyMs()) < ANSWER_WITHIN_MS) {
            return proposeIfDue(link, context);
        }
        // Eclair stays in a legacy negotiation that it has begun, and waits for the funder's closing_signed.
        if (state instanceof NegotiatingClose && link.closingFees().sentSat() < 0
                && new LegacyClose(funded()).begin(link.with(proposals.waitingSince(context.steadyMs())), context)
                        instanceof Decision.Recorded legacy) {
            return legacy;
        }
        Decision hungUp = Disconnection.hangUp(state, link.with(proposals.unanswered(context.blockHeight())),
                "no closing_sig within a minute");
        return Decision.then(hungUp,
                new Effect.Answer(new Effect.Outcome.Refused("the peer has not answered our closing"
                + " transaction: it is proposed again over a new connection")));
    }

    // --- as closee ---

    /** The peer's shutdown on a new connection has its latest script. */
    public Decision received(Shutdown message, Link link, Context context) {
        if (funded().remoteShutdown().orElseThrow().equals(message.scriptPubkey())) {
            return proposeIfDue(link, context);
        }
        ShuttingDown.check(message.scriptPubkey(), funded().params(), link);
        Decision changed = Decision.recorded(ShuttingDown.addressed(link),
                new Event.ShutdownReceived(message.scriptPubkey()));
        return changed.and(new SimpleClose((Live) changed.appliedTo(state)).proposeIfDue(changed.link(), context));
    }

    /**
     * Any fee and lock time are signed, as they cost us nothing. But a version that no mempool takes now is not kept:
     * it would stand in the way of one that confirms.
     */
    public Decision received(ClosingComplete proposal, Link link, Context context) {
        Violation.check(!state.isLost(), "we have lost data, and sign no other close");
        if (link.closingProposals().answeredAt(context.blockHeight()) >= MOST_ANSWERS) {
            return Decision.of(link, Disconnection.warning(state, "too many closing_complete: wait for a block"));
        }
        Violation.check(proposal.feeSat() <= terms().balanceSat(false),
                "closing fee of " + proposal.feeSat() + " sat is more than the closer has");
        Violation.check(proposal.closeeScript().equals(funded().deliveryScript()),
                "closee_scriptpubkey is not the script of our shutdown");
        ShuttingDown.check(proposal.closerScript(), funded().params(), link);
        ClosingOutputs outputs = terms().selected(proposal);
        Signature theirs = outputs.signatureIn(proposal.tlvs())
                .orElseThrow(() -> Violation.warn("closing_complete has no signature for the outputs that we need"));
        ClosingTransaction closing = terms().transaction(proposal, outputs, false);
        Violation.check(isSigned(closing, theirs), "invalid signature of the closing transaction");

        DecisionDraft draft = new DecisionDraft(link.with(link.closingProposals().answering(context.blockHeight())));
        if (!funded().remoteShutdown().orElseThrow().equals(proposal.closerScript())) {
            draft.event(new Event.ShutdownReceived(proposal.closerScript()));
        }
        draft.bind(new Event.ClosingSignedSent(proposal.feeSat()), new Effect.SignBinding(new Unsigned.ToPeer(
                proposal.answer(ClosingOutputs.tlvs(Map.of(outputs, Unsigned.BLANK))),
                new SignerRequest.SignClosing(closing))));
        boolean relays = closing.isRelayable() && closing.pays(context.mempoolMinimum())
                && isFinal(proposal.lockTime(), context);
        if (relays) {
            draft.effect(new Effect.Sign(new Unsigned.MutualClose(closing, theirs)));
        }
        return draft.decision();
    }

    private static boolean isFinal(long lockTime, Context context) {
        return lockTime < LOCK_TIME_THRESHOLD ? lockTime <= context.blockHeight()
                : lockTime < context.nowMs() / 1000 - MEDIAN_TIME_LAG_SECONDS;
    }

    // --- either ---

    private boolean isSigned(ClosingTransaction closing, Signature theirs) {
        return Secp256k1.verify(closing.sighash(), theirs, funded().funding().remoteKey());
    }

    /** A close has both signatures, by either protocol. */
    public Decision signed(Bytes transaction, Link link) {
        Event agreed = new Event.ClosingAgreed(transaction);
        Bytes best = ((Closing) state.apply(agreed)).transaction();
        return Decision.recorded(link, agreed, new Effect.PublishTx(transaction), Live.watch(funded()),
                new Effect.Answer(new Effect.Outcome.ClosePublished(ChainTransaction.parse(best).txid())));
    }

    private Funded funded() {
        return state.funded();
    }

    private SimpleCloseTerms terms() {
        return new SimpleCloseTerms(funded());
    }
}
