package lnhub.ops.service.wallet;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.api.SendCoins;
import lnhub.actors.api.TransactionApi;
import lnhub.actors.api.TransactionApi.RaiseFee;
import lnhub.actors.api.WalletApi;
import lnhub.actors.api.WalletApi.Span;
import lnhub.actors.rpc.WalletCalls;
import lnhub.actors.rpc.WalletQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.SendManyResponse;
import lnhub.ops.lnrpc.TransactionDetails;
import lnhub.ops.walletrpc.BumpFeeRequest;
import lnhub.ops.walletrpc.BumpFeeResponse;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeResponse;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionResponse;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.ListSweepsResponse;
import lnhub.ops.walletrpc.PublishResponse;
import lnhub.ops.walletrpc.SendOutputsRequest;
import lnhub.ops.walletrpc.SendOutputsResponse;
import lnhub.ops.walletrpc.Transaction;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Sends, lists and bumps the wallet's transactions. */
public final class TransactionService implements RpcService {
    private static final int MAX_TARGET = 1_008;

    private final WalletQueries wallet;
    private final WalletCalls walletCalls;
    private final TransactionApi transactions;
    private final Feerates feerates;
    private final OpenStreams streams;

    public TransactionService(WalletQueries wallet, WalletCalls walletCalls, TransactionApi transactions,
            Feerates feerates, OpenStreams streams) {
        this.wallet = wallet;
        this.walletCalls = walletCalls;
        this.transactions = transactions;
        this.feerates = feerates;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getSendCoinsMethod(), this::sendCoins);
        rpcs.streaming(LightningGrpc.getSendManyMethod(), this::sendMany);
        rpcs.streaming(HubGrpc.getSendCoinsMethod(), this::sendCoinsOnce);
        rpcs.streaming(HubGrpc.getSendManyMethod(), this::sendManyOnce);
        rpcs.streaming(WalletKitGrpc.getPublishTransactionMethod(), this::publishTransaction);
        rpcs.streaming(WalletKitGrpc.getLabelTransactionMethod(), this::labelTransaction);
        rpcs.streaming(WalletKitGrpc.getBumpFeeMethod(), this::bumpFee);
        rpcs.streaming(WalletKitGrpc.getBumpForceCloseFeeMethod(), this::bumpForceCloseFee);
        rpcs.streaming(WalletKitGrpc.getSendOutputsMethod(), this::sendOutputs);
        rpcs.streaming(LightningGrpc.getGetTransactionsMethod(), this::getTransactions);
        rpcs.streaming(WalletKitGrpc.getGetTransactionMethod(), this::getTransaction);
        rpcs.streaming(WalletKitGrpc.getListSweepsMethod(), this::listSweeps);
        rpcs.streaming(LightningGrpc.getSubscribeTransactionsMethod(), this::subscribeTransactions);
    }

    private void sendCoins(SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
        Answers.one(caller, () -> send(request, ""),
                txid -> SendCoinsResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    private void sendMany(SendManyRequest request, StreamObserver<SendManyResponse> caller) {
        Answers.one(caller, () -> sendMany(request, ""),
                txid -> SendManyResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    private void sendCoinsOnce(lnhub.ops.hubrpc.SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
        Answers.one(caller, () -> send(request.getPayment(), name(request.getRequestId())),
                txid -> SendCoinsResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    private void sendManyOnce(lnhub.ops.hubrpc.SendManyRequest request, StreamObserver<SendManyResponse> caller) {
        Answers.one(caller,
                () -> sendMany(request.getPayment(), name(request.getRequestId())),
                txid -> SendManyResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    /** Who calls these, and not lnd's, relies on being able to repeat them. */
    private static String name(String requestId) {
        if (requestId.isBlank()) {
            throw Requests.invalid("nothing was paid: without a request_id in it the request would pay again when it"
                    + " is repeated");
        }
        return requestId;
    }

    private void publishTransaction(Transaction request, StreamObserver<PublishResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            if (request.getTxHex().isEmpty()) {
                throw Requests.invalid("must provide a transaction to publish");
            }
            return transactions.publish(Bytes.wrap(request.getTxHex().toByteArray()), request.getLabel());
        }, done -> PublishResponse.getDefaultInstance());
    }

    private void labelTransaction(LabelTransactionRequest request, StreamObserver<LabelTransactionResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return transactions.label(Requests.bytes32("txid", request.getTxid()), request.getLabel(),
                    request.getOverwrite());
        }, done -> LabelTransactionResponse.newBuilder()
                .setStatus("transaction label '" + request.getLabel() + "' added").build());
    }

    /** It is always done at once, so {@code immediate} and {@code force} change nothing. */
    private void bumpFee(BumpFeeRequest request, StreamObserver<BumpFeeResponse> caller) {
        Answers.one(caller, () -> transactions.raiseFee(toRaise(request)), txid -> BumpFeeResponse.newBuilder()
                .setStatus("Successfully published CPFP-tx " + Messages.txid(txid)).build());
    }

    /** It is always done at once, so {@code immediate} changes nothing. */
    private void bumpForceCloseFee(BumpForceCloseFeeRequest request,
            StreamObserver<BumpForceCloseFeeResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "deadline_delta");
            OptionalInt feerate = Requests.feeratePerKw(request.getStartingFeerate(), 0, request.getTargetConf(),
                    feerates::known);
            return transactions.hastenClose(Requests.outPoint(request.getChanPoint()),
                    feerate.orElseGet(() -> feerates.known(1)),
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

    private void sendOutputs(SendOutputsRequest request, StreamObserver<SendOutputsResponse> caller) {
        Answers.one(caller, () -> {
            TransactionApi.SendOutputs payment = PsbtMessages.sendOutputs(request);
            return labelled(request.getLabel(), () -> transactions.sendOutputs(payment),
                    sent -> ChainTransaction.parse(sent).txid());
        }, sent -> SendOutputsResponse.newBuilder().setRawTx(Messages.bytes(sent)).build());
    }

    /** Pays, and writes the request's label beside the payment. @param requestId may be empty */
    private CompletionStage<Bytes32> send(SendCoinsRequest request, String requestId) {
        SendCoins payment = WalletMessages.sendCoins(request, requestId, feerates::current);
        return labelled(request.getLabel(), () -> walletCalls.send(payment), txid -> txid);
    }

    /** The same for several at once. */
    private CompletionStage<Bytes32> sendMany(SendManyRequest request, String requestId) {
        TransactionApi.SendMany payment = WalletMessages.sendMany(request, requestId, feerates::current);
        return labelled(request.getLabel(), () -> transactions.sendMany(payment), txid -> txid);
    }

    private <T> CompletionStage<T> labelled(String label, Supplier<CompletionStage<T>> payment, Function<T,
            Bytes32> txid) {
        if (label.length() > TransactionApi.MAX_LABEL) {
            throw Requests.invalid("label must be at most " + TransactionApi.MAX_LABEL + " characters, got "
                    + label.length());
        }
        CompletionStage<T> paying = Answers.whileAwaited(payment.get());
        // What is paid is paid, with or without its label: bitcoind's wallet has none.
        return label.isEmpty() ? paying : paying.thenCompose(paid ->
                label(txid.apply(paid), label).handle((done, failure) -> paid));
    }

    private CompletionStage<Void> label(Bytes32 txid, String label) {
        try {
            return transactions.label(txid, label, true);
        } catch (RuntimeException refused) {
            return CompletableFuture.failedStage(refused);
        }
    }

    private void getTransactions(GetTransactionsRequest request, StreamObserver<TransactionDetails> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            if (WalletMessages.isReversed(request)) {
                return inReverse(WalletMessages.span(request));
            }
            return span(request).thenCompose(span -> wallet.transactions(span)
                    .thenApply(transactions -> WalletMessages.transactions(transactions, span.offset())));
        }, details -> details);
    }

    /** The offset counts from the newest transaction, and the answer has the opposite of the usual order. */
    private CompletionStage<TransactionDetails> inReverse(Span asked) {
        return wallet.count(asked.from(), asked.to(), asked.unconfirmed()).thenCompose(all -> {
            long end = all - asked.offset();
            if (end <= 0) {
                return CompletableFuture.completedFuture(TransactionDetails.getDefaultInstance());
            }
            int limit = (int) Math.min(end, asked.limit());
            Span page = new Span(asked.from(), asked.to(), asked.unconfirmed(), false, end - limit, limit);
            return wallet.transactions(page)
                    .thenApply(transactions -> WalletMessages.transactions(transactions.reversed(), asked.offset()));
        });
    }

    /** Who asks for all, and they are too many, gets the latest: he may look whether a payment was made. */
    private CompletionStage<Span> span(GetTransactionsRequest request) {
        Span asked = WalletMessages.span(request);
        if (request.getIndexOffset() != 0 || request.getMaxTransactions() != 0) {
            return CompletableFuture.completedFuture(asked);
        }
        return wallet.count(asked.from(), asked.to(), asked.unconfirmed()).thenApply(all -> new Span(
                asked.from(), asked.to(), asked.unconfirmed(), false, Math.max(0, all - asked.limit()), asked.limit()));
    }

    private void getTransaction(GetTransactionRequest request, StreamObserver<lnhub.ops.lnrpc.Transaction> caller) {
        Answers.one(caller, () -> {
            Refusals.check(request.getTxid().matches("[0-9a-fA-F]{64}"), "txid must be 64 hexadecimal digits");
            return wallet.find(Bytes32.fromHex(request.getTxid()).reversed());
        }, TransactionMessages::transaction);
    }

    private void listSweeps(ListSweepsRequest request, StreamObserver<ListSweepsResponse> caller) {
        Answers.one(caller, () -> sweeps(request), sweeps -> sweeps);
    }

    private CompletionStage<ListSweepsResponse> sweeps(ListSweepsRequest request) {
        return wallet.transactions(WalletMessages.span(request))
                .thenApply(sweeps -> WalletMessages.sweeps(sweeps, request.getVerbose()));
    }

    /** lnd takes the request of another call here, and ignores it. */
    private void subscribeTransactions(GetTransactionsRequest request,
            StreamObserver<lnhub.ops.lnrpc.Transaction> caller) {
        streams.<WalletApi.Transaction, lnhub.ops.lnrpc.Transaction>open(caller, updates -> {
            Requests.refuse(request, "start_height", "end_height", "index_offset", "max_transactions");
            WalletMessages.checkAccount(request.getAccount());
            return wallet.transactions(updates);
        }, transaction -> Optional.of(TransactionMessages.transaction(transaction)));
    }
}
