package lnhub.node.membership;

import akka.actor.ActorSystem;
import akka.actor.setup.Setup;
import akka.dispatch.ExecutionContexts;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import akka.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import lnhub.node.config.ClusterTls;
import lnhub.node.config.NodeConfig;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What Akka is told about where this process listens for the node's others, and how they prove that they are. */
public final class ClusterTransport {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTransport.class);
    /** Both ends show a certificate. The provider knows one version of TLS, and needs its suites by name. */
    private static final Config MUTUAL_TLS = ConfigFactory.parseString("""
            akka.remote.artery.ssl.rotating-keys-engine {
              protocol = TLSv1.3
              enabled-algorithms = [TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256]
              random-number-generator = ""
              ssl-context-cache-ttl = 5 minutes
            }
            """);

    /** No other process can join, so Akka need not look for one several times a second. */
    private static final Config ALONE = ConfigFactory.parseString("""
            akka.cluster {
              gossip-interval = 10 s
              unreachable-nodes-reaper-interval = 10 s
              failure-detector.heartbeat-interval = 10 s
              downing-provider-class = ""
              sharding.rebalance-interval = 1 hour
              sharding.distributed-data { gossip-interval = 1 minute, notify-subscribers-interval = 1 minute }
              typed.receptionist { distributed-data.gossip-interval = 1 minute, pruning-interval = 1 hour }
              # A process that stops waits for the next of these.
              leader-actions-interval = 500 ms
            }
            akka.remote.watch-failure-detector { heartbeat-interval = 10 s, unreachable-nodes-reaper-interval = 10 s }
            """);

    private ClusterTransport() {
    }

    /** To be laid above everything else: nobody is to be let in by a setting of Akka that was forgotten. */
    public static Config akka(NodeConfig.Members cluster) {
        // Akka opens a port for a process that is alone too: where nobody from elsewhere reaches it.
        InetSocketAddress reached = cluster.enabled() ? cluster.address()
                : new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Optional<InetSocketAddress> listen = cluster.listen().filter(elsewhere -> cluster.enabled());
        Config address = ConfigFactory.parseMap(Map.of(
                "akka.remote.artery.transport", "tls-tcp",
                "akka.remote.artery.canonical.hostname", reached.getAddress().getHostAddress(),
                "akka.remote.artery.canonical.port", reached.getPort(),
                "akka.remote.artery.bind.hostname", listen.map(it -> it.getAddress().getHostAddress()).orElse(""),
                "akka.remote.artery.bind.port", listen.map(it -> String.valueOf(it.getPort())).orElse("")));
        return cluster.tls().map(ClusterTransport::mutual).orElse(ConfigFactory.empty()).withFallback(address)
                .withFallback(cluster.enabled() ? ConfigFactory.empty() : ALONE);
    }

    /**
     * Who is let in; it goes with the settings above. A secret in those could get into a log.
     *
     * @param secrets one for each purpose, the same in all processes of the node
     */
    public static Setup tls(NodeConfig.Members cluster, Function<String, Bytes32> secrets)
            throws GeneralSecurityException, IOException {
        if (cluster.enabled() && cluster.tls().isPresent()) {
            return bounded(system -> {
                warnInTime(cluster.tls().get(), system);
                return new RotatingKeysSSLEngineProvider(system);
            });
        }
        SSLEngineProvider own = cluster.enabled() ? new SeedTls(secrets.apply("cluster tls")) : new ShutPort();
        return bounded(_ -> own);
    }

    /** Connections that stand outlive their certificate: its end would show only when a process has died. */
    private static void warnInTime(ClusterTls files, ActorSystem system) {
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, Duration.ofHours(1),
                () -> files.warning(Instant.now()).ifPresent(LOG::warn),
                // Not on a thread of the actors: a disk may hang.
                ExecutionContexts.fromExecutor(Thread.ofPlatform().name("certificate").daemon()::start));
    }

    private static Setup bounded(Function<ActorSystem, SSLEngineProvider> tls) {
        return SSLEngineProviderSetup.create(system -> new ClusterHandshakes(tls.apply(system), system));
    }

    private static Config mutual(ClusterTls files) {
        String engine = "akka.remote.artery.ssl.rotating-keys-engine.";
        return ConfigFactory.parseMap(Map.of(
                engine + "cert-file", files.certificate().toString(),
                engine + "key-file", files.key().toString(),
                engine + "ca-cert-file", files.authority().toString())).withFallback(MUTUAL_TLS);
    }
}
