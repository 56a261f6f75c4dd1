package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub's commitment is in a block, and its claim pays the estimate of 480 sat/vB. Blocks ask for 500, and the hub
 * knows. Its coin, or half of the HTLC, pays for that, but not for a tenth more than the claim does. Other channels
 * have been promised the rest of the wallet.
 */
class LessThanATenthToGoTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;

    /** The first has more than a tenth to go, and is no such case. */
    @ParameterizedTest
    @CsvSource({"4000000, 160000", "4000000, 147000", "4000000, 153000", "293000, 1000000", "305000, 1000000"})
    void whatCanPayForTheLastBlocksDoes(long htlcSat, long coinSat) {
        HubWithOneWallet hub = new HubWithOneWallet();
        hub.readsBlocks = true;
        hub.earn(1, coinSat);
        hub.hub.walletSat = coinSat;
        hub.hub.claimSat = coinSat;
        hub.hub.promisedWeight = 30_000;
        Pair pair = hub.closedWith(htlcSat, EXPIRY);
        hub.mineUntil(EXPIRY - 13);
        hub.estimates(120_000);
        hub.chain.ledger.fullBelowPerKw = 125_000;
        hub.learnsPreimage(pair);

        hub.mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(pair)).as("claimed in time; what waits pays %s",
                HubWithOneWallet.state(pair).claims().stream().map(PublishedClaim::feeratePerKw).toList()).isTrue();
    }
}
