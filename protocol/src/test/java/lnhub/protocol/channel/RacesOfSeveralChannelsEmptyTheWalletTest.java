package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub has the least reserve, and in each of several channels the preimages of a silent peer's HTLCs, and forwards
 * that expire later. It is away for some hours. Fees never move, and each block takes what pays the estimate.
 */
@Tag("proof")
class RacesOfSeveralChannelsEmptyTheWalletTest {
    private static final int PER_KW = 1_250;
    private static final int HTLCS = 12;
    private static final long HTLC_SAT = 500_000;
    private static final int FORWARDS = 4;
    private static final long FORWARD_SAT = 250_000;
    private static final long WALLET_SAT = 300_000;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final List<Pair> pairs = new ArrayList<>();
    private final int expiry = node.hub.height + 40;
    private final int forwardExpiry = expiry + 20;

    @ParameterizedTest
    @CsvSource({"3, 3", "4, 4", "4, 8"})
    void backBeforeTheyExpireTheWalletPaysForAll(int channels, int coins) {
        assertAllIsTaken(channels, coins, expiry - 10);
    }

    /** Each of them ventures half of the same coins. */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 3", "4, 4", "4, 8"})
    void backAfterThatItStillDoes(int channels, int coins) {
        assertAllIsTaken(channels, coins, expiry);
    }

    private void assertAllIsTaken(int channels, int coins, int backAt) {
        node.earn(coins, WALLET_SAT / coins);
        node.blocksAsk(PER_KW);
        node.readsBlocks = true;
        for (int channel = 0; channel < channels; channel++) {
            pairs.add(node.open(3_000_000));
        }
        pairs.forEach(this::fill);
        node.comesBackToSilentPeers(backAt, this::count);
        while (node.hub.height < forwardExpiry + Context.USUAL_CLTV_EXPIRY_DELTA) {
            count();
            node.mineUntil(node.hub.height + 1);
        }

        assertThat(pairs.stream().mapToLong(this::openSat).sum()).as("not taken when the forwards expire upstream,"
                + " with %d sat left", node.hub.walletSat).isZero();
    }

    private void fill(Pair pair) {
        count();
        pair.alice.tell(new Command.ChangeFeerate(PER_KW));
        pair.exchange();
        int first = (HTLCS + FORWARDS) * pairs.indexOf(pair);
        for (int id = 1; id <= HTLCS; id++) {
            pair.pay(pair.alice, first + id, HTLC_SAT * 1000, expiry);
        }
        pair.exchange();
        for (int id = 1; id <= FORWARDS; id++) {
            pair.forward(pair.bob, first + HTLCS + id, FORWARD_SAT * 1000, forwardExpiry - id);
        }
        pair.exchange();
        assertThat(pair.bob.commitments().received().htlcs()).as("taken on").hasSize(HTLCS)
                .allMatch(htlc -> htlc.isUndecided());
        assertThat(pair.bob.commitments().offered().htlcs()).as("paid on").hasSize(FORWARDS);
    }

    private void count() {
        node.sharesWallet(0);
    }

    private long openSat(Pair pair) {
        return pair.bob.state() instanceof OnChain state
                ? ChainClaims.of(state, node.hub.signer(pair.bob.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.kind() != Claim.Kind.DELAYED).mapToLong(Claim::amountSat).sum() : 0;
    }
}
