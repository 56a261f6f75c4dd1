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
 * HTLCs were taken on in calm, the hub has coins enough, and the peer is silent. Blocks ask for 500 sat/vB from before
 * the first claim until it is too late, as estimates say.
 */
@Tag("proof")
class TooDearApartOrWithoutABalanceTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int SPIKE_PER_KW = 125_000;
    private static final int USUAL_DELTA = 80;
    private static final TestWallet WALLET = new TestWallet(20, 1_000_000, true);

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    @ParameterizedTest
    @CsvSource({"300000, 5000000", "520000, 0"})
    void aBalanceOrALargeHtlcPaysForTheCommitment(long htlcSat, long balanceSat) {
        assertClaimed(htlcSat, balanceSat);
    }

    /** Commitment and claim cost 388,000 sat together. */
    @ParameterizedTest
    @CsvSource({"490000, 0", "400000, 1000000"})
    void andSoDoesAnHtlcThatIsWorthMoreThanAllFees(long htlcSat, long balanceSat) {
        assertClaimed(htlcSat, balanceSat);
    }

    @ParameterizedTest
    @CsvSource({"false, 20, 180000", "true, 20, 130000"})
    void manyOfOneExpiryAreTakenBack(boolean peersCommitment, int htlcs, long htlcSat) {
        assertTakenBack(peersCommitment, htlcs, htlcSat, 0);
    }

    @ParameterizedTest
    @CsvSource({"false, 20, 180000", "false, 16, 270000", "true, 20, 130000"})
    void andSoAreThoseThatExpireABlockApart(boolean peersCommitment, int htlcs, long htlcSat) {
        assertTakenBack(peersCommitment, htlcs, htlcSat, 1);
    }

    private void assertClaimed(long htlcSat, long balanceSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, WALLET, ChannelPolicy.DEFAULT,
                balanceSat);
        ChainEnd hub = chained.bob;
        chained.payAndPart(1, htlcSat * 1000, EXPIRY);
        chained.alice.mute = true;
        spike(hub);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());

        assertThat(chained.spender()).as("the commitment").isPresent();
        assertThat(((OnChain) hub.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
    }

    private void assertTakenBack(boolean peersCommitment, int htlcs, long htlcSat, int blocksApart) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, WALLET, ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.alice;
        chained.pair.hold = true;
        for (int id = 0; id < htlcs; id++) {
            chained.pair.forward(hub.end, id + 1, htlcSat * 1000, EXPIRY + id * blocksApart);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        if (peersCommitment) {
            chained.bob.tell(new Command.ForceClose("test"));
            chained.mine(3);
        }
        chained.bob.mute = true;
        spike(hub);
        chained.mine(EXPIRY + htlcs * blocksApart + USUAL_DELTA - ledger.height());

        assertThat(openSat(hub)).as("open when it has expired upstream, after fees of %d sat",
                chained.book.feesSat(hub.end.node)).isZero();
    }

    private void spike(ChainEnd hub) {
        hub.end.node.feeratePerKw = SPIKE_PER_KW;
        hub.end.node.walletSat = 20_000_000;
        ledger.fullBelowPerKw = SPIKE_PER_KW * 19L / 20;
    }

    private static long openSat(ChainEnd hub) {
        return !(hub.end.state() instanceof OnChain state) ? 0
                : ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.lockTime() > 0).mapToLong(Claim::amountSat).sum();
    }
}
