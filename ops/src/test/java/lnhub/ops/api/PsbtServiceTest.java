package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.api.FundingApi.Batch;
import lnhub.actors.api.FundingApi.Outside;
import lnhub.actors.api.FundingApi.Step;
import lnhub.actors.api.PsbtApi;
import lnhub.actors.api.PsbtApi.Fund;
import lnhub.actors.api.PsbtApi.Template;
import lnhub.ops.FakeNode;
import lnhub.ops.FakePsbts;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.CoinSelectionStrategy;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingPsbtVerify;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingShimCancel;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.walletrpc.ChangeAddressType;
import lnhub.ops.walletrpc.FinalizePsbtRequest;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.FundPsbtResponse;
import lnhub.ops.walletrpc.LeaseOutputRequest;
import lnhub.ops.walletrpc.ListLeasesRequest;
import lnhub.ops.walletrpc.PsbtCoinSelect;
import lnhub.ops.walletrpc.ReleaseOutputRequest;
import lnhub.ops.walletrpc.SignPsbtRequest;
import lnhub.ops.walletrpc.TxTemplate;
import lnhub.ops.walletrpc.UtxoLease;
import org.junit.jupiter.api.Test;

/** Transactions that others sign too, coins for them, and channels that share one, over real gRPC. */
class PsbtServiceTest extends ApiFixture {
    private static final ByteString ID = ByteString.copyFrom(FakeNode.HASH.toArray());
    private static final OutPoint COIN =
            OutPoint.newBuilder().setTxidStr(FakeNode.FUNDING_TEXT).setOutputIndex(1).build();
    private static final ByteString DONE = ByteString.copyFrom(FakePsbts.DONE.toArray());

    /** As the library asks that most tools use. */
    @Test
    void whatIsToBePaidIsFunded() {
        FundPsbtResponse funded = wallet.fundPsbt(FundPsbtRequest.newBuilder().setRaw(TxTemplate.newBuilder()
                .addInputs(COIN).putOutputs("bcrt1q", 700)).setTargetConf(5)
                .setChangeType(ChangeAddressType.CHANGE_ADDRESS_TYPE_P2TR).build());
        assertThat(node.last(Fund.class)).isEqualTo(new Fund(new Template.Payments(List.of(FakeNode.FUNDING),
                Map.of("bcrt1q", 700L)), 500, 1, 0, PsbtApi.USUAL_NAME, 600));
        assertThat(funded.getFundedPsbt()).isEqualTo(DONE);
        assertThat(funded.getChangeOutputIndex()).isEqualTo(1);
        UtxoLease lease = funded.getLockedUtxos(0);
        assertThat(lease.getId()).isEqualTo(ID);
        assertThat(lease.getOutpoint().getTxidStr()).isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(lease.getExpiration()).isEqualTo(1_700_000_600L);
        assertThat(lease.getValue()).isEqualTo(5_000);
        wallet.fundPsbt(FundPsbtRequest.newBuilder().setPsbt(DONE).setSatPerVbyte(2).setMinConfs(3)
                .setCustomLockId(ID).setLockExpirationSeconds(30).build());
        assertThat(node.last(Fund.class)).isEqualTo(
                new Fund(new Template.Whole(FakePsbts.DONE), 500, 3, 0, FakeNode.HASH, 30));
        wallet.fundPsbt(FundPsbtRequest.newBuilder().setCoinSelect(PsbtCoinSelect.newBuilder().setPsbt(DONE)
                .setExistingOutputIndex(2)).setSatPerKw(300).setMaxFeeRatio(0.2).build());
        assertThat(node.last(Fund.class)).isEqualTo(
                new Fund(new Template.Begun(FakePsbts.DONE, 2), 300, 1, 0.2, PsbtApi.USUAL_NAME, 600));
    }

    private void assertRefused(FundPsbtRequest.Builder request, String why) {
        assertThatThrownBy(() -> wallet.fundPsbt(request.build())).hasMessageContaining(why);
    }

    @Test
    void whatIsMissingOrImpossibleIsNamed() {
        assertRefused(FundPsbtRequest.newBuilder().setSatPerVbyte(1), "transaction template missing");
        assertRefused(FundPsbtRequest.newBuilder().setPsbt(DONE), "fee definition missing");
        assertRefused(FundPsbtRequest.newBuilder().setPsbt(DONE).setSatPerVbyte(1).setSpendUnconfirmed(true)
                .setMinConfs(2), "SpendUnconfirmed set to true with MinConfs > 0");
        assertRefused(FundPsbtRequest.newBuilder().setPsbt(DONE).setSatPerVbyte(1)
                .setCoinSelectionStrategy(CoinSelectionStrategy.STRATEGY_RANDOM), "coin_selection_strategy");
        assertRefused(FundPsbtRequest.newBuilder().setPsbt(DONE).setSatPerVbyte(1).setAccount("old"), "account");
        assertRefused(FundPsbtRequest.newBuilder().setPsbt(DONE).setSatPerVbyte(1).setCustomLockId(DONE),
                "custom_lock_id must be 32 bytes");
        assertRefused(FundPsbtRequest.newBuilder().setPsbt(DONE).setSatPerVbyte(1).setMaxFeeRatio(Double.NaN),
                "max_fee_ratio");
        assertRefused(FundPsbtRequest.newBuilder().setSatPerVbyte(1)
                .setCoinSelect(PsbtCoinSelect.newBuilder().setPsbt(DONE)), "either add or existing_output_index");
    }

    @Test
    void oneIsSigned() {
        assertThat(wallet.signPsbt(SignPsbtRequest.newBuilder().setFundedPsbt(DONE).build()).getSignedInputsList())
                .containsExactly(0, 2);
        assertThat(node.last(String.class)).isEqualTo("sign " + FakePsbts.DONE);
        assertThat(wallet.finalizePsbt(FinalizePsbtRequest.newBuilder().setFundedPsbt(DONE).build()).getRawFinalTx())
                .isEqualTo(ByteString.copyFrom(new byte[] {2, 0}));
        assertThat(node.last(String.class)).isEqualTo("finalise " + FakePsbts.DONE);
    }

    @Test
    void coinsAreLeased() {
        assertThat(wallet.leaseOutput(LeaseOutputRequest.newBuilder().setId(ID).setOutpoint(COIN).build())
                .getExpiration()).isEqualTo(1_700_000_600L);
        assertThat(node.last(String.class)).isEqualTo("lease " + FakeNode.HASH + " 1 600");
        assertThat(wallet.listLeases(ListLeasesRequest.getDefaultInstance()).getLockedUtxosCount()).isOne();
        assertThat(wallet.releaseOutput(ReleaseOutputRequest.newBuilder().setId(ID).setOutpoint(COIN).build())
                .getStatus()).isEqualTo("output " + FakeNode.FUNDING_TEXT + ":1 released");
        assertThatThrownBy(() -> wallet.releaseOutput(ReleaseOutputRequest.newBuilder().setOutpoint(COIN)
                .setId(ByteString.copyFrom(FakeNode.SECRET.toArray())).build()))
                .hasMessage("FAILED_PRECONDITION: output unlock not allowed");
        assertThatThrownBy(() -> wallet.leaseOutput(LeaseOutputRequest.newBuilder().setOutpoint(COIN).build()))
                .hasMessage("INVALID_ARGUMENT: id must be 32 random bytes");
    }

    /** As the library does that most tools use. */
    @Test
    void aProgramFundsAChannel() {
        OpenChannelRequest request = OpenChannelRequest.newBuilder().setLocalFundingAmount(500_000).setMinHtlcMsat(1)
                .setNodePubkey(ByteString.copyFrom(FakeNode.PEER.toArray())).setFundingShim(FundingShim.newBuilder()
                        .setPsbtShim(PsbtShim.newBuilder().setPendingChanId(ID).setNoPublish(true))).build();
        Iterator<OpenStatusUpdate> updates = lightning.openChannel(request);
        OpenStatusUpdate wanted = updates.next();
        assertThat(wanted.getPendingChanId()).isEqualTo(ID);
        assertThat(wanted.getPsbtFund().getFundingAddress()).isEqualTo("bcrt1q");
        assertThat(wanted.getPsbtFund().getFundingAmount()).isEqualTo(500_000);
        assertThat(wanted.getPsbtFund().getPsbt()).isEqualTo(DONE);
        assertThat(updates.next().hasChanPending()).isTrue();
        assertThat(node.last(Outside.class)).isEqualTo(new Outside(FakeNode.HASH, Optional.empty(), false));
        assertThatThrownBy(() -> lightning.openChannelSync(request)).hasMessageContaining("funding_shim");
        assertThatThrownBy(() -> lightning.openChannel(request.toBuilder().setFundingShim(FundingShim.newBuilder()
                .setPsbtShim(PsbtShim.newBuilder().setNoPublish(true))).build()).next())
                .hasMessageContaining("pending_chan_id must be 32 bytes");
    }

    @Test
    void itGoesOnStepByStep() {
        lightning.fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtVerify(FundingPsbtVerify.newBuilder()
                .setFundedPsbt(DONE).setPendingChanId(ID)).build());
        assertThat(node.last(Step.class)).isEqualTo(new Step.Verify(FakePsbts.DONE, false));
        lightning.fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtFinalize(FundingPsbtFinalize.newBuilder()
                .setSignedPsbt(DONE).setPendingChanId(ID)).build());
        assertThat(node.last(Step.class)).isEqualTo(
                new Step.Finalise(Optional.of(FakePsbts.DONE), Optional.empty()));
        lightning.fundingStateStep(FundingTransitionMsg.newBuilder().setShimCancel(FundingShimCancel.newBuilder()
                .setPendingChanId(ID)).build());
        assertThat(node.last(Step.class)).isEqualTo(new Step.Cancel());
        assertThatThrownBy(() -> lightning.fundingStateStep(FundingTransitionMsg.newBuilder().setShimCancel(
                FundingShimCancel.newBuilder().setPendingChanId(ByteString.copyFrom(FakeNode.SECRET.toArray())))
                .build())).hasMessageStartingWith("NOT_FOUND: no channel with this pending_chan_id");
        assertThatThrownBy(() -> lightning.fundingStateStep(FundingTransitionMsg.newBuilder().setPsbtFinalize(
                FundingPsbtFinalize.newBuilder().setPendingChanId(ID)).build()))
                .hasMessageContaining("PSBT or raw transaction to finalize missing");
        assertThatThrownBy(() -> lightning.fundingStateStep(FundingTransitionMsg.getDefaultInstance()))
                .hasMessageStartingWith("INVALID_ARGUMENT");
    }

    @Test
    void channelsShareATransaction() {
        BatchOpenChannel one = BatchOpenChannel.newBuilder().setLocalFundingAmount(500_000).setPrivate(true)
                .setNodePubkey(ByteString.copyFrom(FakeNode.PEER.toArray())).build();
        assertThat(lightning.batchOpenChannel(BatchOpenChannelRequest.newBuilder().addChannels(one)
                .addChannels(one.toBuilder().setPushSat(7)).setSatPerVbyte(2).setLabel("two").build())
                .getPendingChannelsList()).extracting(PendingUpdate::getOutputIndex).containsExactly(0, 1);
        Batch asked = node.last(Batch.class);
        assertThat(asked.feeratePerKw()).isEqualTo(OptionalInt.of(500));
        assertThat(asked.label()).isEqualTo("two");
        assertThat(asked.channels().getLast().pushMsat()).isEqualTo(7_000);
        assertThat(asked.channels()).allMatch(each -> !each.announce() && each.capacitySat() == 500_000);
        assertThatThrownBy(() -> lightning.batchOpenChannel(BatchOpenChannelRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: specify at least one channel");
        assertThatThrownBy(() -> lightning.batchOpenChannel(BatchOpenChannelRequest.newBuilder()
                .addChannels(one.toBuilder().setMaxLocalCsv(9)).build())).hasMessageContaining("max_local_csv");
    }
}
