package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.CommitmentSigned;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How trust in a recovered state grows, and what a channel still does after a sign of lost commits. */
class StateTrustTest {
    private static final long AMOUNT = 50_000_000;

    private final Pair pair = Pair.open();
    private final End hub = pair.alice;

    enum Sign { PEERS_PROOF, EPOCH_BEHIND }

    @Test
    void trustGrowsWithWhatThePeerShows() {
        hub.crash();
        pair.disconnect();
        assertThat(trust()).isEqualTo(StateTrust.RECOVERED);
        pair.reconnect();
        assertThat(trust()).isEqualTo(StateTrust.REESTABLISHED);
        pair.disconnect();
        pair.connect();
        assertThat(trust()).isEqualTo(StateTrust.REESTABLISHED_EARLIER);
        pair.exchange();
        pair.pay(hub, 1, AMOUNT);
        pair.exchange();
        assertThat(trust()).isEqualTo(StateTrust.SIGNED);
    }

    @ParameterizedTest
    @EnumSource(Sign.class)
    void aLostStateSignsAndPublishesNoCommitment(Sign sign) {
        lose(sign);
        hub.node.height += 2_000;
        hub.node.nowMs += 48 * 3_600_000L;
        List.of(new Command.Connected(TestNode.FEATURES), new Command.CaughtUp(hub.node.height), new Command.Sign(),
                new Command.PeerError("close"), new Command.ForceClose("test"), new Command.NewBlock(hub.node.height),
                new Command.PayDebts()).forEach(hub::tell);

        assertThat(trust()).isEqualTo(StateTrust.LOST);
        assertThat(hub.sent).isNotEmpty().noneMatch(CommitmentSigned.class::isInstance);
        assertThat(hub.effects).noneMatch(Effect.Binding.class::isInstance)
                .noneMatch(Effect.PublishAgain.class::isInstance);
    }

    @ParameterizedTest
    @EnumSource(Sign.class)
    void aLostStateClaimsFromThePeersCommitment(Sign sign) {
        lose(sign);
        Bytes theirs = Signed.localCommitment(pair.bob.commitments(), pair.bob.node.signer(pair.bob.ref));
        hub.tell(new Command.OutputSpent(pair.funding, theirs, TestNode.HEIGHT, Onions.hash(9)));
        hub.tell(new Command.PayDebts());
        hub.sweep();

        assertThat(trust()).isEqualTo(StateTrust.LOST);
        assertThat(hub.effects).anyMatch(Effect.PublishClaim.class::isInstance);
    }

    private void lose(Sign sign) {
        pair.hold = true;
        pair.pay(hub, 1, AMOUNT);
        pair.exchange();
        long kept = hub.journal.size();
        pair.pay(hub, 2, AMOUNT);
        pair.exchange();
        pair.disconnect();
        while (hub.journal.size() > kept) {
            hub.journal.forgetLast();
        }
        hub.crash();
        if (sign == Sign.PEERS_PROOF) {
            pair.connect();
            pair.deliver(pair.bob);
        } else {
            hub.tell(new Command.DeclareLost("the epoch is behind"));
        }
        hub.crash();
        hub.effects.clear();
        hub.sent.clear();
    }

    private StateTrust trust() {
        return ((Live) hub.state()).trust(hub.entity.link);
    }
}
