package lnhub.protocol.channel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Peers go silent at once, with HTLCs that are due, and the wallet has one coin to pay for everything: what is
 * left of it goes from claim to claim. The peers take what they can once it has expired. A seed that fails is replayed
 * with {@code -Dsimulation.seed=S}.
 */
@Tag("proof")
class OneCoinForAllTest {
    private static final int DEFAULT_SCHEDULES = 200;
    /** As long as so many schedules of other simulations takes one of these. */
    private static final int TIMES_AS_LONG = 40;
    private static final int FEW = 3;
    private static final long SMALL_COIN_SAT = 150_000;
    private static final int MANY = 30;
    private static final long LARGE_COIN_SAT = 5_000_000;
    private static final long CAPACITY_SAT = 10_000_000;
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    /** Until everything that is due is in a block. */
    private static final int AFTERWARDS = 20;
    /** So much earlier HTLCs of the hub's expire: they are taken back when the others must be claimed. */
    private static final int EARLIER = 20;

    @Test
    void nothingIsLostToPeersThatWait() {
        play(FEW, SMALL_COIN_SAT, TIMES_AS_LONG);
    }

    /** If the change of each claim were one coin, the last channels would not have it before their HTLCs expire. */
    @Test
    void nothingIsLostToManyPeersThatWait() {
        play(MANY, LARGE_COIN_SAT, TIMES_AS_LONG * MANY / FEW);
    }

    private static void play(int channels, long coinSat, int timesAsLong) {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            new World(channels, coinSat, new Schedule(Long.parseLong(seed.strip()), true)).run();
            return;
        }
        Seeds.run(0, Math.max(1, Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES) / timesAsLong),
                number -> {
                    new World(channels, coinSat, new Schedule(number, false)).run();
                    return number;
                });
    }

    private static final class World {
        private final Schedule schedule;
        private final SimChain chain = new SimChain();
        private final TestNode hub = new TestNode(MANY);
        private final List<Pair> pairs = new ArrayList<>();
        private final Map<End, Queue<Command>> mail = new HashMap<>();
        private final int feeratePerKw;
        private int payments;

        World(int channels, long coinSat, Schedule schedule) {
            this.schedule = schedule;
            this.feeratePerKw = (int) schedule.pick(253, 1_500, 3_000, 5_000);
            chain.earn(hub, 1, coinSat);
            for (int i = 0; i < channels; i++) {
                Pair pair = new Pair(new TestNode(i), hub, i);
                pair.announced = false;
                pair.checksTransactions = false;
                pair.opened(CommitmentFormat.ANCHORS, CAPACITY_SAT, CAPACITY_SAT / 2 * 1000);
                chain.open((Live) pair.bob.state());
                chain.earn(pair.alice.node, Weather.FAIR);
                pairs.add(pair);
            }
            chain.ledger.spike(feeratePerKw * 9 / 10);
        }

        void run() {
            schedule.trace(() -> "fees are " + feeratePerKw + " sat/kw");
            pairs.forEach(this::pay);
            mineUntil(EXPIRY);
            for (Pair pair : pairs) {
                pair.alice.crash();
                awake(pair.alice, pair);
            }
            mineUntil(EXPIRY + AFTERWARDS);
            pairs.forEach(this::check);
        }

        /** The hub knows all preimages, and hears nothing of the peer any more. */
        private void pay(Pair pair) {
            pair.hold = true;
            for (int i = 1 + schedule.below(4); i > 0; i--) {
                pair.pay(pair.alice, ++payments, amountMsat(), EXPIRY);
            }
            for (int i = schedule.below(5); i > 0; i--) {
                pair.pay(pair.bob, ++payments, amountMsat(), EXPIRY - EARLIER);
            }
            pair.exchange();
            pair.disconnect();
            List.of(pair.alice, pair.bob).forEach(end -> end.effects.clear());
            awake(pair.bob, pair);
        }

        private long amountMsat() {
            return schedule.pick(20_000, 50_000, 100_000, 400_000) * 1000;
        }

        private void awake(End end, Pair pair) {
            end.node.height = chain.ledger.height();
            end.node.feeratePerKw = feeratePerKw;
            end.node.mempoolMinimum = feeratePerKw;
            for (Htlc.Received htlc : end.commitments().received().htlcs()) {
                tell(end, new Command.Settle(htlc.id(),
                        new Settlement.Fulfilled(pair.preimage(htlc.paymentHash()).orElseThrow()), Optional.empty()));
            }
            tell(end, new Command.PayDebts());
        }

        private void mineUntil(int height) {
            while (chain.ledger.height() < height) {
                block();
            }
        }

        private void tell(End end, Command command) {
            mail.computeIfAbsent(end, e -> new ArrayDeque<>()).add(command);
        }

        private void block() {
            schedule.nextStep();
            List<Bytes> mined = chain.ledger.mine();
            int height = chain.ledger.height();
            chain.book.mined(height, mined);
            schedule.trace(() -> "block " + height + " with " + mined.size());
            for (Pair pair : pairs) {
                for (End end : height <= EXPIRY ? List.of(pair.bob) : List.of(pair.alice, pair.bob)) {
                    end.node.height = height;
                    chain.mined(end.ref, height, mined);
                    chain.news(end.ref, false).forEach(news -> tell(end, news));
                }
            }
            for (List<End> busy = busy(); !busy.isEmpty(); busy = busy()) {
                End end = schedule.pick(busy);
                end.tell(mail.get(end).remove());
                List<Effect> effects = List.copyOf(end.effects);
                end.effects.clear();
                effects.forEach(effect -> run(end, effect));
            }
        }

        private List<End> busy() {
            return pairs.stream().flatMap(pair -> List.of(pair.alice, pair.bob).stream())
                    .filter(end -> !mail.getOrDefault(end, new ArrayDeque<>()).isEmpty()).toList();
        }

        private void run(End end, Effect effect) {
            if (end.node == hub && effect instanceof Effect.ReserveCoins reserve) {
                schedule.trace(() -> end.ref + " asks for " + reserve);
            }
            chain.run(end.node, end.ref, effect).forEach(news -> tell(end, news));
        }

        private void check(Pair pair) {
            OnChain state = (OnChain) pair.bob.state();
            Map<OutPoint, ChainClaims.HtlcOutput> htlcs = ChainClaims.of(state, hub.signer(pair.bob.ref))
                    .map(ChainClaims::htlcs).orElse(Map.of());
            boolean taken = !htlcs.isEmpty() && htlcs.keySet().stream().map(state.facts().taken()::get)
                    .allMatch(how -> how != null && chain.book.isMadeBy(how.txid(), hub));
            if (!taken) {
                throw new AssertionError("seed " + schedule.seed + ": of " + htlcs.values()
                        + " the hub has not got all: " + state.facts().taken() + "; refused: " + chain.book.refused());
            }
        }
    }
}
