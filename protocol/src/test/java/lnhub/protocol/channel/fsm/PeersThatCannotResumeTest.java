package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;

/** Peers with trouble of their own at a new connection: it costs the channel, or all channels with that peer. */
class PeersThatCannotResumeTest {
    private final Pair pair = Pair.open();

    /**
     * It has revoked, and still owes its signature, which it makes and writes down while it takes our
     * channel_reestablish. Where its database is too busy for that it says what it says after a loss of data, and goes
     * on over the next connection. Its numbers, which came before, tell one from the other.
     */
    @Test
    void lndWithABusyDatabaseCannotResumeForAMoment() {
        pair.pay(pair.alice, 1, 2_000_000);
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.disconnect();
        pair.connect();
        pair.deliver(pair.bob);
        assertThat(pair.alice.entity.link.isUp()).as("its numbers fit").isTrue();
        pair.alice.tell(new Command.PeerError("unable to resume channel, recovery required"));
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.reconnect();
        Expect.healthy(pair);
    }

    /**
     * "close addr unavailable" is known to pass. This comes a few lines later, when the address that lnd has just made
     * is looked up, and ends with what the database says.
     */
    @Test
    void lndWithABusyDatabaseCannotAnswerAShutdownForAMoment() {
        pair.alice.tell(new Command.Close());
        pair.alice.tell(new Command.PeerError("unable to parse addr: unable to fetch internal key: ERROR: could not"
                + " serialize access due to read/write dependencies among transactions (SQLSTATE 40001)"));
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.reconnect();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
    }

    /**
     * Its mempool still asks for more when ours does not any more, for it is smaller. It warns of a rate that falls
     * below that, and ends the connection, which is the other channels' too; what we had signed we would have to say
     * again at each new one.
     */
    @Test
    void coreLightningIsNotCutOffByARateThatFallsBelowItsMempoolsMinimum() {
        pair.alice.node.mempoolMinimum = 4_000;
        followMempool();
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(5_000);
        pair.alice.node.mempoolMinimum = 253;
        int ended = 0;
        for (int minute = 0; minute < 24 * 60; minute++) {
            pair.alice.sent.clear();
            followMempool();
            if (!pair.alice.sent(UpdateFee.class).isEmpty()) {
                ended++;
                pair.alice.tell(new Command.PeerWarning("update_fee 1000 outside range 3000-200000 (currently 5000)"));
                pair.disconnect();
                pair.connect();
                pair.deliver(pair.bob);
            }
            pair.alice.node.nowMs += 60_000;
        }
        assertThat(ended).isBetween(24, 30);
        pair.reconnect();
        Expect.healthy(pair);
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(5_000);
    }

    /** Through Tor that takes seconds. What is proposed meanwhile waits for one: the signature covers both. */
    @Test
    void aLowerRateIsSignedWhenThePeerHadTimeToObject() {
        pair.alice.node.mempoolMinimum = 4_000;
        followMempool();
        pair.exchange();
        assertThat(pair.alice.tell(new Command.ChangeFeerate(1_000)).effects())
                .anyMatch(new Effect.RequestSign(0, 10_000)::equals);
        assertThat(pair.pay(pair.alice, 1, 2_000_000).effects()).anyMatch(new Effect.RequestSign(0, 1_000)::equals);
        assertThat(pair.pay(pair.alice, 2, 2_000_000).effects()).noneMatch(Effect.RequestSign.class::isInstance);
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(1_000);
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
        pair.alice.tell(new Command.ChangeFeerate(900));
        assertThat(pair.alice.sent.getLast()).as("nobody objected to the last one").isInstanceOf(UpdateFee.class);
    }

    /** It reads the lower rate only then: its objection is still to come when its revocation does. */
    @Test
    void aLowerRateWaitsForAPeerThatIsStillToRevoke() {
        pair.pay(pair.alice, 1, 2_000_000);
        pair.alice.sign();
        pair.alice.tell(new Command.ChangeFeerate(500));
        assertThat(pair.alice.signRequested).isFalse();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        assertThat(pair.alice.signRequested).isTrue();
        assertThat(pair.alice.entity.link.signing()).isEqualTo(Link.Signing.UNOPPOSED);
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(500);
    }

    private void followMempool() {
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)).ifPresent(pair.alice::tell);
    }
}
