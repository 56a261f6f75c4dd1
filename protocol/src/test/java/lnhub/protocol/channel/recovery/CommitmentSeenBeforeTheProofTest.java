package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Bob, has lost his last revocation. The peer has closed by force with a commitment that he
 * knows, so it shows no loss; he is told of it once, and only then she proves the loss. Mempools drop it, and she is
 * gone for good.
 */
class CommitmentSeenBeforeTheProofTest {
    private static final int FULL_MEMPOOL_PER_KW = 50_000;

    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final Pair pair = chained.pair;
    private Bytes hers;

    @BeforeEach
    void loseTheRevocation() {
        Journal older = pair.bob.journal.copy(pair.bob.node);
        long revoked = pair.alice.commitments().remote().number();
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        assertThat(pair.alice.commitments().remote().number()).isEqualTo(revoked + 1);
        hers = Signed.localCommitment(pair.alice.commitments(), pair.alice.node.signer(pair.alice.ref));
        pair.disconnect();
        chained.alice.mute = true;
        chained.bob = new ChainEnd(new End(pair.bob.node, older, pair.alice.node), ledger, chained.book);
        chained.bob.restart();
    }

    @Test
    void isPublishedAgain() {
        assertThat(ledger.publish(List.of(hers))).isEmpty();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, hers));
        assertThat(chained.bob.end.state()).isInstanceOf(Normal.class);
        hearTheProof();
        chained.bob.tell(new Command.PayDebts());

        ledger.spike(FULL_MEMPOOL_PER_KW);
        ledger.forget(ChainTransaction.parse(hers).txid());
        chained.mine(3);
        assertThat(chained.spender()).as("while mempools are full").isEmpty();
        ledger.spike(0);
        chained.bob.restart();
        chained.mine(300);

        assertThat(chained.gainedSat(chained.bob)).as("what he has got of his balance, in state %s",
                chained.bob.end.state().name()).isGreaterThan(ChainedPair.CAPACITY_SAT / 2 - 50_000);
    }

    private void hearTheProof() {
        Commitments now = pair.alice.commitments();
        long number = now.remote().number();
        chained.bob.tell(new Command.Connected(pair.features));
        chained.bob.tell(new Command.FromPeer(new ChannelReestablish(now.params().channelId(),
                now.localNumber() + 1, number, now.secrets().get(number - 1).orElseThrow(),
                now.remote().point(), TlvStream.EMPTY)));
        assertThat(chained.bob.end.state()).isInstanceOf(DataLost.class);
    }
}
