package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A large HTLC of the hub, Bob, expires on his commitment, and smaller ones after it. The peer pins all where only the
 * miners see it. The large one has a coin that can outbid its pin, and needs only to keep that while its fee rises.
 */
class LargeClaimWithdrawnForSmallOnesTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final long COIN_SAT = 1_000_000;
    private static final long LARGE_SAT = 3_000_000;
    private static final int PER_KW = 2_500;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;
    private ChainEnd hub;

    @ParameterizedTest
    @CsvSource({"1, 1, 300000, false", "1, 1, 300000, true", "3, 4, 300000, false", "3, 4, 300000, true",
        "5, 6, 250000, false", "5, 6, 250000, true"})
    void theLargeOneIsTakenBackInTime(int coins, int small, long smallSat, boolean takesTurns) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, COIN_SAT, true),
                ChannelPolicy.DEFAULT);
        hub = chained.bob;
        hub.takesTurns = takesTurns;
        closeWith(small, smallSat);
        pin(small + 1, smallSat * 6 / 10);

        chained.mine(UPSTREAM_EXPIRY - ledger.height());

        assertThat(expiring().stream().map(Claim::amountSat)).as("what the peer can still take, after claims of %s",
                ((OnChain) hub.end.state()).claims().stream().map(PublishedClaim::feeSat).toList())
                .doesNotContain(LARGE_SAT);
    }

    private void closeWith(int small, long smallSat) {
        Pair pair = chained.pair;
        pair.hold = true;
        pair.pay(pair.bob, 1, LARGE_SAT * 1000, EXPIRY);
        IntStream.range(0, small).forEach(id -> pair.pay(pair.bob, id + 2, smallSat * 1000, EXPIRY + 1 + id));
        pair.exchange();
        pair.disconnect();
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = PER_KW;
        ledger.fullBelowPerKw = PER_KW * 3L / 4;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - 1 - ledger.height());
        assertThat(chained.spender()).as("the commitment").isPresent();
    }

    /** With more than the claim of a small one may pay. */
    private void pin(int count, long feeSat) {
        IntStream.range(0, count).forEach(id -> chained.alice.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        List<OutPoint> outputs = expiring().stream().map(Claim::outPoint).toList();
        Bytes pin = chained.rival(chained.alice, outputs, 2 * feeSat, feeSat);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        hub.hearsRefusals = false;
    }

    private List<Claim> expiring() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).toList();
    }
}
