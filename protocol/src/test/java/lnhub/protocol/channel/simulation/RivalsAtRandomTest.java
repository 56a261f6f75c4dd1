package lnhub.protocol.channel.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * HTLCs have expired on a commitment, and their preimages are known. The peer pins some in the mempool, lets go of them
 * and pins others, at random, while the hub restarts now and then. What is free is the hub's a few blocks later. A seed
 * that fails is replayed with {@code -Dsimulation.seed=S}.
 */
class RivalsAtRandomTest {
    private static final int DEFAULT_SCHEDULES = 200;
    /** As long as so many schedules of other simulations takes one of these. */
    private static final int TIMES_AS_LONG = 40;
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    /** Whatever the mempool asks for, this is worth it alone. */
    private static final long WORTHWHILE_SAT = 20_000;
    private static final int MOST_BLOCKS = 8;

    @Test
    void whatIsNotPinnedIsTaken() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            new World(new Schedule(Long.parseLong(seed.strip()), true)).run();
            return;
        }
        Seeds.run(0, Math.max(1, Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES) / TIMES_AS_LONG),
                number -> {
                    new World(new Schedule(number, false)).run();
                    return number;
                });
    }

    private static final class World {
        private final Schedule schedule;
        private final SimLedger ledger = new SimLedger(HEIGHT);
        private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(40, 200_000, true), ChannelPolicy.DEFAULT);
        private final int received;
        private final int offered;
        private final Map<OutPoint, Long> worthSat = new HashMap<>();
        private final Map<Bytes32, List<OutPoint>> rivals = new LinkedHashMap<>();
        /** For how many blocks nothing has kept the hub from taking an output. */
        private final Map<OutPoint, Integer> freeFor = new HashMap<>();

        World(Schedule schedule) {
            this.schedule = schedule;
            this.received = schedule.below(5);
            this.offered = 1 + schedule.below(5);
        }

        void run() {
            close();
            for (int i = 10 + schedule.below(15); i > 0; i--) {
                schedule.nextStep();
                mischief(schedule.below(100));
                block();
            }
            rivals.keySet().forEach(ledger::forget);
            for (int i = 0; i <= MOST_BLOCKS; i++) {
                block();
            }
        }

        /** The hub may have slept until they have expired. */
        private void close() {
            chained.pair.hold = true;
            for (int i = 1; i <= received + offered; i++) {
                long amountSat = schedule.pick(4_000, WORTHWHILE_SAT, 25_000, 100_000, 400_000);
                chained.pair.pay(i <= received ? chained.pair.alice : chained.pair.bob, i, amountSat * 1000, EXPIRY);
            }
            chained.pair.exchange();
            chained.pair.disconnect();
            settle(chained.bob, received, 1);
            chained.bob.tell(new Command.ForceClose("test"));
            chained.alice.mute = true;
            chained.bob.asleepUntil = schedule.percent(50) ? EXPIRY : 0;
            int feeratePerKw = (int) schedule.pick(253, 2_000);
            chained.bob.end.node.feeratePerKw = feeratePerKw;
            chained.bob.end.node.mempoolMinimum = feeratePerKw;
            chained.mine(EXPIRY - ledger.height());
            settle(chained.alice, offered, received + 1);
            TestNode alice = chained.alice.end.node;
            ChainClaims.of((OnChain) chained.alice.end.state(), alice.signer(chained.alice.end.ref)).orElseThrow()
                    .htlcs().forEach((output, htlc) -> worthSat.put(output, htlc.htlc().amountMsat() / 1000));
            schedule.trace(() -> "received " + received + ", offered " + offered + ": " + worthSat);
        }

        private static void settle(ChainEnd end, int htlcs, int firstPayment) {
            for (int id = 0; id < htlcs; id++) {
                end.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(firstPayment + id)),
                        Optional.empty()));
            }
        }

        private void mischief(int dice) {
            if (dice < 45) {
                pin(worthSat.keySet().stream().sorted()
                        .filter(output -> !isTaken(output) && schedule.percent(50)).toList());
            } else if (dice < 70 && !rivals.isEmpty()) {
                Bytes32 gone = schedule.pick(List.copyOf(rivals.keySet()));
                schedule.trace(() -> gone + " is gone");
                ledger.forget(gone);
            } else if (dice < 80) {
                schedule.trace(() -> "the hub restarts");
                chained.bob.restart();
            } else if (dice < 85) {
                schedule.trace(() -> "the mempool is lost");
                ledger.crash();
            }
        }

        private boolean isTaken(OutPoint output) {
            return !(chained.bob.end.state() instanceof OnChain state) || state.facts().isTaken(output);
        }

        private void pin(List<OutPoint> outputs) {
            if (outputs.isEmpty()) {
                return;
            }
            long feeSat = outputs.stream().mapToLong(worthSat::get).sum() * schedule.pick(2, 10, 30, 55, 110) / 100;
            Bytes rival = chained.rival(chained.alice, outputs, 2 * feeSat + 100_000, feeSat);
            Bytes32 txid = ChainTransaction.parse(rival).txid();
            Optional<String> refused = ledger.publish(List.of(rival));
            schedule.trace(() -> txid + " takes " + outputs + " for " + feeSat + " sat: " + refused);
            if (refused.isEmpty()) {
                rivals.put(txid, outputs);
                ledger.pin(Set.copyOf(rivals.keySet()));
                outputs.forEach(output -> chained.bob.tell(new Command.OutputSpentUnconfirmed(output, rival)));
            }
        }

        private void block() {
            Set<OutPoint> pinned = new HashSet<>();
            rivals.forEach((txid, outputs) -> pinned.addAll(ledger.isKnown(txid) ? outputs : List.of()));
            chained.mine(1);
            schedule.trace(() -> "block " + ledger.height() + ", pinned: " + pinned);
            worthSat.forEach((output, amountSat) -> {
                boolean free = amountSat >= WORTHWHILE_SAT && !pinned.contains(output) && !isTaken(output);
                if (freeFor.merge(output, 1, (before, one) -> free ? before + one : 0) > MOST_BLOCKS) {
                    throw new AssertionError("seed " + schedule.seed + ": " + output + " with " + amountSat
                            + " sat is free and not taken; refused: " + chained.book.refused());
                }
            });
        }
    }
}
