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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The peer has closed, and the hub, Bob, takes many HTLCs together with their preimages. For some hours blocks ask for
 * more than half of what they are worth, and one of them expires meanwhile. The others have most of a day.
 */
@Tag("proof")
class DueOnThePeersCommitmentTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 100;
    private static final int DISTANT = 30;
    private static final long HTLC_SAT = 30_000;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 50_000;
    private static final long PIN_SAT = 1_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;

    @Test
    void thoseThatHaveTimeDoNotPayForItsHaste() {
        spikeUntilTheFirstHasExpired(CALM_PER_KW);
        calm(2);

        assertThat(open()).isEmpty();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(4 * HTLC_SAT);
    }

    /** @param estimatePerKw for more than a few blocks */
    @ParameterizedTest
    @ValueSource(ints = {CALM_PER_KW, SPIKE_PER_KW})
    void aPinOnItThatOnlyMinersHaveKeepsNoOther(int estimatePerKw) {
        OutPoint first = spikeUntilTheFirstHasExpired(estimatePerKw);
        Bytes pin = chained.rival(chained.alice, List.of(first), 2 * PIN_SAT, PIN_SAT);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        calm(LATER);

        assertThat(open().stream().filter(claim -> !claim.outPoint().equals(first)).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back beside the one that it has pinned").isZero();
    }

    private OutPoint spikeUntilTheFirstHasExpired(int estimatePerKw) {
        chained.pair.hold = true;
        for (int id = 0; id <= DISTANT; id++) {
            chained.pair.pay(chained.alice.end, id + 1, HTLC_SAT * 1000, id == 0 ? EXPIRY : EXPIRY + LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 0; id <= DISTANT; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - 30 - ledger.height());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = estimatePerKw;
        hub.end.node.soonPerKw = SPIKE_PER_KW;
        chained.mine(1);
        ledger.fullBelowPerKw = SPIKE_PER_KW;
        chained.mine(EXPIRY - ledger.height());
        return open().stream().filter(claim -> claim.isContested(EXPIRY + 1)).findFirst().orElseThrow().outPoint();
    }

    private void calm(int blocks) {
        hub.end.node.feeratePerKw = CALM_PER_KW;
        hub.end.node.soonPerKw = 0;
        ledger.fullBelowPerKw = CALM_PER_KW * 3L / 4;
        chained.mine(blocks);
    }

    private List<Claim> open() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open();
    }
}
