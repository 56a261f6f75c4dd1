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
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * The hub, Bob, takes HTLCs together from the peer's commitment, and no block has that when most of them expire. The
 * peer pins those until each offers all that it may, and publishes the old claim again. The largest pays more than
 * that, but not for its own relay as well (BIP 125, rule 4).
 */
class PartThatPaysJustMoreTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 80;
    private static final int HTLCS = 12;
    private static final int LATER_HTLCS = 2;
    private static final long HTLC_SAT = 135_000;
    /** Chosen so that its last fee is just above that of the old claim. */
    private static final long LARGEST_SAT = 428_840;
    private static final int SPIKE_PER_KW = 35_000;
    private static final int CALM_PER_KW = 2_500;
    private static final int PINNED_BLOCKS = 55;
    private static final long PIN_SAT = 5_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;

    @Test
    void thoseThatHaveTimeAreSaved() {
        PublishedClaim old = close();
        List<OutPoint> early = expired();
        List<Bytes32> pins = early.stream().map(this::take).toList();
        ledger.pin(Set.copyOf(pins));
        chained.mine(PINNED_BLOCKS);
        assertThat(claims().stream().mapToLong(PublishedClaim::feeSat).max().orElseThrow() - old.feeSat())
                .as("what the largest pays more").isBetween(0L, 100L);

        pins.forEach(ledger::forget);
        assertThat(ledger.publish(List.of(old.transaction()))).isEmpty();
        old.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, old.transaction())));
        ledger.fullBelowPerKw = old.feeratePerKw() * 5 / 4;
        hub.end.node.soonPerKw = (int) ledger.fullBelowPerKw;
        chained.mine(EXPIRY + LATER - ledger.height());

        assertThat(expired().stream().filter(output -> !early.contains(output)).count() * HTLC_SAT)
                .as("what else the peer can take back").isZero();
    }

    /** @return the first claim of all HTLCs */
    private PublishedClaim close() {
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.alice.end, id + 1, (id == 0 ? LARGEST_SAT : HTLC_SAT) * 1000,
                    EXPIRY + (id < HTLCS - LATER_HTLCS ? 0 : LATER));
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - 30 - ledger.height());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = SPIKE_PER_KW;
        chained.mine(1);
        PublishedClaim all = claims().getFirst();
        ledger.fullBelowPerKw = 10 * SPIKE_PER_KW;
        hub.asleepUntil = EXPIRY - 3;
        hub.end.node.feeratePerKw = CALM_PER_KW;
        chained.mine(EXPIRY - ledger.height());
        return all;
    }

    private Bytes32 take(OutPoint output) {
        Bytes rival = chained.rival(chained.alice, List.of(output), 2 * PIN_SAT, PIN_SAT);
        ledger.publish(List.of(rival));
        hub.tell(new Command.OutputSpentUnconfirmed(output, rival));
        return ChainTransaction.parse(rival).txid();
    }

    private List<PublishedClaim> claims() {
        return ((OnChain) hub.end.state()).claims();
    }

    private List<OutPoint> expired() {
        return open().stream().filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).toList();
    }

    private List<Claim> open() {
        return hub.end.state() instanceof OnChain state
                ? ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open() : List.of();
    }
}
