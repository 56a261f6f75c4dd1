package lnhub.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings in the files for deployment. */
class DeployedSettingsTest {
    private static final Path DEPLOY = Path.of("../ops/deploy");
    private static final Map<String, String> POD =
            Map.of("metadata.name", "hub-0", "metadata.namespace", "ln", "status.podIP", "127.0.0.1");
    private static final Pattern VARIABLE =
            Pattern.compile("name: (\\w+)\\s+valueFrom:\\s+fieldRef: \\{fieldPath: (.+)}");

    @ParameterizedTest
    @ValueSource(strings = {"hub-0.hub", "hub-0.hub.ln.svc", "hub-0.hub.ln.svc.cluster.local", "hub-api",
        "hub-api.ln.svc"})
    void aPodsCertificateHasTheNamesOfItsServices(String name) throws IOException {
        String manifest = Files.readString(DEPLOY.resolve("kubernetes.yml"));
        Config environment = ConfigFactory.parseMap(VARIABLE.matcher(manifest).results()
                .collect(Collectors.toMap(found -> found.group(1), found -> POD.get(found.group(2)))));
        // Without the cluster's certificates, which are in a secret.
        Config settings = ConfigFactory.parseString("hub.cluster.tls { certificate = \"\", key = \"\","
                        + " authority = \"\" }")
                .withFallback(ConfigFactory.parseString(manifest.split("node.conf: \\|")[1].split("\n---")[0]))
                .withFallback(environment).withFallback(ConfigFactory.defaultReference()).resolve();

        assertThat(NodeConfig.of(settings).api().names()).contains(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "server"})
    void haproxyLetsARestStreamBeSilentForWeeks(String side) throws IOException {
        String rest = Files.readString(DEPLOY.resolve("haproxy.cfg")).split("listen rest")[1];

        assertThat(Pattern.compile("timeout " + side + " (\\d+)d").matcher(rest).results()
                .map(found -> Duration.ofDays(Long.parseLong(found.group(1))))).singleElement()
                .satisfies(timeout -> assertThat(timeout).isBetween(Duration.ofDays(14),
                        Duration.ofMillis(Integer.MAX_VALUE)));
    }
}
