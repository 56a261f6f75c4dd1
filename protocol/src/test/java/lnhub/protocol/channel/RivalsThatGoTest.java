package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The hub comes back from an outage, and HTLCs on its own commitment whose preimages it knows have expired: now the
 * peer may take them back too. It has pins in the mempool, so heavy that no block takes them and nobody wants to outbid
 * them.
 */
@Tag("proof")
class RivalsThatGoTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 20_000;
    private static final long SMALL_SAT = 4_000;
    private static final int FULL_PER_KW = 2_000;
    /** As much as the hub would pay for all of them. */
    private static final long PIN_SAT = HTLCS * HTLC_SAT / 2;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(40, 200_000, true), ChannelPolicy.DEFAULT);

    private List<OutPoint> all;

    @BeforeEach
    void pay() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, HTLC_SAT * 1000, EXPIRY);
        }
    }

    /** @param htlcs how many there are */
    private void comeBack(int htlcs) {
        close(htlcs);
        sleep();
    }

    private void close(int htlcs) {
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int i = 0; i < htlcs; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)),
                    Optional.empty()));
        }
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("test"));
    }

    private void sleep() {
        chained.bob.asleepUntil = EXPIRY;
        chained.mine(EXPIRY - ledger.height());
        TestNode alice = chained.alice.end.node;
        all = List.copyOf(ChainClaims.of((OnChain) chained.alice.end.state(), alice.signer(chained.alice.end.ref))
                .orElseThrow().htlcs().keySet());
    }

    /** What somebody else was seen to take is not pinned for ever. */
    @Test
    void whoHasPinnedAllHtlcsAndThenPinsOneDoesNotKeepTheOthers() {
        comeBack(HTLCS);
        Bytes together = show(all, PIN_SAT);
        chained.mine(1);
        tell(all, together);
        Bytes pin = show(all.subList(0, 1), PIN_SAT + 10_000);
        tell(all.subList(0, 1), pin);
        chained.mine(5);
        requireTaken(all.subList(1, HTLCS));
    }

    /** The other one is cheap, and easy to outbid alone. */
    @Test
    void whoPinsOneHtlcAndTakesTheOthersDoesNotGetThemForLittle() {
        comeBack(HTLCS);
        List<OutPoint> others = all.subList(1, HTLCS - 1);
        Bytes cheap = show(others, 3_000);
        Bytes pin = show(all.subList(0, 1), PIN_SAT);
        ledger.fullBelowPerKw = 1_000_000;
        chained.mine(1);
        tell(others, cheap);
        tell(all.subList(0, 1), pin);
        chained.mine(2);
        ledger.fullBelowPerKw = 0;
        chained.mine(2);
        requireTaken(others);
    }

    /** It was worth taking with the others; alone it is not worth what a full mempool asks for. */
    @Test
    void whoLeavesASmallHtlcDoesNotGetTheOthersForLittle() {
        chained.pair.pay(chained.pair.alice, HTLCS + 1, SMALL_SAT * 1000, EXPIRY);
        chained.bob.end.node.feeratePerKw = FULL_PER_KW;
        chained.bob.end.node.mempoolMinimum = FULL_PER_KW;
        comeBack(HTLCS + 1);
        List<OutPoint> others = all.subList(1, HTLCS + 1);
        chained.mine(1);
        tell(others, show(others, PIN_SAT * 2 / 5));
        chained.mine(5);
        requireTaken(others);
    }

    /**
     * Fees have risen meanwhile, and the hub hears of the peer's transaction while its wallet still reads the chain.
     * The mempool would take the small one alone, but no block would.
     */
    @Test
    void whoLeavesAnHtlcThatNoBlockTakesDoesNotGetTheOthersForLittle() {
        chained.pair.pay(chained.pair.alice, HTLCS + 1, SMALL_SAT * 1000, EXPIRY);
        close(HTLCS + 1);
        chained.mine(1);
        chained.bob.end.node.feeratePerKw = 2 * FULL_PER_KW;
        ledger.fullBelowPerKw = 2 * FULL_PER_KW;
        sleep();
        List<OutPoint> others = all.subList(1, HTLCS + 1);
        Bytes cheap = show(others, PIN_SAT / 10);
        chained.bob.walletIsBusy = true;
        chained.mine(1);
        tell(others, cheap);
        chained.bob.walletCatchesUp();
        chained.mine(5);
        requireTaken(others);
    }

    private void requireTaken(List<OutPoint> outputs) {
        Map<OutPoint, ChainFacts.Taken> taken = ((OnChain) chained.bob.end.state()).facts().taken();
        assertThat(outputs).as("refused: %s", chained.book.refused()).allMatch(output -> taken.containsKey(output)
                && chained.book.isMadeBy(taken.get(output).txid(), chained.bob.end.node));
    }

    private void tell(List<OutPoint> outputs, Bytes rival) {
        outputs.forEach(output -> chained.bob.tell(new Command.OutputSpentUnconfirmed(output, rival)));
    }

    private Bytes show(List<OutPoint> outputs, long feeSat) {
        Bytes rival = chained.rival(chained.alice, outputs, 2 * PIN_SAT, feeSat);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(rival).txid()));
        return rival;
    }
}
