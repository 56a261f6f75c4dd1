package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Alice, lacks her last revocation alone. Both close, and a block takes the peer's commitment,
 * which she knows: only what the peer says shows that hers is revoked.
 */
class LossProvenBeforeAReorganisationTest {
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);

    private ChannelReestablish revokeAndForget() {
        End now = chained.alice.end;
        End peer = chained.pair.bob;
        chained.pair.hold = true;
        chained.pair.pay(now, 1, 100_000_000, 1_030);
        chained.pair.exchange();
        Journal older = now.journal.copy(now.node);
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        peer.sign();
        chained.pair.deliver(peer);
        chained.pair.deliver(peer);
        chained.pair.deliver(now);
        chained.pair.disconnect();
        chained.alice = new ChainEnd(new End(now.node, older, peer.node), ledger, chained.book);
        chained.alice.earn(5);
        chained.alice.restart();
        peer.tell(new Command.Connected(TestNode.FEATURES));
        return (ChannelReestablish) End.decode(peer.wire.remove());
    }

    @Test
    void oursIsNotPublishedWhenThePeersLeavesTheChain() {
        ChannelReestablish proof = revokeAndForget();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(((OnChain) chained.alice.end.state()).spend()).get().isInstanceOf(FundingSpend.Peers.class);
        Bytes32 peers = chained.spender().orElseThrow().txid();
        chained.alice.tell(new Command.FromPeer(proof));
        chained.bob.mute = true;
        chained.undo(1);
        ledger.forget(peers);
        chained.mine(2);
        chained.bob.mute = false;
        chained.mine(30);
        assertThat(chained.spender().orElseThrow().txid()).as("what has ended it; the peer has %d sat",
                chained.gainedSat(chained.bob)).isEqualTo(peers);
    }

    /** He is gone for good after his proof, and mempools drop what the block had: she alone still has it. */
    @Test
    void thePeersIsKeptWhereHeProvesItOnlyAfterwards() {
        ChannelReestablish proof = revokeAndForget();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        Bytes32 peers = chained.spender().orElseThrow().txid();
        chained.bob.mute = true;
        chained.undo(1);
        chained.alice.tell(new Command.FromPeer(proof));
        assertThat(((Live) chained.alice.end.state()).isLost()).isTrue();
        ledger.forget(peers);
        chained.alice.restart();
        long beforeSat = chained.gainedSat(chained.alice);

        chained.mine(300);

        assertThat(chained.gainedSat(chained.alice) - beforeSat).as("what she has got of her balance")
                .isGreaterThan(ChainedPair.CAPACITY_SAT / 2 - 150_000);
        assertThat(chained.spender().orElseThrow().txid()).isEqualTo(peers);
    }
}
