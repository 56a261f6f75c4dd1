package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has the least reserve and the preimages of a silent peer's HTLCs, and has paid others on to her
 * that expire later. He is away for some hours. Fees never move, and each block takes what pays the estimate.
 */
@Tag("proof")
class RaceAfterAnOutageEmptiesTheWalletTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int AWAY_FROM = EXPIRY - 20;
    private static final int FORWARD_EXPIRY = EXPIRY + 20;
    private static final long FORWARD_SAT = 250_000;
    private static final int FORWARDS = 8;
    private static final long WALLET_SAT = 300_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    @ParameterizedTest
    @CsvSource({"30, 200000, 2500, 1", "30, 200000, 2500, 3", "20, 330000, 2500, 6"})
    void backBeforeTheyExpireTheWalletPaysForAll(int htlcs, long htlcSat, int perKw, int coins) {
        assertAllIsTaken(withHtlcs(htlcs, htlcSat, perKw, coins), EXPIRY - 8);
    }

    /** Half-way to its budget would be all of the wallet for the first transaction. */
    @ParameterizedTest
    @CsvSource({"30, 200000, 2500, 1", "30, 200000, 2500, 3", "20, 330000, 2500, 6"})
    void backAfterThatItStillDoes(int htlcs, long htlcSat, int perKw, int coins) {
        assertAllIsTaken(withHtlcs(htlcs, htlcSat, perKw, coins), EXPIRY);
    }

    private void assertAllIsTaken(ChainedPair chained, int backAt) {
        ChainEnd hub = chained.bob;
        chained.mine(AWAY_FROM - ledger.height());
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(backAt - ledger.height());
        hub.startAfterOutage();
        while (ledger.height() < FORWARD_EXPIRY + Context.USUAL_CLTV_EXPIRY_DELTA) {
            chained.mine(1);
            hub.end.node.walletSat = chained.book.unspentSat(hub.end.node.coinScript()).values().stream()
                    .mapToLong(Long::longValue).sum();
            hub.end.node.claimSat = hub.end.node.walletSat;
            hub.tell(new Command.PayDebts());
        }

        assertThat(openSat(hub)).as("not taken when the forwards expire upstream, after %d sat of fees",
                chained.book.feesSat(hub.end.node)).isZero();
    }

    private ChainedPair withHtlcs(int htlcs, long htlcSat, int perKw, int coins) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(coins, WALLET_SAT / coins, true), ChannelPolicy.DEFAULT, 3_000_000);
        ChainEnd hub = chained.bob;
        hub.end.node.feeratePerKw = perKw;
        hub.end.node.walletSat = WALLET_SAT;
        hub.end.node.claimSat = WALLET_SAT;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = perKw * 3L / 4;
        chained.alice.end.tell(new Command.ChangeFeerate(perKw));
        chained.pair.exchange();
        chained.pair.hold = true;
        for (int id = 0; id < htlcs; id++) {
            chained.pair.pay(chained.alice.end, id + 1, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        for (int id = 0; id < FORWARDS; id++) {
            chained.pair.forward(hub.end, htlcs + 1 + id, FORWARD_SAT * 1000, FORWARD_EXPIRY - id);
        }
        chained.pair.exchange();
        assertThat(hub.end.commitments().received().htlcs()).as("taken on").hasSize(htlcs)
                .allMatch(htlc -> htlc.isUndecided());
        assertThat(hub.end.commitments().offered().htlcs()).as("paid on").hasSize(FORWARDS);
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.alice.asleepUntil = Integer.MAX_VALUE;
        for (int id = 0; id < htlcs; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        return chained;
    }

    private static long openSat(ChainEnd hub) {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() != Claim.Kind.DELAYED).mapToLong(Claim::amountSat).sum();
    }
}
