package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The claim of a large HTLC is refused once, though nobody keeps that HTLC from being taken. If it asked behind the
 * others from then on, a small one would get the only coin, and keep it in the mempool when fees rise beyond what that
 * is worth. The hub is Alice.
 */
class RefusedClaimKeepsItsTurnTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int UPSTREAM_LEFT = 75;
    private static final long LARGE_SAT = 1_000_000;
    private static final long SMALL_SAT = 20_000;
    private static final int STORM_PER_KW = 15_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 300_000, true), ChannelPolicy.DEFAULT);
    private final Pair pair = chained.pair;
    private final TestNode hub = pair.alice.node;

    /** What the mempool asks for is known as of the last block, and one that fills asks for more before the next. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whenTheMempoolAskedForMoreThanWasKnown(boolean refused) {
        int due = EXPIRY + 20;
        pair.hold = true;
        pair.pay(pair.alice, 1, SMALL_SAT * 1000, EXPIRY);
        pair.pay(pair.bob, 2, LARGE_SAT * 1000, due);
        part();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - 1 - ledger.height());
        int leastPerKw = 2 * hub.feeratePerKw;
        ledger.spike(leastPerKw);
        ledger.fullBelowPerKw = STORM_PER_KW;
        hub.mempoolMinimum = refused ? hub.mempoolMinimum : leastPerKw;
        chained.alice.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        chained.mine(() -> hub.mempoolMinimum = leastPerKw);
        storm(due - 1);
        assertThat(isTaken(output(LARGE_SAT))).as("before it expires").isTrue();
    }

    /** The peer shows the preimage of a small one that expires with it, and the mempool knows before the hub does. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whenAnotherHtlcOfItsTransactionWasPinned(boolean refused) {
        long pinnedSat = SMALL_SAT + 1_000;
        pair.hold = true;
        pair.pay(pair.alice, 1, pinnedSat * 1000, EXPIRY);
        pair.pay(pair.alice, 2, LARGE_SAT * 1000, EXPIRY);
        pair.pay(pair.alice, 3, SMALL_SAT * 1000, EXPIRY - 1);
        part();
        chained.mine(EXPIRY - 1 - ledger.height());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Bytes pin = chained.rival(chained.bob, List.of(output(pinnedSat)), 200_000, 100_000);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        if (refused) {
            chained.alice.tell(new Command.PayDebts());
        }
        chained.alice.tell(new Command.OutputSpentUnconfirmed(output(pinnedSat), pin));
        storm(EXPIRY + UPSTREAM_LEFT);
        assertThat(isTaken(output(LARGE_SAT))).as("before it is failed upstream").isTrue();
    }

    private void part() {
        pair.exchange();
        pair.disconnect();
        chained.bob.mute = true;
    }

    /** A channel looks every few seconds: often before the next block, which asks for more than any before. */
    private void storm(int until) {
        while (ledger.height() < until) {
            for (int look = 0; look < 3; look++) {
                chained.alice.tell(new Command.PayDebts());
            }
            hub.feeratePerKw = STORM_PER_KW;
            ledger.fullBelowPerKw = STORM_PER_KW;
            chained.mine(1);
        }
    }

    private boolean isTaken(OutPoint output) {
        return !chained.book.spends(Set.of(output)).isEmpty();
    }

    private OutPoint output(long amountSat) {
        ChainTransaction commitment = chained.spender().orElseThrow();
        return commitment.outPoint(
                commitment.outputs().stream().map(ChainTransaction.Output::amountSat).toList().indexOf(amountSat));
    }
}
