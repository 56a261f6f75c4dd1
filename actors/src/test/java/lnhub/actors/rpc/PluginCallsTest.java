package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.rpc.Interceptor.HtlcKey;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What programs beside the node can do. */
@Tag("proof")
@Timeout(120)
class PluginCallsTest {
    private static final Bytes BUSY = new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY).encode();

    @TempDir
    private Path folder;
    private TestHub hub;
    private InterceptorCalls plugins;
    private final RecordedUpdates<HeldForward> forwards = new RecordedUpdates<>();

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        plugins = hub.interceptor;
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    static HeldForward held(long htlcId) {
        return new HeldForward(new Origin.Forwarded(TestStates.ref(1), htlcId), TestStates.id(1), 1_001_000, 900,
                TestStates.HASH, TestStates.id(2), 1_000_000, 860, Map.of(65_537L, Bytes.fromHex("01")),
                Bytes.fromHex("00ff"), 880);
    }

    private static HtlcKey place(long htlcId) {
        return new HtlcKey(TestStates.id(1), htlcId);
    }

    private void expectTold(Command command) {
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Tell.class, Duration.ofSeconds(60)).command())
                .isEqualTo(command);
    }

    /** It may have paid for what waits for it, and peers come back sooner than programs. */
    @Test
    void afterARestartWhatHasWaitedForAProgramWaitsForItAgain() throws Exception {
        Interceptor decider = plugins.connect(forwards);
        restart();
        assertThat(hub.feeds.held().isWanted()).isFalse();
        assertThat(hub.feeds.held().wasWantedWithin(HoldingRelay.BACK_WITHIN)).isTrue();
        hub.interceptor.connect(new RecordedUpdates<>()).leave();
        // That is written behind its coming, and not by a node that has stopped meanwhile.
        awaitNoted(false);
        restart();
        assertThat(hub.feeds.held().wasWantedWithin(HoldingRelay.BACK_WITHIN)).as("one that has left").isFalse();
        decider.cancel();
    }

    /** Its connection breaks right before the node looks who has come back since its start, and then the node dies. */
    @Test
    void aProgramThatIsAwayForAMomentIsWaitedForAfterTheNextStart() throws Exception {
        plugins.connect(forwards).cancel();
        hub.awaitWritten();
        plugins.forgetAbsent();
        restart();
        assertThat(hub.feeds.held().wasWantedWithin(HoldingRelay.BACK_WITHIN)).isTrue();
    }

    /** It stays for weeks after that, and pays for what waits for it. */
    @Test
    void aProgramThatComesWhileTheDatabaseIsAwayIsWaitedForAfterTheNextStart() throws Exception {
        rename("hub_program", "away");
        plugins.connect(forwards).cancel();
        hub.awaitWritten();
        rename("away", "hub_program");
        awaitNoted(true);
    }

    private void awaitNoted(boolean there) {
        hub.woken.awaitAssert(Duration.ofSeconds(30), () -> {
            assertThat(assertDoesNotThrow(hub.tables.program()::isThere)).isEqualTo(there);
            return true;
        });
    }

    private void rename(String table, String to) throws SQLException {
        try (Connection connection = hub.database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("ALTER TABLE " + table + " RENAME TO " + to);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        }
    }

    private void restart() throws Exception {
        hub.close();
        hub = new TestHub(folder);
    }

    @Test
    void whatAProgramDecidesReachesTheChannel() throws Exception {
        Interceptor decider = plugins.connect(forwards);
        for (long id = 0; id < 5; id++) {
            hub.feeds.held().tell(held(id));
            forwards.expect(held(id));
        }
        decider.resume(place(0), 5);
        expectTold(new Command.ResumeHeld(0, 5));
        assertThatThrownBy(() -> decider.settle(place(1), TestStates.bytes32(3))).isInstanceOf(Refused.class)
                .hasMessage("preimage does not match hash");
        decider.fail(place(2), FailureMessage.UPDATE | 7);
        expectTold(new Command.EndHeld(2, new Settlement.Rejected(BUSY)));
        decider.fail(place(3), FailureMessage.INVALID_ONION_KEY);
        expectTold(new Command.EndHeld(3, new Settlement.FailedMalformed(FailureMessage.INVALID_ONION_KEY,
                Hashes.sha256(new byte[] {0, -1}))));
        decider.fail(place(4), BUSY);
        expectTold(new Command.EndHeld(4, new Settlement.Failed(BUSY)));
        decider.resume(place(4), 0);
        hub.channel.expectNoMessage(Duration.ofMillis(50));
        decider.settle(place(1), TestStates.PREIMAGE);
        expectTold(new Command.EndHeld(1, new Settlement.Fulfilled(TestStates.PREIMAGE)));
        assertThatThrownBy(() -> decider.resume(place(5), 0)).isInstanceOf(Refused.class)
                .hasMessage("forward does not exist");
    }

    /** Channels repeat their questions. */
    @Test
    void eachForwardIsAskedForOnce() throws Exception {
        Interceptor decider = plugins.connect(forwards);
        hub.feeds.held().tell(held(0));
        hub.feeds.held().tell(held(0));
        forwards.expect(held(0));
        decider.resume(place(0), 0);
        hub.feeds.held().tell(held(0));
        hub.feeds.held().tell(held(1));
        forwards.expect(held(1));
    }

    @Test
    void whenItLeavesAllThatWaitsGoesOn() throws Exception {
        Interceptor decider = plugins.connect(forwards);
        assertThat(hub.feeds.held().isWanted()).isTrue();
        hub.feeds.held().tell(held(0));
        forwards.expect(held(0));
        decider.leave();
        assertThat(hub.feeds.held().isWanted()).isFalse();
        expectTold(new Command.ResumeHeld(0, 0));
    }

    /** One peer's HTLCs take at most four fifths of the room. */
    @Test
    void noPeerKeepsTheOthersFromBeingDecidedOn() throws Exception {
        Interceptor decider = plugins.connect(forwards);
        int most = Interceptor.MOST * 4 / 5;
        ask(0, most);
        assertThatThrownBy(() -> decider.resume(place(most), 0)).hasMessage("forward does not exist");
        decider.resume(place(most - 1), 0);
        expectTold(new Command.ResumeHeld(most - 1, 0));
        ask(most, most);
        decider.resume(place(most), 0);
        expectTold(new Command.ResumeHeld(most, 0));
    }

    /** It has paid for one and waits for the preimage. Over its next stream the same sender fills the room first. */
    @Test
    void wantOfRoomEndsNothingThatItMayHavePaidFor() throws Exception {
        Interceptor before = plugins.connect(forwards);
        ask(0, 0);
        forwards.expect(held(0));
        before.cancel();
        Interceptor next = plugins.connect(new RecordedUpdates<>());
        ask(1, Interceptor.MOST * 4 / 5);
        ask(0, 0);
        next.settle(place(0), TestStates.PREIMAGE);
        ask(0, 0);
        expectTold(new Command.EndHeld(0, new Settlement.Fulfilled(TestStates.PREIMAGE)));
    }

    /** Returns when whoever has listened before has heard of all these HTLCs. */
    private void ask(long firstId, long lastId) throws InterruptedException {
        CountDownLatch unheard = new CountDownLatch((int) (lastId - firstId + 1));
        Runnable unlisten = hub.feeds.held().listen(forward -> unheard.countDown());
        for (long id = firstId; id <= lastId; id++) {
            hub.feeds.held().tell(held(id));
        }
        assertThat(unheard.await(60, TimeUnit.SECONDS)).isTrue();
        unlisten.run();
    }

    /** Reads only when the test says so. */
    private static final class SlowReader implements Updates<HeldForward> {
        private final BlockingQueue<Runnable> more = new LinkedBlockingQueue<>();
        private final List<HeldForward> told = new ArrayList<>();

        @Override
        public void next(HeldForward update) {
            told.add(update);
        }

        @Override
        public void completed() {
        }

        @Override
        public void failed(Throwable cause) {
        }

        @Override
        public void whenRead(Runnable next) {
            more.add(next);
        }
    }

    @Test
    void aProgramIsAskedNoFasterThanItReads() throws Exception {
        SlowReader reader = new SlowReader();
        plugins.connect(reader);
        for (long id = 0; id < 2 * Interceptor.AT_ONCE; id++) {
            hub.feeds.held().tell(held(id));
        }
        int told = 0;
        while (told < 2 * Interceptor.AT_ONCE) {
            Runnable read = reader.more.poll(60, TimeUnit.SECONDS);
            assertThat(reader.told.size() - told).isBetween(1, Interceptor.AT_ONCE);
            told = reader.told.size();
            read.run();
        }
    }

    /** A stream ends when 256 KiB are not read, and all that waits goes on: no sender may bring that about. */
    @Test
    void theLargestQuestionsDoNotEndTheStream() throws Exception {
        SlowReader reader = new SlowReader();
        plugins.connect(reader);
        Map<Long, Bytes> records = Map.of(65_537L, Bytes.wrap(new byte[1_237]));
        Bytes onion = Bytes.wrap(new byte[1_366]);
        for (long id = 0; id < 201; id++) {
            HeldForward small = held(id);
            hub.feeds.held().tell(new HeldForward(small.place(), small.incoming(), small.amountInMsat(),
                    small.expiryIn(), small.paymentHash(), small.wanted(), small.amountOutMsat(), small.expiryOut(),
                    records, onion, small.failedAt()));
        }
        int told = 0;
        while (told < 201) {
            Runnable read = reader.more.poll(60, TimeUnit.SECONDS);
            // Beside these two a question and what the stream counts for it take some 190 bytes.
            assertThat((reader.told.size() - told) * (1_237 + 1_366 + 190)).isLessThan(256 * 1024);
            told = reader.told.size();
            read.run();
        }
    }

    @Test
    void onlyOneProgramDecides() {
        Interceptor first = plugins.connect(forwards);
        assertThatThrownBy(() -> plugins.connect(forwards)).isInstanceOf(Refused.class)
                .hasMessage("interceptor already exists");
        first.cancel();
        plugins.connect(forwards).cancel();
    }

    /** It asks again when its record of the preimage could not be written. */
    @Test
    void aChannelThatHasLostThePreimageIsToldItAgain() throws Exception {
        Interceptor decider = plugins.connect(forwards);
        hub.feeds.held().tell(held(0));
        forwards.expect(held(0));
        decider.settle(place(0), TestStates.PREIMAGE);
        for (int i = 0; i < 20; i++) { // more often than it is repeated unasked
            expectTold(new Command.EndHeld(0, new Settlement.Fulfilled(TestStates.PREIMAGE)));
            hub.feeds.held().tell(held(0));
        }
    }

    /**
     * Its stream was interrupted for a moment, and it has paid meanwhile. The channel asks again within a minute only.
     */
    @Test
    void aPreimageCountsForWhatWasAskedOverTheStreamBefore() throws Exception {
        Interceptor before = plugins.connect(forwards);
        hub.feeds.held().tell(held(0));
        forwards.expect(held(0));
        before.cancel();
        Interceptor next = plugins.connect(forwards);
        next.settle(place(0), TestStates.PREIMAGE);
        hub.feeds.held().tell(held(0));
        expectTold(new Command.EndHeld(0, new Settlement.Fulfilled(TestStates.PREIMAGE)));
    }

    /** It has paid, says so over its next stream, and is cut off again before the channel has asked. */
    @Test
    void aPreimageNeedNotWaitUntilItsChannelAsks() throws Exception {
        hub.show(1, TestStates.normal(1));
        Interceptor before = plugins.connect(forwards);
        hub.feeds.held().tell(held(0));
        forwards.expect(held(0));
        before.cancel();
        Interceptor next = plugins.connect(forwards);
        next.settle(place(0), TestStates.PREIMAGE);
        next.cancel();
        expectTold(new Command.EndHeld(0, new Settlement.Fulfilled(TestStates.PREIMAGE)));
    }

    /** It is not among those that forward any more. */
    @Test
    void aPreimageReachesAChannelThatCloses() throws Exception {
        hub.show(1, TestStates.normal(1).apply(new Event.ForceCloseStarted("test", TestStates.spender(1).raw())));
        Interceptor next = plugins.connect(forwards);
        next.settle(place(0), TestStates.PREIMAGE);
        next.cancel();
        expectTold(new Command.EndHeld(0, new Settlement.Fulfilled(TestStates.PREIMAGE)));
    }

    @Test
    void messagesGoToPeersThatAreConnected() throws Exception {
        BlockingQueue<PeerMessage> said = new LinkedBlockingQueue<>();
        hub.feeds.said().listen(said::add);
        hub.know(TestStates.PEER, Optional.of(TestConnection.of(TestStates.PEER, 1, true, 0)));
        hub.know(TestStates.key(9), Optional.empty());
        PeerMessage message = new PeerMessage(TestStates.PEER, 42_069, Bytes.fromHex("beef"));
        TestHub.get(hub.peerCalls.send(message.peer(), message.type(), message.data()));
        assertThat(said.poll(60, TimeUnit.SECONDS)).isEqualTo(message);
        assertThatThrownBy(() -> TestHub.get(hub.peerCalls.send(TestStates.key(9), 42_069, Bytes.EMPTY)))
                .hasMessageContaining("peer is not connected");
        assertThatThrownBy(() -> hub.peerCalls.send(TestStates.PEER, 18, Bytes.EMPTY))
                .hasMessage("type must be 32768 to 65535, got 18");
        assertThatThrownBy(() -> hub.peerCalls.send(TestStates.PEER, 42_069, Bytes.wrap(new byte[65_534])))
                .hasMessageContaining("must be 0 to 65533");
    }

    @Test
    void whatPeersSayIsTold() throws Exception {
        RecordedUpdates<PeerMessage> heard = new RecordedUpdates<>();
        Subscription listening = hub.peerCalls.messages(heard);
        PeerMessage message = new PeerMessage(TestStates.PEER, 32_768, Bytes.EMPTY);
        hub.feeds.heard().tell(message);
        heard.expect(message);
        listening.cancel();
        assertThat(hub.feeds.heard().isWanted()).isFalse();
    }

    @Test
    void aliasesAreThoseThatPeersWereGivenForChannelsThatAreNotPublic() {
        hub.show(1, TestStates.notPublic(1));
        hub.show(2, TestStates.normal(2));
        assertThat(hub.channelQueries.aliased()).singleElement()
                .satisfies(alias -> assertThat(alias.shortChannelId()).isEqualTo(TestStates.id(1)))
                .satisfies(alias -> assertThat(alias.params().alias().blockHeight()).isGreaterThan(4_000_000));
    }
}
