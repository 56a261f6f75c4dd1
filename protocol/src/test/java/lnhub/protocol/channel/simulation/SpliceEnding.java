package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Ends the channel of a {@link SpliceSimulation}, in whatever state it is, and checks who has got what on chain. */
final class SpliceEnding {
    private static final int MOST_BLOCKS = 200;
    private static final long ANCHOR_SAT = 330;

    private final SpliceSimulation simulation;
    private final SplicedPair channel;
    private final Schedule schedule;
    private final Ledgerbook book;
    private final Map<SplicedPair.Side, Long> beganSat = new HashMap<>();
    private int cheaterWaitsBlocks;

    SpliceEnding(SpliceSimulation simulation) {
        this.simulation = simulation;
        this.channel = simulation.channel;
        this.schedule = simulation.schedule;
        this.book = channel.book();
        channel.sides().forEach(side -> beganSat.put(side, walletSat(side)));
    }

    void run() {
        // A channel whose funding a deep reorganisation has removed waits for it.
        while (simulation.isDeeplyUndone()) {
            simulation.mineOne();
        }
        SplicedPair.Side side = schedule.pick(channel.sides());
        switch (schedule.below(4)) {
            case 0 -> closeMutually(side);
            case 1 -> closeByForce(side);
            default -> breach(side);
        }
    }

    private void closeMutually(SplicedPair.Side side) {
        simulation.settleAll();
        for (int block = 0; block < MOST_BLOCKS && (block < 7 || !isAtRest()); block++) {
            simulation.calm();
            simulation.mineOne();
            channel.sides().forEach(each -> each.chain.tell(new Command.PayDebts()));
        }
        simulation.calm();
        for (SplicedPair.Side each : channel.sides()) {
            assertThat(each.funded().splices().areAtRest()).as("the splice is buried").isTrue();
            assertThat(each.funded().funding().outPoint()).isEqualTo(simulation.tip());
            assertThat(each.end.commitments().hasHtlcs()).isFalse();
            assertThat(each.funded().shortChannelId()).isEqualTo(channel.peerOf(each).funded().shortChannelId());
            assertThat(each.funded().funding().remoteAnnouncement()).as("the announcement").isPresent();
        }
        side.chain.tell(new Command.Close());
        channel.exchange();
        Expect.closed(channel.pair);
        channel.sides().forEach(each -> channel.chain.mineUntilClosed(each.chain, MOST_BLOCKS));
        countMoney();
        note("mutual close");
    }

    private boolean isAtRest() {
        return channel.sides().stream().allMatch(side -> side.funded().splices().areAtRest());
    }

    private void closeByForce(SplicedPair.Side side) {
        schedule.trace(() -> side.end.node + " closes by force");
        String pending = side.funded().splices().unlocked().isPresent() ? " during a splice" : "";
        side.chain.tell(new Command.ForceClose("the operator has asked"));
        simulation.disconnect();
        simulation.settleAll();
        for (int block = 0; block < 4; block++) {
            simulation.tellMempool(schedule.pick(channel.sides()));
            raceCandidate();
            simulation.mineOne();
            shake(schedule.pick(channel.sides()));
        }
        channel.sides().forEach(each -> channel.chain.mineUntilClosed(each.chain, MOST_BLOCKS));
        countMoney();
        note("force close" + pending);
    }

    /** A miner has a candidate, and none of the commitments that have replaced it in mempools. */
    private void raceCandidate() {
        if (!simulation.candidates().isEmpty() && schedule.percent(40)) {
            channel.ledger.crash();
            channel.prefer(schedule.pick(simulation.candidates()));
        }
    }

    private void shake(SplicedPair.Side side) {
        int blocks = 1 + schedule.below(2);
        if (schedule.percent(25) && simulation.isShallow(blocks)) {
            simulation.undo(blocks);
        } else if (schedule.percent(25)) {
            simulation.crash(side);
        }
    }

    /** The commitment that a cheater has published, and on which output. */
    private record Breach(Rogue rogue, Rogue.Kept kept, OutPoint funding) {
    }

    private void breach(SplicedPair.Side cheater) {
        SplicedPair.Side victim = channel.peerOf(cheater);
        simulation.disconnect();
        simulation.mineWhatWasUndone();
        cheater.chain.mute = true;
        long revokedBelow = victim.end.commitments().remote().number();
        int before = channel.ledger.height();
        Optional<Breach> first = publishRevoked(cheater, revokedBelow);
        if (first.isEmpty()) {
            cheater.chain.mute = false;
            closeByForce(victim);
            return;
        }
        Breach breach = first.get();
        cheater.end.node.validator = Optional.empty();
        long offeredSat = victim.end.commitments().offered().htlcs().stream().mapToLong(Htlc::amountMsat).sum() / 1000;
        if (schedule.percent(25)) {
            loseRevokedHtlcs(victim);
        }
        if (schedule.percent(30)) {
            victim.chain.asleepUntil = Integer.MAX_VALUE;
            channel.chain.mine(2);
            victim.chain.startAfterOutage();
        } else {
            simulation.tellMempool(victim);
            channel.chain.mine(1);
            if (schedule.percent(40)) {
                simulation.undo(channel.ledger.height() - before);
                breach = publishRevoked(cheater, revokedBelow).orElseThrow();
                channel.chain.mine(1);
            }
        }
        punish(victim, breach);
        checkAccounts(victim, offeredSat);
    }

    /** As after a restore of its table: the HTLC outputs of the breach can be punished only at their second stage. */
    private void loseRevokedHtlcs(SplicedPair.Side victim) {
        schedule.trace(() -> victim.end.node + " loses its revoked HTLCs");
        Funded funded = victim.funded();
        victim.chain.revoked.clear();
        victim.end.entity.state = ((Live) victim.end.state()).with(funded.with(Records.with(funded.debts(), "revoked",
                new RevokedQueue(funded.debts().revoked().stored(), List.of()))));
        cheaterWaitsBlocks = 30;
    }

    /** On the funding that the chain has, or on a candidate in the same block. */
    private Optional<Breach> publishRevoked(SplicedPair.Side cheater, long revokedBelow) {
        List<Bytes32> candidates = simulation.candidates();
        List<Breach> possible = new ArrayList<>();
        for (OutPoint funding : channel.fundings) {
            if (funding.equals(simulation.tip()) || candidates.contains(funding.txid())) {
                simulation.invariants.commitments(cheater, funding).ifPresent(rogue -> rogue.kept().stream()
                        .filter(kept -> kept.number() < revokedBelow)
                        .forEach(kept -> possible.add(new Breach(rogue, kept, funding))));
            }
        }
        if (possible.isEmpty()) {
            return Optional.empty();
        }
        OutPoint chosen = schedule.pick(possible.stream().map(Breach::funding).distinct().toList());
        Breach breach = schedule.pick(possible.stream().filter(each -> each.funding().equals(chosen)).toList());
        schedule.trace(() -> cheater.end.node + " publishes commitment " + breach.kept().number() + " on funding "
                + channel.fundings.indexOf(breach.funding()));
        channel.ledger.crash();
        int candidate = candidates.indexOf(breach.funding().txid());
        if (candidate >= 0) {
            channel.prefer(breach.funding().txid());
            // A zero-fee commitment may have no unconfirmed parent (BIP 431).
            if (ChainTransaction.parse(breach.kept().transaction()).version() == Truc.VERSION) {
                channel.chain.mine(1);
                channel.ledger.crash();
            }
        }
        assertThat(channel.ledger.publish(channel.chain.packageOf(breach.kept()))).isEmpty();
        simulation.seen.add("breach of " + (candidate < 0 ? candidates.isEmpty() ? "the funding" : "the parent"
                : candidate == candidates.size() - 1 ? "the latest candidate" : "a replaced candidate"));
        return Optional.of(breach);
    }

    /** The cheater takes what it can. Of each output, or of its second stage, the victim must be the last owner. */
    private void punish(SplicedPair.Side victim, Breach breach) {
        Ledgerbook.Mined mined = book.spends(Set.of(breach.funding())).get(breach.funding());
        assertThat(mined.raw()).isEqualTo(breach.kept().transaction());
        channel.chain.mine(cheaterWaitsBlocks);
        if (victim.chain.alerts.stream().anyMatch(alert -> alert.contains("do not remember"))) {
            assertThat(cheaterWaitsBlocks).as("unexplained outputs without a loss of records").isPositive();
            simulation.seen.add("breach with unexplained outputs");
        }
        breach.rogue().earnOnce(channel.ledger, book);
        for (int block = 0; block < MOST_BLOCKS && !(victim.end.state() instanceof Closed); block++) {
            breach.rogue().claims(breach.kept(), mined.height(), channel.ledger.height(), book,
                    htlc -> channel.pair.preimage(htlc.paymentHash()))
                    .forEach(claim -> channel.ledger.publish(List.of(claim)));
            channel.chain.mine(1);
            victim.chain.tell(new Command.PayDebts());
        }
        assertThat(victim.end.state()).as("the victim's channel has ended").isInstanceOf(Closed.class);
        for (OutPoint output : valuableOutputs(mined.transaction())) {
            assertThat(isTakenBy(victim, output) || spender(output)
                    .filter(secondStage -> isTakenBy(victim, secondStage.outPoint(0))).isPresent())
                    .as("the penalty for " + book.paidSat(output) + " sat").isTrue();
        }
    }

    private boolean isTakenBy(SplicedPair.Side side, OutPoint output) {
        return spender(output).filter(spend -> book.isMadeBy(spend.txid(), side.end.node)).isPresent();
    }

    private Optional<ChainTransaction> spender(OutPoint output) {
        return Optional.ofNullable(book.spends(Set.of(output)).get(output)).map(Ledgerbook.Mined::transaction);
    }

    private List<OutPoint> valuableOutputs(ChainTransaction close) {
        return IntStream.range(0, close.outputs().size()).mapToObj(close::outPoint)
                .filter(output -> book.paidSat(output) > ANCHOR_SAT).toList();
    }

    private long walletSat(SplicedPair.Side side) {
        return book.grossSat(side.end.node, Set.of(ChainedPair.closeScript(side.chain))) - side.earnedSat;
    }

    /** Each has its half and what it was paid, less the fees of its splices; the funder pays for the close. */
    private void countMoney() {
        ChainTransaction close = spender(simulation.tip()).orElseThrow();
        long closeFeeSat = book.paidSat(simulation.tip())
                - valuableOutputs(close).stream().mapToLong(book::paidSat).sum();
        for (SplicedPair.Side side : channel.sides()) {
            long spliceFeesSat = book.chain().stream().map(Ledgerbook.Mined::transaction)
                    .filter(splice -> channel.initiators.get(splice.txid()) == side).mapToLong(book::feeSat).sum();
            long anchorsSat = book.spentSat(side.end.node, close, ANCHOR_SAT);
            checkAccounts(side, 0);
            assertThat(walletSat(side) - beganSat.get(side) - anchorsSat).as("what " + side.end.node + " has got")
                    .isEqualTo(ChainedPair.CAPACITY_SAT / 2 + simulation.paidSat(channel.peerOf(side))
                            - simulation.paidSat(side) - splicedAwaySat(side) - spliceFeesSat
                            - (side == channel.alice ? closeFeeSat : 0));
        }
    }

    /** @param returnedSat what a penalty may have taken back of its payments */
    private void checkAccounts(SplicedPair.Side side, long returnedSat) {
        long paidSat = simulation.paidSat(side);
        side.end.node.validator.ifPresent(signer -> signer.checkAccounts(
                1000 * (paidSat - returnedSat + splicedAwaySat(side)),
                1000 * (paidSat + simulation.orderedAwaySat.getOrDefault(side, 0L)), 0));
    }

    /** What the side's confirmed splices have paid to a stranger. */
    private long splicedAwaySat(SplicedPair.Side side) {
        Bytes stranger = CoinSpend.toStranger(0).scriptPubkey();
        return book.chain().stream().map(Ledgerbook.Mined::transaction)
                .filter(splice -> channel.initiators.get(splice.txid()) == side)
                .flatMap(splice -> splice.outputs().stream()).filter(output -> output.scriptPubkey().equals(stranger))
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    private void note(String ending) {
        simulation.seen.add(ending);
        for (Ledgerbook.Mined mined : book.chain()) {
            Optional.ofNullable(channel.initiators.get(mined.transaction().txid())).ifPresent(side ->
                    simulation.seen.add(side.end.node + " splices " + (mined.transaction().inputs().size() > 1 ? "in"
                            : "out")));
        }
    }
}
