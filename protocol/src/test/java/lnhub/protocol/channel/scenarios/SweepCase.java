package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.SweepPromise;

/**
 * A row of a scenario table. Every row is held to what always holds, and one inside the bounds of the promise to the
 * promise as well. Unless it says otherwise, nothing that is at stake may be lost.
 *
 * @param savedFromSat no HTLC of this amount or more is lost
 */
public record SweepCase(String name, Scenario scenario, long savedFromSat, long mostLostSat, long mostFeesSat) {
    private static final int LONGEST_OUTAGE = 6;
    private static final int DEEPEST_REORGANISATION = 2;
    private static final int RACE_BLOCKS = 12;
    private static final int PER_KW = 250;

    static SweepCase row(String name, Scenario scenario) {
        return new SweepCase(name, scenario, 0, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    static Scenario wallet(int count, long sat) {
        return new Scenario().wallet(count, sat);
    }

    /** Smaller HTLCs may be lost. */
    SweepCase savesFrom(long sat) {
        return new SweepCase(name, scenario, sat, mostLostSat, mostFeesSat);
    }

    /** A row that may lose all its HTLCs needs {@link #paysAtMost} as well, or nothing could fail it. */
    SweepCase losesAtMost(long sat) {
        return new SweepCase(name, scenario, Long.MAX_VALUE, sat, mostFeesSat);
    }

    /** For all claims in blocks, those of balances included. */
    SweepCase paysAtMost(long sat) {
        return new SweepCase(name, scenario, savedFromSat, mostLostSat, sat);
    }

    public void check() {
        check(ScenarioRun.until(lastBlock(), scenario, SweepFault.NONE));
    }

    /** A row that only asks who gets the HTLCs is decided soon after the last expires; a pin would run on for days. */
    public int lastBlock() {
        boolean needsTheEnd = promisedRate().isPresent() || mostFeesSat < Long.MAX_VALUE
                || scenario.channels.stream().anyMatch(plan -> plan.revoked);
        return needsTheEnd ? Scenario.NEVER : scenario.channels.stream().flatMap(plan -> plan.htlcs.stream())
                .filter(ChannelPlan.Htlc::isAtStake)
                .mapToInt(htlc -> htlc.lastSafeBlock() + RACE_BLOCKS).max()
                .orElse(Scenario.NEVER);
    }

    public void check(ScenarioRun run) {
        SweepChecks checks = new SweepChecks(run).always();
        promisedRate().ifPresent(checks::promise);
        assertThat(run.channels).as("revoked balances that are left to the peer")
                .noneMatch(ScenarioChannel::isUnpunished);
        List<ChannelPlan.Htlc> lost = lost(run);
        assertThat(lost).as("lost HTLCs").filteredOn(htlc -> htlc.sat() >= savedFromSat).isEmpty();
        assertThat(lost.stream().mapToLong(ChannelPlan.Htlc::sat).sum()).as("what is lost")
                .isLessThanOrEqualTo(mostLostSat);
        assertThat(checks.feesSat()).as("fees").isLessThanOrEqualTo(mostFeesSat);
    }

    /**
     * The usual peer pays too little to replace a stuck batch of the hub's, which then wins by luck. So a late claim
     * counts as lost, unless the row is about that race.
     */
    List<ChannelPlan.Htlc> lost(ScenarioRun run) {
        return run.channels.stream().flatMap(channel -> Stream.concat(channel.lost().stream(),
                channel.wonLate().stream().filter(htlc -> !isRace(channel.plan, htlc)))).toList();
    }

    private boolean isRace(ChannelPlan plan, ChannelPlan.Htlc htlc) {
        return plan.revoked || plan.bidSat > 0 || scenario.outages.entrySet().stream().anyMatch(outage ->
                outage.getKey() < htlc.lastSafeBlock() && htlc.lastSafeBlock() <= outage.getKey() + outage.getValue());
    }

    /** In sat/vB, up to which its wallet keeps the promise; empty if the row is outside the bounds. */
    OptionalLong promisedRate() {
        long slots = scenario.channels.stream().mapToLong(plan -> {
            long incoming = plan.htlcs.stream().filter(ChannelPlan.Htlc::incoming).count();
            return Math.max(incoming, plan.htlcs.size() - incoming);
        }).max().orElseThrow();
        long walletSat = scenario.utxos.stream().mapToLong(sat -> sat).filter(SweepCase::isWorthSpending).sum();
        long rate = SweepPromise.feeratePerKw(walletSat, scenario.channels.size(), (int) slots) / PER_KW;
        boolean inside = scenario.fees.values().stream().allMatch(fees -> fees.blocksAsk() <= rate)
                && scenario.channels.size() <= SweepPromise.CLOSES
                && scenario.channels.stream().allMatch(SweepCase::isInside)
                && isAtMost(scenario.outages.values(), LONGEST_OUTAGE)
                && isAtMost(scenario.reorganisations.values(), DEEPEST_REORGANISATION)
                && Math.min(scenario.walletAwayFrom, scenario.walletEmptiedAt) == Scenario.NEVER;
        return inside ? OptionalLong.of(rate) : OptionalLong.empty();
    }

    private static boolean isWorthSpending(long sat) {
        return sat > (long) SweepPromise.FEERATE_PER_KW * FeeInput.P2WPKH_WEIGHT / 1000;
    }

    private static boolean isInside(ChannelPlan plan) {
        return plan.format.allowsCpfp() && plan.bump.isEmpty() && plan.overpaid.isEmpty()
                && (plan.peer == ChannelPlan.Peer.RACES || plan.peer == ChannelPlan.Peer.GONE)
                && plan.htlcs.stream().filter(ChannelPlan.Htlc::isAtStake).count() <= SweepPromise.HTLCS_PER_CLOSE
                && plan.htlcs.stream().filter(ChannelPlan.Htlc::isAtStake).allMatch(SweepCase::hasUsualTime);
    }

    /** With the default delta a preimage comes no later than the block in which the hub would close for it. */
    private static boolean hasUsualTime(ChannelPlan.Htlc htlc) {
        return htlc.incoming() ? htlc.expiry() - htlc.preimageAt() >= ChannelPolicy.DEFAULT.fulfillSafetyBlocks()
                : htlc.upstreamExpiry() - htlc.expiry() >= Context.USUAL_CLTV_EXPIRY_DELTA;
    }

    private static boolean isAtMost(Collection<Integer> blocks, int most) {
        return blocks.stream().allMatch(each -> each <= most);
    }

    @Override
    public String toString() {
        return name + (promisedRate().isPresent() ? " (promised)" : "");
    }
}
