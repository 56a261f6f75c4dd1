package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.backup.BackupParts;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.ChannelBackups.Backups;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.TestConnection;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@Timeout(300)
class BackupCallsTest {
    private static final PeerCommand.Address ADDRESS = new PeerCommand.Address("peer.example", 9735);

    @TempDir
    private Path folder;

    private TestHub start(String name) throws Exception {
        return new TestHub(folder.resolve(name));
    }

    /** One whose peer is known, with these channels. */
    private TestHub start(int... open) throws Exception {
        TestHub hub = start("hub");
        hub.know(TestStates.PEER, Optional.of(TestConnection.of(TestStates.PEER, ADDRESS.port(), false, 0)));
        for (int channel : open) {
            hub.show(channel, TestStates.normal(channel));
        }
        return hub;
    }

    private static void assertRefused(CompletionStage<?> stage, Code code, String part) {
        assertThatThrownBy(() -> TestHub.get(stage)).cause().isInstanceOfSatisfying(Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused).hasMessageContaining(part);
        });
    }

    private static void put(TestHub hub, int channel, boolean closed) throws Exception {
        hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(channel).toHex(), 1,
                TestStates.bytes32(3), TestStates.PEER, Optional.empty(), 5, closed ? "Closed" : "Normal", closed));
    }

    private static void answer(TestHub hub, ChannelState state) {
        hub.channel.expectMessageClass(ChannelCommand.Query.class).replyTo()
                .tell(new ChannelCommand.Snapshot(state, false));
    }

    private static void recall(TestHub hub) {
        assertThat(hub.peer.expectMessageClass(PeerCommand.Recall.class).addresses()).containsExactly(ADDRESS);
        hub.peer.expectMessageClass(PeerCommand.Locate.class).replyTo().tell(new PeerCommand.Located(List.of(ADDRESS)));
    }

    @Test
    void channelsWithMoneyInThemAreSaved() throws Exception {
        try (TestHub hub = start(1)) {
            hub.show(2, TestStates.awaitingReady(2));
            hub.show(3, TestStates.accepted(3));
            hub.show(4, TestStates.awaitingSignature(4));
            BackupCalls api = hub.backups;
            Backups made = TestHub.get(api.backups());
            assertThat(made.all().channels()).containsExactly(TestStates.funding(1), TestStates.funding(2));
            assertThat(api.verify(made.all().bytes())).isEqualTo(made.all().channels());
            assertThat(TestHub.get(api.backup(TestStates.funding(2)))).isEqualTo(made.single().getLast());
            assertThat(BackupParts.divide(made.all().bytes(), 1))
                    .isEqualTo(made.single().stream().map(ChannelBackups.Backup::bytes).toList());
            assertRefused(api.backup(TestStates.funding(3)), Code.NOT_FOUND, "no channel that has its funding");
            Bytes bytes = made.all().bytes();
            assertThatThrownBy(() -> api.verify(bytes.slice(0, bytes.length() - 1)))
                    .hasMessageContaining("ends in the middle of channel 2");
            assertThatThrownBy(() -> api.verify(bytes.slice(1, bytes.length()))).hasMessageContaining("than lnd's");
            byte[] changed = bytes.toArray();
            changed[changed.length - 1] ^= 1;
            assertThatThrownBy(() -> api.verify(Bytes.wrap(changed))).isInstanceOf(Refused.class)
                    .hasMessageContaining("it is damaged, or of a node with another seed");
        }
    }

    /** Between the end of a channel and the row that says so, it is in the file and not among those that are shown. */
    @Test
    void onlyAChannelWithoutARowIsUnknownToTheDatabase() throws Exception {
        Bytes file;
        try (TestHub before = start(1, 2, 3)) {
            file = TestHub.get(before.backups.backups()).all().bytes();
        }
        try (TestHub hub = start("later")) {
            hub.keptBackup = file;
            put(hub, 1, false);
            put(hub, 2, true);
            Backups made = TestHub.get(hub.backups.backups());
            assertThat(made.all().channels()).containsExactlyInAnyOrder(TestStates.funding(1), TestStates.funding(3));
            assertThat(made.lost()).isEqualTo(1);
        }
    }

    @Test
    void whileChannelsWakeUpNoBackupLooksComplete() throws Exception {
        try (TestHub hub = start(1)) {
            put(hub, 1, false);
            put(hub, 9, false);
            hub.awake = false;
            assertRefused(hub.backups.backups(), Code.UNAVAILABLE, "1 channels are still waking up");
            assertRefused(hub.backups.backup(TestStates.funding(9)), Code.UNAVAILABLE, "waking up");
            hub.awake = true;
            assertThat(TestHub.get(hub.backups.backups()).single()).hasSize(1);
        }
    }

    @Test
    void whatOnlyAnEarlierBackupKnowsIsKeptUntilItIsOver() throws Exception {
        try (TestHub hub = start(1, 2); TestHub empty = start("empty")) {
            Bytes earlier = TestHub.get(hub.backups.backups()).all().bytes();
            BackupCalls api = empty.backups;
            put(empty, 3, true);
            var nothing = TestHub.get(api.backups()).all();
            assertThat(nothing.channels()).isEmpty();
            assertThat(TestHub.get(api.with(nothing, earlier)).bytes()).isEqualTo(earlier);
            put(empty, 1, true);
            put(empty, 2, false);
            assertThat(TestHub.get(api.with(nothing, earlier)).channels()).containsExactly(TestStates.funding(2));
        }
    }

    /** A script that stores what the API gives would put it in the place of the only good backup. */
    @Test
    void whoHasLostTheDatabaseGetsWhatTheFileHasAndNeverNothing() throws Exception {
        try (TestHub hub = start(1, 2); TestHub lost = start("lost")) {
            Backups all = TestHub.get(hub.backups.backups());
            assertThat(all.lost()).isZero();
            BackupCalls api = lost.backups;
            assertRefused(api.backups(), Code.FAILED_PRECONDITION, "keep the backup that you have");
            lost.keptBackup = all.all().bytes();
            Backups kept = TestHub.get(api.backups());
            assertThat(kept.all()).isEqualTo(all.all());
            assertThat(kept.single()).isEqualTo(all.single());
            assertThat(kept.lost()).isEqualTo(2);
            assertThat(TestHub.get(api.backup(TestStates.funding(2)))).isEqualTo(all.single().getLast());
        }
    }

    @Test
    void whoFollowsIsNeverToldOfNothing() throws Exception {
        try (TestHub hub = start()) {
            RecordedUpdates<Backups> updates = new RecordedUpdates<>();
            var following = hub.backups.follow(updates);
            hub.show(1, TestStates.awaitingSignature(1));
            hub.show(1, TestStates.awaitingReady(1));
            assertThat(updates.next(Backups.class).all().channels()).as("the first that is told").hasSize(1);
            following.cancel();
        }
    }

    /** A disk has lost the end of the file, or a part of it. */
    @Test
    void whatIsLeftOfADamagedBackupIsKept() throws Exception {
        try (TestHub hub = start(1, 2, 3); TestHub lost = start("lost")) {
            Backups all = TestHub.get(hub.backups.backups());
            Bytes bytes = all.all().bytes();
            lost.keptBackup = bytes.slice(0, bytes.length() - 1);
            BackupCalls api = lost.backups;
            assertThat(TestHub.get(api.backups()).all().channels())
                    .containsExactly(TestStates.funding(1), TestStates.funding(2));
            byte[] changed = bytes.toArray();
            changed[changed.length / 2] ^= 1;
            lost.keptBackup = Bytes.wrap(changed);
            assertThat(TestHub.get(api.backups()).all().channels())
                    .containsExactly(TestStates.funding(1), TestStates.funding(3));
        }
    }

    @Test
    void aDatabaseThatIsAwayIsNamed() throws Exception {
        try (TestHub hub = start(1)) {
            hub.awake = false;
            hub.database.close();
            assertRefused(hub.backups.backups(), Code.UNAVAILABLE, "the database does not answer");
        }
    }

    @Test
    void theBackupOfANodeFromLndIsRefusedWithoutItsRootKey() throws Exception {
        ChannelParams own = TestStates.params(1);
        ChannelParams other = new ChannelParams(own.ref(), own.channelId(), TestStates.PEER, own.remoteNodeId(), true,
                true, own.format(), own.local(), own.remote(), 3, true, own.closeScript());
        Bytes backup = new ChannelSeal(new KryoCodec(NodeRegistry.create()), TestStates.bytes32(6))
                .seal(List.of(new SavedChannel(other, TestStates.output(1), Optional.empty(), 400, List.of())));
        try (TestHub hub = start("hub")) {
            assertThatThrownBy(() -> hub.backups.restore(List.of(backup))).isInstanceOf(Refused.class)
                    .hasMessageContaining("import-lnd key");
        }
    }

    @Test
    void onlyWhatIsLostIsRestoredAndOnlyOnce() throws Exception {
        try (TestHub hub = start(1); TestHub lost = start("lost")) {
            List<Bytes> backup = List.of(TestHub.get(hub.backups.backups()).all().bytes());
            BackupCalls api = lost.backups;
            CompletionStage<Integer> first = api.restore(backup);
            answer(lost, ChannelState.NEW);
            var told = (Command.Restore) lost.channel.expectMessageClass(ChannelCommand.Tell.class).command();
            assertThat(told.params()).isEqualTo(TestStates.params(1));
            assertThat(told.place()).contains(TestStates.id(1));
            ChannelState restored = ChannelState.NEW.apply(
                    new Event.Restored(told.params(), told.funding(), told.place(), told.openedAtHeight()));
            assertThat(restored).isInstanceOf(DataLost.class);
            answer(lost, restored);
            recall(lost);
            assertThat(TestHub.get(first)).isEqualTo(1);

            CompletionStage<Integer> again = api.restore(backup);
            answer(lost, restored);
            recall(lost);
            assertThat(TestHub.get(again)).isZero();
            CompletionStage<Integer> inUse = api.restore(backup);
            answer(lost, TestStates.normal(1));
            assertRefused(inUse, Code.FAILED_PRECONDITION, "is in state Normal");
        }
    }

    /** Its funding may have come after all. */
    @Test
    void whatWasAbandonedIsRestored() throws Exception {
        try (TestHub before = start(1); TestHub hub = start("later")) {
            List<Bytes> backup = List.of(TestHub.get(before.backups.backups()).all().bytes());
            CompletionStage<Integer> restored = hub.backups.restore(backup);
            ChannelState abandoned =
                    TestStates.awaitingReady(1).apply(new Event.FundingAbandoned("the operator has given it up"));
            answer(hub, abandoned);
            var told = (Command.Restore) hub.channel.expectMessageClass(ChannelCommand.Tell.class).command();
            answer(hub, abandoned.apply(new Event.Restored(told.params(), told.funding(), told.place(),
                    told.openedAtHeight())));
            recall(hub);
            assertThat(TestHub.get(restored)).isEqualTo(1);
        }
    }

    @Test
    void whoFollowsIsToldOfAllAndThenOfEachChange() throws Exception {
        try (TestHub hub = start(1)) {
            RecordedUpdates<Backups> updates = new RecordedUpdates<>();
            var following = hub.backups.follow(updates);
            assertThat(updates.next(Backups.class).all().channels()).containsExactly(TestStates.funding(1));
            hub.show(2, TestStates.awaitingSignature(2));
            hub.show(2, TestStates.awaitingReady(2));
            assertThat(updates.next(Backups.class).all().channels()).hasSize(2);
            following.cancel();
        }
    }

    /** Nobody would say it again, and a peer that gossip does not know would never be asked to close. */
    @Test
    void aRestorationWhoseAddressesWereLostIsNotDone() throws Exception {
        assertNotDone(Optional.empty(), ChannelState.NEW.apply(
                new Event.Restored(TestStates.params(1), TestStates.output(1), Optional.of(TestStates.id(1)), 400)));
    }

    /** Gossip, or an older database, knows a place where the peer is no longer. */
    @Test
    void anotherAddressDoesNotShowThatThoseOfTheBackupWereHeard() throws Exception {
        assertNotDone(Optional.of(TestConnection.of(TestStates.PEER, ADDRESS.port() + 1, false, 0)),
                ChannelState.NEW.apply(new Event.Restored(TestStates.params(1), TestStates.output(1),
                        Optional.of(TestStates.id(1)), 400)));
    }

    @Test
    void aRestorationThatNeverReachedItsChannelIsNotDone() throws Exception {
        assertNotDone(Optional.of(TestConnection.of(TestStates.PEER, ADDRESS.port(), false, 0)), ChannelState.NEW);
    }

    /** Whatever they were told, this is what the entities of the peer and of the channel know afterwards. */
    private void assertNotDone(Optional<TestConnection> peer, ChannelState channel) throws Exception {
        try (TestHub hub = start(1); TestHub lost = start("lost")) {
            List<Bytes> backup = List.of(TestHub.get(hub.backups.backups()).all().bytes());
            lost.know(TestStates.PEER, peer);
            CompletionStage<Integer> restored = lost.backups.restore(backup);
            answer(lost, ChannelState.NEW);
            lost.channel.expectMessageClass(ChannelCommand.Tell.class);
            answer(lost, channel);

            assertRefused(restored, Code.UNAVAILABLE, "ask again");
        }
    }

    /** The process that restored channel 2 was killed before it had told the peer's entity. Another one is asked. */
    @Test
    void aRepeatedRestorationSaysWhereThePeerIsThoughOtherChannelsAreInUse() throws Exception {
        try (TestHub hub = start(1, 2); TestHub survivor = start("survivor")) {
            List<Bytes> backup = List.of(TestHub.get(hub.backups.backups()).all().bytes());
            survivor.backups.restore(backup);
            answer(survivor, TestStates.normal(1));
            answer(survivor, ChannelState.NEW.apply(
                    new Event.Restored(TestStates.params(2), TestStates.output(2), Optional.of(TestStates.id(2)),
                            400)));

            assertThat(survivor.peer.expectMessageClass(PeerCommand.Recall.class).addresses()).containsExactly(ADDRESS);
        }
    }
}
