package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has paid on HTLCs of several sizes and expiries when his peer falls silent. Before the first expires,
 * blocks begin to ask for several times as much, whether or not the estimates know it. The peer pins what has expired.
 * Where the wallet pays the spike for all of them, none is lost that is worth it.
 */
@Tag("proof")
class SpikesAtRandomTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final List<Long> AMOUNTS_SAT = List.of(5_000L, 20_000L, 60_000L, 200_000L, 400_000L, 3_000_000L);
    private static final List<Integer> LATER = List.of(1, 3, 8, 25, 60);

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final Map<OutPoint, Long> lost = new HashMap<>();
    private final Set<Bytes32> pins = new HashSet<>();
    private ChainedPair chained;

    private record Paid(long sat, int expiry) {
    }

    static IntStream seeds() {
        return Optional.ofNullable(Integer.getInteger("simulation.seed")).map(IntStream::of)
                .orElseGet(() -> IntStream.range(0, Integer.getInteger("spikes.seeds", 12)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noneIsLostThatIsWorthFourTimesItsFee(int seed) {
        assertThat(lostSat(seed, 100)).as("seed %d", seed).isEmpty();
    }

    /** In these the coins are used up some blocks before the largest expires, at less than blocks ask. */
    @ParameterizedTest
    @ValueSource(ints = {1, 96, 115})
    void aWalletThatIsShortSavesTheLargest(int seed) {
        assertThat(lostSat(seed, 60)).doesNotContain(AMOUNTS_SAT.getLast());
    }

    @Test
    void aWalletThatIsFarTooSmallIsNoticed() {
        assertThat(lostSat(1, 20)).isNotEmpty();
    }

    /** @param percent that the wallet has of what the commitment and a transaction for each HTLC cost in the spike */
    private List<Long> lostSat(int seed, int percent) {
        Random random = new Random(seed * 7_919L);
        List<Paid> htlcs = htlcs(random);
        int calmPerKw = List.of(1_000, 2_500, 6_250).get(random.nextInt(3));
        int spikePerKw = calmPerKw * random.nextInt(13, 150) / 10;
        boolean known = random.nextBoolean();
        int closesAt = EXPIRY - random.nextInt(10, 25);
        int from = closesAt + random.nextInt(3);
        int until = EXPIRY + random.nextInt(-3, 30);
        long eachSat = ClaimWeight.ofEach(CommitmentFormat.ANCHORS) * spikePerKw / 1000;
        long allSat = ClaimWeight.ofCommitment(CommitmentFormat.ANCHORS) * spikePerKw / 1000 + htlcs.size() * eachSat;
        close(htlcs, 1 + random.nextInt(4), allSat * percent / 100, closesAt, calmPerKw);
        boolean shown = random.nextBoolean();

        while (ledger.height() < EXPIRY + LATER.getLast()) {
            boolean spike = ledger.height() >= from && ledger.height() < until;
            chained.bob.end.node.feeratePerKw = spike && known ? spikePerKw : calmPerKw;
            // That chain takes transactions for heavier than they are.
            ledger.fullBelowPerKw = (spike ? spikePerKw : calmPerKw) * 3L / 4;
            chained.mine(1);
            pinWhatHasExpired(shown, 2 * allSat);
        }
        assertThat(chained.spender()).as("the commitment").isPresent();
        return lost.values().stream().filter(sat -> sat >= 4 * eachSat).toList();
    }

    private static List<Paid> htlcs(Random random) {
        List<Paid> htlcs = new ArrayList<>();
        for (int group = 0; group < 3; group++) {
            long sat = AMOUNTS_SAT.get(random.nextInt(AMOUNTS_SAT.size()));
            int expiry = group == 0 ? EXPIRY : EXPIRY + LATER.get(random.nextInt(LATER.size()));
            int count = sat > 400_000 || random.nextInt(3) == 0 ? 1 : random.nextInt(2, 15);
            IntStream.range(0, count).forEach(each -> htlcs.add(new Paid(sat, expiry)));
        }
        return htlcs.stream().mapToLong(Paid::sat).sum() > 8_000_000 ? htlcs(random) : htlcs;
    }

    private void close(List<Paid> htlcs, int coins, long walletSat, int closesAt, int perKw) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, walletSat / coins, true),
                ChannelPolicy.DEFAULT, 0);
        chained.pair.hold = true;
        for (int id = 0; id < htlcs.size(); id++) {
            chained.pair.pay(chained.alice.end, id + 1, htlcs.get(id).sat * 1000, htlcs.get(id).expiry);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(closesAt - ledger.height());
        chained.bob.end.node.feeratePerKw = perKw;
        for (int id = 0; id < htlcs.size(); id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.bob.tell(new Command.ForceClose("test"));
    }

    /** With more than the hub has, and too heavy for a block. @param shown whether the hub's bitcoind has it too */
    private void pinWhatHasExpired(boolean shown, long feeSat) {
        ChainEnd hub = chained.bob;
        for (Claim claim : ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref))
                .map(ChainClaims::open).orElse(List.of())) {
            if (claim.kind() == Claim.Kind.HTLC_SUCCESS && claim.isContested(ledger.height() + 1)
                    && lost.put(claim.outPoint(), claim.amountSat()) == null) {
                Bytes pin = chained.rival(chained.alice, List.of(claim.outPoint()), 2 * feeSat, feeSat);
                assertThat(ledger.publish(List.of(pin))).isEmpty();
                pins.add(ChainTransaction.parse(pin).txid());
                ledger.pin(Set.copyOf(pins));
                hub.hearsRefusals = shown;
                if (shown) {
                    hub.tell(new Command.OutputSpentUnconfirmed(claim.outPoint(), pin));
                }
            }
        }
    }
}
