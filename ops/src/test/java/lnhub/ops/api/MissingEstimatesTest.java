package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.PsbtApi;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.TxTemplate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who asks for a number of blocks does not mean the rate of before bitcoind's outage. */
class MissingEstimatesTest extends ApiFixture {
    private static final FundPsbtRequest FUND =
            FundPsbtRequest.newBuilder().setRaw(TxTemplate.newBuilder().putOutputs("bcrt1q", 700)).build();
    private static final CloseChannelRequest CLOSE =
            CloseChannelRequest.newBuilder().setChannelPoint(Messages.channelPoint(FakeNode.FUNDING)).build();
    private static final BumpForceCloseFeeRequest HASTEN = BumpForceCloseFeeRequest.newBuilder()
            .setChanPoint(Messages.channelPoint(FakeNode.FUNDING)).setBudget(900).build();

    @BeforeEach
    void loseEstimates() {
        node.lacksEstimates = true;
    }

    private static void assertRefused(Runnable call) {
        assertStatus(call, Status.Code.UNAVAILABLE, "no fee estimates");
    }

    @Test
    void noPsbtIsFunded() {
        assertRefused(() -> wallet.fundPsbt(FUND.toBuilder().setTargetConf(5).build()));
    }

    @Test
    void noChannelIsClosed() {
        assertRefused(() -> lightning.closeChannel(CLOSE.toBuilder().setTargetConf(5).build()).next());
    }

    @Test
    void noCloseIsHastened() {
        assertRefused(() -> wallet.bumpForceCloseFee(HASTEN.toBuilder().setTargetConf(5).build()));
        assertRefused(() -> wallet.bumpForceCloseFee(HASTEN));
    }

    @Test
    void noProgramIsToldARate() {
        assertRefused(() -> wallet.estimateFee(EstimateFeeRequest.newBuilder().setConfTarget(5).build()));
        assertRefused(() -> lightning.estimateFee(lnhub.ops.lnrpc.EstimateFeeRequest.newBuilder()
                .putAddrToAmount("bcrt1q", 700).build()));
    }

    @Test
    void aRateThatIsNamedIsTaken() {
        wallet.fundPsbt(FUND.toBuilder().setSatPerVbyte(2).build());
        assertThat(node.last(PsbtApi.Fund.class).feeratePerKw()).isEqualTo(500);
        lightning.closeChannel(CLOSE.toBuilder().setSatPerVbyte(2).build()).next();
        assertThat(node.last(NodeApi.CloseChannel.class).feeratePerKw()).hasValue(500);
        wallet.bumpForceCloseFee(HASTEN.toBuilder().setStartingFeerate(10).build());
        assertThat(node.asked).contains("hasten 1 2500 900");
    }
}
