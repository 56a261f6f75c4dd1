package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection stalls, the channel goes on over the next one, and is read anew just before the first is heard. */
class StalledNumbersAfterAMoveTest {
    private final Pair pair = Pair.open();

    private void pay(long payment) {
        pair.pay(pair.alice, payment, 1_000_000);
        pair.exchange();
    }

    /** What Bob has said one payment ago. */
    private ChannelReestablish stalled() {
        pay(1);
        pair.disconnect();
        pair.connect();
        ChannelReestablish stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        pay(2);
        return stalled;
    }

    private static void hear(End end, ChannelReestablish numbers) {
        end.tell(new Command.Connected(TestNode.FEATURES));
        end.receive(numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHealthyChannelStaysOpen(boolean moved) {
        ChannelReestablish stalled = stalled();
        if (moved) {
            pair.alice.crash();
        }
        hear(pair.alice, stalled);
        assertThat(pair.alice.journal.has(Event.ForceCloseStarted.class)).as("closed by force").isFalse();
        pair.reconnect();
        Expect.healthy(pair);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAStandbyHasOfItIsRevokedAndNotPublished(boolean stalledIsHeard) {
        ChannelReestablish stalled = stalled();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(3);
        pair.disconnect();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        assertThat(pair.bob.commitments().secrets().get(old.commitments().localNumber())).isPresent();
        if (stalledIsHeard) {
            hear(old, stalled);
        }
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        hear(old, pair.bob.sent(ChannelReestablish.class).getLast());
        assertThat(old.effects(Effect.PublishTx.class)).as("published, and revoked").isEmpty();
        assertThat(old.state()).isInstanceOf(DataLost.class);
    }

    @Test
    void norWhereTheProofFollowsOverTheSameConnection() {
        ChannelReestablish stalled = stalled();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(3);
        pair.disconnect();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        hear(old, stalled);
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        old.receive(pair.bob.sent(ChannelReestablish.class).getLast());
        old.tell(new Command.PeerError("sync error"));
        assertThat(old.effects(Effect.PublishTx.class)).as("published, and revoked").isEmpty();
        assertThat(old.state()).isInstanceOf(DataLost.class);
    }

    /** Only the peer can close it now, and the connection may last for months. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoHasProvedOurLossIsAskedToClose(boolean stalledIsHeard) {
        ChannelReestablish stalled = stalled();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(3);
        pair.disconnect();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        old.tell(new Command.Connected(TestNode.FEATURES));
        if (stalledIsHeard) {
            old.receive(stalled);
        }
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        old.receive(pair.bob.sent(ChannelReestablish.class).getLast());
        assertThat(old.state()).isInstanceOf(DataLost.class);
        for (int hour = 0; hour < 48; hour++) {
            old.node.nowMs += 3_600_000;
            old.tell(new Command.PayDebts());
        }
        assertThat(old.sent(ErrorMessage.class)).as("requests to close").isNotEmpty();
        assertThat(old.wantsDisconnect).as("for lnd, which closes only over a new connection").isTrue();
    }

    /** What has stalled may be just what the standby has, and pass for a sign that it lacks nothing. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProofCountsAfterNumbersThatHaveFitted(boolean stalledIsHeard) {
        pay(1);
        pair.disconnect();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pair.connect();
        ChannelReestablish stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        pay(2);
        pair.disconnect();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        assertThat(pair.bob.commitments().secrets().get(old.commitments().localNumber())).isPresent();
        old.tell(new Command.Connected(TestNode.FEATURES));
        if (stalledIsHeard) {
            old.receive(stalled);
        }
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        old.receive(pair.bob.sent(ChannelReestablish.class).getLast());
        old.tell(new Command.PeerError("sync error"));
        assertThat(old.effects(Effect.PublishTx.class)).as("published, and revoked").isEmpty();
        assertThat(old.state()).isInstanceOf(DataLost.class);
    }

    /** Who hears of a refusal pays over another channel, and the peer claims both. */
    @ParameterizedTest
    @CsvSource({"false, numbers", "true, numbers", "false, mempool", "true, mempool", "false, block", "true, block"})
    void whoProvesOurLossMayHoldWhatWasOfferedAgain(boolean stalledIsHeard, String proof) {
        pay(1);
        pair.disconnect();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pair.connect();
        ChannelReestablish stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        long expiry = pair.alice.node.height + 200;
        Command offer = new Command.OfferHtlc(new Offer(new Origin.Forwarded(pair.bob.ref, 0), 0, 1_000_000,
                Onions.hash(2), expiry,
                Onions.build(2, List.of(Onions.last(pair.bob.node, 1_000_000, expiry, 2))).onion()));
        pair.hold = true;
        pair.alice.tell(offer);
        pair.exchange();
        pay(3);
        pair.disconnect();
        assertThat(pair.bob.commitments().received().htlcs()).as("held by the peer").hasSize(2);
        End old = new End(pair.alice.node, standby, pair.bob.node);
        old.tell(new Command.Connected(TestNode.FEATURES));
        if (stalledIsHeard) {
            old.receive(stalled);
        }
        old.tell(offer);
        old.tell(proofOfOurLoss(proof));
        old.tell(offer);
        assertThat(((Live) old.state()).isLost()).isTrue();
        assertThat(old.effects(Effect.TellRefused.class)).as("refusals of what the peer holds").isEmpty();
    }

    private Command proofOfOurLoss(String proof) {
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        Bytes later = Signed.localCommitment(pair.bob.commitments(), pair.bob.node.signer(pair.bob.ref));
        return switch (proof) {
            case "numbers" -> new Command.FromPeer(pair.bob.sent(ChannelReestablish.class).getLast());
            case "mempool" -> new Command.OutputSpentUnconfirmed(pair.funding, later);
            default -> new Command.OutputSpent(pair.funding, later, pair.alice.node.height + 1, Onions.hash(9));
        };
    }

    @Test
    void aPeerThatRepeatsThemHasLostItsDataAndGetsItsMoney() {
        ChannelReestablish old = stalled();
        pair.alice.crash();
        hear(pair.alice, old);
        hear(pair.alice, old);
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    /** Until then it cannot be told from one whose numbers had stalled, and that has closed since. */
    @Test
    void soDoesOneThatAsksForACloseOverTheNextConnectionAndAgainADayLater() {
        ChannelReestablish old = stalled();
        pair.alice.crash();
        hear(pair.alice, old);
        pair.alice.tell(new Command.Connected(TestNode.FEATURES));
        pair.alice.tell(new Command.PeerError("please publish your local commitment"));
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.alice.node.nowMs += 24 * 3_600_000L;
        pair.alice.tell(new Command.Connected(TestNode.FEATURES));
        pair.alice.tell(new Command.PeerError("please publish your local commitment"));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    @Test
    void soDoesOneThatTellsOfTroubleOfItsOwnEachTime() {
        ChannelReestablish old = stalled();
        pair.alice.crash();
        for (int connection = 0; connection < 20; connection++) {
            hear(pair.alice, old);
            pair.alice.tell(new Command.PeerError("internal error"));
        }
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    /** Core Lightning asks a second after its numbers, and never dials again. */
    @Test
    void theConnectionIsKeptForThatRequest() {
        hear(pair.alice, stalled());
        assertThat(pair.alice.wantsDisconnect).isFalse();
        pair.alice.tell(new Command.PeerError("Awaiting unilateral close"));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    @Test
    void butNotForEver() {
        hear(pair.alice, stalled());
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.wantsDisconnect).isFalse();
        pair.alice.node.nowMs += 120_000;
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.wantsDisconnect).isTrue();
    }

    /** A hub says the second of numbers that are too old: of ours, so what we have is revoked. */
    @ParameterizedTest
    @ValueSource(strings = {"your numbers are old", "next_revocation_number 2 is too old, we are at 4"})
    void theWordsOfAnErrorAreNoNumbersOfThePeer(String words) {
        pay(1);
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(2);
        End old = new End(pair.alice.node, standby, pair.bob.node);
        assertThat(pair.bob.commitments().secrets().get(old.commitments().localNumber())).isPresent();
        old.tell(new Command.Connected(TestNode.FEATURES));
        old.tell(new Command.PeerError(words));
        old.tell(new Command.PeerError("the channel is closed on chain"));
        assertThat(old.effects(Effect.PublishTx.class)).as("published, and revoked").isEmpty();
    }
}
