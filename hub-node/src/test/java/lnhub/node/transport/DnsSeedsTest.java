package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.discovery.PeerBootstrap;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is made of a DNS seed's answers (BOLT 10). No node is dialled here. */
@Timeout(120)
class DnsSeedsTest {
    private static final PublicKey NODE = RecordingPeer.secret(1).publicKey();
    private static final InetSocketAddress THERE = new InetSocketAddress("127.0.0.2", 9736);

    private final SeedServer seed;

    DnsSeedsTest() throws IOException {
        seed = new SeedServer();
    }

    @AfterEach
    void stop() throws IOException {
        seed.close();
    }

    private List<PeerAddress> sample(String... domains) {
        return new DnsSeeds(List.of(domains), Optional.of(InetSocketAddress.createUnresolved("127.0.0.1", seed.port())),
                TorProxy.NONE).sample().toCompletableFuture().join();
    }

    @Test
    void nodesAreFoundByTheirVirtualHostsAndUnusableOnesLeftOut() {
        // The first example of BOLT 10.
        seed.add("ln1qwktpe6jxltmpphyl578eax6fcjc2m807qalr76a5gfmx7k9qqfjwy4mctz", new InetSocketAddress("::1", 6331));
        seed.add(NODE, THERE);
        seed.add("ln1qwktpe6jxltmpphyl578eax6fcjc2m807qalr76a5gfmx7k9qqfjwy4mctq", THERE);
        seed.add("www", THERE);
        seed.add(RecordingPeer.secret(2).publicKey(), InetSocketAddress.createUnresolved("nowhere", 9735));

        assertThat(sample("gone.test", SeedServer.DOMAIN)).containsExactlyInAnyOrder(
                new PeerAddress(NODE, "127.0.0.2", 9736),
                new PeerAddress(PublicKey.fromHex("03acb0e75237d7b086e4fd3c7cf4da4e25856ceff03bf1fb5da213b37ac5001327"),
                        "::1", 6331));
    }

    @Test
    void onlySomeNodesOfALongAnswerAreLookedUp() {
        for (int i = 1; i <= 200; i++) {
            seed.add(RecordingPeer.secret(i).publicKey(), THERE);
        }
        assertThat(sample(SeedServer.DOMAIN)).hasSize(PeerBootstrap.MAX_DIALS);
        assertThat(seed.questions()).hasSize(1 + PeerBootstrap.MAX_DIALS);
    }

    @ParameterizedTest
    @CsvSource({
        "gone.test, true, 0, false, NXDomain",
        "seed.test, false, 0, false, it names no node with an address",
        "seed.test, true, 0, true, the connection ended without an answer",
        "seed.test, true, 20, false, seed.test at 127.0.0.1"})
    void aSeedWithoutAUsableAnswerIsNamed(String domain, boolean hasNode, int cutBytes, boolean hangsUp, String why) {
        if (hasNode) {
            seed.add(NODE, THERE);
        }
        seed.cutBytes = cutBytes;
        seed.hangsUp = hangsUp;
        assertThatThrownBy(() -> sample(domain)).hasMessageContainingAll(domain + " at 127.0.0.1:" + seed.port(), why);
    }

    @Test
    void whenEverythingIsProxiedSoAreTheQuestions() throws IOException {
        seed.add(NODE, THERE);
        try (SocksServer socks = new SocksServer()) {
            socks.route("server-of-seeds.test", seed.port());
            DnsSeeds seeds = new DnsSeeds(List.of(SeedServer.DOMAIN),
                    Optional.of(InetSocketAddress.createUnresolved("server-of-seeds.test", 53)),
                    new TorProxy(Optional.of(socks.address()), false));

            assertThat(seeds.sample().toCompletableFuture().join()).extracting(PeerAddress::nodeId).containsOnly(NODE);
            assertThat(socks.requests()).hasSameSizeAs(seed.questions()).containsOnly("name server-of-seeds.test:53");
        }
        assertThat(ResolvedNames.contain("server-of-seeds") || ResolvedNames.contain(SeedServer.DOMAIN)).isFalse();
    }

    @Test
    void theMachinesNameServersAreThoseOfResolvConf(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("resolv.conf");
        assertThatThrownBy(() -> DnsSeeds.nameServers(file)).hasMessageContaining("set hub.peers.dns-server");
        Files.writeString(file, "#nameserver 127.0.0.9\nsearch test\nnameserver\t127.0.0.53 # stub\nnameserver ::1\n");
        assertThat(DnsSeeds.nameServers(file)).containsExactly(InetSocketAddress.createUnresolved("127.0.0.53", 53),
                InetSocketAddress.createUnresolved("::1", 53));
    }
}
