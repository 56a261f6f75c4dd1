package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Bob, has lost the end of a negotiation, in which the peer named another address and he
 * revoked his commitment for a last fee rate. The close is in a block, and a reorganisation undoes that.
 */
class UndoneCloseToAForgottenAddressTest {
    private static final Bytes FIRST_ADDRESS = Bytes.fromHex("0014" + "11".repeat(20));

    private final Pair pair = new Pair();
    private End old;
    private Bytes close;

    @BeforeEach
    void closeAndForget() {
        // Without upfront_shutdown_script, as the peer chooses.
        pair.features = new Command.PeerFeatures(true, false, true, true);
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.bob.receive(new Shutdown(pair.bob.commitments().params().channelId(), FIRST_ADDRESS, TlvStream.EMPTY));
        Journal older = pair.bob.journal.copy(pair.bob.node);
        pair.alice.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.exchange();
        close = ((Closing) pair.bob.state()).transaction();
        pair.disconnect();
        old = new End(pair.bob.node, older, pair.alice.node);
        assertThat(old.commitments().localNumber()).isLessThan(pair.bob.commitments().localNumber());
    }

    @Test
    void whileItOnlyWaitsInTheMempoolErrorsOfThePeerDoNotHaveThatCommitmentPublished() {
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        old.tell(new Command.PeerError("unknown channel"));
        old.node.nowMs += Duration.ofDays(1).toMillis();
        old.tell(new Command.PeerError("unknown channel"));

        assertThat(old.journal.has(Event.ForceCloseStarted.class)).as("the revoked one was published").isFalse();
    }

    @Test
    void theCloseIsPublishedAgainAndNotHisRevokedCommitment() {
        old.tell(new Command.OutputSpent(pair.funding, close, pair.bob.node.height, Bytes32.ZEROES));
        old.tell(new Command.BlocksUndone(pair.bob.node.height));

        assertThat(old.effects(Effect.PublishTx.class)).extracting(Effect.PublishTx::transaction)
                .containsExactly(close);
    }
}
