package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.hubrpc.PendingClaim.WaitsFor;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsResponse.Commitments;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.Resolution;
import org.junit.jupiter.api.Test;

/** The lists of open, pending and closed channels. */
class ChannelListsTest extends ChannelApiFixture {
    @Test
    void aWaitingCloseHasItsThreeCommitments() {
        Live state = (Live) hub.show(1, TestStates.normal(1).apply(TestStates.offered(30_000_000, 700).getFirst())
                .apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        CurrentCommitments current =
                CurrentCommitments.of(state, hub.services.channels().keys().apply(TestStates.ref(1))).orElseThrow();

        assertThat(lightning.pendingChannels(PendingChannelsRequest.getDefaultInstance()).getWaitingCloseChannels(0)
                .getCommitments()).isEqualTo(Commitments.newBuilder()
                .setLocalTxid(current.local().txid().reversed().toHex()).setLocalCommitFeeSat(2_810)
                .setRemoteTxid(current.remote().txid().reversed().toHex()).setRemoteCommitFeeSat(2_810)
                .setRemotePendingTxid(current.remotePending().orElseThrow().txid().reversed().toHex())
                .setRemotePendingCommitFeeSat(3_240).build());
    }

    @Test
    void everyReasonThatAClaimWaitsForHasItsNameInTheApi() {
        assertThat(Arrays.stream(WaitsFor.values()).map(Enum::name))
                .containsAll(Arrays.stream(PendingClaim.WaitsFor.values()).map(Enum::name).toList());
    }

    @Test
    void aClosedChannelHasItsResolutions() throws Exception {
        List<Resolution> resolutions = Arrays.stream(Resolution.Type.values()).flatMap(type ->
                Arrays.stream(Resolution.Outcome.values()).map(outcome -> new Resolution(type, outcome,
                        TestStates.funding(2), 5_000, Optional.of(TestStates.bytes32(44))))).toList();
        hub.tables.closings().put(new ChannelClosings.Closing(TestStates.ref(1).toHex(), 1, TestStates.funding(1),
                TestStates.PEER, Optional.empty(), 50_000, true, "LOCAL_FORCE", TestStates.bytes32(11), 120, 0, true,
                Optional.empty(), resolutions));

        assertThat(lightning.closedChannels(ClosedChannelsRequest.getDefaultInstance()).getChannels(0)
                .getResolutionsList()).zipSatisfy(resolutions, (message, resolution) -> {
                    assertThat(message.getResolutionType().name()).isEqualTo(resolution.type().name());
                    assertThat(message.getOutcome().name()).isEqualTo(resolution.outcome().name());
                    assertThat(message.getOutpoint().getTxidStr())
                            .isEqualTo(TestStates.funding(2).txid().reversed().toHex());
                    assertThat(message.getAmountSat()).isEqualTo(5_000);
                    assertThat(message.getSweepTxid()).isEqualTo(TestStates.bytes32(44).reversed().toHex());
                });
    }
}
