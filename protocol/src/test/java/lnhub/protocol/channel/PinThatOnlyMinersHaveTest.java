package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, claims HTLCs on his own commitment together, and one block passes over that. Now the first has expired,
 * and the peer pins it where the miners are; the hub's bitcoind may not show that, and take every claim. Nobody else
 * can touch the other HTLCs for most of a day.
 */
@Tag("proof")
class PinThatOnlyMinersHaveTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 100;
    private static final int DISTANT = 10;
    private static final long HTLC_SAT = 400_000;
    private static final long CRUMB_MSAT = 400_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;
    private ChainEnd hub;
    private boolean overpaid;

    /** At its weight the pin pays less than blocks ask for, and in all more than the hub ever offers. */
    @ParameterizedTest
    @CsvSource({"100000, 2500, 400000, 400000, true", "100000, 2500, 400000, 400000, false",
        "2000000, 10000, 2300000, 400000, true", "2000000, 10000, 2300000, 400000, false",
        "2000000, 10000, 2300000, 60000, true", "2000000, 10000, 2300000, 60000, false"})
    void whatHasTimeIsNotKeptWithWhatHasExpired(long coinSat, int perKw, long pinSat, long firstSat, boolean shown) {
        pin(coinSat, perKw, pinSat, firstSat, shown);
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(HTLC_SAT / 2);
    }

    /** The coins are kept in the name of the one that has expired, and half of it does not outbid what took all. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void norWithOneThatIsWorthLessThanTwiceTheFeeOfAll(boolean shown) {
        pin(2_000_000, 30_000, 7_000_000, HTLC_SAT, shown);
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(2 * HTLC_SAT);
    }

    /** Next to nothing was paid on for it, so it has no deadline once it has expired. It is pinned all the same. */
    @ParameterizedTest
    @CsvSource({"60000, true", "60000, false", "400000, true", "400000, false"})
    void norWithOneThatTheHubDoesNotRaceFor(long firstSat, boolean shown) {
        overpaid = true;
        pin(2_000_000, 10_000, 2_300_000, firstSat, shown);
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(HTLC_SAT / 2);
    }

    private void pin(long coinSat, int perKw, long pinSat, long firstSat, boolean shown) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(3, coinSat, true),
                ChannelPolicy.DEFAULT, 0);
        hub = chained.bob;
        OutPoint first = passedOver(firstSat, perKw);
        Bytes pin = chained.rival(chained.alice, List.of(first), 2 * pinSat, pinSat);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        Bytes32 txid = ChainTransaction.parse(pin).txid();
        ledger.pin(Set.of(txid));
        hub.hearsRefusals = shown;
        if (shown) {
            hub.tell(new Command.OutputSpentUnconfirmed(first, pin));
        }
        chained.mine(LATER);

        assertThat(open().stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS
                && !claim.outPoint().equals(first)).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back beside the one that it has pinned").isZero();
    }

    /** @return the output that the peer can take in the next block */
    private OutPoint passedOver(long firstSat, int perKw) {
        chained.pair.hold = true;
        if (overpaid) {
            forwardCrumb(firstSat);
        } else {
            chained.pair.pay(chained.alice.end, 1, firstSat * 1000, EXPIRY);
        }
        for (int i = 0; i < DISTANT; i++) {
            chained.pair.pay(chained.alice.end, i + 2, HTLC_SAT * 1000, EXPIRY + LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - 2 - ledger.height());
        hub.end.node.feeratePerKw = perKw;
        for (int id = 0; id <= DISTANT; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        ledger.fullBelowPerKw = perKw * 5L / 4;
        chained.mine(1);
        ledger.fullBelowPerKw = perKw * 3L / 4;
        return open().stream().filter(claim -> claim.isContested(EXPIRY + 1)).findFirst().orElseThrow().outPoint();
    }

    private void forwardCrumb(long inSat) {
        TestNode node = hub.end.node;
        node.relay = TestNode.always(node.ref(1));
        Bytes onion = Onions.build(1, List.of(Onions.between(node, chained.pair.scid, CRUMB_MSAT, TestNode.HEIGHT + 1),
                Onions.last(chained.alice.end.node, CRUMB_MSAT, TestNode.HEIGHT + 1, 1))).onion();
        chained.pair.offer(chained.alice.end, 1, inSat * 1000, EXPIRY, onion);
    }

    private List<Claim> open() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open();
    }
}
