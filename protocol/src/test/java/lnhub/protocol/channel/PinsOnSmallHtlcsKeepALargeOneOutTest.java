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
 * Small HTLCs of the hub, Bob, expire one block after the other on his commitment, and the peer pins them where only
 * the miners see it. Then a large one of the hub's expires. The pin pays far too little to hold that one; unless it is
 * taken back before the one upstream expires, the peer takes it with the preimage then.
 */
class PinsOnSmallHtlcsKeepALargeOneOutTest {
    private static final int FIRST_EXPIRY = TestNode.HEIGHT + 20;
    private static final int EXPIRY = FIRST_EXPIRY + 20;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final int COINS = 5;
    private static final long COIN_SAT = 1_000_000;
    private static final long SMALL_SAT = 10_000;
    private static final long LARGE_SAT = 3_000_000;
    private static final int PER_KW = 2_500;
    /** More than the claim of a small one may pay. */
    private static final long PIN_SAT = 30_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(COINS, COIN_SAT, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "6, false"})
    void theLargeOneIsTakenBackInTime(int small, boolean pinsLargeToo) {
        hub.takesTurns = true;
        closeWith(small);
        pin(pinsLargeToo ? small + 1 : small);

        chained.mine(UPSTREAM_EXPIRY - ledger.height());

        assertThat(expiring().stream().map(Claim::amountSat)).as("what the peer can still take")
                .doesNotContain(LARGE_SAT);
    }

    private void closeWith(int small) {
        Pair pair = chained.pair;
        pair.hold = true;
        IntStream.range(0, small).forEach(id -> pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY + id));
        pair.pay(pair.bob, small + 1, LARGE_SAT * 1000, EXPIRY);
        pair.exchange();
        pair.disconnect();
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = PER_KW;
        ledger.fullBelowPerKw = PER_KW * 3L / 4;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(FIRST_EXPIRY - 1 - ledger.height());
        assertThat(chained.spender()).as("the commitment").isPresent();
    }

    private void pin(int count) {
        IntStream.range(0, count).forEach(id -> chained.alice.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        List<OutPoint> outputs = expiring().stream().map(Claim::outPoint).toList();
        Bytes pin = chained.rival(chained.alice, outputs, 2 * PIN_SAT, PIN_SAT);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        hub.hearsRefusals = false;
    }

    private List<Claim> expiring() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).toList();
    }
}
