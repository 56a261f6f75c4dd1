package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.claims.ChainTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer has filled a commitment with HTLCs that have days, and keeps that of another channel out of the mempool.
 * Blocks ask for 20 satoshi per virtual byte; the estimate for six hours is half of that.
 */
@Tag("proof")
class GivingWayInVainTest {
    private static final long WALLET_SAT = 3_000_000;
    /** The heavy commitment at the rate of the next block, and one child in vain. */
    private static final long MOST_SAT = 300_000;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** @param ours whether the HTLC is the hub's, and expires at once; else it is the peer's, and due */
    @ParameterizedTest
    @CsvSource({"2, 300000, false", "1, 100000, false", "1, 300000, false", "1, 3000000, true"})
    void aFeeIsNotPaidAgainAndAgainForWhatNoMempoolTakes(int coins, long htlcSat, boolean ours) {
        Pair heavy = node.open(5_000_000);
        for (int payment = 1; payment <= 240; payment++) {
            heavy.pay(heavy.alice, payment, 5_000_000, TestNode.HEIGHT + 500);
        }
        heavy.exchange();
        Pair pinned = node.open(5_000_000);
        pinned.pay(ours ? pinned.bob : pinned.alice, 1_000, htlcSat * 1000, TestNode.HEIGHT + (ours ? 6 : 19));
        pinned.exchange();
        node.earn(coins, WALLET_SAT / coins);
        node.blocksAsk(5_000);
        node.hub.laterPerKw = 2_600;
        node.close(heavy);
        node.close(pinned);
        node.learnsPreimage(pinned);

        for (int block = 1; block <= 23; block++) {
            for (int look = 0; look < 3; look++) {
                node.tell(pinned, new Command.PayDebts());
                refuse(pinned);
                node.tell(heavy, new Command.PayDebts());
            }
            node.mineUntil(node.chain.ledger.height() + 1);
        }

        long leftSat = node.chain.book.unspentSat(node.hub.coinScript()).values().stream().mapToLong(sat -> sat).sum();
        assertThat(WALLET_SAT - leftSat).as("what the wallet has paid").isLessThanOrEqualTo(MOST_SAT);
    }

    private void refuse(Pair pair) {
        OnChain state = HubWithOneWallet.state(pair);
        state.claims().forEach(child -> node.chain.ledger.forget(child.txid()));
        state.transaction().ifPresent(ours -> node.chain.ledger.forget(ChainTransaction.parse(ours).txid()));
        state.claims().forEach(child -> node.tell(pair, new Command.ClaimRefused(child.txid())));
    }
}
