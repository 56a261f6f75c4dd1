package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A batch fails, and says so once, while the watcher still looks for the funding that Bob has just signed for. */
class WithdrawnRightAfterTheSignatureTest {
    private final Pair pair = new Pair();
    private final End alice = pair.alice;

    @BeforeEach
    void agree() {
        pair.connect();
        alice.tell(new Command.OpenUnfunded(new Command.Open(alice.ref, pair.bob.node.id, Hashes.sha256(new byte[] {1}),
                Pair.CAPACITY_SAT, 0, true, CommitmentFormat.ANCHORS, alice.node.closeScript(alice.ref))));
        pair.exchange();
        alice.tell(new Command.FundingPrepared(Bytes.EMPTY, new OutPoint(Hashes.sha256(new byte[] {2}), 3)));
        pair.exchange();
    }

    @Test
    void itEndsThoughThePeerHasLeft() {
        assertEndsAfter(new Command.Disconnected());
    }

    @Test
    void orHasSentAnError() {
        assertEndsAfter(new Command.PeerError("funding failed"));
    }

    @Test
    void orAWrongMessage() {
        assertEndsAfter(new Command.FromPeer(
                new UpdateFee(alice.commitments().params().channelId(), 500, TlvStream.EMPTY)));
    }

    private void assertEndsAfter(Command trouble) {
        alice.tell(trouble);
        alice.tell(new Command.FundingWithdrawn("another peer refuses"));
        alice.tell(new Command.CaughtUp(alice.node.height));
        assertThat(alice.state()).isInstanceOf(Closed.class);
    }
}
