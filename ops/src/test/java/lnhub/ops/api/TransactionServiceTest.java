package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import lnhub.actors.api.TransactionApi.RaiseFee;
import lnhub.actors.api.TransactionApi.SendMany;
import lnhub.actors.api.TransactionApi.SendOutputs;
import lnhub.ops.FakeNode;
import lnhub.ops.FakeTransactions;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.signrpc.TxOut;
import lnhub.ops.walletrpc.BumpFeeRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.LabelTransactionRequest;
import lnhub.ops.walletrpc.SendOutputsRequest;
import lnhub.ops.walletrpc.Transaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** Single transactions on chain, over real gRPC. */
class TransactionServiceTest extends ApiFixture {
    private static final ByteString TXID = ByteString.copyFrom(FakeNode.FUNDING.txid().toArray());

    @Test
    void oneIsPublished() {
        wallet.publishTransaction(Transaction.newBuilder().setTxHex(ByteString.copyFrom(new byte[] {2, 0}))
                .setLabel("swap").build());
        assertThat(node.last(String.class)).isEqualTo("publish 0200 swap");
        assertThatThrownBy(() -> wallet.publishTransaction(Transaction.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: must provide a transaction to publish");
    }

    @Test
    void oneIsLabelled() {
        assertThat(wallet.labelTransaction(LabelTransactionRequest.newBuilder().setTxid(TXID).setLabel("rent")
                .setOverwrite(true).build()).getStatus()).isEqualTo("transaction label 'rent' added");
        assertThat(node.last(String.class)).isEqualTo("label rent true");
        assertThatThrownBy(() -> wallet.labelTransaction(LabelTransactionRequest.newBuilder().setLabel("rent")
                .setTxid(ByteString.copyFrom(new byte[32])).build()))
                .hasMessage("NOT_FOUND: cannot label transaction not known to wallet");
        assertThatThrownBy(() -> wallet.labelTransaction(LabelTransactionRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: txid must be 32 bytes, got 0");
    }

    @Test
    void aPaymentGetsItsLabel() {
        SendCoinsRequest payment = SendCoinsRequest.newBuilder().setAddr("bcrt1q").setAmount(5).setLabel("food")
                .build();
        assertThat(lightning.sendCoins(payment).getTxid()).isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(node.last(String.class)).isEqualTo("label food true");
        assertThatThrownBy(() -> lightning.sendCoins(payment.toBuilder().setLabel("x".repeat(501)).build()))
                .hasMessageContaining("at most 500 characters, got 501");
    }

    /** "bos fanout" asks so. */
    @Test
    void severalArePaidAtOnce() {
        SendManyRequest payments = SendManyRequest.newBuilder().putAddrToAmount("bcrt1q", 5)
                .putAddrToAmount("bcrt1p", 7).setSatPerVbyte(2).setLabel("wages").build();
        assertThat(lightning.sendMany(payments).getTxid()).isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(node.last(SendMany.class)).isEqualTo(
                new SendMany(Map.of("bcrt1q", 5L, "bcrt1p", 7L), OptionalInt.of(500), 1, ""));
        assertThat(node.last(String.class)).isEqualTo("label wages true");
        assertThatThrownBy(() -> lightning.sendMany(payments.toBuilder().putAddrToAmount("bcrt1p", -1).build()))
                .hasMessageContaining("AddrToAmount must be 0 to");
        assertThatThrownBy(() -> lightning.sendMany(SendManyRequest.getDefaultInstance()))
                .hasMessageContaining("must say whom to pay");
    }

    @Test
    void outputsArePaidAsTheyAreGiven() {
        ByteString script = ByteString.copyFrom(new byte[] {0x6a, 0});
        SendOutputsRequest request = SendOutputsRequest.newBuilder().setSatPerKw(500).setLabel("note")
                .addOutputs(TxOut.newBuilder().setValue(5).setPkScript(script)).build();
        assertThat(wallet.sendOutputs(request).getRawTx().toByteArray()).isEqualTo(FakeTransactions.SENT.toArray());
        assertThat(node.last(SendOutputs.class)).isEqualTo(new SendOutputs(
                List.of(new TransactionOutput(5, Bytes.wrap(script.toByteArray()))), OptionalInt.of(500), 1));
        wallet.sendOutputs(request.toBuilder().clearSatPerKw().setMinConfs(3).build());
        assertThat(node.last(SendOutputs.class).feeratePerKw()).isEmpty();
        assertThat(node.last(SendOutputs.class).leastConfirmations()).isEqualTo(3);
        assertThatThrownBy(() -> wallet.sendOutputs(SendOutputsRequest.getDefaultInstance()))
                .hasMessageContaining("must specify at least one output to create");
        assertThatThrownBy(() -> wallet.sendOutputs(request.toBuilder().setSatPerKw(1).build()))
                .hasMessageContaining("sat_per_kw must be 253 to");
        assertThatThrownBy(() -> wallet.sendOutputs(request.toBuilder().addOutputs(TxOut.newBuilder().setValue(-1))
                .build())).hasMessageContaining("outputs.value must be 0 to");
    }

    /** As ln-service asks. */
    @Test
    void theFeeOfOneIsRaised() {
        BumpFeeRequest request = BumpFeeRequest.newBuilder().setForce(true).setOutpoint(OutPoint.newBuilder()
                .setTxidStr(FakeNode.FUNDING_TEXT).setOutputIndex(1)).setSatPerVbyte(10).build();
        assertThat(wallet.bumpFee(request).getStatus()).contains(FakeNode.FUNDING_TEXT);
        assertThat(node.last(RaiseFee.class)).isEqualTo(new RaiseFee(FakeNode.FUNDING, OptionalInt.of(2_500),
                OptionalInt.empty(), OptionalLong.empty()));
        wallet.bumpFee(request.toBuilder().clearSatPerVbyte().setTargetConf(6).setBudget(900).build());
        assertThat(node.last(RaiseFee.class)).isEqualTo(new RaiseFee(FakeNode.FUNDING, OptionalInt.empty(),
                OptionalInt.of(6), OptionalLong.of(900)));
        assertThatThrownBy(() -> wallet.bumpFee(request.toBuilder().setTargetConf(6).build()))
                .hasMessageContaining("but not both");
        assertThatThrownBy(() -> wallet.bumpFee(request.toBuilder().setDeadlineDelta(6).build()))
                .hasMessageContaining("deadline_delta is not supported");
        assertThatThrownBy(() -> wallet.bumpFee(BumpFeeRequest.getDefaultInstance()))
                .hasMessageContaining("outpoint.txid_str must be 32 bytes");
    }

    @Test
    void aForcedCloseIsHastened() {
        BumpForceCloseFeeRequest request = BumpForceCloseFeeRequest.newBuilder()
                .setChanPoint(Messages.channelPoint(FakeNode.FUNDING)).setStartingFeerate(10).setBudget(900).build();
        wallet.bumpForceCloseFee(request);
        assertThat(node.asked).contains("hasten 1 2500 900");
        wallet.bumpForceCloseFee(request.toBuilder().clearStartingFeerate().setTargetConf(5).build());
        assertThat(node.asked).contains("hasten 1 500 900");
        assertThatThrownBy(() -> wallet.bumpForceCloseFee(request.toBuilder().clearChanPoint().build()))
                .hasMessageContaining("channel_point must name a funding transaction");
    }
}
