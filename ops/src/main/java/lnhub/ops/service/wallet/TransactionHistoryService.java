package lnhub.ops.service.wallet;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.TransactionQueries;
import lnhub.actors.rpc.TransactionQueries.Listed;
import lnhub.actors.rpc.TransactionQueries.Range;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.lnrpc.TransactionDetails;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.ListSweepsResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.units.Bytes32;

/** Lists and streams the wallet's transactions. */
public record TransactionHistoryService(TransactionQueries transactions, OpenStreams streams) implements RpcService {
    /** As a height. */
    private static final int UNCONFIRMED = -1;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getGetTransactionsMethod(), this::getTransactions);
        rpcs.unary(WalletKitGrpc.getGetTransactionMethod(), this::getTransaction);
        rpcs.unary(WalletKitGrpc.getListSweepsMethod(), this::listSweeps);
        rpcs.streaming(LightningGrpc.getSubscribeTransactionsMethod(), this::subscribeTransactions);
    }

    private CompletionStage<TransactionDetails> getTransactions(GetTransactionsRequest request) {
        Requests.refuse(request);
        WalletMessages.checkAccount(request.getAccount());
        Range range = range(request);
        long offset = Integer.toUnsignedLong(request.getIndexOffset());
        long wanted = Integer.toUnsignedLong(request.getMaxTransactions());
        int limit = wanted == 0 ? TransactionQueries.MAX_PAGE : (int) Math.min(wanted, TransactionQueries.MAX_PAGE);
        if (request.getEndHeight() > 0 && request.getStartHeight() > request.getEndHeight()) {
            // With swapped heights the offset counts from the newest.
            return transactions.count(range).thenCompose(all -> {
                int size = Math.clamp(all - offset, 0, limit);
                return size == 0 ? CompletableFuture.completedStage(TransactionDetails.getDefaultInstance())
                        : transactions.page(range, all - offset - size, size)
                                .thenApply(page -> details(page, offset, request.getReverse()));
            });
        }
        // A client that asks for all, and they are too many, gets the latest: it may be looking for its payment.
        CompletionStage<Long> start = offset != 0 || wanted != 0 ? CompletableFuture.completedStage(offset)
                : transactions.count(range).thenApply(all -> Math.max(0, all - limit));
        return start.thenCompose(first ->
                transactions.page(range, first, limit).thenApply(page -> details(page, first, request.getReverse())));
    }

    /** Clients that count back from now may come to a height before the first block. */
    private static Range range(GetTransactionsRequest request) {
        int start = Math.max(0, request.getStartHeight());
        int end = request.getEndHeight();
        if (end < UNCONFIRMED) {
            throw Refusals.invalid("end_height must be 0 or more, or -1 for all up to now, got " + end);
        }
        return end <= 0 ? new Range(start, Integer.MAX_VALUE, true)
                : new Range(Math.min(start, end), Math.max(start, end), false);
    }

    private CompletionStage<Transaction> getTransaction(GetTransactionRequest request) {
        Bytes32 txid = TransactionMessages.txid(request);
        return transactions.find(txid).thenApply(found -> message(found.orElseThrow(() ->
                Refusals.notFound("the wallet has no transaction " + txid.reversed()))));
    }

    private CompletionStage<ListSweepsResponse> listSweeps(ListSweepsRequest request) {
        int start = Requests.within("start_height", request.getStartHeight(), UNCONFIRMED, Integer.MAX_VALUE);
        return transactions.sweeps(start == UNCONFIRMED ? Integer.MAX_VALUE : start).thenApply(sweeps -> {
            var response = ListSweepsResponse.newBuilder();
            if (request.getVerbose()) {
                return response.setTransactionDetails(details(sweeps, 0, false)).build();
            }
            return response.setTransactionIds(ListSweepsResponse.TransactionIDs.newBuilder().addAllTransactionIds(
                    sweeps.stream().map(sweep -> Messages.txid(sweep.row().txid())).toList())).build();
        });
    }

    /** lnd takes the request of another call here, and ignores it. */
    private void subscribeTransactions(GetTransactionsRequest request, StreamObserver<Transaction> caller) {
        streams.<Listed, Transaction>open(caller, updates -> {
            Requests.refuse(request, "start_height", "end_height", "index_offset", "max_transactions");
            WalletMessages.checkAccount(request.getAccount());
            return transactions.subscribe(updates);
        }, listed -> Optional.of(message(listed)));
    }

    private TransactionDetails details(List<Listed> page, long firstIndex, boolean oldestFirst) {
        var details = TransactionDetails.newBuilder()
                .addAllTransactions((oldestFirst ? page : page.reversed()).stream().map(this::message).toList());
        if (!page.isEmpty()) {
            details.setFirstIndex(firstIndex).setLastIndex(firstIndex + page.size() - 1);
        }
        return details.build();
    }

    private Transaction message(Listed listed) {
        return TransactionMessages.transaction(listed, transactions::address);
    }
}
