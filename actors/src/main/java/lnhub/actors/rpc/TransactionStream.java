package lnhub.actors.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.rpc.TransactionQueries.Listed;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.Bytes32;

/** Follows the wallet's transactions. The news have only their ids: the rest is in the table by then. */
final class TransactionStream {
    private final TransactionQueries wallet;
    private final Updates<Listed> updates;
    /** One is read after the other, so that they are told in their order. */
    private CompletionStage<Void> last;
    private Runnable unlisten = () -> { };
    private boolean over;

    private TransactionStream(TransactionQueries wallet, Updates<Listed> updates) {
        this.wallet = wallet;
        this.updates = updates;
        this.last = CompletableFuture.completedFuture(null);
    }

    static Subscription start(ApiServices services, TransactionQueries wallet, Updates<Listed> updates) {
        TransactionStream stream = new TransactionStream(wallet, updates);
        stream.listen(services);
        return stream::end;
    }

    private synchronized void listen(ApiServices services) {
        unlisten = services.news().transactions().listen(this::changed);
        last = services.tables().ask(() -> TransactionQueries.listed(services)).thenRun(() -> { })
                .whenComplete(this::endIfFailed);
    }

    /** A stream that went on would lack a transaction, and its reader not know. */
    private void endIfFailed(Void done, Throwable failure) {
        if (failure != null && !isOver()) {
            end();
            updates.failed(StageFailure.cause(failure));
        }
    }

    private synchronized void changed(Bytes32 txid) {
        if (!over) {
            last = last.thenCompose(told -> wallet.find(txid)).thenAccept(found -> found.ifPresent(this::next))
                    .whenComplete(this::endIfFailed);
        }
    }

    private void next(Listed transaction) {
        if (!isOver()) {
            updates.next(transaction);
        }
    }

    private synchronized boolean isOver() {
        return over;
    }

    private synchronized void end() {
        over = true;
        unlisten.run();
    }
}
