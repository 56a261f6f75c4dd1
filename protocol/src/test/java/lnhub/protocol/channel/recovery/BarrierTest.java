package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.fsm.Barrier;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.ForwardFixture;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * A reloaded channel may have read a record that the synchronous standby lacks. What it tells other entities from that
 * state waits for a write, which fails if that standby has taken over.
 */
class BarrierTest extends ForwardFixture {
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final Settlement PREIMAGE = new Settlement.Fulfilled(Onions.preimage(1));

    @Test
    void anOfferIsNotReportedAsTakenFromARecordThatIsLost() {
        Command offer = offered();
        out.alice.sign();
        assertWaitsForAWrite(out.alice, offer, Effect.TellTaken.class);
    }

    @Test
    void norIsAPreimageAcknowledged() {
        offered();
        in.disconnect();
        Command settle = new Command.Settle(0, PREIMAGE, Optional.of(out.alice.ref));
        in.bob.tell(settle);
        assertWaitsForAWrite(in.bob, settle, Effect.AckSettlement.class);
    }

    @Test
    void norIsAFailurePassedUpstream() {
        endedWith(new Settlement.Rejected(Bytes.wrap(new byte[] {0, 23})));
        assertWaitsForAWrite(out.alice, new Command.PayDebts(), Effect.SettleUpstream.class);
    }

    @Test
    void norIsACommitmentPublished() {
        in.bob.tell(new Command.ForceClose("test"));
        assertWaitsForAWrite(in.bob, new Command.PayDebts(), Effect.PublishAgain.class);
    }

    @Test
    void norAreRevokedHtlcsStored() {
        in.checksTransactions = false;
        for (int payment = 1; payment <= RevokedQueue.CHUNK; payment++) {
            in.pay(in.alice, payment, 5_000_000);
        }
        in.exchange();
        assertWaitsForAWrite(in.bob, new Command.PayDebts(), Effect.StoreRevoked.class);
    }

    @Test
    void aPreimageTravelsWithoutAWrite() {
        endedWith(PREIMAGE);
        Decision first = firstDecision(out.alice, new Command.PayDebts());
        assertThat(first.effects()).anyMatch(Effect.SettleUpstream.class::isInstance);
        assertThat(first.events()).isEmpty();
    }

    /** Anybody can have such a channel loaded, and it has no journal. */
    @Test
    void anUnknownChannelRefusesWithoutAWrite() {
        Decision refusal = Channel.decide(ChannelState.NEW, offered(), Link.DOWN,
                out.alice.node.context(out.alice.ref));
        assertThat(refusal.effects()).anyMatch(Effect.TellRefused.class::isInstance);
        assertThat(Barrier.afterRecovery(ChannelState.NEW, refusal).events()).isEmpty();
    }

    private Command offered() {
        forwarded(EXPIRY);
        Command offer = new Command.OfferHtlc(in.bob.last(Effect.OfferTo.class).orElseThrow().offer());
        carry();
        return offer;
    }

    private void endedWith(Settlement outcome) {
        offered();
        out.exchange();
        out.bob.tell(new Command.Settle(0, outcome, Optional.empty()));
        out.exchange();
    }

    private static Decision firstDecision(End channel, Command command) {
        channel.crash();
        return Barrier.afterRecovery(channel.state(), channel.entity.decide(command));
    }

    private static void assertWaitsForAWrite(End channel, Command command, Class<? extends Effect> effect) {
        Decision first = firstDecision(channel, command);
        assertThat(first.effects()).anyMatch(effect::isInstance);
        assertThat(first.appliedTo(channel.state())).isEqualTo(channel.state());
        channel.journal.forgetLast();
        assertThat(channel.entity.commit(first)).as("its effects run after the failover").isFalse();
    }
}
