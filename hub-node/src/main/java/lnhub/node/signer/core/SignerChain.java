package lnhub.node.signer.core;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * The chain follower, as the core sees it. One is started each time this process becomes the active signer, and closed
 * when it no longer is.
 */
public interface SignerChain extends AutoCloseable {

    /** Completes once it has connected bitcoind's blocks, or cannot do that soon. Until then hubs are turned away. */
    CompletableFuture<Void> caughtUp();

    /** Whether it has lately seen all buried blocks. Called during a decision, so it must not block. */
    default boolean isCurrent() {
        return true;
    }

    /**
     * Asks bitcoind. It may block, and is called from several threads, never during a decision.
     *
     * @return without those that it does not know
     */
    Map<OutPoint, TransactionOutput> outputs(Collection<OutPoint> outPoints);

    /** Called during a decision, so it must not block. */
    int feeratePerKw();

    /** Called during a decision, so it must not block. */
    boolean isWallet(Bytes script);

    @Override
    void close();
}
