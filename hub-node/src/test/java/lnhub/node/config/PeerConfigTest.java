package lnhub.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.Transport.Route;
import lnhub.node.transport.DnsSeeds;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The settings for finding and reaching peers. They are only read here: nothing is started or looked up. */
class PeerConfigTest {
    private static final String KEY = "02" + "11".repeat(32);
    private static final String ONION = "pg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscryd.onion";

    /** @param settings under hub, with single quotes; KEY, ONION and TYPO stand for a node id and two onion names */
    private static NodeConfig of(String settings) {
        String hocon = settings.replace('\'', '"').replace("KEY", KEY).replace("ONION", ONION)
                .replace("TYPO", ONION.replace("pg6", "qg6"));
        return NodeConfig.of(ConfigFactory.parseString(
                "hub { chain { user = u, password = p }, journal.h2-with-real-money = true\n" + hocon + "\n}")
                .withFallback(ConfigFactory.defaultReference()).resolve());
    }

    /** Maven sets HUB_USE_DEFAULT_SEEDS for all tests, and the processes that they start inherit it. */
    @ParameterizedTest
    @EnumSource(Networks.class)
    void noNodeOfATestHasARealSeed(Networks network) {
        assertThat(of("network = " + network.name().toLowerCase(Locale.ROOT)).peers().seeds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "network = regtest | [] |",
        "network = mainnet | [nodes.lightning.wiki, lseed.bitcoinstats.com] |",
        "network = testnet4 | [test4.nodes.lightning.wiki] |",
        "network = signet, peers.dns-seeds = [a.test] | [a.test, signet.nodes.lightning.wiki] |",
        "network = testnet, tor.socks = tor | [test.nodes.lightning.wiki] | soa.nodes.lightning.wiki",
        "network = testnet, tor.socks = tor, peers.dns-server = a.test | [test.nodes.lightning.wiki] | a.test",
        "network = testnet, tor { socks = tor, skip-proxy-for-clearnet-targets = true }"
                + " | [test.nodes.lightning.wiki] |"})
    void theSeedsAndTheirServerFollowFromTheNetworkAndTheProxy(String settings, String domains, String server) {
        PeerConfig peers = of(settings + ", peers.use-default-seeds = true").peers();
        assertThat(peers.seeds().map(DnsSeeds::domains).orElse(List.of())).hasToString(domains);
        assertThat(peers.seeds().flatMap(DnsSeeds::server).map(InetSocketAddress::getHostString).orElse(null))
                .isEqualTo(server);
    }

    @Test
    void permanentPeersAreWrittenAsForConnect() {
        PeerConfig peers = of("tor.socks = '[::1]', peers.permanent = ['KEY@a.test', 'KEY@[::1]:1', 'KEY@ONION:2']")
                .peers();
        PublicKey nodeId = PublicKey.fromHex(KEY);
        assertThat(peers.permanent()).containsExactly(new PeerAddress(nodeId, "a.test", 9735),
                new PeerAddress(nodeId, "::1", 1), new PeerAddress(nodeId, ONION, 2));
        assertThat(peers.tor().socks().orElseThrow().getPort()).isEqualTo(9050);
        assertThat(peers.tor().route("192.0.2.1")).isEqualTo(Route.PROXY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "peers.permanent = ['KEY'] | hub.peers.permanent must be a list of \"pubkey@host:port\", unlike 0211",
        "peers.zero-conf = ['KEY', 'KEY@a.test', '02ab'] | node ids of 66 hex digits, unlike 02ab",
        "peers.permanent = ['02ab@a.test'] | unlike 02ab@a.test",
        "peers.permanent = ['a.test:9735'] | unlike a.test:9735",
        "peers.permanent = ['KEY@a.test:0'] | @a.test:0",
        "peers.permanent = 'KEY@a.test' | hub.peers.permanent must be a list",
        "peers.permanent = ['KEY@ONION'] | .onion while hub.tor.socks is empty",
        "tor.socks = tor, peers.permanent = ['KEY@TYPO'] | which is not a valid onion address",
        "network = signet, peers.dns-seeds = ['a b'] | hub.peers.dns-seeds must be a list of domains",
        "network = signet, peers.dns-seeds = [ONION] | hub.peers.dns-seeds must be a list of domains",
        "peers.dns-server = 53 | hub.peers.dns-server must be empty or like",
        "peers.dns-seeds = [a.test] | hub.peers.dns-seeds must be empty on regtest",
        "peers { dns-seeds = [a.example], dns-server = 127.0.0.1 } | hub.peers.dns-seeds must be empty on regtest",
        "network = signet, tor.socks = tor, peers.dns-seeds = [a.test] | hub.peers.dns-server must be a name server"})
    void aWrongSettingIsRefused(String settings, String message) {
        assertThatThrownBy(() -> of(settings)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aMistypedOnionAddressOfOursIsRefused() {
        assertThat(of("announce-addresses = ['ONION:9735', 'ONION.:9735']").announceAddresses()).hasSize(2);
        assertThatIllegalArgumentException().isThrownBy(() -> of("announce-addresses = ['TYPO:9735']"))
                .withMessageContainingAll("hub.announce-addresses", "checksum does not fit");
    }
}
