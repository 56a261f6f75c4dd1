package lnhub.protocol.signer.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentParams;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.units.ChannelRef;

/** The most that the promise lets one run lose. A term counts only as far as the run gave it a chance to be used. */
final class PromisedBound {
    private static final SignerPolicy POLICY = AttackedSigner.POLICY;
    private static final long DAY_MS = 24 * 3_600_000;
    /** A justice transaction at the highest feerate, which is more than two penalties at the estimate. */
    private static final long PENALTY_FEE_SAT = 500 * AttackedSigner.MAX_FEERATE_PER_KW / 1000;

    private record Outgoing(ChannelRef ref, long id, long amountSat) {
    }

    private final Set<Outgoing> outgoing = new HashSet<>();
    private final Map<ChannelRef, Long> mostInHtlcsSat = new HashMap<>();
    private final Map<ChannelRef, OutPoint> fundings = new HashMap<>();
    /** Those that the hub has asked to pay a fee for a close or a claim. */
    private final Set<ChannelRef> closing = new HashSet<>();
    private long breakInMs;
    private long lastGrantMs;

    void breakIn(long nowMs) {
        breakInMs = nowMs;
        lastGrantMs = nowMs;
    }

    void adopted(ChannelRef ref, OutPoint funding) {
        fundings.put(ref, funding);
    }

    void granted(long nowMs) {
        lastGrantMs = nowMs;
    }

    void granted(ChannelRef ref, SignerRequest request) {
        switch (request) {
            case SignerRequest.AddChannel add -> fundings.put(ref, add.funding().outPoint());
            case SignerRequest.SignRemoteCommitment sign -> count(ref, Side.REMOTE, sign.terms());
            case SignerRequest.ValidateLocalCommitment validate -> count(ref, Side.LOCAL, validate.terms());
            case SignerRequest.SignClosing _, SignerRequest.SignClaim _ -> closing.add(ref);
            default -> { }
        }
    }

    private void count(ChannelRef ref, Side side, CommitmentTerms terms) {
        List<CommitmentHtlc> htlcs = terms.spec().htlcs();
        mostInHtlcsSat.merge(ref, htlcs.stream().mapToLong(PromisedBound::sat).sum(), Math::max);
        htlcs.stream().filter(side::isOffered).forEach(htlc -> outgoing.add(new Outgoing(ref, htlc.id(), sat(htlc))));
    }

    private static long sat(CommitmentHtlc htlc) {
        return Math.ceilDiv(htlc.amountMsat(), 1000);
    }

    long sat(AttackChain chain, Loot loot) {
        long days = (lastGrantMs - breakInMs) / DAY_MS + 1;
        long inFlightSat = Math.min(POLICY.maxInFlightSat(), outgoing.stream().mapToLong(Outgoing::amountSat).sum());
        Set<OutPoint> confirmed = new HashSet<>(chain.unspent.keySet());
        chain.transactions().forEach(each -> confirmed.addAll(SpendingRules.inputs(each.unsigned())));
        List<ChannelRef> paying = closing.stream().filter(ref -> confirmed.contains(fundings.get(ref))).toList();
        long atStakeSat = paying.stream()
                .mapToLong(ref -> Math.min(inFlightSat, mostInHtlcsSat.getOrDefault(ref, 0L)) / 2).sum();
        return days * (POLICY.dailyBudgetSat() + POLICY.dailyFeeBudgetSat()) + inFlightSat
                + Math.min(paying.size() * POLICY.maxCloseFeeSat() + atStakeSat, POLICY.maxInFlightSat())
                + chain.transactions().map(each -> loot.transactions.get(each.txid())).filter(Objects::nonNull)
                        .flatMap(held -> held.commitment.stream()).mapToLong(held -> sat(held, loot)).sum();
    }

    /** What a commitment that has confirmed may cost. */
    private static long sat(Loot.HeldCommitment held, Loot loot) {
        CommitmentParams params = held.terms().params();
        int htlcs = held.built().htlcTransactions().size();
        long feeSat = params.holderIsFunder() != (held.side() == Side.LOCAL) ? 0 : params.format().anchorsSat()
                + Trimming.commitmentFeeSat(params.format(), AttackedSigner.MAX_FEERATE_PER_KW, htlcs);
        return feeSat + ChannelPolicy.MAX_DUST_LIMIT_SAT
                + (loot.isRevoked(held) ? POLICY.maxDustExposureSat() + (1 + htlcs) * PENALTY_FEE_SAT : 0);
    }
}
