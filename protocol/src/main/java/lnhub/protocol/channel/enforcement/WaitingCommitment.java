package lnhub.protocol.channel.enforcement;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.protocol.channel.ClaimContext;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.ClaimWeight;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PeerCommitmentClaims;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;

/**
 * An unconfirmed commitment that a child on our anchor can pay for (BOLT 3, "to_local_anchor and to_remote_anchor
 * Output" and "shared_anchor Output"; BOLT 5, "Failing a Channel").
 *
 * @param transaction empty for one of the peer's that we have not seen
 * @param penaltySat what a revoked one gives us beyond our balance
 * @param toRemoteSat of one whose state we have lost: all that we can take of it
 */
record WaitingCommitment(Claim anchor, Bytes transaction, int weight, long feeSat, boolean ours, long penaltySat,
        OptionalLong toRemoteSat) {
    /** Of our balance one part in so many may be spent to have it sooner. */
    private static final int BALANCE_SHARE = 20;
    /** For so many blocks only the commitment in the mempool is paid for, unless an HTLC is due. */
    private static final int PATIENCE = 3;
    /** The outputs to_local and to_remote. */
    private static final int BALANCES = 2;

    /**
     * The peer's where the mempool has that, since ours would have to outbid it; else the one that we publish. Both
     * once the peer's has waited, and the planner falls back on ours if it must. None before the funding is confirmed:
     * a stranger could have the wallet pay for channels that he never funds.
     */
    static List<WaitingCommitment> of(OnChain state, VolatileChainState chain, ClaimContext context) {
        if (state.facts().spend().isPresent() || state.funded().shortChannelId().isEmpty()) {
            return List.of();
        }
        Commitments commitments = state.funded().commitments();
        Optional<WaitingCommitment> seen = chain.spend().map(VolatileChainState.Seen::transaction)
                .flatMap(spend -> peers(commitments, spend).or(() -> revoked(state, spend, context)));
        boolean due = isDue(state, context);
        boolean hasWaited = chain.spend()
                .filter(spend -> context.blockHeight() - spend.height() >= (due ? 1 : PATIENCE)).isPresent();
        return Stream.concat(seen.stream(), state.transaction().stream()
                .flatMap(published -> ours(commitments, published, context).or(() -> peers(commitments, published))
                        .or(() -> forgotten(state, published)).stream())
                .filter(own -> seen.isEmpty() || hasWaited && !own.anchor.equals(seen.get().anchor))).toList();
    }

    /** Whether an HTLC needs a commitment in one of the next blocks. */
    static boolean isDue(OnChain state, ClaimContext context) {
        return HtlcStakes.of(state, context).commitmentDeadline() - context.blockHeight() <= SweepPromise.LEAD_BLOCKS;
    }

    private static Optional<WaitingCommitment> ours(Commitments commitments, Bytes transaction, ClaimContext context) {
        return ifItIs(() -> CommitmentTransactions.local(commitments, context.keys(), commitments.localNumber(),
                View.LOCAL), transaction, commitments, true);
    }

    /** Either of those that the peer may publish. */
    private static Optional<WaitingCommitment> peers(Commitments commitments, Bytes transaction) {
        Commitments.Remote remote = commitments.remote();
        return ifItIs(() -> CommitmentTransactions.remote(commitments, remote.point(), remote.number(), View.REMOTE),
                transaction, commitments, false).or(() -> !remote.awaitingRevocation() ? Optional.empty()
                        : ifItIs(() -> CommitmentTransactions.remote(commitments, remote.nextPoint(),
                                remote.number() + 1, View.REMOTE_SIGNED), transaction, commitments, false));
    }

    private static Optional<WaitingCommitment> ifItIs(Supplier<Commitment> commitment, Bytes transaction,
            Commitments commitments, boolean ours) {
        return FundingSpends.ifPayable(commitment).flatMap(built -> ifItIs(built, transaction, commitments, ours));
    }

    private static Optional<WaitingCommitment> ifItIs(Commitment commitment, Bytes transaction, Commitments commitments,
            boolean ours) {
        ChannelParams params = commitments.params();
        ChainTransaction parsed = ChainTransaction.parse(transaction);
        FundedChannel channel = ChainClaims.channel(commitments);
        Optional<Claim> anchor = !parsed.txid().equals(commitment.txid()) ? Optional.empty()
                : params.format().allowsCpfp() || ours ? AnchorClaim.of(channel, commitment)
                : AnchorClaim.substitute(channel, parsed, Optional.empty());
        return anchor.map(claim -> new WaitingCommitment(claim, transaction,
                params.format().commitmentWeight(commitment.htlcTransactions().size()), commitment.feeSat(), ours, 0,
                OptionalLong.empty()));
    }

    /** One in which we had nothing lacks our anchor: the penalty for the peer's balance does as well. */
    private static Optional<WaitingCommitment> revoked(OnChain state, Bytes transaction, ClaimContext context) {
        if (!(FundingSpends.kind(state, context.keys(), transaction) instanceof FundingSpend.Revoked kind)) {
            return Optional.empty();
        }
        ChannelParams params = state.funded().params();
        FundedChannel channel = ChainClaims.channel(state.funded().commitments());
        ChainTransaction parsed = ChainTransaction.parse(transaction);
        long eachSat = (long) params.format().htlcTxWeight(false) * context.feerates().feerateWithin(1) / 1000;
        long takenSat = parsed.outputs().stream().mapToLong(output -> Math.max(0, output.amountSat() - eachSat)).sum();
        return AnchorClaim.of(channel, parsed).or(() -> AnchorClaim.substitute(channel, parsed, Optional.of(kind)))
                .map(anchor -> parsed(state, anchor, parsed,
                        Math.max(0, takenSat - state.funded().commitments().localMsat() / 1000), OptionalLong.empty()));
    }

    /** After a data loss only the peer's can end the channel, and a zero-fee one does not confirm without a child. */
    private static Optional<WaitingCommitment> forgotten(OnChain state, Bytes transaction) {
        ChainTransaction parsed = ChainTransaction.parse(transaction);
        if (!state.lost() || parsed.version() != Truc.VERSION) {
            return Optional.empty();
        }
        FundedChannel channel = ChainClaims.channel(state.funded().commitments());
        return PeerCommitmentClaims.toRemote(channel, parsed, 0).stream().findFirst()
                .flatMap(toRemote -> AnchorClaim.of(channel, parsed)
                        .map(anchor -> parsed(state, anchor, parsed, 0, OptionalLong.of(toRemote.amountSat()))));
    }

    /** One of the peer's that we cannot build: its outputs tell weight and fee. */
    private static WaitingCommitment parsed(OnChain state, Claim anchor, ChainTransaction commitment, long penaltySat,
            OptionalLong toRemoteSat) {
        CommitmentFormat format = state.funded().params().format();
        long outputsSat = commitment.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
        int htlcs = commitment.outputs().size() - BALANCES - switch (format.anchorOutputs()) {
            case NONE -> 0;
            case SHARED -> 1;
            case ONE_PER_SIDE -> 2;
        };
        return new WaitingCommitment(anchor, commitment.raw(), format.commitmentWeight(htlcs),
                state.funded().funding().capacitySat() - outputsSat, false, penaltySat, toRemoteSat);
    }

    SweepRequest request(OnChain state, VolatileChainState chain, ClaimContext context) {
        boolean seen = !ours && chain.spend().filter(spend -> spend.transaction().equals(transaction)).isPresent();
        return request(seen ? SweepRequest.SEEN_ANCHOR : SweepRequest.PUBLISHED_ANCHOR, state, chain, context);
    }

    /** Its budget is half of the HTLCs that are due. What can wait adds only what F or the estimate costs. */
    SweepRequest request(int group, OnChain state, VolatileChainState chain, ClaimContext context) {
        Commitments commitments = state.funded().commitments();
        HtlcStakes stakes = HtlcStakes.of(state, context);
        int dueHeight = stakes.nextHeight() + SweepPromise.LEAD_BLOCKS;
        List<Htlc> htlcs = toRemoteSat.isPresent() ? List.of() : stakes.claimable().toList();
        long dueSat = htlcs.stream().filter(htlc -> stakes.commitmentDeadline(htlc) <= dueHeight)
                .mapToLong(stakes::atStakeSat).sum();
        long htlcsSat = htlcs.stream().mapToLong(Htlc::amountMsat).sum() / 1000;
        long balanceSat = toRemoteSat.orElse(commitments.localMsat() / 1000);
        long patientSat = (htlcsSat - dueSat + penaltySat) / 2 + balanceSat / BALANCE_SHARE;
        long usualSat = 2L * Math.max(SweepPromise.FEERATE_PER_KW, context.feerates().feerateWithin(1))
                * (weight + ClaimWeight.CHILD_WEIGHT) / 1000;
        // Without a child it never confirms. The operator's close is paid for whatever it brings; a peer's error must
        // not make us pay more than we get.
        boolean ordered = !commitments.params().format().funderPaysFee() && state.reason().equals(OnChain.BY_OPERATOR);
        long budgetSat = dueSat / 2 + (ordered ? usualSat : Math.min(patientSat, usualSat));
        int deadline = toRemoteSat.isPresent() ? SweepRequest.NO_DEADLINE : stakes.commitmentDeadline();
        long valueSat = deadline == SweepRequest.NO_DEADLINE ? htlcsSat + penaltySat + balanceSat
                : htlcs.stream().mapToLong(stakes::atStakeSat).sum();
        SweepRequest.Parent parent = new SweepRequest.Parent(weight, feeSat,
                chain.spend().map(seen -> context.blocksWaited(seen.height())).orElse(0),
                ours ? ClaimWeight.ofOwedHtlcs(commitments) : 0,
                chain.haste().map(Command.Hasten::feeratePerKw).orElse(0),
                chain.haste().map(Command.Hasten::budgetSat).orElse(0L));
        return new SweepRequest(anchor.outPoint(), group, valueSat, budgetSat, anchor.amountSat(), anchor.weight(), 0,
                deadline, Optional.of(parent));
    }
}
