package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.hubrpc.PendingClaim.WaitsFor;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelConstraints;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.HTLC;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsResponse.Commitments;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.Resolution;
import org.junit.jupiter.api.Test;

/** The lists of open, pending and closed channels. */
class ChannelListsTest extends ChannelApiFixture {
    private List<Channel> open() {
        return lightning.listChannels(ListChannelsRequest.getDefaultInstance()).getChannelsList();
    }

    @Test
    void eachSideIsBoundByWhatTheOtherAskedForButForItsDustLimit() {
        hub.show(1, TestStates.normal(1));
        hub.show(2, TestStates.awaitingReady(2));

        assertThat(open().getFirst().getLocalConstraints()).isEqualTo(ChannelConstraints.newBuilder().setCsvDelay(720)
                .setChanReserveSat(12_000).setDustLimitSat(354).setMaxPendingAmtMsat(900_000_000)
                .setMinHtlcMsat(2_000).setMaxAcceptedHtlcs(483).build());
        assertThat(open().getFirst().getRemoteConstraints()).isEqualTo(ChannelConstraints.newBuilder().setCsvDelay(144)
                .setChanReserveSat(10_000).setDustLimitSat(546).setMaxPendingAmtMsat(900_000_000)
                .setMinHtlcMsat(1_000).setMaxAcceptedHtlcs(30).build());
        assertThat(lightning.pendingChannels(PendingChannelsRequest.getDefaultInstance()).getPendingOpenChannels(0)
                .getChannel().getLocalChanReserveSat()).isEqualTo(12_000);
    }

    /** So an operator sees whose HTLCs fill a channel. */
    @Test
    void anHtlcNamesTheChannelThatItCameBy() {
        hub.show(1, TestStates.normal(1));
        hub.show(2, TestStates.withOutgoing(TestStates.normal(2), 30_000_000,
                new Origin.Forwarded(TestStates.ref(1), 7)));

        assertThat(open()).flatMap(Channel::getPendingHtlcsList).map(HTLC::getForwardingChannel)
                .containsExactly(TestStates.id(1).value());
    }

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
