package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;

/** As {@link PeerBudgetTest}, at 20 sat/vB: what is not worth a claim is limited too, for all peers together. */
class SmallPaymentsOfOthersTest {
    private static final Bytes ONION = Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]);
    private static final long CAPACITY_SAT = 10_000_000;
    private static final int FEERATE_PER_KW = 5_000;
    /** Less than twice what a claim costs, which is 6,660 sat. */
    private static final long SMALL_MSAT = 5_000_000;

    private final Pair pair = new Pair(new TestNode(0), new TestNode(1), 0).opened(CommitmentFormat.ANCHORS,
            CAPACITY_SAT, CAPACITY_SAT * 500);
    private int htlcs;

    private boolean forward(int peer) {
        int before = pair.alice.entity.link.proposed().size();
        long id = htlcs++;
        ChannelRef from = ChannelRef.with(new byte[] {2, 0, (byte) peer}, Hashes.sha256(new byte[] {(byte) peer}));
        pair.alice.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(from, id), id, SMALL_MSAT,
                Onions.hash(id), 2_000, ONION)));
        return pair.alice.entity.link.proposed().size() > before;
    }

    @Test
    void onePeerLeavesThemSomeRoom() {
        pair.alice.node.feeratePerKw = FEERATE_PER_KW;
        int taken = 0;
        while (forward(1)) {
            taken++;
        }
        assertThat(taken).isGreaterThan(1);
        assertThat(forward(2)).as("another peer's, after %s that nobody settles", taken).isTrue();
    }
}
