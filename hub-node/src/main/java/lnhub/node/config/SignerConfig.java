package lnhub.node.config;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.node.signer.wire.TlsFiles;

/**
 * How a hub reaches its validating signer: the section hub.signer. No name is looked up and no file is opened while it
 * is read.
 *
 * @param addresses of the signer and its standby
 */
public record SignerConfig(List<InetSocketAddress> addresses, TlsFiles tls) {
    private static final String ADDRESS = "address";

    /** @return empty for a hub that has the seed itself */
    static Optional<SignerConfig> read(Settings hub, Path dataFolder) {
        Settings signer = hub.section("signer");
        List<InetSocketAddress> addresses = signer.oneOrMoreTexts(ADDRESS).stream()
                .map(text -> address(signer, text)).toList();
        if (addresses.isEmpty()) {
            return Optional.empty();
        }
        if (hub.section("chain").text("wallet").equals("bitcoind")) {
            throw hub.section("chain").wrong("wallet", "seed when hub.signer.address is given: whoever has the hub"
                    + " could spend from bitcoind's wallet");
        }
        Settings tls = signer.section("tls");
        return Optional.of(new SignerConfig(addresses, new TlsFiles(
                NodeConfig.file(tls, "authority").orElse(dataFolder.resolve("signer-ca.crt")),
                NodeConfig.file(tls, "certificate").orElse(dataFolder.resolve("signer-client.crt")),
                NodeConfig.file(tls, "key").orElse(dataFolder.resolve("signer-client.key")))));
    }

    private static InetSocketAddress address(Settings signer, String text) {
        try {
            return PeerConfig.server(text.strip(), 0);
        } catch (IllegalArgumentException wrong) {
            throw signer.wrong(ADDRESS, "empty, \"host:port\", or a list of those");
        }
    }
}
