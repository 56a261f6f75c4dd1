package lnhub.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

/** What a hub risks in channels without anchors is the operator's choice. */
class OldChannelsTest {
    private static boolean areTrusted(String setting) {
        return Networks.MAINNET.settings(NodeConfig.of(ConfigFactory.parseString(
                "hub.chain { user = u, password = p }\n" + setting).withFallback(ConfigFactory.defaultReference())
                .resolve())).channels().trustsWithoutAnchors();
    }

    @Test
    void theirPeersAreTrustedOnlyWhenThatIsAskedFor() {
        assertThat(areTrusted("")).isFalse();
        assertThat(areTrusted("hub.channel.trust-without-anchors = true")).isTrue();
    }
}
