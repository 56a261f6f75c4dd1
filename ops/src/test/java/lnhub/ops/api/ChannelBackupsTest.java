package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.lnrpc.ChanBackupExportRequest;
import lnhub.ops.lnrpc.ChanBackupSnapshot;
import lnhub.ops.lnrpc.ChannelBackup;
import lnhub.ops.lnrpc.ChannelBackupSubscription;
import lnhub.ops.lnrpc.ChannelBackups;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.ExportChannelBackupRequest;
import lnhub.ops.lnrpc.MultiChanBackup;
import lnhub.ops.lnrpc.RestoreChanBackupRequest;
import lnhub.protocol.channel.ChannelState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups of channels over real gRPC, as lnd's tools ask for them. */
class ChannelBackupsTest extends ChannelApiFixture {
    private ChanBackupSnapshot all;

    @BeforeEach
    void exportTwoChannels() {
        hub.know(TestStates.PEER, Optional.empty());
        hub.show(1, TestStates.normal(1));
        hub.show(2, TestStates.normal(2));
        all = lightning.exportAllChannelBackups(ChanBackupExportRequest.getDefaultInstance());
    }

    private static ChannelPoint point(int channel) {
        return Messages.channelPoint(TestStates.funding(channel));
    }

    private static String name(int channel) {
        return TestStates.funding(channel).txid().reversed() + ":" + channel;
    }

    private ChannelBackup export(ChannelPoint point) {
        return lightning.exportChannelBackup(ExportChannelBackupRequest.newBuilder().setChanPoint(point).build());
    }

    private List<String> verify(ChanBackupSnapshot.Builder request) {
        return lightning.verifyChanBackup(request.build()).getChanPointsList();
    }

    @Test
    void oneChannelOrAllAreExported() {
        assertThat(all.getSingleChanBackups().getChanBackupsList()).containsExactly(export(point(1)), export(point(2)))
                .map(ChannelBackup::getChanPoint).containsExactly(point(1), point(2));
        assertThat(all.getMultiChanBackup().getChanPointsList()).containsExactly(point(1), point(2));
        assertThat(lightning.subscribeChannelBackups(ChannelBackupSubscription.getDefaultInstance()).next())
                .isEqualTo(all);
        assertThatThrownBy(() -> export(point(3))).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> export(ChannelPoint.getDefaultInstance()))
                .hasMessageStartingWith("INVALID_ARGUMENT: channel_point must name");
    }

    @Test
    void eitherFormIsVerified() {
        assertThat(verify(all.toBuilder().setSingleChanBackups(ChannelBackups.getDefaultInstance())))
                .containsExactly(name(1), name(2));
        assertThat(verify(ChanBackupSnapshot.newBuilder().setSingleChanBackups(
                all.getSingleChanBackups().toBuilder().removeChanBackups(0)))).containsExactly(name(2));
        for (ChanBackupSnapshot neitherOrBoth : List.of(ChanBackupSnapshot.getDefaultInstance(), all)) {
            assertThatThrownBy(() -> verify(neitherOrBoth.toBuilder()))
                    .hasMessageStartingWith("INVALID_ARGUMENT: either single_chan_backups or multi_chan_backup");
        }
        assertThatThrownBy(() -> verify(all.toBuilder().clearMultiChanBackup()))
                .hasMessageContaining("one backup at a time, got 2");
        assertThatThrownBy(() -> verify(ChanBackupSnapshot.newBuilder().setMultiChanBackup(MultiChanBackup.newBuilder()
                .setMultiChanBackup(all.getMultiChanBackup().getMultiChanBackup().substring(1)))))
                .hasMessageStartingWith("INVALID_ARGUMENT: the backup cannot be used");
    }

    @Test
    void eitherFormIsRestored() {
        for (RestoreChanBackupRequest.Builder request : List.of(
                RestoreChanBackupRequest.newBuilder().setChanBackups(all.getSingleChanBackups()),
                RestoreChanBackupRequest.newBuilder()
                        .setMultiChanBackup(all.getMultiChanBackup().getMultiChanBackup()))) {
            forget(1);
            forget(2);
            assertThat(lightning.restoreChannelBackups(request.build()).getNumRestored()).isEqualTo(2);
        }
        assertThatThrownBy(() -> lightning.restoreChannelBackups(RestoreChanBackupRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: chan_backups or multi_chan_backup must be set");
    }

    /** Its entity has no state until it is given the backup. */
    private void forget(int channel) {
        AtomicReference<ChannelState> state = new AtomicReference<>(ChannelState.NEW);
        hub.others.put(TestStates.ref(channel), hub.kit.spawn(Behaviors.receiveMessage(message -> {
            if (message instanceof ChannelCommand.Query query) {
                query.replyTo().tell(new ChannelCommand.Snapshot(state.get(), false));
            } else {
                state.set(TestStates.normal(channel));
            }
            return Behaviors.same();
        })));
    }
}
