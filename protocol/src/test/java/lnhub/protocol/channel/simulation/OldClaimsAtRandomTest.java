package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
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
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The hub, Bob, has preimages of HTLCs that expire at three heights, and misses the first in a spike. From then on
 * the peer pins what has expired, drops his pins, and publishes claims of the hub again, as he likes and while the hub
 * restarts. He stops some blocks before the last expire: who goes on to the end keeps any node's claim out.
 */
@Tag("proof")
class OldClaimsAtRandomTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int QUIET_BLOCKS = 8;
    private static final List<Long> AMOUNTS_SAT = List.of(30_000L, 100_000L, 150_000L, 300_000L, 1_000_000L);
    private static final long PIN_SAT = 10_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(20, 1_000_000, true), ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;
    private final Map<Bytes32, PublishedClaim> published = new LinkedHashMap<>();
    /** What the peer has put into the mempool, and which of it is his own. */
    private final Map<Bytes32, Bytes> shown = new HashMap<>();
    private final List<Bytes32> pins = new ArrayList<>();
    private Random random;

    private record Paid(long sat, int expiry) {
    }

    static IntStream seeds() {
        return Optional.ofNullable(Integer.getInteger("simulation.seed")).map(IntStream::of)
                .orElseGet(() -> IntStream.range(0, Integer.getInteger("claims.seeds", 8)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLastAreSavedThatAreWorthThreeTimesTheirFee(int seed) {
        random = new Random(seed * 7_919L);
        int last = EXPIRY + random.nextInt(QUIET_BLOCKS + 2, 40);
        close(htlcs(last));
        hub.end.node.soonPerKw = random.nextInt(2_500, 10_000);
        hub.asleepUntil = random.nextInt(4) == 0 ? 0 : EXPIRY - random.nextInt(1, 3);
        ledger.fullBelowPerKw = Integer.MAX_VALUE;
        chained.mine(EXPIRY - ledger.height());
        int busyBlocks = random.nextInt(random.nextBoolean() ? 2 : last - QUIET_BLOCKS - EXPIRY);
        while (ledger.height() < EXPIRY + busyBlocks) {
            IntStream.range(0, random.nextInt(8)).forEach(move -> move());
            chained.mine(1);
        }
        putBack(expired());
        long laterPerKw = random.nextInt(12, 20) * published.values().stream()
                .filter(claim -> shown.containsKey(claim.txid()) && ledger.isKnown(claim.txid()))
                .mapToLong(PublishedClaim::feeratePerKw).max().orElse(2_500) / 10;
        hub.end.node.soonPerKw = (int) laterPerKw;
        ledger.fullBelowPerKw = laterPerKw * 9 / 10;
        chained.mine(last - ledger.height());
        assertThat(open().stream().filter(claim -> claim.deadline() >= last && claim.isContested(last + 1)
                && claim.amountSat() >= 3 * (claim.weight() + 500) * laterPerKw / 1000).map(Claim::amountSat))
                .as("seed %d: what the peer can take back", seed).isEmpty();
    }

    private List<Paid> htlcs(int last) {
        List<Paid> htlcs = new ArrayList<>();
        long commonSat = amountSat();
        for (int expiry : List.of(EXPIRY, random.nextInt(EXPIRY, last - QUIET_BLOCKS), last)) {
            Paid paid = new Paid(random.nextInt(5) == 0 ? amountSat() : commonSat, expiry);
            int count = htlcs.isEmpty() || random.nextInt(4) == 0 ? random.nextInt(1, 26) : random.nextInt(1, 3);
            htlcs.addAll(Collections.nCopies(count, paid));
        }
        return htlcs.stream().mapToLong(Paid::sat).sum() > 8_000_000 ? htlcs(last) : htlcs;
    }

    private long amountSat() {
        return AMOUNTS_SAT.get(random.nextInt(AMOUNTS_SAT.size()));
    }

    private void close(List<Paid> htlcs) {
        hub.listener = effect -> {
            if (hub.end.state() instanceof OnChain state) {
                state.claims().forEach(claim -> published.put(claim.txid(), claim));
            }
        };
        chained.pair.hold = true;
        for (int id = 0; id < htlcs.size(); id++) {
            chained.pair.pay(chained.alice.end, id + 1, htlcs.get(id).sat * 1000, htlcs.get(id).expiry);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 0; id < htlcs.size(); id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - 30 - ledger.height());
        chained.ends().get(random.nextInt(2)).tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = 2_500;
        chained.mine(1);
    }

    private void move() {
        List<OutPoint> expired = expired();
        switch (expired.isEmpty() ? -1 : random.nextInt(10)) {
            case 0, 1 -> pin(expired.get(random.nextInt(expired.size())));
            case 2, 9 -> expired.forEach(this::pin);
            case 3, 4 -> pins.stream().filter(pin -> random.nextBoolean()).forEach(ledger::forget);
            case 5, 6, 7 -> putBack(expired);
            case 8 -> {
                hub.restart();
                List.copyOf(shown.values()).forEach(this::show);
            }
            default -> { }
        }
    }

    private void pin(OutPoint expired) {
        Bytes pin = chained.rival(chained.alice, List.of(expired), 2 * PIN_SAT, PIN_SAT);
        if (ledger.publish(List.of(pin)).isEmpty()) {
            pins.add(ChainTransaction.parse(pin).txid());
            ledger.pin(Set.copyOf(pins));
            show(pin);
        }
    }

    /** Mostly the latest that has others too. His pins clear the way. */
    private void putBack(List<OutPoint> expired) {
        List<PublishedClaim> old = published.values().stream().filter(claim -> claim.spendsAny(expired))
                .sorted(Comparator.comparingInt(claim -> expired.containsAll(claim.outputs()) ? 0 : 1)).toList();
        if (!old.isEmpty()) {
            PublishedClaim claim = random.nextInt(4) == 0 ? old.get(random.nextInt(old.size())) : old.getLast();
            Bytes signed = TestChain.signCoins(claim.transaction(), hub.end.node.key, chained.book::paidSat);
            expired.stream().filter(claim::spends).forEach(this::pin);
            pins.forEach(ledger::forget);
            ledger.publish(List.of(signed));
            show(signed);
        }
    }

    /** The hub's bitcoind has what the miners have. */
    private void show(Bytes raw) {
        ChainTransaction transaction = ChainTransaction.parse(raw);
        if (ledger.isKnown(transaction.txid())) {
            shown.put(transaction.txid(), raw);
            open().stream().map(Claim::outPoint).filter(output -> transaction.inputSpending(output).isPresent())
                    .forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, raw)));
        }
    }

    private List<OutPoint> expired() {
        return open().stream().filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).sorted()
                .toList();
    }

    private List<Claim> open() {
        return hub.end.state() instanceof OnChain state
                ? ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open() : List.of();
    }
}
