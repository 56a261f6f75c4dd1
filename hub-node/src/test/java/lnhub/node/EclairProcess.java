package lnhub.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;

/** An Eclair on loopback, with its default limits. Its watchdog, which asks block explorers, is off. */
final class EclairProcess extends PeerProcess {
    private final InetSocketAddress http = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.find());
    private final String password = UUID.randomUUID().toString();
    private EclairPeer api;

    /** @param bitcoind the settings of eclair.bitcoind */
    EclairProcess(Path folder, String bitcoind) throws IOException {
        super(folder);
        Files.writeString(folder.resolve("eclair.conf"), """
                eclair {
                  chain = regtest
                  server { binding-ip = "127.0.0.1", port = %d }
                  api { enabled = true, binding-ip = "127.0.0.1", port = %d, password = "%s" }
                  bitcoind { %s }
                  blockchain-watchdog.sources = []
                  channel { max-block-processing-delay = 1 second, max-restart-watch-delay = 1 second }
                  # Else it sends no HTLC above a tenth of its balance of an hour ago.
                  channel.channel-update.balance-thresholds = []
                  router.broadcast-interval = 2 seconds
                }
                """.formatted(address.getPort(), http.getPort(), password, bitcoind));
    }

    @Override
    void start() throws IOException {
        launch(List.of(binary("eclair"), "-java-home", System.getProperty("java.home"), "-J-Xmx512m",
                "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-Declair.datadir=" + folder));
        URI url = URI.create("http://" + NodeFile.text(http));
        try (EclairPeer withoutId = new EclairPeer(null, address, url, password)) {
            awaitStart("to start", () -> {
                api = new EclairPeer(PublicKey.fromHex(withoutId.call("getinfo").path("nodeId").asText()), address, url,
                        password);
                return true;
            });
        }
    }

    @Override
    EclairPeer api() {
        return api;
    }

    @Override
    boolean hasSeen(int height) {
        return api.height() >= height;
    }

    @Override
    String open(PublicKey node, CommitmentType type) {
        return api.open(node, address, CAPACITY_SAT, PUSH_SAT * 1000);
    }

    /** Its API chooses the channel, so it must have only that one with the node. */
    @Override
    String payOver(PublicKey node, String funding, String invoice) {
        return api.pay(invoice);
    }

    @Override
    String heldInvoice(PublicKey payer, long amountMsat) {
        throw new UnsupportedOperationException("Eclair holds an HTLC only with a plugin");
    }

    @Override
    long committedHtlcs(PublicKey node, String funding) {
        return api.channel(node, funding).orElseThrow().htlcs();
    }
}
