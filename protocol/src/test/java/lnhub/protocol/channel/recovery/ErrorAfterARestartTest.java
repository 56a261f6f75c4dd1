package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a peer's error does to a channel that is not open yet, or not any more, and may have lost its last records. */
class ErrorAfterARestartTest {
    private static final long HOUR_MS = 3_600_000L;

    private final Pair pair = Pair.open();

    /** As it was when this held last. */
    private End older(End end, Predicate<Live> then) {
        return older(pair, end, then);
    }

    private static End older(Pair pair, End end, Predicate<Live> then) {
        pair.disconnect();
        Journal replica = end.journal.copy(end.node);
        while (!then.test((Live) replica.durable())) {
            replica.forgetLast();
        }
        return new End(end.node, replica, pair.peerOf(end).node);
    }

    /** Errors do not wait until the chain is looked up, as other messages do. */
    @Test
    void itIsNotBelievedBeforeTheChainHasSaidWhetherTheChannelMayHaveBeenUsed() {
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
        End behind = older(pair.alice, state -> state.funded().shortChannelId().isEmpty());
        assertThat(behind.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
    }

    /** The new host's bitcoind has the header of the block that made the funding deep, and not the block yet. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsNotBelievedWhileTheChainIsKnownToLackBlocks(boolean funder) {
        expectPatienceOfAUsedChannel(funder, 1);
    }

    /** It has not even the header: to the channel that is a funding which never was deep. */
    @Test
    void itIsNotBelievedWhileTheChainLacksABlockWithoutKnowingIt() {
        expectPatienceOfAUsedChannel(true, 0);
    }

    private static void expectPatienceOfAUsedChannel(boolean funder, int knownToLack) {
        Pair young = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        young.pay(young.alice, 1, 400_000_000);
        young.exchange();
        End end = funder ? young.alice : young.bob;
        assertThat(young.peerOf(end).commitments().secrets().get(0)).as("what revokes the first").isPresent();
        End behind = older(young, end, state -> state.funded().shortChannelId().isEmpty());
        behind.node.silentBlocks = knownToLack;
        behind.tell(new Command.FundingUnconfirmed());
        behind.tell(new Command.CaughtUp(behind.node.height));
        behind.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(behind.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
        assertThat(behind.state()).isInstanceOf(AwaitingReady.class);
    }

    @Test
    void numbersThatHadStalledDoNotVouchForItOverTheNextConnection() {
        End behind = afterStalledNumbersAndTheEndOfTheirConnection();
        behind.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(behind.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
    }

    /** The error is a late one of another connection, or the word that a new one has begun was lost. */
    @Test
    void numbersThatHadStalledDoNotVouchForItHoursAfterTheirConnectionHasEnded() {
        End behind = afterStalledNumbersAndTheEndOfTheirConnection();
        behind.node.nowMs += 5 * HOUR_MS;
        behind.tell(new Command.PayDebts());
        assertThat(behind.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
    }

    private End afterStalledNumbersAndTheEndOfTheirConnection() {
        pair.disconnect();
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        ChannelReestablish stalled = pair.bob.wire.stream().map(End::decode)
                .filter(ChannelReestablish.class::isInstance).map(ChannelReestablish.class::cast)
                .findFirst().orElseThrow();
        pair.disconnect();
        pair.reconnect();
        pair.pay(pair.alice, 1, 400_000_000);
        pair.exchange();
        assertThat(pair.bob.commitments().secrets().get(0)).as("what revokes the first").isPresent();
        End behind = older(pair.alice, state -> state.funded().commitments().remote().signedNumber() == 0);
        behind.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(behind.tell(new Command.FromPeer(stalled)).link().isUp()).as("they fit").isTrue();
        behind.tell(new Command.Disconnected());
        assertThat(behind.state()).isInstanceOf(Normal.class);
        return behind;
    }

    @Test
    void whereTheFundingIsNotDeepItIsBelievedAfterADayToo() {
        End waiting = older(pair.alice, state -> state.funded().shortChannelId().isEmpty());
        waiting.tell(new Command.CaughtUp(waiting.node.height));
        waiting.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(waiting.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
        waiting.wire.clear();
        waiting.node.nowMs += 24 * HOUR_MS;
        waiting.tell(new Command.PayDebts());
        assertThat(waiting.wire.stream().map(End::decode)).anyMatch(ChannelReestablish.class::isInstance);
        assertThat(waiting.tell(new Command.PeerError("go")).effects()).anyMatch(Effect.PublishTx.class::isInstance);
    }

    @Test
    void itIsNotBelievedWhereAFeeRateMayHaveCrossedOurShutdown() {
        pair.alice.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.alice.propose(new Update.Fee(pair.alice.commitments().feeratePerKw() + 100));
        pair.alice.sign();
        pair.exchange();
        End behind = older(pair.bob, state ->
                state instanceof NegotiatingClose && state.funded().commitments().localNumber() == 0);
        assertThat(pair.alice.commitments().secrets().get(0)).as("what revokes it").isPresent();
        behind.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(behind.tell(new Command.PeerError("go")).effects()).noneMatch(Effect.PublishTx.class::isInstance);
    }

    /** It says its error only when it is asked, and the connection may last for months. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPeerThatHasForgottenTheChannelIsAskedUntilItIsBelieved(boolean negotiating) {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        End end = older(pair.alice, negotiating ? NegotiatingClose.class::isInstance : AwaitingReady.class::isInstance);
        end.tell(new Command.FundingDeep(pair.scid));
        end.tell(new Command.Connected(TestNode.FEATURES));
        for (int hour = 0; hour < 26; hour++) {
            if (end.wire.stream().map(End::decode).anyMatch(ChannelReestablish.class::isInstance)) {
                end.tell(new Command.PeerError("unknown channel"));
            }
            end.wire.clear();
            end.node.nowMs += HOUR_MS;
            end.tell(new Command.PayDebts());
        }
        assertThat(end.state()).isInstanceOf(OnChain.class);
    }
}
