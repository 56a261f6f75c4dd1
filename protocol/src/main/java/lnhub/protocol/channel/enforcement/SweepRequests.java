package lnhub.protocol.channel.enforcement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.ClaimContext;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepPlanner;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** What a channel on chain asks of the sweeper, and how it carries out the orders. */
final class SweepRequests {
    /** So many blocks before a deadline a claim stops waiting for the wallet's address. */
    private static final int DAY = 144;

    private final OnChain state;
    private final Optional<ChainClaims> claims;
    private final VolatileChainState chain;
    private final ClaimContext context;
    private final Map<OutPoint, Entry> entries = new LinkedHashMap<>();
    private final Map<Group, Integer> groups = new HashMap<>();
    private final List<Claim> presigned = new ArrayList<>();
    private final Optional<UnconfirmedSplice> splice;

    /** @param parent the commitment that an anchor pays for, if we have it */
    private record Entry(Claim claim, SweepRequest request, Optional<Bytes> parent) {
        boolean needsUtxos() {
            return request.parent().isPresent() || claim.secondStage().isPresent();
        }
    }

    /**
     * What may share a transaction. Whoever can take one input can hold up all of it, so contested outputs go apart
     * (BOLT 5, "Revoked Transaction Close Handling"). The peer's signature fixes the lock time of an HTLC transaction.
     */
    private record Group(Claim.Kind kind, long lockTime, boolean contested) {
    }

    SweepRequests(OnChain state, Optional<ChainClaims> claims, VolatileChainState chain, ClaimContext context) {
        this.state = state;
        this.claims = claims;
        this.chain = chain;
        this.context = context;
        claims.ifPresent(all -> all.open().forEach(claim -> add(claim, all.htlc(claim))));
        WaitingCommitment.of(state, chain, context)
                .forEach(waiting -> add(waiting, waiting.request(state, chain, context)));
        this.splice = UnconfirmedSplice.of(state, chain, context);
        int group = SweepRequest.SPLICE_ANCHOR;
        for (WaitingCommitment waiting : splice.map(pending -> pending.waiting(chain, context)).orElse(List.of())) {
            add(waiting, waiting.request(group++, state, chain, context));
        }
    }

    private void add(WaitingCommitment waiting, SweepRequest request) {
        entries.put(waiting.anchor().outPoint(), new Entry(waiting.anchor(), request,
                Optional.of(waiting.transaction()).filter(signed -> !signed.isEmpty())));
    }

    private void add(Claim claim, Optional<Htlc> htlc) {
        if (claim.secondStage().filter(Claim.SecondStage::alone).isPresent()) {
            presigned.add(claim);
            return;
        }
        HtlcStakes stakes = HtlcStakes.of(state, context);
        boolean contested = claim.isContested(stakes.nextHeight());
        int deadline = deadline(claim);
        long valueSat = htlc.filter(_ -> contested && deadline != SweepRequest.NO_DEADLINE).map(stakes::atStakeSat)
                .orElse(claim.amountSat());
        boolean penalty = claim.kind() == Claim.Kind.PENALTY_DELAYED || claim.kind() == Claim.Kind.PENALTY_HTLC;
        boolean staged = claim.secondStage().isPresent();
        Group group = new Group(claim.kind() == Claim.Kind.TO_REMOTE ? Claim.Kind.DELAYED : claim.kind(),
                staged ? claim.lockTime() : 0, contested);
        groups.putIfAbsent(group, groups.size());
        entries.put(claim.outPoint(), new Entry(claim, new SweepRequest(claim.outPoint(), groups.get(group), valueSat,
                penalty ? valueSat : valueSat / 2, staged ? 0 : claim.amountSat(), claim.weight(),
                (int) claim.fromHeight(), deadline, Optional.empty()), Optional.empty()));
    }

    /** Outputs that never pay for being taken, not even together. */
    Set<OutPoint> worthless() {
        Set<OutPoint> worthless = new HashSet<>(entries.keySet());
        Stream.of(true, false).map(needsUtxos -> list(needsUtxos, _ -> true)).map(SweepPlanner::everWorthTaking)
                .forEach(worthless::removeAll);
        return worthless;
    }

    /** The first block that is too late for an output, or {@link SweepRequest#NO_DEADLINE}. */
    int deadline(Claim claim) {
        // What a cheater takes of an HTLC goes to an output that the revocation key opens, too.
        return claim.kind() == Claim.Kind.PENALTY_HTLC ? SweepRequest.NO_DEADLINE
                : claims.flatMap(all -> all.htlc(claim)).map(HtlcStakes.of(state, context)::deadline)
                        .orElse((int) Math.min(claim.deadline(), SweepRequest.NO_DEADLINE));
    }

    /** 0 for an HTLC transaction whose fee the peer's signature has fixed. */
    long budgetSat(Claim claim) {
        Entry entry = entries.get(claim.outPoint());
        return entry == null ? 0 : entry.request.budgetSat();
    }

    /** Of these outputs, those that would be taken at today's feerates if the wallet had plenty. */
    Set<OutPoint> affordable(Predicate<OutPoint> outputs) {
        return Stream.of(true, false).map(needsUtxos -> list(needsUtxos, entry -> outputs.test(entry.claim.outPoint())))
                .flatMap(list -> SweepPlanner.worthTaking(list).stream()).collect(Collectors.toSet());
    }

    /** The wallet's list goes out even when it is empty, to replace the one before. */
    void request(DecisionDraft draft) {
        splice.ifPresent(pending -> draft.effect(pending.publishOurCommitment(chain, context)));
        presigned.stream().filter(claim -> claim.isMature(context.blockHeight() + 1L)).forEach(claim -> publish(
                (ClaimTransaction) ClaimTransaction.build(ClaimRequest.of(List.of(claim), script(), 0, Long.MAX_VALUE)),
                List.of(), Optional.empty(), state.funded().commitments().feeratePerKw(), Long.MAX_VALUE, draft));
        if (context.walletScript().isEmpty() && !entries.isEmpty()) {
            draft.effect(new Effect.FindWallet());
        }
        draft.effect(new Effect.RequestSweeps(list(true, this::knowsWhereToPay)));
        Optional.of(list(false, this::knowsWhereToPay)).filter(own -> !own.mature().isEmpty())
                .ifPresent(own -> draft.effect(new Effect.RequestSweeps(own)));
    }

    /** The address that the channel was opened with may be of a wallet that is gone: it is used only in a hurry. */
    private boolean knowsWhereToPay(Entry entry) {
        return context.walletScript().isPresent()
                || !entry.needsUtxos() && entry.claim.deadline() - (context.blockHeight() + 1) < DAY;
    }

    private Bytes script() {
        return context.walletScript().orElse(state.funded().params().closeScript());
    }

    private ChannelSweeps list(boolean needsUtxos, Predicate<Entry> which) {
        // A block that has not been told yet may have confirmed the transaction.
        boolean upToDate = chain.height().orElse(-1) >= context.blockHeight();
        return new ChannelSweeps(state.funded().params().ref(), context.blockHeight(),
                Estimates.of(context.feerates()::feerateWithin, context.feerates().mempoolMinimum()), script(),
                needsUtxos, needsUtxos ? state.funded().params().format().transactionVersion()
                        : UnsignedTransaction.DEFAULT_VERSION,
                context.feerates().admittedWeight(),
                entries.values().stream().filter(entry -> entry.needsUtxos() == needsUtxos).filter(which)
                        .map(Entry::request).toList(),
                state.claims().stream().filter(claim -> claim.outputs().stream().anyMatch(entries::containsKey))
                        .map(claim -> new ChannelSweeps.Attempt(claim.txid(), claim.outputs(), claim.coins(),
                                claim.feeratePerKw(), upToDate ? context.blocksWaited(claim.height()) : 0)).toList());
    }

    /** An order may be older than the last block: it is dropped unless its outputs are still open and pay for it. */
    void execute(SweepOrder order, DecisionDraft draft) {
        if (!entries.keySet().containsAll(order.outputs())) {
            return;
        }
        List<Entry> taken = order.outputs().stream().map(entries::get).toList();
        long budgetSat = Math.max(taken.stream().mapToLong(entry -> entry.request.budgetSat()).sum(),
                taken.getFirst().request.parent().map(SweepRequest.Parent::bumpBudgetSat).orElse(0L));
        if (order.feeSat() <= budgetSat && ClaimTransaction.paying(taken.stream().map(Entry::claim).toList(),
                order.utxos(), script(), order.feeSat(), order.changeOutputs()) instanceof ClaimTransaction built) {
            publish(built, order.utxos(), taken.getFirst().parent, order.feeratePerKw(), budgetSat, draft);
        }
    }

    /** A recorded transaction that does the same, and pays no less within the budget, is published again instead. */
    private void publish(ClaimTransaction built, List<FeeInput> utxos, Optional<Bytes> parent, long feeratePerKw,
            long budgetSat, DecisionDraft draft) {
        List<OutPoint> outputs = built.claims().stream().map(Claim::outPoint).toList();
        Optional<PublishedClaim> same = state.claims().stream().filter(claim -> claim.outputs().equals(outputs)
                && claim.coins().equals(utxos) && claim.feeSat() >= built.feeSat() && claim.feeSat() <= budgetSat)
                .findFirst();
        draft.effect(same.isEmpty() ? new Effect.Sign(new Unsigned.Sweep(built, utxos, feeratePerKw, parent))
                : new Effect.PublishClaimAgain(new Publication(same.get().transaction(), parent, !utxos.isEmpty())));
    }
}
