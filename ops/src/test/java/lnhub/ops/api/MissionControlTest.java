package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Optional;
import lnhub.actors.api.ExperienceApi;
import lnhub.ops.FakeNode;
import lnhub.ops.routerrpc.GetMissionControlConfigRequest;
import lnhub.ops.routerrpc.MissionControlConfig;
import lnhub.ops.routerrpc.PairData;
import lnhub.ops.routerrpc.PairHistory;
import lnhub.ops.routerrpc.QueryMissionControlRequest;
import lnhub.ops.routerrpc.QueryProbabilityRequest;
import lnhub.ops.routerrpc.ResetMissionControlRequest;
import lnhub.ops.routerrpc.SetMissionControlConfigRequest;
import lnhub.ops.routerrpc.XImportMissionControlRequest;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;

/** What payments have taught, over real gRPC. */
class MissionControlTest extends ApiFixture {
    private static ByteString bytes(PublicKey key) {
        return ByteString.copyFrom(key.toArray());
    }

    /** As bos shows reputations. */
    @Test
    void whatWasLearnedIsShownByPairs() {
        var pairs = router.queryMissionControl(QueryMissionControlRequest.getDefaultInstance()).getPairsList();
        assertThat(pairs).singleElement().satisfies(pair -> {
            assertThat(pair.getNodeFrom()).isEqualTo(bytes(FakeNode.ID));
            assertThat(pair.getHistory()).isEqualTo(PairData.newBuilder().setFailAmtMsat(2_000_500)
                    .setFailAmtSat(2_000).setFailTime(FakeNode.TIME.getEpochSecond()).build());
        });
        var chance = router.queryProbability(QueryProbabilityRequest.newBuilder().setFromNode(bytes(FakeNode.ID))
                .setToNode(bytes(FakeNode.PEER)).setAmtMsat(7).build());
        assertThat(chance.getProbability()).isEqualTo(0.25);
        assertThat(chance.getHistory().getFailAmtSat()).isEqualTo(2_000);
        assertThat(node.last(String.class)).isEqualTo(FakeNode.ID + " " + FakeNode.PEER + " 7");
        assertThatThrownBy(() -> router.queryProbability(QueryProbabilityRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: from_node must be a compressed public key of 33 bytes, got 0 bytes");
        router.resetMissionControl(ResetMissionControlRequest.getDefaultInstance());
        assertThat(node.last(String.class)).isEqualTo("forget");
    }

    private void learn(PublicKey to, PairData.Builder history) {
        router.xImportMissionControl(XImportMissionControlRequest.newBuilder().setForce(true).addPairs(
                PairHistory.newBuilder().setNodeFrom(bytes(FakeNode.ID)).setNodeTo(bytes(to)).setHistory(history))
                .build());
    }

    @Test
    void whatOthersHaveLearnedIsTaken() {
        learn(FakeNode.PEER, PairData.newBuilder().setFailTime(9).setSuccessTime(8).setSuccessAmtSat(5)
                .setSuccessAmtMsat(5_001));
        assertThat(node.last(ExperienceApi.Known.class)).isEqualTo(new ExperienceApi.Known(FakeNode.ID, FakeNode.PEER,
                Optional.of(Instant.ofEpochSecond(9)), 0, Optional.of(Instant.ofEpochSecond(8)), 5_001));
        assertThat(node.last(String.class)).isEqualTo("force true");
        assertThatThrownBy(() -> router.xImportMissionControl(XImportMissionControlRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: at least one pair required for import");
        assertThatThrownBy(() -> learn(FakeNode.ID, PairData.newBuilder().setFailTime(9)))
                .hasMessageContaining("source and destination node must differ");
        assertThatThrownBy(() -> learn(FakeNode.PEER, PairData.newBuilder().setFailAmtSat(9)))
                .hasMessageContaining("either success or failure result required");
        assertThatThrownBy(() -> learn(FakeNode.PEER, PairData.newBuilder().setSuccessTime(9)))
                .hasMessageContaining("both a time and an amount");
        assertThatThrownBy(() -> learn(FakeNode.PEER, PairData.newBuilder().setFailTime(9).setFailAmtSat(1)
                .setFailAmtMsat(2_000))).hasMessageContaining("msat: 2000 and sat: 1 values not equal");
    }

    private void set(MissionControlConfig.Builder config) {
        router.setMissionControlConfig(SetMissionControlConfigRequest.newBuilder().setConfig(config).build());
    }

    @Test
    void theParametersAreToldAndStayAsTheyAre() {
        MissionControlConfig ours = router.getMissionControlConfig(
                GetMissionControlConfigRequest.getDefaultInstance()).getConfig();
        assertThat(ours.getApriori().getHalfLifeSeconds()).isEqualTo(3_600);
        assertThat(ours.getMaximumPaymentResults()).isEqualTo(5_000);
        set(ours.toBuilder());
        set(ours.toBuilder().clearApriori());
        assertThatThrownBy(() -> set(ours.toBuilder().setMaximumPaymentResults(7)))
                .hasMessageContaining("maximum_payment_results must be 5000, got 7");
        assertThatThrownBy(() -> set(ours.toBuilder().setApriori(ours.getApriori().toBuilder().setWeight(0.5))))
                .hasMessageContaining("weight must be 1, got 0.5");
        assertThatThrownBy(() -> set(ours.toBuilder().setModel(MissionControlConfig.ProbabilityModel.BIMODAL)))
                .hasMessageContaining("model must be APRIORI");
    }
}
