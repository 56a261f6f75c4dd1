package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.wire.PeerStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A hub and a real Core Lightning keep each other's backups. It takes the properties of {@link InteropImportIT}. */
@Tag("interop")
@Timeout(1800)
class InteropPeerStorageIT {
    private static final long FEES_SAT = 10_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    /** Core Lightning keeps what peers store with it, and what they return, in its datastore. */
    private static String stored(ClnProcess cln, String... key) {
        ObjectNode request = LndProcess.json();
        Stream.of(key).forEach(request.putArray("key")::add);
        return cln.api().call("listdatastore", request).at("/datastore/0/hex").asText();
    }

    private static void connect(ClnProcess cln, NodeFile hub) {
        cln.api().connect(hub.nodeId(), hub.lightning());
    }

    @Test
    void eachGetsItsBackupBackAndTheHubItsBalance() throws Exception {
        System.out.println("the nodes are in " + folder);
        try (ImportNetwork network = new ImportNetwork(folder)) {
            network.start();
            ClnProcess cln = network.cln("cln");
            ImportedHub hub = network.hub(2);
            hub.start();
            hub.awaitSettled();
            NodeFile first = hub.running().getFirst();
            network.chain().pay(hub.ask("newaddress p2wkh").path("address").asText(), 3, 1_000_000);
            network.mine(1);
            connect(cln, first);
            String funding = cln.open(first.nodeId(), CommitmentType.ANCHORS);
            network.confirm(funding, () -> hub.channel(funding).path("active").asBoolean());
            Await.until("Core Lightning to keep the hub's blob", () ->
                    stored(cln, "chanbackup", "peers", first.nodeId().toHex()).length() == 2 * PeerStorage.MAX_BLOB);
            long walletSat = hub.onChainSat();
            assertThat(stored(cln, "chanbackup", "latestscb")).as("nothing was returned yet").isEmpty();

            hub.kill(first);
            Await.until("Core Lightning to notice", () -> !cln.api().isConnected(first.nodeId()));
            connect(cln, hub.running().getFirst());
            Await.until("its blob to come back from the other process",
                    () -> !stored(cln, "chanbackup", "latestscb").isEmpty());
            hub.stop();

            ImportedHub restored = network.hub(null, 1,
                    Optional.of(Files.readString(first.folder().resolve("seed.txt"))),
                    "hub.journal.older-database = recover");
            restored.start();
            connect(cln, restored.running().getFirst());
            network.awaitSpend(funding);
            network.mineUntil(() -> !restored.awaitAnswer("closedchannels").path("channels").isEmpty(),
                    () -> restored.ask("pendingchannels").toString());
            assertThat(restored.onChainSat() - walletSat)
                    .isBetween(PeerProcess.PUSH_SAT - FEES_SAT, PeerProcess.PUSH_SAT);
        }
    }
}
