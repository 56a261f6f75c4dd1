package lnhub.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.node.NodeFile;
import lnhub.node.config.NodeConfig.JournalKind;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.sweep.SweepPromise;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class NodeConfigTest {
    private static final String CHAIN = "hub.chain { user = u, password = hunter2 }\n";

    @TempDir
    private Path folder;

    private static NodeConfig of(String hocon) {
        return NodeConfig.of(ConfigFactory.parseString(hocon).withFallback(ConfigFactory.defaultReference()).resolve());
    }

    @Test
    void defaultsNeedOnlyTheChainsPassword() {
        NodeConfig config = of(CHAIN);
        assertThat(config.network()).isEqualTo("regtest");
        assertThat(config.chain().rpcUrl()).isEqualTo(URI.create("http://127.0.0.1:18443"));
        assertThat(config.api().rpc()).isEqualTo(new InetSocketAddress("127.0.0.1", 10_009));
        assertThat(config.rgbColor()).isEqualTo(0x3399ff);
        assertThat(config.relay()).isEqualTo(new NodeConfig.Relay(1_000, 100, 80, 1, false, false));
        assertThat(config.channel().maxAcceptedHtlcs()).isEqualTo(240);
        assertThat(config.journal().kind()).isEqualTo(JournalKind.H2);
    }

    /** A day's outage must not let a breach stand, nor a reorganisation of three blocks undo a funding or a splice. */
    @ParameterizedTest
    @EnumSource(Networks.class)
    void newChannelsHaveADelayOfFiveDaysAndADepthOfSix(Networks network) {
        ChannelPolicy policy = network.settings(of(CHAIN)).channels();
        assertThat(policy.toSelfDelay()).isEqualTo(720).isLessThanOrEqualTo(policy.maxToSelfDelay());
        assertThat(policy.minimumDepth()).isEqualTo(6);
    }

    @Test
    void aSignerHasOneAddressOrSeveralAndItsFilesInTheDataFolder() {
        assertThat(of(CHAIN).signer()).isEmpty();
        assertThat(of(CHAIN + "hub.signer.address = []").signer()).isEmpty();
        assertThat(of(CHAIN + "hub { data-folder = /d, signer { address = \"[::1]:7\", tls.key = /k } }").signer())
                .contains(new SignerConfig(List.of(InetSocketAddress.createUnresolved("::1", 7)),
                        new TlsFiles(Path.of("/d/signer-ca.crt"), Path.of("/d/signer-client.crt"), Path.of("/k"))));
        assertThat(of(CHAIN + "hub.signer.address = [\"a.test:1\", \"b.test:2\"]").signer().orElseThrow().addresses())
                .map(InetSocketAddress::getPort).containsExactly(1, 2);
    }

    @Test
    void passwordsAreNotInTheText() {
        NodeConfig config = of(CHAIN + "hub.journal { kind = postgres, url = \"jdbc:postgresql://localhost/hub\","
                + " user = hub, password = sesame }");
        assertThat(config.toString()).doesNotContain("hunter2").doesNotContain("sesame");
        assertThat(config.journal().password()).isEqualTo("sesame");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "hub.network = bitcoin | hub.network must be one of mainnet, regtest, signet, testnet, testnet4, got bitcoin",
        "hub.alias = \"\" | hub.alias must be 1 to 32 bytes",
        "hub.alias = \"a\\u0000b\" | hub.alias must be 1 to 32 bytes of UTF-8 without control",
        "hub.alias = 123456789012345678901234567890123 | hub.alias must be 1 to 32 bytes",
        "hub.signer.address = signer.test | hub.signer.address must be empty, \"host:port\", or a list of those",
        "hub.signer.address = [\"a.test:1\", \"\"] | hub.signer.address must be empty, \"host:port\", or a list",
        "hub { signer.address = \"a.test:1\", chain.wallet = bitcoind } | hub.chain.wallet must be seed when hub.sig",
        "hub.color = blue | hub.color must be #rrggbb",
        "hub.listen.port = 65536 | hub.listen.port must be a whole number from 0 to 65535, got 65536",
        "hub.listen.port = none | hub.listen.port must be a whole number",
        "hub.rpc.names = [\"a b\"] | hub.rpc.names must be a list of host names and addresses",
        "hub.journal.older-database = ignore | hub.journal.older-database must be one of recover, refuse, trust",
        "hub.chain.recovery-window = 20 | hub.chain.recovery-window must be a whole number from 2500 to 1000000",
        "hub.relay.fee-base-msat = -1 | hub.relay.fee-base-msat must be a whole number from 0 to 4294967295, got -1",
        "hub.relay.cltv-expiry-delta = 33 | hub.relay.cltv-expiry-delta must be a whole number from 34",
        "hub.fees.mode = on | hub.fees.mode must be one of auto, off, suggest, got on",
        "hub.fees.floor-millionths = 6000 | hub.fees.ceiling-millionths must be at least hub.fees.floor-millionths",
        "hub.fees.ceiling-millionths = 0.002 | hub.fees.ceiling-millionths must be a whole number, got 0.002",
        "hub.fees.rebalance-budget-sat = -1 | hub.fees.rebalance-budget-sat must be a whole number from 0",
        "hub { network = signet, fees.clock-file = a } | hub.fees.clock-file must be empty except on regtest",
        "hub.relay.fee-base = 5 | hub.relay.fee-base is not a setting",
        "hub.channel.max-accepted-htlcs = 484 | hub.channel.max-accepted-htlcs must be a whole number from 1 to 483",
        "hub.channel.max-capacity-sat = 5 | hub.channel.max-capacity-sat must be a whole number from 20000",
        "hub.chain.rpc-url = \"ftp://x\" | hub.chain.rpc-url must be empty or like http://127.0.0.1:18443",
        "hub.chain.cookie-file = /x | hub.chain.user must be empty when hub.chain.cookie-file is given",
        "hub.chain.user = \"\" | hub.chain.user must be given",
        "hub.chain.zmq-block = \"http://x:1\" | hub.chain.zmq-block must be empty or like tcp://127.0.0.1:28332",
        "hub.chain.zmq-tx = \"tcp://x\" | hub.chain.zmq-tx must be empty or like tcp://127.0.0.1:28332",
        "hub.chain.feerate-floor-per-kw = 252 | hub.chain.feerate-floor-per-kw must be a whole number from 253",
        "hub.chain.feerate-ceiling-per-kw = 252 | feerate-ceiling-per-kw must be a whole number from 253",
        "hub.chain.wallet = lnd | hub.chain.wallet must be one of bitcoind, seed, got lnd",
        "hub.chain.wallet-name = \"../x\" | hub.chain.wallet-name must be 1 to 64 letters",
        "hub.chain.longest-outage-minutes = 9 | longest-outage-minutes must be a whole number from 10",
        "hub.chain.fee-reserve-per-channel-sat = -1 | fee-reserve-per-channel-sat must be a whole number from 0",
        "hub.journal.kind = mysql | hub.journal.kind must be one of h2, postgres, got mysql",
        "hub.journal.kind = postgres | hub.journal.url must be like jdbc:postgresql://",
        "hub.journal.url = \"jdbc:postgresql://x/y\" | hub.journal.url must be empty for the journal of kind h2",
        "hub.network = mainnet | hub.journal.kind must be postgres on mainnet",
        "hub.cluster.tls.key = /x | hub.cluster.tls.certificate must be given when hub.cluster.tls.key is",
        "hub.cluster.tls.authority = /x | hub.cluster.tls.certificate must be given when",
        "hub.cluster.tls.certificate = /x | hub.cluster.tls.key must be given when hub.cluster.tls.certificate is",
        "hub.cluster.tls.keys = /x | hub.cluster.tls.keys is not a setting",
        "hub.cluster.enabled = true | hub.journal.kind must be postgres when hub.cluster.enabled is true",
        "hub { cluster { enabled = true, host = 192.0.2.1 }, journal.kind = postgres } | hub.cluster.host must be a",
        "hub { cluster { enabled = true, host = 0.0.0.0 }, journal.kind = postgres } | hub.cluster.host must be a",
        "hub.tor.socks = 9050 | hub.tor.socks must be empty or like 127.0.0.1:9050, got 9050",
        "hub.tor.socks = \"socks5://127.0.0.1:9050\" | hub.tor.socks must be empty or like 127.0.0.1:9050",
        "hub.tor.socks = \"127.0.0.1:65536\" | hub.tor.socks must be empty or like 127.0.0.1:9050",
        "hub.tor.socks = \"a.onion:9050\" | hub.tor.socks must be empty or like 127.0.0.1:9050",
        "hub.announce-addresses = [\"short.ONION:9735\"] | hub.announce-addresses must be a list of addresses, but",
        "hub.announce-addresses = [\"192.0.2.1\"] | is not like 192.0.2.1:9735",
        "hub.relay = 5 | hub.relay"})
    void aWrongSettingIsRefusedByNameWithWhatIsAllowed(String setting, String message) {
        assertThatThrownBy(() -> of(CHAIN + setting)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message).hasMessageNotContaining("hunter2");
    }

    @Test
    void realMoneyOnH2NeedsAWord() {
        assertThat(of(CHAIN + "hub { network = mainnet, journal.h2-with-real-money = true }").journal().kind())
                .isEqualTo(JournalKind.H2);
    }

    /** Whoever comes through a proxy seems to be on this machine. */
    @Test
    void nobodyComesWithoutTlsWhereOthersReachTheApi() {
        assertThat(of(CHAIN).api().plaintextHere()).isFalse();
        String here = CHAIN + "hub.rpc.plaintext-here = true\n";
        assertThat(of(here).api().plaintextHere()).isTrue();
        assertThat(of(here + "hub.rpc.host = 0.0.0.0").api().plaintextHere()).isFalse();
        assertThat(of(here + "hub.rest.host = 0.0.0.0").api().plaintextHere()).isFalse();
        assertThat(of(here + "hub.rpc.names = [hub.example]").api().plaintextHere()).isFalse();
    }

    @Test
    void theClustersHostCountsOnlyInACluster() {
        assertThat(of(CHAIN + "hub.cluster.host = 192.0.2.1").cluster().tls()).isEmpty();
    }

    @Test
    void aCookieTakesThePlaceOfUserAndPassword() {
        assertThat(of("hub.chain.cookie-file = \"/tmp/.cookie\"").chain().cookieFile())
                .isEqualTo(Optional.of(Path.of("/tmp/.cookie")));
    }

    @Test
    void newsMayComeOverZmq() {
        NodeConfig.Chain chain = of(CHAIN + "hub.chain { zmq-block = \"tcp://127.0.0.1:28332\", wallet = bitcoind }")
                .chain();
        assertThat(chain.zmqBlock()).contains(URI.create("tcp://127.0.0.1:28332"));
        assertThat(chain.zmqTx()).isEmpty();
        assertThat(chain.wallet()).isEqualTo(NodeConfig.WalletKind.BITCOIND);
    }

    @Test
    void theErrorSaysWhereTheSettingWas() throws IOException {
        Path file = Files.writeString(folder.resolve("node.conf"), "hub.chain.user = u\nhub.listen.port = -1\n");
        assertThatThrownBy(() -> NodeConfig.of(NodeConfig.read(file))).hasMessageContaining("node.conf: 2");
        assertThatThrownBy(() -> NodeConfig.read(folder.resolve("absent.conf")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("absent.conf");
    }

    @Test
    void theNodeFileIsReadAsItWasWritten() throws IOException {
        assertThat(NodeFile.read(folder)).isEmpty();
        NodeFile file = new NodeFile(PublicKey.fromHex("02" + "11".repeat(32)), new InetSocketAddress("127.0.0.1", 1),
                new InetSocketAddress("::1", 2), new InetSocketAddress("127.0.0.1", 3), 77, folder);
        file.write();
        assertThat(NodeFile.read(folder)).contains(file);
        NodeFile.delete(folder);
        assertThat(NodeFile.read(folder)).isEmpty();
        Files.writeString(folder.resolve("node.json"), "{\"nodeId\":");
        assertThatThrownBy(() -> NodeFile.read(folder)).isInstanceOf(IOException.class).hasMessageContaining("damaged");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # settings of the reserve                                    | channels | slots | sat
            ''                                                           | 0        | 240   | 0
            ''                                                           | 1        | 240   | 2160000
            ''                                                           | 4        | 240   | 8640000
            ''                                                           | 10000    | 240   | 8640000
            ''                                                           | 4        | 50    | 4555000
            ''                                                           | 200      | 50    | 5000000
            least-sat = 300000                                           | 1        | 240   | 300000
            least-sat = 300000                                           | 20       | 240   | 1000000
            least-sat = 5000000                                          | 1        | 240   | 5000000
            most-sat = 1000000                                           | 4        | 240   | 1000000
            least-sat = 700; per-channel-sat = 500; most-sat = 1200      | 1        | 240   | 700
            least-sat = 700; per-channel-sat = 500; most-sat = 1200      | 2        | 240   | 1000
            least-sat = 700; per-channel-sat = 500; most-sat = 1200      | 1000000  | 240   | 1200
            """)
    void theFeeReserveGrowsWithTheChannelsUpToABound(String settings, int channels, int slots, long sat) {
        String lines = settings.replaceAll("([a-z-]+ = \\d+);?", "hub.chain.fee-reserve-$1\n");
        assertThat(of(CHAIN + lines).chain().feeReserve().sat(channels, slots)).isEqualTo(sat);
    }

    /** HubPromisedFeerateLow fires below that feerate. */
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 240", "2, 240", "3, 483", "4, 30", "5, 240", "200, 50", "10000, 483"})
    void theDefaultFeeReserveKeepsTheSweepersPromiseInFull(int channels, int slots) {
        long reserveSat = of(CHAIN).chain().feeReserve().sat(channels, slots);
        assertThat(SweepPromise.feeratePerKw(reserveSat, channels, slots)).isEqualTo(SweepPromise.FEERATE_PER_KW);
    }
}
