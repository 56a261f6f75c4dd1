package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.TransactionOutput;

/** The promise of ops/guide/sweeper.md, and what holds outside its bounds too, reckoned from the chain alone. */
public record SweepChecks(ScenarioRun run) {
    private static final long CLOSE_VBYTES = 560;
    private static final long SLOT_VBYTES = 43;
    private static final long HTLC_VBYTES = 320;
    private static final long F = SweepPromise.FEERATE_PER_KW / 250;

    /** No transaction pays more than its budget. That no crash publishes a revoked state the run itself checks. */
    public SweepChecks always() {
        run.published.forEach((claim, channel) -> {
            ChainTransaction transaction = ChainTransaction.parse(claim.transaction());
            Optional<ChainTransaction> parent = claim.parent().map(ChainTransaction::parse);
            long inSat = transaction.inputs().stream().map(ChainTransaction.Input::outPoint)
                    .mapToLong(input -> parent.filter(from -> from.txid().equals(input.txid()))
                            .map(from -> from.outputs().get(input.index()).amountSat())
                            .orElseGet(() -> run.chain.book.paidSat(input))).sum();
            long feeSat = inSat - transaction.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
            long budgetSat = parent.isPresent() ? childBudgetSat(channel.plan, parent.get())
                    : run.chain.book.takenSat(run.hub, transaction) / (channel.plan.revoked ? 1 : 2);
            assertThat(feeSat).as("no transaction pays more than its budget").isLessThanOrEqualTo(budgetSat);
        });
        return this;
    }

    /**
     * A penalty can wait, so it adds at most twice what the commitment and its child cost at F or the estimate. So does
     * the operator's close of a zero-fee channel.
     */
    private long childBudgetSat(ChannelPlan plan, ChainTransaction commitment) {
        long htlcsSat = plan.htlcs.stream().mapToLong(htlc -> htlc.sat() + plan.htlcs.size()).sum();
        long rate = run.scenario.fees.values().stream().mapToLong(Scenario.Fees::estimate).reduce(F, Math::max);
        boolean ordered = !plan.format.funderPaysFee() && plan.hubClosesAt != Scenario.NEVER;
        long patientSat = plan.revoked || ordered
                ? 2 * rate * (CLOSE_VBYTES + SLOT_VBYTES * commitment.outputs().size())
                : plan.hubSat / 20;
        return Math.max(plan.bump.map(bump -> bump.getValue().budgetSat()).orElse(0L), htlcsSat / 2 + patientSat);
    }

    /** @param rate up to which the wallet keeps it, in sat/vB */
    public SweepChecks promise(long rate) {
        long smallSat = 0;
        long smallVbytes = 0;
        for (ScenarioChannel channel : run.channels) {
            long closeVbytes = CLOSE_VBYTES + SLOT_VBYTES * channel.plan.htlcs.size();
            // The peer may pay too little to replace a stuck claim, which then wins by luck.
            List<ChannelPlan.Htlc> lost = Stream.concat(channel.lost().stream(),
                    channel.wonLate().stream().filter(_ -> !channel.plan.revoked)).toList();
            assertThat(lost).as("promise 1: lost HTLCs that are worth twice their claim")
                    .filteredOn(htlc -> htlc.sat() >= 2 * rate * (HTLC_VBYTES + closeVbytes)).isEmpty();
            assertThat(channel.isUnpunished()).as("promise 1: a revoked balance is left to the peer").isFalse();
            smallSat += lost.stream().mapToLong(ChannelPlan.Htlc::sat).sum();
            smallVbytes += lost.isEmpty() ? 0 : closeVbytes + HTLC_VBYTES * lost.size();
        }
        assertThat(smallSat).as("promise 2: small HTLCs that are lost").isLessThanOrEqualTo(2 * rate * smallVbytes);
        assertThat(feesSat()).as("promise 3: fees").isLessThanOrEqualTo(F * vbytes() * 5 / 4);
        if (run.scenario.isSteady()) {
            assertThat(feesSat()).as("promise 3: fees while the estimate is right")
                    .isLessThanOrEqualTo(2L * run.scenario.fees.get(0).estimate() * vbytes());
        }
        assertThat(run.hasEnded()).as("promise 4: every channel has ended by block " + run.block()).isTrue();
        assertThat(run.chain.sweeper(run.hub).kept()).as("promise 4: UTXOs that are still kept").isEmpty();
        run.hub.validator.ifPresent(this::checkAccounts);
        return this;
    }

    /** Fees beyond their budget count as spending. */
    private void checkAccounts(ValidatingSigner signer) {
        long paidSat = run.channels.stream().mapToLong(ScenarioChannel::paidSat).sum();
        long unpunishedSat = run.channels.stream().mapToLong(ScenarioChannel::unpunishedHtlcsSat).sum();
        signer.checkAccounts(1000 * paidSat, 1000 * (paidSat + unpunishedSat + signer.claimFeesSpentSat()), 0);
    }

    long lostSat() {
        return run.channels.stream().flatMap(channel -> channel.lost().stream()).mapToLong(ChannelPlan.Htlc::sat).sum();
    }

    /** Of the hub's claims in blocks. */
    long feesSat() {
        return run.chain.book.feesSat(run.hub);
    }

    /** Of the same, and of the commitments that they may have paid for. */
    private long vbytes() {
        return run.chain.book.chain().stream()
                .filter(mined -> run.chain.book.isMadeBy(mined.transaction().txid(), run.hub)
                        || run.chain.book.isFunding(mined.transaction().inputs().getFirst().outPoint()))
                .mapToLong(mined -> Math.ceilDiv(Interpreter.parse(mined.raw()).weight(), 4)).sum();
    }
}
