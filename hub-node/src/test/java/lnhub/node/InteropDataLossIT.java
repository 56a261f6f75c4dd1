package lnhub.node;

import static lnhub.node.InteropNetwork.CAPACITY_SAT;
import static lnhub.node.InteropNetwork.DEPTH;
import static lnhub.node.InteropNetwork.PUSH_SAT;
import static lnhub.node.InteropNetwork.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A live peer starts from an old copy of its data: it gets its money only from us. Beside what {@link InteropIT} lists,
 * {@code interop.control} is told {@code backup} and {@code restore}, after each of which the peer runs again. The peer
 * must announce no address.
 */
@Tag("interop")
@Timeout(600)
class InteropDataLossIT {
    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(40);

    @TempDir
    private Path folder;

    @Test
    void aPeerWithOldDataGetsItsCloseAlsoFromAHubThatCannotDialIt() {
        try (InteropNetwork network = new InteropNetwork(folder);
                OwnNode dialled = OwnNode.start("dialled", folder, network.settings)) {
            network.chain.pay(dialled.newAddress(), 2, 5_000_000);
            String known = network.open(InteropNetwork.Side.PEER);
            network.peer.connect(dialled.nodeId(), dialled.address());
            String unknown = network.peer.open(dialled.nodeId(), dialled.address(), CAPACITY_SAT, PUSH_SAT * 1000);
            await("the funding transaction", () -> network.chain.isUnspent(unknown));
            network.mine(DEPTH);
            await("the second channel", () -> dialled.isUsable(unknown));
            network.settings.controlPeer("backup");
            network.awaitUsable(known);
            await("the second channel again", () -> dialled.isUsable(unknown));
            network.pay(network.hub, network.peer.invoice(1_000_000));
            network.pay(dialled, network.peer.invoice(1_000_000));
            network.requireSameBalances(known);
            InteropNetwork.requireSameBalances(dialled, network.peer, unknown);

            network.settings.controlPeer("restore");

            try {
                Await.until("the close by the hub that knows the peer's address", CLOSED_WITHIN,
                        () -> isClosing(network.hub));
                Await.until("the close by the hub that does not", CLOSED_WITHIN, () -> isClosing(dialled));
            } finally {
                System.out.println(network.state() + "\n" + dialled.endOfLog());
            }
        }
    }

    private static boolean isClosing(OwnNode hub) {
        return hub.pendingChannels() > 0;
    }
}
