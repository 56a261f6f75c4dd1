package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peers whose HTLCs nobody settles, and what they leave of a channel to others. */
@Tag("ci")
class PeerBudgetTest {
    private static final Bytes ONION = Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]);
    private static final long CAPACITY_SAT = 10_000_000;
    private static final int SLOTS = 483;

    private final Pair pair = new Pair(new TestNode(0), new TestNode(1), 0).opened(CommitmentFormat.ANCHORS,
            CAPACITY_SAT, CAPACITY_SAT * 900);
    private int htlcs;

    /** A channel with another peer, the number of which names it. */
    private static ChannelRef channelWith(int peer, int number) {
        return ChannelRef.with(new byte[] {2, 0, (byte) peer}, Hashes.sha256(new byte[] {(byte) number}));
    }

    /** @return whether it was taken */
    private boolean forward(ChannelRef from, long amountMsat) {
        return forward(pair.alice, from, amountMsat);
    }

    private boolean forward(End end, ChannelRef from, long amountMsat) {
        int before = end.entity.link.proposed().size();
        long id = htlcs++;
        end.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(from, id), id, amountMsat,
                Onions.hash(id), 2_000, ONION)));
        return end.entity.link.proposed().size() > before;
    }

    private int fill(int peer, long amountMsat) {
        return fill(pair.alice, peer, amountMsat);
    }

    private int fill(End end, int peer, long amountMsat) {
        int taken = 0;
        // Whoever has two channels here is still one peer.
        while (forward(end, channelWith(peer, taken % 2), amountMsat)) {
            taken++;
        }
        return taken;
    }

    @Test
    void onePeerLeavesAFifthOfTheSlotsToOthers() {
        assertThat(fill(1, 1_000)).isEqualTo(386);
        assertThat(forward(channelWith(2, 9), 1_000)).isTrue();
        assertThat(fill(2, 1_000)).isBetween(70, 80);
        assertThat(forward(channelWith(3, 9), 1_000)).isTrue();
    }

    @Test
    void onePeerLeavesAFifthOfTheMoneyToOthers() {
        long spendableMsat = pair.alice.commitments().localMsat() - CAPACITY_SAT * 10;
        assertThat(forward(channelWith(1, 1), spendableMsat * 70 / 100)).isTrue();
        assertThat(forward(channelWith(1, 1), spendableMsat * 11 / 100)).isFalse();
        assertThat(forward(channelWith(1, 1), spendableMsat * 9 / 100)).isTrue();
        assertThat(forward(channelWith(2, 1), spendableMsat * 10 / 100)).isTrue();
    }

    /** What we risk in HTLCs without outputs is limited too, and would be used up by a third of the slots. */
    @Test
    void onePeerLeavesSmallPaymentsToOthers() {
        fill(1, 350_000);
        fill(1, 10_000);
        assertThat(forward(channelWith(2, 1), 350_000)).isTrue();
        assertThat(fill(2, 350_000)).isGreaterThan(5);
    }

    /** Each HTLC adds to the fee of the commitment, and a funder with little money can pay for few. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onePeerLeavesToOthersWhatTheFunderCanPayFor(boolean funder) {
        Pair poor = new Pair(new TestNode(0), new TestNode(1), 0).opened(CommitmentFormat.ANCHORS,
                CAPACITY_SAT, (CAPACITY_SAT - CAPACITY_SAT / 100 - 50_000) * 1_000);
        End forwarding = funder ? poor.alice : poor.bob;
        assertThat(fill(forwarding, 1, 400_000)).isBetween(20, 300);
        assertThat(forward(forwarding, channelWith(2, 1), 400_000)).isTrue();
        assertThat(fill(forwarding, 2, 400_000)).isGreaterThan(2);
    }

    /** They have no outputs, so the funder pays nothing for them. */
    @Test
    void manySmallPaymentsOfABusyPeerKeepNoLargerOneOut() {
        Pair poor = new Pair(new TestNode(0), new TestNode(1), 0).opened(CommitmentFormat.ANCHORS,
                CAPACITY_SAT, (CAPACITY_SAT - CAPACITY_SAT / 100 - 20_000) * 1_000);
        for (int i = 0; i < 300; i++) {
            assertThat(forward(poor.alice, channelWith(1, 1), 1_000)).isTrue();
        }
        assertThat(forward(poor.alice, channelWith(1, 1), 400_000)).isTrue();
    }

    /** Else a phone could not get what it can receive. */
    @Test
    void onePaymentMayTakeAllTheMoney() {
        long spendableMsat = pair.alice.commitments().localMsat() - CAPACITY_SAT * 10;
        assertThat(forward(channelWith(1, 1), spendableMsat * 95 / 100)).isTrue();
    }

    /** By its node id, which anybody can look for until it ends as another's. */
    @Test
    void nobodyTakesTheShareOfAPeerWhoseNameIsLikeItsOwn() {
        ChannelRef victims = channelWith(1, 9);
        Relay before = pair.alice.node.relay;
        pair.alice.node.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
                    int blockHeight) {
                return before.choose(incoming, payload, refused, blockHeight);
            }

            @Override
            public boolean haveSamePeer(ChannelRef one, ChannelRef other) {
                return one.equals(victims) == other.equals(victims);
            }
        };
        assertThat(fill(1, 1_000)).isEqualTo(386);
        assertThat(forward(victims, 1_000)).isTrue();
        assertThat(forward(victims, 1_000)).isTrue();
    }

    @Test
    void ourOwnPaymentsMayTakeAll() {
        int before = pair.alice.entity.link.proposed().size();
        for (int i = 0; i < SLOTS; i++) {
            pair.pay(pair.alice, i, 1_000);
        }
        assertThat(pair.alice.entity.link.proposed()).hasSize(before + SLOTS);
    }

    /** The channel that it came by acknowledges a refusal too, once it has failed the HTLC back. */
    @Test
    void whatIsRefusedIsNotRemembered() {
        fill(1, 1_000);
        for (int i = 0; i < SLOTS; i++) {
            assertThat(forward(channelWith(1, 0), 1_000)).isFalse();
            pair.alice.tell(new Command.SettleAcked(new Origin.Forwarded(channelWith(1, 0), htlcs - 1)));
        }
        pair.exchange();
        assertThat(pair.alice.entity.link.acks().paid()).isEmpty();
    }

    @Test
    void whatHasEndedIsFreeAgain() {
        fill(1, 1_000);
        pair.exchange();
        assertThat(pair.alice.commitments().offered().isEmpty()).isTrue();
        assertThat(fill(1, 1_000)).isEqualTo(386);
    }
}
