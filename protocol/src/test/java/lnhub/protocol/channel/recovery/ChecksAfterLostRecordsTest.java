package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.simulation.Invariants;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFailHtlc;
import org.junit.jupiter.api.Test;

/** After a database has lost records, what is true of an HTLC stands in the next peer's journal, not in ours. */
class ChecksAfterLostRecordsTest {
    private static final long AMOUNT = 5_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final TestNode hub = new TestNode(1);
    private final Pair in = open(new TestNode(0), hub, 0);
    private final Pair out = open(hub, new TestNode(2), 1);
    private final Invariants invariants = new Invariants(hash -> Optional.empty(), 20);

    private static Pair open(TestNode funder, TestNode fundee, int channel) {
        return new Pair(funder, fundee, channel).opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 500_000_000);
    }

    /** The outgoing HTLC is signed, and on the wire. */
    private Command forwarded() {
        invariants.onChain = true;
        invariants.forgetful = Optional.of(hub);
        List.of(in.alice, in.bob, out.alice, out.bob).forEach(end -> invariants.watch(end.journal));
        hub.relay = TestNode.always(out.alice.ref);
        Bytes onion = Onions.build(1, List.of(Onions.between(hub, out.scid, AMOUNT, EXPIRY),
                Onions.last(out.bob.node, AMOUNT, EXPIRY, 1))).onion();
        in.offer(in.alice, 1, AMOUNT + 1_000, EXPIRY + 80, onion);
        in.exchange();
        Command offer = new Command.OfferHtlc(in.bob.last(Effect.OfferTo.class).orElseThrow().offer());
        out.alice.tell(offer);
        out.alice.sign();
        invariants.appended(out.alice.journal);
        return offer;
    }

    @Test
    void toFailBackWhatTheNextPeerHoldsIsNoticed() {
        forwarded();
        while (!out.alice.wire.isEmpty()) {
            out.deliver(out.alice);
        }
        invariants.appended(out.bob.journal);
        assertThat(out.bob.commitments().received().htlcs()).as("what he can claim").hasSize(1);
        UpdateFailHtlc back = new UpdateFailHtlc(in.bob.commitments().params().channelId(), 0, Bytes.EMPTY,
                TlvStream.EMPTY);
        assertThatThrownBy(() -> invariants.sent(in.bob.journal, back), "while the record is there")
                .hasMessageContaining("fail only when dead");
        out.alice.journal.forgetLast();
        invariants.recordsLost();
        assertThatThrownBy(() -> invariants.sent(in.bob.journal, back), "when it is lost")
                .hasMessageContaining("fail only when dead");
    }

    @Test
    void toSignAgainWhatNoPeerHasHeardIsNoSecondHtlc() {
        Command offer = forwarded();
        out.alice.journal.forgetLast();
        invariants.recordsLost();
        out.alice.crash();
        out.reconnect();
        out.pay(out.alice, 2, AMOUNT);
        out.alice.tell(offer);
        out.alice.sign();
        assertThat(out.alice.commitments().offered().htlcs()).hasSize(2);
        assertThat(out.bob.commitments().received().htlcs()).isEmpty();
        assertThatCode(() -> invariants.appended(out.alice.journal)).doesNotThrowAnyException();
    }
}
