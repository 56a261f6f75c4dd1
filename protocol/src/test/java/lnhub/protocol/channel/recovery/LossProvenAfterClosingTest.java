package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Alice, is an older one. It closes while the peer is away, and no mempool takes that
 * commitment yet. Then the peer is back, and its channel_reestablish proves that the commitment is revoked.
 */
class LossProvenAfterClosingTest {
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private ChannelReestablish proof;

    @BeforeEach
    void theHubClosesWithWhatItHasRevoked() {
        End now = chained.alice.end;
        End peer = chained.pair.bob;
        chained.pair.hold = true;
        chained.pair.pay(now, 1, 100_000_000, 1_030);
        chained.pair.exchange();
        Journal older = now.journal.copy(now.node);
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.pair.exchange();
        chained.pair.disconnect();
        long revoked = peer.commitments().remote().number();
        proof = saying(revoked, peer.commitments().secrets().get(revoked - 1).orElseThrow());
        ledger.spike(50_000);
        chained.alice = new ChainEnd(new End(now.node, older, peer.node), ledger, chained.book);
        chained.alice.earn(5);
        chained.alice.restart();
        chained.alice.tell(new Command.ForceClose("test"));
    }

    private ChannelReestablish saying(long revoked, Bytes32 secret) {
        End peer = chained.pair.bob;
        return new ChannelReestablish(peer.commitments().params().channelId(), peer.commitments().localNumber() + 1,
                revoked, secret, peer.commitments().remote().point(), TlvStream.EMPTY);
    }

    @Test
    void itIsNotPublishedAnyMore() {
        long coinsSat = chained.gainedSat(chained.alice);
        chained.alice.tell(new Command.FromPeer(proof));
        chained.alice.restart();
        ledger.spike(0);
        chained.mine(3);
        chained.bob.tell(new Command.ForceClose("asked to"));
        chained.mine(30);
        assertThat(chained.gainedSat(chained.alice) - coinsSat).as("what the hub has got; the peer has %d sat",
                chained.gainedSat(chained.bob)).isGreaterThan(4_800_000);
    }

    /** lnd does not close for an error alone. */
    @Test
    void thePeerIsAskedToClose() {
        chained.alice.end.tell(new Command.FromPeer(proof));
        assertThat(chained.alice.end.sent).anyMatch(message ->
                message instanceof ChannelReestablish ours && ours.nextCommitmentNumber() == 0);
    }

    /** Else a peer could keep the hub from taking its HTLCs in time. */
    @Test
    void numbersWithoutTheSecretProveNothing() {
        chained.alice.tell(new Command.FromPeer(saying(proof.nextRevocationNumber(), Onions.preimage(2))));
        assertThat(((OnChain) chained.alice.end.state()).lost()).isFalse();
    }
}
