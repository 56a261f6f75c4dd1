package lnhub.actors.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.rpc.TransactionQueries.Listed;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.UpdateStream;
import lnhub.protocol.units.Bytes32;

/** Follows the wallet's transactions. The news have only their ids: the rest is in the table by then. */
final class TransactionStream {
    private final TransactionQueries wallet;
    private final UpdateStream<Listed> updates;
    /** One is read after the other, so that they are told in their order. */
    private CompletionStage<Void> last = CompletableFuture.completedFuture(null);

    TransactionStream(TransactionQueries wallet, Updates<Listed> updates) {
        this.wallet = wallet;
        this.updates = new UpdateStream<>(updates);
    }

    synchronized Subscription start(ApiServices services) {
        updates.listen(services.news().transactions(), this::changed);
        last = services.tables().ask(() -> TransactionQueries.listed(services)).thenRun(() -> { })
                .whenComplete(this::endIfFailed);
        return updates;
    }

    /** A stream that went on would lack a transaction, and its reader not know. */
    private void endIfFailed(Void done, Throwable failure) {
        if (failure != null) {
            updates.failed(StageFailure.cause(failure));
        }
    }

    private synchronized void changed(Bytes32 txid) {
        if (!updates.hasEnded()) {
            last = last.thenCompose(told -> wallet.find(txid)).thenAccept(found -> found.ifPresent(updates::next))
                    .whenComplete(this::endIfFailed);
        }
    }
}
