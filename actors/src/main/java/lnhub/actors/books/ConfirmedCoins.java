package lnhub.actors.books;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;

/** The wallet's balance by blocks alone: with the UTXOs that unconfirmed transactions spend, without their change. */
final class ConfirmedCoins {
    private ConfirmedCoins() {
    }

    static CompletionStage<Long> msat(ApiServices services) {
        return Refusals.ofWallet(services.chain().wallet().utxos()).thenCompose(coins -> {
            Map<OutPoint, Long> confirmedSat = new ConcurrentHashMap<>();
            coins.stream().map(Wallet.Coin::output).filter(coin -> coin.height() > 0)
                    .forEach(coin -> confirmedSat.put(coin.outPoint(), coin.amountSat()));
            return services.tables().ask(() -> spentUnconfirmed(services.tables().transactions()))
                    .thenCompose(spent -> addUnspent(spent, services.chain().blocks(), confirmedSat))
                    .thenApply(_ -> 1000 * confirmedSat.values().stream().mapToLong(Long::longValue).sum());
        });
    }

    private static List<OutPoint> spentUnconfirmed(WalletTransactions table) throws SQLException {
        List<OutPoint> spent = new ArrayList<>();
        for (WalletTransactions.Row row : table.page(1, 0, true, 0, WalletTransactions.MAX_LIMIT)) {
            if (!row.ourInputs().isEmpty() && !row.raw().isEmpty()) {
                List<ChainTransaction.Input> inputs = ChainTransaction.parse(row.raw()).inputs();
                row.ourInputs().stream().forEach(index -> spent.add(inputs.get(index).outPoint()));
            }
        }
        return spent;
    }

    /** One at a time, so that claims do not wait for bitcoind behind these calls. */
    private static CompletionStage<Void> addUnspent(List<OutPoint> outputs, Chain chain, Map<OutPoint, Long> sat) {
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (OutPoint output : outputs) {
            done = done.thenCompose(_ -> chain.unspentOutput(output))
                    .thenAccept(unspent -> unspent.ifPresent(coin -> sat.put(output, coin.amountSat())));
        }
        return done;
    }
}
