package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.TransactionApi;
import lnhub.actors.api.TransactionApi.RaiseFee;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.walletrpc.BumpFeeRequest;
import lnhub.ops.walletrpc.BumpFeeResponse;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeResponse;
import lnhub.ops.walletrpc.LabelTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionResponse;
import lnhub.ops.walletrpc.PublishResponse;
import lnhub.ops.walletrpc.SendOutputsRequest;
import lnhub.ops.walletrpc.SendOutputsResponse;
import lnhub.ops.walletrpc.Transaction;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The part of the wallet's service that is about single transactions. */
abstract class TransactionService extends PsbtService {
    private static final int MAX_TARGET = 1_008;

    private final NodeApi node;

    TransactionService(NodeApi node) {
        super(node);
        this.node = node;
    }

    @Override
    public void publishTransaction(Transaction request, StreamObserver<PublishResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            if (request.getTxHex().isEmpty()) {
                throw Requests.invalid("must provide a transaction to publish");
            }
            return node.transactions().publish(Bytes.wrap(request.getTxHex().toByteArray()), request.getLabel());
        }, done -> PublishResponse.getDefaultInstance());
    }

    @Override
    public void labelTransaction(LabelTransactionRequest request, StreamObserver<LabelTransactionResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.transactions().label(Requests.bytes32("txid", request.getTxid()), request.getLabel(),
                    request.getOverwrite());
        }, done -> LabelTransactionResponse.newBuilder()
                .setStatus("transaction label '" + request.getLabel() + "' added").build());
    }

    /** It is always done at once, so {@code immediate} and {@code force} change nothing. */
    @Override
    public void bumpFee(BumpFeeRequest request, StreamObserver<BumpFeeResponse> caller) {
        Answers.one(caller, () -> node.transactions().raiseFee(toRaise(request)), txid -> BumpFeeResponse.newBuilder()
                .setStatus("Successfully published CPFP-tx " + Messages.txid(txid)).build());
    }

    /** It is always done at once, so {@code immediate} changes nothing. */
    @Override
    public void bumpForceCloseFee(BumpForceCloseFeeRequest request,
            StreamObserver<BumpForceCloseFeeResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "deadline_delta");
            OptionalInt feerate = Requests.feeratePerKw(request.getStartingFeerate(), 0, request.getTargetConf(),
                    Requests.knownFeeWithin(node));
            return node.transactions().hastenClose(Requests.outPoint(request.getChanPoint()),
                    feerate.orElseGet(() -> Requests.knownFeeWithin(node).applyAsInt(1)),
                    Requests.checkSat("budget", request.getBudget()));
        }, done -> BumpForceCloseFeeResponse.newBuilder()
                .setStatus("Successfully registered the fee for the transaction that closes the channel").build());
    }

    private static RaiseFee toRaise(BumpFeeRequest request) {
        Requests.refuse(request, "deadline_delta");
        OptionalInt feerate = Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte());
        OptionalInt blocks = Requests.optionalInt("target_conf", Integer.toUnsignedLong(request.getTargetConf()),
                MAX_TARGET);
        if (feerate.isPresent() && blocks.isPresent()) {
            throw Requests.invalid("either target_conf or sat_per_vbyte should be set, but not both");
        }
        return new RaiseFee(PsbtMessages.outPoint("outpoint", request.getOutpoint()), feerate, blocks,
                request.getBudget() == 0 ? OptionalLong.empty()
                        : OptionalLong.of(Requests.checkSat("budget", request.getBudget())));
    }

    @Override
    public void sendOutputs(SendOutputsRequest request, StreamObserver<SendOutputsResponse> caller) {
        Answers.one(caller, () -> {
            TransactionApi.SendOutputs payment = PsbtMessages.sendOutputs(request);
            return labelled(node, request.getLabel(), () -> node.transactions().sendOutputs(payment),
                    sent -> ChainTransaction.parse(sent).txid());
        }, sent -> SendOutputsResponse.newBuilder().setRawTx(Messages.bytes(sent)).build());
    }

    /** Pays, and writes the request's label beside the payment. @param requestId may be empty */
    static CompletionStage<Bytes32> send(NodeApi node, SendCoinsRequest request, String requestId) {
        NodeApi.SendCoins payment = NodeMessages.sendCoins(request, requestId, Requests.currentFeeWithin(node));
        return labelled(node, request.getLabel(), () -> node.sendCoins(payment), txid -> txid);
    }

    /** The same for several at once. */
    static CompletionStage<Bytes32> sendMany(NodeApi node, SendManyRequest request, String requestId) {
        TransactionApi.SendMany payment = NodeMessages.sendMany(request, requestId, Requests.currentFeeWithin(node));
        return labelled(node, request.getLabel(), () -> node.transactions().sendMany(payment), txid -> txid);
    }

    private static <T> CompletionStage<T> labelled(
            NodeApi node, String label, Supplier<CompletionStage<T>> payment, Function<T, Bytes32> txid) {
        if (label.length() > TransactionApi.MAX_LABEL) {
            throw Requests.invalid("label must be at most " + TransactionApi.MAX_LABEL + " characters, got "
                    + label.length());
        }
        CompletionStage<T> paying = Answers.whileAwaited(payment.get());
        // What is paid is paid, with or without its label: bitcoind's wallet has none.
        return label.isEmpty() ? paying : paying.thenCompose(paid ->
                label(node, txid.apply(paid), label).handle((done, failure) -> paid));
    }

    private static CompletionStage<Void> label(NodeApi node, Bytes32 txid, String label) {
        try {
            return node.transactions().label(txid, label, true);
        } catch (RuntimeException refused) {
            return CompletableFuture.failedStage(refused);
        }
    }
}
