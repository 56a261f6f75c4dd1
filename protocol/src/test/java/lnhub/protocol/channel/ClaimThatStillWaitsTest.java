package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A claim of the hub's, Bob's, falls behind in a spike and gives its coin back, but stays in the mempool. Then fees
 * fall to what the large HTLCs are worth. With another coin than its own the claim would be taken for gone, and what
 * follows it would not outbid it.
 */
class ClaimThatStillWaitsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int SPIKE_PER_KW = 200_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(3, 500_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @CsvSource({"1, 73000, 7, 18000, 11457, 17185, 12, false", "2, 90000, 13, 14000, 13652, 24573, 4, false",
        "1, 73000, 7, 18000, 11457, 17185, 12, true", "2, 90000, 13, 14000, 13652, 24573, 4, true"})
    void theLargeHtlcsAreSaved(int large, long largeSat, int small, long smallSat, int firstPerKw, int laterPerKw,
            int blocksLeft, boolean anotherCoin) {
        chained.pair.hold = true;
        for (int id = 0; id < large + small; id++) {
            chained.pair.pay(chained.alice.end, id + 1, (id < large ? largeSat : smallSat) * 1000, EXPIRY);
        }
        close(large + small);
        chained.mine(() -> blocksAsk(firstPerKw));
        blocksAsk(SPIKE_PER_KW);
        chained.mine(EXPIRY - blocksLeft - 1 - ledger.height());
        assertThat(hub.keepsCoinsFor()).isEmpty();
        assertThat(state().claims()).isNotEmpty().allMatch(claim -> ledger.isKnown(claim.txid()));

        hub.walletIsBusy = anotherCoin;
        chained.mine(() -> blocksAsk(laterPerKw));
        if (anotherCoin) {
            answerWithAnotherCoin();
        }
        chained.mine(EXPIRY - ledger.height());

        assertThat(state().facts().taken().values().stream().flatMap(taken -> taken.created().stream())
                .filter(output -> output.amountSat() == largeSat).count()).as("large HTLCs that were saved")
                .isEqualTo(large);
    }

    /** As a wallet that does not know the mempool. After the next block the watcher tells again what waits there. */
    private void answerWithAnotherCoin() {
        OutPoint coin = ledger.pay(hub.end.node.coinScript(), 500_000, 1).getFirst();
        chained.book.paid(coin, 500_000, hub.end.node.coinScript());
        List<OutPoint> outputs = state().claims().getFirst().outputs();
        hub.walletIsBusy = false;
        hub.tell(new Command.CoinsReserved(ClaimBatch.purpose(outputs.getFirst()),
                List.of(new FeeInput(coin, 500_000, FeeInput.P2WPKH_WITNESS_SIZE))));
        hub.tell(new Command.PayDebts());
        chained.mine(1);
        outputs.forEach(output -> ledger.waitingSpends(List.of(output))
                .forEach(spend -> hub.tell(new Command.OutputSpentUnconfirmed(output, spend.raw()))));
    }

    private void close(int htlcs) {
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        for (int id = 0; id < htlcs; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("the peer is silent"));
    }

    private void blocksAsk(int perKw) {
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 19L / 20;
    }

    private OnChain state() {
        return (OnChain) hub.end.state();
    }
}
