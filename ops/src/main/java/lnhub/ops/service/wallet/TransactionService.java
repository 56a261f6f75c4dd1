package lnhub.ops.service.wallet;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.rpc.FeeBumps;
import lnhub.actors.rpc.JointPayment;
import lnhub.actors.rpc.JointPayment.SendMany;
import lnhub.actors.rpc.TransactionCalls;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.SendManyResponse;
import lnhub.ops.walletrpc.BumpFeeRequest;
import lnhub.ops.walletrpc.BumpFeeResponse;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeResponse;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionResponse;
import lnhub.ops.walletrpc.PublishResponse;
import lnhub.ops.walletrpc.RemoveTransactionResponse;
import lnhub.ops.walletrpc.SendOutputsRequest;
import lnhub.ops.walletrpc.SendOutputsResponse;
import lnhub.ops.walletrpc.Transaction;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Sends, publishes, labels and bumps transactions. */
public record TransactionService(TransactionCalls transactions, JointPayment joint, FeeBumps bumps, Feerates feerates)
        implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getSendCoinsMethod(), request -> sendCoins(request, ""));
        rpcs.unary(LightningGrpc.getSendManyMethod(), request -> sendMany(request, ""));
        rpcs.unary(HubGrpc.getSendCoinsMethod(),
                request -> sendCoins(request.getPayment(), id(request.getRequestId())));
        rpcs.unary(HubGrpc.getSendManyMethod(), request -> sendMany(request.getPayment(), id(request.getRequestId())));
        rpcs.unary(WalletKitGrpc.getPublishTransactionMethod(), this::publishTransaction);
        rpcs.unary(WalletKitGrpc.getLabelTransactionMethod(), this::labelTransaction);
        rpcs.unary(WalletKitGrpc.getRemoveTransactionMethod(), this::removeTransaction);
        rpcs.unary(WalletKitGrpc.getBumpFeeMethod(), this::bumpFee);
        rpcs.unary(WalletKitGrpc.getBumpForceCloseFeeMethod(), this::bumpForceCloseFee);
        rpcs.unary(WalletKitGrpc.getSendOutputsMethod(), this::sendOutputs);
    }

    /** A client calls the hub's own RPCs, and not lnd's, because it may repeat them. */
    private static String id(String requestId) {
        Refusals.check(!requestId.isBlank(), "nothing was paid: without a request_id in it the request would pay again"
                + " when it is repeated");
        return requestId;
    }

    private CompletionStage<SendCoinsResponse> sendCoins(SendCoinsRequest request, String requestId) {
        Requests.refuse(request, "coin_selection_strategy");
        OptionalInt feerate = Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(),
                request.getTargetConf(), feerates::current);
        Refusals.check(!request.getAddr().isEmpty(), "addr must be the address to pay to");
        Refusals.check(request.getSendAll() == (request.getAmount() == 0),
                "either amount or send_all must be set, and not both");
        SendCoins payment = new SendCoins(request.getAddr(), Requests.checkSat("amount", request.getAmount()),
                request.getSendAll(), feerate, requestId,
                CoinWishes.choice(request.getMinConfs(), request.getSpendUnconfirmed(), request.getOutpointsList()));
        return labelled(request.getLabel(), () -> transactions.sendCoins(payment), txid -> txid)
                .thenApply(txid -> SendCoinsResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    private CompletionStage<SendManyResponse> sendMany(SendManyRequest request, String requestId) {
        Requests.refuse(request, "coin_selection_strategy");
        Refusals.check(request.getAddrToAmountCount() > 0, "AddrToAmount must say whom to pay");
        request.getAddrToAmountMap().values().forEach(sat -> Requests.checkSat("AddrToAmount", sat));
        SendMany payment = new SendMany(request.getAddrToAmountMap(), Requests.feeratePerKw(request.getSatPerVbyte(),
                request.getSatPerByte(), request.getTargetConf(), feerates::current),
                CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()), requestId);
        return labelled(request.getLabel(), () -> joint.sendMany(payment), txid -> txid)
                .thenApply(txid -> SendManyResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    private CompletionStage<SendOutputsResponse> sendOutputs(SendOutputsRequest request) {
        Requests.refuse(request, "coin_selection_strategy");
        Refusals.check(request.getOutputsCount() > 0, "must specify at least one output to create");
        List<TransactionOutput> outputs = request.getOutputsList().stream().map(output -> new TransactionOutput(
                Requests.checkSat("outputs.value", output.getValue()), Bytes.wrap(output.getPkScript().toByteArray())))
                .toList();
        OptionalInt feerate = request.getSatPerKw() == 0 ? OptionalInt.empty()
                : OptionalInt.of(PsbtMessages.perKw(request.getSatPerKw()));
        int confirmations = CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed());
        return labelled(request.getLabel(), () -> joint.sendOutputs(outputs, feerate, confirmations),
                raw -> ChainTransaction.parse(raw).txid())
                .thenApply(raw -> SendOutputsResponse.newBuilder().setRawTx(Messages.bytes(raw)).build());
    }

    /** The payment stands even if its label cannot be written, as with bitcoind's wallet. */
    private <T> CompletionStage<T> labelled(String label, Supplier<CompletionStage<T>> payment,
            Function<T, Bytes32> txid) {
        Refusals.check(label.length() <= Refusals.MAX_LABEL,
                "label must be at most " + Refusals.MAX_LABEL + " characters, got " + label.length());
        CompletionStage<T> paying = Answers.whileAwaited(payment.get());
        return label.isEmpty() ? paying : paying.thenCompose(paid -> CompletableFuture.completedStage(paid)
                .thenCompose(_ -> transactions.label(txid.apply(paid), label, true)).handle((_, _) -> paid));
    }

    private CompletionStage<PublishResponse> publishTransaction(Transaction request) {
        Requests.refuse(request);
        Refusals.check(!request.getTxHex().isEmpty(), "must provide a transaction to publish");
        return transactions.publish(Bytes.wrap(request.getTxHex().toByteArray()), request.getLabel())
                .thenApply(_ -> PublishResponse.getDefaultInstance());
    }

    private CompletionStage<LabelTransactionResponse> labelTransaction(LabelTransactionRequest request) {
        Requests.refuse(request);
        return transactions.label(Requests.bytes32("txid", request.getTxid()), request.getLabel(),
                request.getOverwrite()).thenApply(_ -> LabelTransactionResponse.newBuilder()
                        .setStatus("transaction label '" + request.getLabel() + "' added").build());
    }

    private CompletionStage<RemoveTransactionResponse> removeTransaction(GetTransactionRequest request) {
        Requests.refuse(request);
        return transactions.remove(TransactionMessages.txid(request)).thenApply(_ ->
                RemoveTransactionResponse.newBuilder().setStatus("Successfully removed transaction").build());
    }

    /** It is always done at once, so {@code immediate} and {@code force} change nothing. */
    private CompletionStage<BumpFeeResponse> bumpFee(BumpFeeRequest request) {
        Requests.refuse(request);
        OptionalInt feerate = Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte());
        int target = Requests.within("target_conf", Integer.toUnsignedLong(request.getTargetConf()), 0,
                Feerates.MAX_TARGET);
        Refusals.check(feerate.isEmpty() || target == 0,
                "either target_conf or sat_per_vbyte should be set, but not both");
        OutPoint utxo = PsbtMessages.outPoint("outpoint", request.getOutpoint());
        OptionalLong budget = request.getBudget() == 0 ? OptionalLong.empty()
                : OptionalLong.of(Requests.checkSat("budget", request.getBudget()));
        OptionalInt chosen = target == 0 ? feerate : OptionalInt.of(feerates.known(target));
        return bumps.bumpFee(utxo, withDeadline(chosen, request.getDeadlineDelta()), budget)
                .thenApply(child -> BumpFeeResponse.newBuilder()
                        .setStatus("Successfully published CPFP-tx " + Messages.txid(child)).build());
    }

    /** It is always done at once, so {@code immediate} changes nothing. */
    private CompletionStage<BumpForceCloseFeeResponse> bumpForceCloseFee(BumpForceCloseFeeRequest request) {
        Requests.refuse(request);
        OptionalInt feerate = withDeadline(Requests.feeratePerKw(request.getStartingFeerate(), 0,
                request.getTargetConf(), feerates::known), request.getDeadlineDelta());
        return bumps.bumpClose(Requests.outPoint(request.getChanPoint()), feerate.orElseGet(() -> feerates.known(1)),
                Requests.checkSat("budget", request.getBudget())).thenApply(_ -> BumpForceCloseFeeResponse.newBuilder()
                        .setStatus("Successfully registered the fee for the transaction that closes the channel")
                        .build());
    }

    /** lnd raises the feerate block by block. We bump once, so we pay at least the estimate for the deadline now. */
    private OptionalInt withDeadline(OptionalInt chosen, int deadlineDelta) {
        int blocks = Requests.within("deadline_delta", Integer.toUnsignedLong(deadlineDelta), 0, Feerates.MAX_TARGET);
        return blocks == 0 ? chosen : OptionalInt.of(Math.max(chosen.orElse(0), feerates.known(blocks)));
    }
}
