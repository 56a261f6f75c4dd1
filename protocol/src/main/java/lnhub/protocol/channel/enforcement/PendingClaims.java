package lnhub.protocol.channel.enforcement;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.ClaimContext;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;

/**
 * Tells what a channel on chain has still to take, and what each output waits for. Deadlines and budgets are those of
 * {@link SweepRequests}, so that the operator is told what the sweeper does.
 */
public final class PendingClaims {
    /** Version, one input without a script, the count of outputs and the lock time. */
    private static final int FUNDING_SPEND_BYTES = 4 + 1 + 41 + 1 + 4;
    /** The amount and the length of the script. */
    private static final int OUTPUT_BYTES = 8 + 1;

    private final OnChain state;
    private final MempoolSpends mempool;
    private final ClaimContext context;
    /** The recorded claims that the mempool has, or may have. */
    private final List<PublishedClaim> waiting;

    private PendingClaims(OnChain state, MempoolSpends mempool, ClaimContext context) {
        this.state = state;
        this.mempool = mempool;
        this.context = context;
        this.waiting = state.claims().stream()
                .filter(claim -> !mempool.lacks(claim.txid(), claim.outputs().getFirst())).toList();
    }

    /** Before a block has a commitment that is the funding output: our balance and HTLCs hang on it. */
    public static List<PendingClaim> of(OnChain state, MempoolSpends mempool, ClaimContext context) {
        PendingClaims pending = new PendingClaims(state, mempool, context);
        return ChainClaims.of(state, context.keys()).map(pending::outputs)
                .orElseGet(() -> pending.funding().stream().toList());
    }

    private List<PendingClaim> outputs(ChainClaims claims) {
        SweepRequests requests = new SweepRequests(state, Optional.of(claims), VolatileChainState.UNKNOWN, context);
        Set<OutPoint> affordable = requests.affordable(output -> spending(output).isEmpty());
        return claims.open().stream().map(claim -> {
            Optional<PublishedClaim> published = spending(claim.outPoint());
            return new PendingClaim(claim.outPoint(), claim.amountSat(), (int) claim.fromHeight(),
                    deadline(requests.deadline(claim)), published, published.isEmpty()
                            && claim.isMature(context.blockHeight() + 1L) && !affordable.contains(claim.outPoint()),
                    Optional.of(new PendingClaim.Sweep(claim.kind(), claims.type(claim.outPoint()),
                            requests.budgetSat(claim))));
        }).toList();
    }

    private Optional<PublishedClaim> spending(OutPoint output) {
        return waiting.stream().filter(claim -> claim.spends(output)).findFirst();
    }

    /** The commitment alone does not count as published while it pays too little and a child should pay for it. */
    private Optional<PendingClaim> funding() {
        // A stranger can name anybody's output as his funding.
        if (state.transaction().isEmpty() || state.lost() || state.funded().awaitsFunding()) {
            return Optional.empty();
        }
        PublishedClaim close = asClaim(mempool.close(state)
                .orElseGet(() -> ChainTransaction.parse(state.transaction().orElseThrow())));
        OutPoint funding = state.funded().funding().outPoint();
        Optional<Integer> deadline = deadline(HtlcStakes.of(state, context).commitmentDeadline());
        boolean inMempool = !mempool.lacks(close.txid(), funding);
        boolean lacksChild = state.funded().params().format().allowsCpfp() && deadline.filter(due ->
                close.feeratePerKw() < context.feerates().feerateWithin(Math.max(1, due - context.blockHeight() - 1)))
                .isPresent();
        Optional<PublishedClaim> published = waiting.stream().reduce((_, later) -> later)
                .or(() -> inMempool && !lacksChild ? Optional.of(close) : Optional.empty());
        boolean overBudget = published.isEmpty()
                && (lacksChild || close.feeratePerKw() < context.feerates().mempoolMinimum()) && !affordsChild(close);
        Balances balances = Balances.of(state);
        long msat = balances.localMsat() + balances.htlcs().stream().mapToLong(Balances.InFlight::amountMsat).sum();
        return Optional.of(new PendingClaim(funding, msat / 1000, 0, deadline, published, overBudget,
                Optional.empty()));
    }

    private boolean affordsChild(PublishedClaim close) {
        VolatileChainState chain = VolatileChainState.UNKNOWN
                .with(Optional.of(new VolatileChainState.Seen(close.transaction(), context.blockHeight())));
        return !new SweepRequests(state, Optional.empty(), chain, context).affordable(_ -> true).isEmpty();
    }

    private PublishedClaim asClaim(ChainTransaction close) {
        long feeSat = state.funded().funding().capacitySat()
                - close.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
        long strippedBytes = FUNDING_SPEND_BYTES
                + close.outputs().stream().mapToLong(output -> OUTPUT_BYTES + output.scriptPubkey().length()).sum();
        // The fee was rounded down (BOLT 3, "Fee Calculation"); the weight is that of BIP 141.
        return new PublishedClaim(close.txid(), close.raw(), List.of(state.funded().funding().outPoint()), List.of(),
                feeSat, (feeSat + 1) * 1000 / (3 * strippedBytes + close.raw().length()), 0);
    }

    private static Optional<Integer> deadline(int height) {
        return height == SweepRequest.NO_DEADLINE ? Optional.empty() : Optional.of(height);
    }
}
