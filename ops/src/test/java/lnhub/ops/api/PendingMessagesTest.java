package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.NodeApi.CloseKind;
import lnhub.actors.api.NodeApi.ClosedChannel;
import lnhub.actors.api.NodeApi.PendingChannel;
import lnhub.actors.api.NodeApi.PendingState;
import lnhub.ops.FakeNode;
import lnhub.ops.hubrpc.PendingClaim.WaitsFor;
import lnhub.ops.lnrpc.PendingChannelsResponse.Commitments;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.CurrentCommitments.Summary;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Closing and closed channels in the API's messages. */
class PendingMessagesTest {
    private static final PendingChannel CLOSING = new PendingChannel(PendingState.WAITING_CLOSE, FakeNode.FUNDING,
            FakeNode.PEER, 50_000, 0, 0, 0, 0, true, true, CommitmentFormat.ANCHORS, 0, 0, 0, Optional.empty(),
            Optional.empty(), 0, 0, 0, 0, List.of(),
            List.of(new PendingClaim(FakeNode.FUNDING, 5_000, 0, Optional.empty(), Optional.empty(), true)),
            Optional.of(new CurrentCommitments(new Summary(txid("11"), 100), new Summary(txid("22"), 200),
                    Optional.of(new Summary(txid("33"), 300)))));

    private static Bytes32 txid(String firstByte) {
        return Bytes32.fromHex(shown(firstByte)).reversed();
    }

    private static String shown(String firstByte) {
        return firstByte + "00".repeat(31);
    }

    @Test
    void aWaitingCloseHasItsCommitments() {
        assertThat(PendingMessages.pending(List.of(CLOSING), 100, false).getWaitingCloseChannels(0).getCommitments())
                .isEqualTo(Commitments.newBuilder().setLocalTxid(shown("11")).setLocalCommitFeeSat(100)
                        .setRemoteTxid(shown("22")).setRemoteCommitFeeSat(200)
                        .setRemotePendingTxid(shown("33")).setRemotePendingCommitFeeSat(300).build());
    }

    @Test
    void aClaimOverItsBudgetWaitsForLowerFees() {
        assertThat(PendingMessages.claims(List.of(CLOSING), 100, 253).getPendingClaims(0).getWaitsFor())
                .isEqualTo(WaitsFor.LOWER_FEES);
    }

    @ParameterizedTest
    @EnumSource(Resolution.Outcome.class)
    void aClosedChannelHasItsResolutions(Resolution.Outcome outcome) {
        List<Resolution> resolutions = Arrays.stream(Resolution.Type.values())
                .map(type -> new Resolution(type, outcome, FakeNode.FUNDING, 5_000, Optional.of(txid("44")))).toList();

        assertThat(PendingMessages.summary(new ClosedChannel(FakeNode.FUNDING, Optional.empty(), FakeNode.PEER, 50_000,
                txid("11"), 120, 0, CloseKind.LOCAL_FORCE, true, Optional.empty(), Bytes32.ZEROES, resolutions))
                .getResolutionsList()).zipSatisfy(resolutions, (message, resolution) -> {
                    assertThat(message.getResolutionType().name()).isEqualTo(resolution.type().name());
                    assertThat(message.getOutcome().name()).isEqualTo(outcome.name());
                    assertThat(message.getOutpoint().getTxidStr()).isEqualTo(FakeNode.FUNDING_TEXT);
                    assertThat(message.getAmountSat()).isEqualTo(5_000);
                    assertThat(message.getSweepTxid()).isEqualTo(shown("44"));
                });
    }
}
