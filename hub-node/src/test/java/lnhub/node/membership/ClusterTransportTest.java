package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.CoordinatedShutdown;
import akka.actor.Identify;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.pki.pem.DERPrivateKeyLoader;
import akka.pki.pem.PEMDecoder;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import lnhub.node.Await;
import lnhub.node.config.ClusterTls;
import lnhub.node.config.NodeConfig;
import lnhub.node.config.TestAuthority;
import lnhub.protocol.crypto.Hashes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who is let into the cluster of a node's processes, each of which is an actor system here. */
@Tag("proof")
@Timeout(300)
class ClusterTransportTest {
    private static final String NODE = "hub";
    private static final String HANDSHAKE = "akka.remote.artery.advanced.handshake-timeout = ";
    private static final long LIMIT_SECONDS = 60;
    private static final int SOCKET_MS = 30_000;
    private static final int QUIET_MS = 2_000;

    @TempDir
    private static Path folder;
    private static ClusterTls one;
    private static ClusterTls two;
    private static ClusterTls otherName;
    private static ClusterTls otherAuthority;
    private final List<ActorSystem> systems = new ArrayList<>();

    @BeforeAll
    static void makeCertificates() throws Exception {
        TestAuthority authority = TestAuthority.create(folder.resolve("node"));
        one = authority.sign("one", NODE);
        two = authority.sign("two", NODE);
        otherName = authority.sign("other-name", "printer");
        otherAuthority = TestAuthority.create(folder.resolve("strange")).sign("stranger", NODE);
    }

    /** As a hub stops: with a limit for each phase. */
    @AfterEach
    void stop() throws Exception {
        for (ActorSystem system : systems) {
            CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason()).toCompletableFuture()
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private ActorSystem process(Optional<ClusterTls> tls) throws Exception {
        return process(tls, NODE, "");
    }

    /** One that nobody lets in ends by itself. @param above settings that overrule all others */
    private ActorSystem process(Optional<ClusterTls> tls, String seed, String above) throws Exception {
        NodeConfig.Members members = new NodeConfig.Members(true,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), tls);
        Config config = ConfigFactory.parseString(above).withFallback(ClusterTransport.akka(members))
                .withFallback(ConfigFactory.parseString("""
                        akka.loglevel = ERROR
                        akka.actor { provider = cluster, allow-java-serialization = off }
                        akka.coordinated-shutdown.exit-jvm = off
                        akka.cluster {
                          jmx.enabled = off
                          retry-unsuccessful-join-after = 500 ms
                          shutdown-after-unsuccessful-join-seed-nodes = 10 s
                        }
                        """)).withFallback(ConfigFactory.load());
        ActorSystem system = ActorSystem.create("hub", ActorSystemSetup.create(BootstrapSetup.create(config),
                ClusterTransport.tls(members, _ -> Hashes.sha256(seed.getBytes(StandardCharsets.UTF_8)))));
        systems.add(system);
        return system;
    }

    private ActorSystem founder() throws Exception {
        ActorSystem founder = process(Optional.of(one));
        Cluster.get(founder).join(address(founder));
        return founder;
    }

    private ActorSystem joining(ActorSystem founder, Optional<ClusterTls> tls) throws Exception {
        ActorSystem system = process(tls);
        Cluster.get(system).joinSeedNodes(List.of(address(founder)));
        return system;
    }

    private static Address address(ActorSystem system) {
        return Cluster.get(system).selfAddress();
    }

    private static List<Address> members(ActorSystem system) {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .map(Member::address).toList();
    }

    @Tag("proof")
    @Test
    void onlyWhoShowsACertificateOfTheAuthorityWithTheNodesNameIsLetIn() throws Exception {
        ActorSystem founder = founder();
        // Only strangers give up: on a busy machine the first handshakes take their time.
        ActorSystem second = process(Optional.of(two), NODE,
                "akka.cluster.shutdown-after-unsuccessful-join-seed-nodes = off");
        Cluster.get(second).joinSeedNodes(List.of(address(founder)));
        Await.until("one cluster of two", () -> members(founder).size() == 2 && members(second).size() == 2);

        List<ActorSystem> strangers = List.of(joining(founder, Optional.of(otherAuthority)),
                joining(founder, Optional.of(otherName)), joining(founder, Optional.empty()));
        for (ActorSystem stranger : strangers) {
            Await.until("a stranger gives up", () -> CoordinatedShutdown.get(stranger).getShutdownReason()
                    .equals(Optional.of(CoordinatedShutdown.clusterJoinUnsuccessfulReason())));
            assertThat(members(stranger)).isEmpty();
        }
        assertThat(members(founder)).containsExactlyInAnyOrder(address(founder), address(second));
        assertThat(members(second)).containsExactlyInAnyOrder(address(founder), address(second));
    }

    /** The strangers above refuse the founder themselves; of these, which do not, it is for the founder to be rid. */
    @Test
    void whoIsNotOfTheNodeIsHungUpOn() throws Exception {
        ActorSystem founder = founder();
        for (Optional<ClusterTls> shown : List.of(Optional.<ClusterTls>empty(), Optional.of(otherAuthority),
                Optional.of(otherName))) {
            assertThat(isHungUpOn(founder, shown, SOCKET_MS)).as("%s", shown).isTrue();
        }
        assertThat(isHungUpOn(founder, Optional.of(two), QUIET_MS)).isFalse();
    }

    @Test
    void withoutCertificatesOnlyWhoHasTheSeedIsAnswered() throws Exception {
        ActorSystem founder = process(Optional.empty());

        assertThat(Await.get(isAnswered(process(Optional.empty()), founder, SOCKET_MS))).isTrue();
        for (var stranger : List.of(isAnswered(process(Optional.empty(), "another seed", ""), founder, QUIET_MS),
                isAnswered(process(Optional.empty(), NODE, "akka.remote.artery.transport = tcp"), founder, QUIET_MS))) {
            assertThat(Await.get(stranger)).isFalse();
        }
        assertThat(isHungUpOn(founder, Optional.empty(), SOCKET_MS)).isTrue();
        assertThat(isHungUpOn(founder, Optional.of(one), SOCKET_MS)).isTrue();
    }

    private static CompletableFuture<Boolean> isAnswered(ActorSystem asking, ActorSystem asked, int limitMs) {
        return asking.actorSelection(address(asked) + "/user").resolveOne(Duration.ofMillis(limitMs))
                .handle((actor, _) -> actor != null).toCompletableFuture();
    }

    @Test
    void whoNeverBeginsTheHandshakeIsHungUpOn() throws Exception {
        try (Socket silent = silentAt(process(Optional.of(one), NODE, HANDSHAKE + "1 s"))) {
            assertThat(isHungUpOn(silent, SOCKET_MS)).isTrue();
        }
    }

    /** A newcomer's machine has taken the hello and died. All answers to its successors would wait behind that. */
    @Test
    void whoIsDialledAndNeverAnswersTheHelloIsHungUpOn() throws Exception {
        try (Socket dialled = dialledBy(process(Optional.empty(), NODE, HANDSHAKE + "8 s"))) {
            assertThat(isHungUpOn(dialled, SOCKET_MS)).isTrue();
        }
    }

    /** Akka's end waits for such a connection once in some fifteen times; here an actor holds it up instead. */
    @Test
    void whoWasDialledIsHungUpOnThoughAkkasEndDoesNot() throws Exception {
        ActorSystem member = process(Optional.empty(), NODE, HANDSHAKE + "1 h");
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (Socket dialled = dialledBy(member)) {
            Adapter.spawnAnonymous(member, Behaviors.setup(_ -> released.thenApply(_ -> Behaviors.empty()).join()));

            CoordinatedShutdown.get(member).runAll(CoordinatedShutdown.unknownReason());

            assertThat(isHungUpOn(dialled, SOCKET_MS)).isTrue();
        } finally {
            released.complete(null);
        }
    }

    /** @return a connection of his, whose hello has been read */
    private static Socket dialledBy(ActorSystem member) throws Exception {
        try (ServerSocket dead = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            dead.setSoTimeout(SOCKET_MS);
            member.actorSelection(new Address("akka", "hub", dead.getInetAddress().getHostAddress(),
                    dead.getLocalPort()) + "/user").tell(new Identify(1), null);
            Socket dialled = dead.accept();
            dialled.setSoTimeout(SOCKET_MS);
            InputStream hello = dialled.getInputStream();
            hello.skipNBytes(ByteBuffer.wrap(hello.readNBytes(5)).getShort(3));
            return dialled;
        }
    }

    /** The JDK waits for the rest of it, for which Akka has no room: that took a thread for ever, of two. */
    @Test
    void whoSendsARecordLongerThanTlsAllowsIsHungUpOn() throws Exception {
        byte[] header = {22, 3, 3, 0x75, 0x30}; // a handshake record of 30,000 bytes
        try (Socket stranger = silentAt(process(Optional.empty()))) {
            stranger.getOutputStream().write(ByteBuffer.allocate(20_000).put(header).array());

            assertThat(isHungUpOn(stranger, SOCKET_MS)).isTrue();
        }
    }

    /** Each has 90 KB of buffers on the heap. */
    @Test
    void theOldestSilentConnectionGivesWayButNoneOfTheNode() throws Exception {
        ActorSystem founder = process(Optional.of(one), NODE, HANDSHAKE + "1 hour");
        List<Socket> silent = new ArrayList<>();
        try (SSLSocket ours = connect(founder, Optional.of(two)); Socket oldest = silentAt(founder);
                Socket copier = silentAt(founder)) {
            ours.getOutputStream().write("AKKA".getBytes(StandardCharsets.US_ASCII));
            // The port shows its certificate to whoever says hello.
            HalfHandshake.upToTheSignature(showing(Optional.of(new ClusterTls(one.certificate(), otherAuthority.key(),
                    one.authority()))).createSSLEngine(), copier);
            assertThat(Await.get(isAnswered(process(Optional.of(two)), founder, SOCKET_MS))).isTrue();
            while (silent.size() < ClusterHandshakes.MOST) {
                silent.add(silentAt(founder));
            }

            assertThat(isHungUpOn(oldest, SOCKET_MS)).isTrue();
            assertThat(isHungUpOn(copier, SOCKET_MS)).isTrue();
            assertThat(Await.get(isAnswered(process(Optional.of(two)), founder, SOCKET_MS))).isTrue();
            assertThat(isHungUpOn(ours, QUIET_MS)).isFalse();
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    private static Socket silentAt(ActorSystem system) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), address(system).getPort().orElseThrow());
    }

    /** Akka's listening side says nothing before it is spoken to. */
    private static boolean isHungUpOn(ActorSystem system, Optional<ClusterTls> shown, int limitMs) throws Exception {
        try (SSLSocket socket = connect(system, shown)) {
            socket.setSoTimeout(SOCKET_MS);
            socket.startHandshake();
            assertThat(socket.getSession().getProtocol()).isEqualTo("TLSv1.3");
            return isHungUpOn(socket, limitMs);
        } catch (SSLException | SocketException refused) {
            return true;
        }
    }

    private static boolean isHungUpOn(Socket socket, int limitMs) throws IOException {
        try {
            socket.setSoTimeout(limitMs);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException quiet) {
            return false;
        } catch (SSLException | SocketException refused) {
            return true;
        }
    }

    /** Trusts whomever it meets: only that one can refuse. */
    private static SSLContext showing(Optional<ClusterTls> shown) throws Exception {
        KeyStore own = KeyStore.getInstance(KeyStore.getDefaultType());
        own.load(null, null);
        if (shown.isPresent()) {
            own.setKeyEntry("own", DERPrivateKeyLoader.load(PEMDecoder.decode(Files.readString(shown.get().key()))),
                    new char[0], new Certificate[] {certificate(shown.get().certificate())});
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(own, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        // A certificate is shown even when the other side asks for one of an authority that has not signed it.
        X509KeyManager manager = (X509KeyManager) keys.getKeyManagers()[0];
        context.init(new KeyManager[] {shown.isPresent() ? new ShowsAnyway(manager) : manager},
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        return context;
    }

    private static SSLSocket connect(ActorSystem system, Optional<ClusterTls> shown) throws Exception {
        SSLSocket socket = (SSLSocket) showing(shown).getSocketFactory().createSocket();
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(),
                address(system).getPort().orElseThrow()), SOCKET_MS);
        return socket;
    }

    private static Certificate certificate(Path file) throws Exception {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static final class ShowsAnyway extends X509ExtendedKeyManager {
        private final X509KeyManager keys;

        ShowsAnyway(X509KeyManager keys) {
            this.keys = keys;
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return "own";
        }

        @Override
        public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
            return "own";
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[] {"own"};
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return keys.getCertificateChain(alias);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return keys.getPrivateKey(alias);
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return null;
        }
    }
}
