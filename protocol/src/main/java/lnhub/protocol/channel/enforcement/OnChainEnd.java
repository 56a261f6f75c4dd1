package lnhub.protocol.channel.enforcement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.OfferedOutcomes;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** When nothing is left to do for a channel on chain, and what it has earned by then. */
final class OnChainEnd {
    /** Blocks after its expiry for which a forward's outcome is waited for: with lost data there may never be one. */
    private static final int LONGEST_WAIT = 2_016;
    /** But so many after an outage, however long that was: the other channel has all its blocks to search. */
    private static final int SHORTEST_WAIT = 36;
    /** An invoice may take a minute to answer, and the next block may come at once. */
    static final int PAYEES_WAIT = 6;

    /** No HTLC may have more time left when it is forwarded: so long after ours expires, the one upstream has too. */
    private static final int LONGEST_EXPIRY = 2_016;

    private OnChainEnd() {
    }

    /**
     * Every output that matters is spent and buried, or worth nothing to us, and every origin knows its outcome. A
     * forgotten HTLC may have had as long until its expiry as it is waited for afterwards.
     */
    static boolean isReached(OnChain state, ChainClaims claims, Set<OutPoint> worthless, int height, Context context) {
        int depth = context.policy().buriedDepth();
        ChainFacts.Spend spend = state.facts().spend().orElseThrow();
        return ChainFacts.isBuried(spend.height(), height, depth) && !state.awaitsCloseOfSplice()
                && (spend.revoked().isPresent() || !(spend.kind() instanceof FundingSpend.Revoked))
                && OfferedOutcomes.open(state).isEmpty() && !mayBeUnheard(state, claims, context)
                && !awaitsForward(state, height, context)
                && claims.all().stream().map(Claim::outPoint).allMatch(output -> worthless.contains(output)
                        || isBuried(state.facts().taken().get(output), depth, height))
                // The peer can spend these only by a second stage, which we punish. It could outwait any time limit.
                && claims.unexplained().stream()
                        .allMatch(output -> isBuried(state.facts().taken().get(output), depth, height))
                && (height >= spend.height() + 2 * LONGEST_WAIT || claims.forgottenHtlcs().stream()
                        .allMatch(output -> isBuried(state.facts().taken().get(output), depth, height)))
                && claims.htlcs().values().stream().allMatch(htlc -> htlc.offeredByUs()
                        || worthless.contains(htlc.outPoint()) || isOver(htlc, state, height, context));
    }

    /** Also one without an output: if the next peer is paid for it, only this channel can tell the books the loss. */
    private static boolean awaitsForward(OnChain state, int height, Context context) {
        return state.funded().commitments().received().htlcs().stream().anyMatch(htlc -> htlc.isUndecided()
                && htlc.assignment().orElse(null) instanceof Assignment.ToChannel
                && isPatient(htlc.cltvExpiry(), height, context));
    }

    private static boolean isPatient(long cltvExpiry, int height, Context context) {
        return height < cltvExpiry + LONGEST_WAIT || context.blocksWaited(0) < SHORTEST_WAIT;
    }

    /** An HTLC of the peer's that we cannot claim, or have claimed. */
    private static boolean isOver(ChainClaims.HtlcOutput output, OnChain state, int height, Context context) {
        if (awaitsOutcome(output, state, context) && isPatient(output.htlc().cltvExpiry(), height, context)) {
            return false;
        }
        int depth = context.policy().buriedDepth();
        ChainFacts.Taken taken = state.facts().taken().get(output.outPoint());
        boolean hopeless = preimage(output, state).isEmpty() && state.funded().commitments().received()
                .get(output.htlc().id()).filter(htlc -> !htlc.isRefused()).flatMap(Htlc.Received::settlement)
                .isPresent();
        // BOLT 5: once it has expired, it is considered irrevocably resolved. He may have named any height for that:
        // it is waited for only where somebody here was promised that time.
        long overAt = Math.min(output.htlc().cltvExpiry() + depth, isHeld(output, state, context) ? Long.MAX_VALUE
                : state.facts().spend().orElseThrow().height() + 2 * LONGEST_WAIT);
        return hopeless || isBuried(taken, depth, height)
                || overAt <= height && preimage(output, state).isEmpty();
    }

    /**
     * However long ago it has expired, a preimage claims it until the peer takes it back: after an outage the channel
     * that carries it on may be about to find one. And that channel must hear of it when he does. An invoice
     * may have been paid by it just before: that has some blocks' time to say so again.
     */
    private static boolean awaitsOutcome(ChainClaims.HtlcOutput output, OnChain state, Context context) {
        return state.funded().commitments().received().get(output.htlc().id())
                .filter(Htlc.Received::isUndecided)
                .flatMap(Htlc.Received::assignment)
                .filter(to -> to instanceof Assignment.ToChannel || context.blocksWaited(0) < PAYEES_WAIT)
                .isPresent();
    }

    /** Whether the operator may still settle it, for a hold invoice, or a program that decides what is forwarded. */
    private static boolean isHeld(ChainClaims.HtlcOutput output, OnChain state, Context context) {
        return state.funded().commitments().received().get(output.htlc().id()).filter(Htlc.Received::isUndecided)
                .filter(htlc -> htlc.assignment().isPresent() || context.relay().mayHoldAgain()).isPresent();
    }

    private static Optional<Bytes32> preimage(ChainClaims.HtlcOutput output, OnChain state) {
        return state.funded().commitments().received().get(output.htlc().id()).flatMap(Htlc.Received::preimage);
    }

    /**
     * Forwards that the peer has taken back on chain, since it was not there to have them failed. The channels that
     * carry them on must know that nobody pays for a preimage any more: else they leave them to whoever shows one.
     * Also where one has come too late to win the race here.
     */
    static List<Effect.TellExpiring> takenBack(OnChain state, ChainClaims claims) {
        List<Effect.TellExpiring> effects = new ArrayList<>();
        state.facts().taken().forEach((outPoint, taken) -> {
            ChainClaims.HtlcOutput output = claims.htlcs().get(outPoint);
            if (output != null && !output.offeredByUs() && !taken.preimage()
                    && state.funded().commitments().received().get(output.htlc().id())
                            .filter(htlc -> htlc.settlement().isEmpty() || htlc.preimage().isPresent())
                            .filter(htlc -> htlc.cltvExpiry() <= taken.height())
                            .flatMap(Htlc.Received::assignment).orElse(null) instanceof Assignment.ToChannel to) {
                effects.add(new Effect.TellExpiring(to.outgoing(), output.htlc().id(), taken.height()));
            }
        });
        return effects;
    }

    /** Forwards whose incoming HTLC was claimed on chain, or was paid in the commitment that confirmed. */
    static List<ForwardRecord> earned(OnChain state, ChainClaims claims, long nowMs) {
        Set<Long> claimed = new HashSet<>();
        state.facts().taken().forEach((outPoint, taken) -> {
            ChainClaims.HtlcOutput output = claims.htlcs().get(outPoint);
            if (output != null && !output.offeredByUs() && taken.preimage()) {
                claimed.add(output.htlc().id());
            }
        });
        Commitments commitments = state.funded().commitments();
        List<ForwardRecord> earned = new ArrayList<>();
        for (Htlc.Received htlc : commitments.received().htlcs()) {
            boolean paid = claimed.contains(htlc.id()) || isPaid(htlc, state);
            if (paid && htlc.assignment().orElse(null) instanceof Assignment.ToChannel to) {
                earned.add(new ForwardRecord(commitments.params().ref(), htlc.id(), to.outgoing(), htlc.amountMsat(),
                        to.amountOutMsat(), nowMs));
            }
        }
        return earned;
    }

    private static boolean isPaid(Htlc.Received htlc, OnChain state) {
        View view = switch (state.facts().spend().orElseThrow().kind()) {
            case FundingSpend.Peers peers -> peers.number() == state.funded().commitments().remote().number()
                    ? View.REMOTE : View.REMOTE_SIGNED;
            case FundingSpend.PeersFuture future -> View.REMOTE;
            case FundingSpend.Ours _, FundingSpend.MutualClose _, FundingSpend.Revoked _, FundingSpend.Unknown _ ->
                    View.LOCAL;
        };
        return !view.carries(htlc) && view.hasPaid(htlc);
    }

    /**
     * Those that nobody can fulfil any more: no output is left for them, at the depth that is final. Or one that nobody
     * will ever pay for taking.
     */
    static Map<Long, Settlement> dead(OnChain state, ChainClaims claims, Set<OutPoint> worthless, int depth,
            int height) {
        ChainFacts.Spend spend = state.facts().spend().orElseThrow();
        boolean isRead = !(spend.kind() instanceof FundingSpend.Revoked) || spend.revoked().isPresent();
        if (!isRead || !ChainFacts.isBuried(spend.height(), height, depth)) {
            return Map.of();
        }
        Map<Long, Settlement> outcomes = new LinkedHashMap<>();
        for (Htlc.Offered htlc : OfferedOutcomes.open(state)) {
            boolean late = height >= htlc.cltvExpiry() + LONGEST_EXPIRY;
            // Whoever has taken an output has shown no preimage.
            boolean dead = claims.outputs(htlc).map(outputs -> outputs.stream().allMatch(output ->
                            isBuried(state.facts().taken().get(output), depth, height)
                                    || late && worthless.contains(output)))
                    // Where they are not known we take none back, and the peer may take one at any time.
                    .orElse(late);
            if (dead) {
                outcomes.put(htlc.id(), OfferedOutcomes.failure(htlc));
            }
        }
        return outcomes;
    }

    private static boolean isBuried(ChainFacts.Taken taken, int depth, int height) {
        return taken != null && ChainFacts.isBuried(taken.height(), height, depth);
    }

    /** After an outage a channel may be at its end at once: a payee has some blocks' time to hear what is gone. */
    static boolean mayBeUnheard(OnChain state, ChainClaims claims, Context context) {
        Map<Long, OutPoint> outputs = claims.receivedOutputs();
        return context.blocksWaited(0) < PAYEES_WAIT
                && state.funded().awaitingPayee().stream().anyMatch(htlc -> !outputs.containsKey(htlc.id()));
    }
}
