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
 * The hub, Bob, knows the preimages of many HTLCs on the peer's commitment. One has five blocks left, the others 18:
 * he chooses the expiries, when he closes, and when the preimage of that one is shown.
 * The next five blocks are too dear for any of them alone, the later ones calm, and the estimates say so.
 */
@Tag("proof")
class DueTogetherInAShortSpikeTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 13;
    private static final int OTHERS = 29;
    private static final int CALM_PER_KW = 2_500;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @CsvSource({"130000, 125000", "70000, 125000", "30000, 25000"})
    void thoseThatCanWaitDoNotPayForTheHasteOfOne(long htlcSat, int spikePerKw) {
        fulfilled(htlcSat);
        chained.mine(EXPIRY - 6 - ledger.height());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        settle(0);
        hub.end.node.feeratePerKw = CALM_PER_KW;
        hub.end.node.soonPerKw = spikePerKw;
        chained.mine(1);
        ledger.fullBelowPerKw = spikePerKw;
        chained.mine(5);
        hub.end.node.soonPerKw = 0;
        ledger.fullBelowPerKw = CALM_PER_KW;
        chained.mine(3);

        assertThat(openSat()).as("what the peer can take back").isZero();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(htlcSat + OTHERS * 4_000);
    }

    private void fulfilled(long htlcSat) {
        chained.pair.hold = true;
        for (int id = 0; id <= OTHERS; id++) {
            chained.pair.pay(chained.alice.end, id + 1, htlcSat * 1000, id == 0 ? EXPIRY : EXPIRY + LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 1; id <= OTHERS; id++) {
            settle(id);
        }
    }

    private void settle(int id) {
        hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private long openSat() {
        return !(hub.end.state() instanceof OnChain state) ? 0
                : ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.kind() == Claim.Kind.HTLC_PREIMAGE).mapToLong(Claim::amountSat).sum();
    }
}
