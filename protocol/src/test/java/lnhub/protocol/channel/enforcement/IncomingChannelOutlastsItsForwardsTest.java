package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A sender closes by force while his HTLC is forwarded, and goes away. The hub has its balance of that channel already
 * when it stops for longer than the HTLC has. Nobody takes that back: it is still there for who has the preimage.
 */
@Tag("proof")
class IncomingChannelOutlastsItsForwardsTest {

    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final int TWO_WEEKS = 2_016;
    private static final long HTLC_SAT = 2_000_000;
    private static final long FEE_SAT = 1;

    private final ChainedPair up = open();
    private final ChainedPair down = open();
    private final ChainEnd incoming = up.bob;
    private final ChainEnd outgoing = down.alice;
    private final ChainEnd payee = down.bob;

    private static ChainedPair open() {
        return ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT),
                new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(ints = {6, TWO_WEEKS})
    void whatThePayeeTookDuringAnOutageIsClaimed(int blocksAfterExpiry) {
        outgoing.end.tell(new Command.OfferHtlc(forward()));
        down.pair.exchange();
        down.pair.disconnect();
        closeAndStop();
        long beforeSat = up.gainedSat(incoming);
        payee.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        mine(UPSTREAM_EXPIRY + blocksAfterExpiry - up.ledger.height());

        incoming.startAfterOutage();
        incoming.tell(new Command.PayDebts());
        // The other channel has many blocks to search.
        mine(2);
        outgoing.startAfterOutage();
        mine(12);

        assertThat(outgoing.outcomes.values()).singleElement().matches(Settlement::isFulfilled);
        assertThat(up.gainedSat(incoming) - beforeSat).as("what upstream has paid").isEqualTo(HTLC_SAT + FEE_SAT);
        assertThat(incoming.end.state()).isInstanceOf(Closed.class);
    }

    @Test
    void itEndsThoughItsOfferNeverArrived() {
        forward();
        down.pair.disconnect();
        closeAndStop();
        mine(UPSTREAM_EXPIRY + 6 - up.ledger.height());

        outgoing.startAfterOutage();
        incoming.startAfterOutage();
        mine(1);

        assertThat(outgoing.end.commitments().offered().htlcs()).isEmpty();
        assertThat(incoming.end.state()).isInstanceOf(Closed.class);
    }

    @Test
    void itEndsThoughNobodyEverAnswers() {
        forward();
        closeAndStop();
        incoming.listener = effect -> { };
        mine(UPSTREAM_EXPIRY + TWO_WEEKS - up.ledger.height());
        incoming.startAfterOutage();
        up.mineUntilClosed(incoming, 200);
    }

    /** The invoice counts as paid, and its answer was lost with the process. */
    @Test
    void whatHasPaidAnInvoiceJustBeforeTheOutageIsClaimed() {
        up.payAndPart(1, HTLC_SAT * 1000, UPSTREAM_EXPIRY);
        closeAndStop();
        long beforeSat = up.gainedSat(incoming);
        mine(UPSTREAM_EXPIRY + 6 - up.ledger.height());
        incoming.startAfterOutage();
        incoming.tell(new Command.PayDebts());
        mine(2); // the invoice waits for its row, and blocks may follow each other within seconds
        incoming.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        mine(12);
        assertThat(up.gainedSat(incoming) - beforeSat).as("what the payer has paid").isEqualTo(HTLC_SAT);
    }

    private Offer forward() {
        long msat = HTLC_SAT * 1000;
        incoming.end.node.relay = TestNode.always(outgoing.end.ref);
        up.pair.offer(up.pair.alice, 1, msat + FEE_SAT * 1000, UPSTREAM_EXPIRY, Onions.build(1, List.of(
                Onions.between(incoming.end.node, down.pair.scid, msat, EXPIRY),
                Onions.last(payee.end.node, msat, EXPIRY, 1))).onion());
        up.pair.exchange();
        up.pair.disconnect();
        down.pair.hold = true;
        Offer offer = incoming.end.last(Effect.OfferTo.class).orElseThrow().offer();
        incoming.end.effects.clear();
        return offer;
    }

    private void closeAndStop() {
        up.alice.tell(new Command.ForceClose("test"));
        up.alice.mute = true;
        mine(12);
        incoming.asleepUntil = Integer.MAX_VALUE;
        outgoing.asleepUntil = Integer.MAX_VALUE;
        incoming.listener = effect -> {
            if (effect instanceof Effect.OfferTo to) {
                outgoing.tell(new Command.OfferHtlc(to.offer()));
            }
        };
        outgoing.listener = effect -> {
            if (effect instanceof Effect.SettleUpstream settle && settle.origin() instanceof Origin.Forwarded htlc) {
                incoming.tell(new Command.Settle(htlc.htlcId(), settle.settlement(), Optional.of(outgoing.end.ref)));
            } else if (effect instanceof Effect.TellRefused no && no.origin() instanceof Origin.Forwarded htlc) {
                incoming.tell(new Command.OfferRefused(htlc.htlcId(), outgoing.end.ref, no.failure()));
            }
        };
    }

    private void mine(int blocks) {
        for (int i = 0; i < blocks; i++) {
            down.mine(1);
            up.mine(1);
        }
    }
}
