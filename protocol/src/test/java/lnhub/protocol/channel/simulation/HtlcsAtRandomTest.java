package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever a channel has taken on, in both directions, the wallet claims all but what may be lost as dust: in whatever
 * order the preimages come, while fees stay or fall. The hub is Bob, and has few slots so that this is quick.
 */
class HtlcsAtRandomTest {
    private static final int HEIGHT = TestNode.HEIGHT;
    private static final int EXPIRY = HEIGHT + 100;
    private static final int SLOTS = 30;
    private static final long MOST_SAT = 100_000;
    private static final List<Long> AMOUNTS_SAT = List.of(400L, 3_000L, 15_000L, 40_000L, 200_000L, 200_000L);

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private ChainedPair chained;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("htlcs.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noMoreIsLostThanAsDust(int seed) {
        Random random = new Random(seed * 7_919L);
        int perKw = List.of(1_000, 2_500, 5_000, 12_000).get(random.nextInt(4));
        open(1 + random.nextInt(4), perKw * random.nextLong(8, 30));
        estimates(perKw);
        for (int payment = 1; payment <= 2 * SLOTS - 10; payment++) {
            add(payment, AMOUNTS_SAT.get(random.nextInt(AMOUNTS_SAT.size())) * 1000, random);
            if (random.nextInt(8) == 0) {
                chained.pair.exchange();
            }
        }
        chained.pair.exchange();
        List<Effect.Deliver> paidOn =
                new ArrayList<>(chained.pair.bob.effects(Effect.Deliver.class).stream().distinct().toList());
        Collections.shuffle(paidOn, random);

        estimates(random.nextBoolean() ? perKw : random.nextInt(perKw / 3, perKw));
        fallSilent();
        chained.mine(random.nextInt(50));
        for (Effect.Deliver htlc : paidOn) {
            chained.bob.tell(new Command.Settle(htlc.htlcId(), new Settlement.Fulfilled(
                    chained.pair.preimage(htlc.paymentHash()).orElseThrow()), Optional.empty()));
            chained.mine(random.nextInt(5) == 0 ? 0 : 1);
        }
        chained.mine(EXPIRY - ledger.height());

        assertThat(paidOn.stream().mapToLong(Effect.Deliver::amountMsat).sum() / 1000 - claimedSat())
                .as("what the payer can take back").isLessThanOrEqualTo(MOST_SAT);
    }

    private void open(int coins, long walletSat) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, walletSat / coins, true),
                Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", MOST_SAT * 1000),
                        "claimReserveSat", 50_000L), "maxAcceptedHtlcs", SLOTS));
        chained.pair.hold = true;
        chained.pair.bob.node.claimSat = walletSat;
        chained.pair.alice.node.claimSat = 100 * walletSat;
    }

    private void estimates(int perKw) {
        ledger.fullBelowPerKw = perKw * 3 / 5;
        chained.pair.bob.node.feeratePerKw = perKw;
    }

    /** One of the peer's, a payment of the hub, or a forward. */
    private void add(int payment, long amountMsat, Random random) {
        Pair pair = chained.pair;
        int expiry = HEIGHT + 5 + random.nextInt(40);
        ChannelRef upstream = ChannelRef.with(new byte[] {2, 0, 1}, Hashes.sha256(new byte[] {1}));
        switch (random.nextInt(6)) {
            case 0 -> pair.pay(pair.bob, payment, amountMsat, expiry);
            case 1 -> pair.bob.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(upstream, payment), 0,
                    amountMsat, Onions.hash(payment), expiry, Onions.build(payment,
                            List.of(Onions.last(pair.alice.node, amountMsat, expiry, payment))).onion())));
            default -> pair.pay(pair.alice, payment, amountMsat, EXPIRY);
        }
    }

    /** It fills its slots with its last words. */
    private void fallSilent() {
        Pair pair = chained.pair;
        for (int slot = pair.bob.commitments().received().size(); slot < SLOTS; slot++) {
            pair.payUnchecked(pair.alice, 2_000 + slot, 600_000);
        }
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        chained.alice.mute = true;
        chained.bob.tell(new Command.PeerError("no more"));
        pair.disconnect();
    }

    private long claimedSat() {
        return ((OnChain) chained.bob.end.state()).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .flatMap(taken -> taken.created().stream()).mapToLong(ChainFacts.Created::amountSat).sum();
    }
}
