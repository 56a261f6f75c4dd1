package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A peer sends large HTLCs through the hub, Alice, of which so little is to go on that she never takes that back. So he
 * can tell her the preimages when he likes: once his own have expired on her commitment, and he has pinned them. If she
 * outbid that, no coin would take back a far larger HTLC, which is his once it has been failed upstream.
 */
@Tag("proof")
class OverpaidForwardTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final int LATER = EXPIRY + 2 * FeePolicy.SECURITY_DELAY;
    private static final int UPSTREAM_LEFT = 75;
    /** The peer chooses for how long nothing that the hub takes on chain can pay fees. */
    private static final int DELAY = 720;
    private static final int ESTIMATE_PER_KW = 2_500;
    private static final long OUT_SAT = 400;
    private static final long[] IN_SAT = {660_000, 600_000};
    private static final long[] PIN_SAT = {260_000, 34_000};
    private static final long SMALL_SAT = 20_000;
    private static final long LARGE_SAT = 4_000_000;
    private static final int LARGE = 9;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 300_000, true), Records.with(ChannelPolicy.DEFAULT, "toSelfDelay", DELAY));
    private final ChainEnd hub = chained.alice;
    private final Set<Bytes32> pins = new HashSet<>();

    @Test
    void whatIsNotWorthTakingBackCanBeFulfilledAfterItHasExpiredUpstream() {
        chained.payAndPart(1, OUT_SAT * 1000, EXPIRY);
        chained.bob.mute = true;
        chained.mine(EXPIRY + 2 * UPSTREAM_LEFT - ledger.height());
        assertThat(hub.outcomes).isEmpty();
        hub.tell(new Command.FromPeer(new UpdateFulfillHtlc(hub.end.commitments().params().channelId(), 0,
                Onions.preimage(1), TlvStream.EMPTY)));
        assertThat(hub.outcomes.values()).containsExactly(new Settlement.Fulfilled(Onions.preimage(1)));
    }

    @Test
    void theWalletIsNotSpentOnOutbiddingItsPin() {
        forward(0, IN_SAT[0]);
        forward(1, IN_SAT[1]);
        chained.pair.pay(hub.end, LARGE, LARGE_SAT * 1000, LATER);
        close();
        chained.mine(EXPIRY - ledger.height());
        for (int id = 0; id < IN_SAT.length; id++) {
            pin(List.of(output(IN_SAT[id])), PIN_SAT[id]);
        }
        for (int id = 0; id < IN_SAT.length; id++) {
            fulfil(id);
            chained.mine(FeePolicy.SECURITY_DELAY);
        }
        requireLittleIsPaid();
    }

    /** The hub's claim takes both, and has missed the last block. */
    @Test
    void norWhereItIsClaimedTogetherWithAnother() {
        chained.pair.pay(chained.bob.end, 1, SMALL_SAT * 1000, EXPIRY);
        forward(1, IN_SAT[0]);
        chained.pair.pay(hub.end, LARGE, LARGE_SAT * 1000, LATER);
        close();
        chained.mine(EXPIRY - 1 - ledger.height());
        hub.walletIsBusy = true;
        fulfil(0);
        fulfil(1);
        hub.walletCatchesUp();
        assertThat(((OnChain) hub.end.state()).claims()).anyMatch(claim -> claim.outputs().size() == 2);
        ledger.fullBelowPerKw = FeePolicy.HIGHEST_PER_KW;
        chained.mine(() -> pin(List.of(output(IN_SAT[0]), output(SMALL_SAT)), PIN_SAT[0]));
        ledger.fullBelowPerKw = ESTIMATE_PER_KW / 2;
        requireLittleIsPaid();
    }

    private void requireLittleIsPaid() {
        OutPoint large = output(LARGE_SAT);
        chained.mine(LATER + UPSTREAM_LEFT - ledger.height());
        long feesSat = chained.book.feesSat(hub.end.node);
        assertThat(chained.book.spends(Set.of(large))).as("what takes the large HTLC back; the hub has paid %s sat",
                feesSat).isNotEmpty();
        assertThat(feesSat).as("the hub's fees").isLessThan(30_000);
    }

    private void forward(int id, long inSat) {
        TestNode node = hub.end.node;
        node.relay = TestNode.always(node.ref(1));
        Bytes onion = Onions.build(id + 1, List.of(Onions.between(node, chained.pair.scid, OUT_SAT * 1000, HEIGHT + 1),
                Onions.last(chained.bob.end.node, OUT_SAT * 1000, HEIGHT + 1, id + 1))).onion();
        chained.pair.offer(chained.bob.end, id + 1, inSat * 1000, EXPIRY, onion);
    }

    private void close() {
        chained.pair.hold = true;
        hub.end.tell(new Command.ChangeFeerate(ESTIMATE_PER_KW));
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW / 2;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(3);
    }

    private void fulfil(int id) {
        hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private void pin(List<OutPoint> outputs, long feeSat) {
        Bytes pin = chained.rival(chained.bob, outputs, 2 * feeSat, feeSat);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        pins.add(ChainTransaction.parse(pin).txid());
        ledger.pin(pins);
        outputs.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, pin)));
    }

    private OutPoint output(long amountSat) {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().htlcs()
                .values().stream().filter(output -> output.htlc().amountMsat() == amountSat * 1000).findFirst()
                .orElseThrow().outPoint();
    }
}
