package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A hub between alice and bob is drained, by command and by its setting. */
@Tag("ci")
@Timeout(300)
class RejectHtlcIT {
    private static final long AMOUNT_MSAT = 10_000;

    private static boolean rejects(HubNode hub) {
        return new Cli(hub).ask("rejecthtlc").required("reject_htlc").asBoolean();
    }

    @Test
    void forwardsFailWhileOwnPaymentsGoOn(@TempDir Path folder) throws IOException {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            nodes.openChannels(network);
            HubNode hub = nodes.hub();
            var hints = TestPayments.hints(nodes.bob(), hub.nodeId());
            TestPayments.requirePaid(nodes.alice(), nodes.bob(), AMOUNT_MSAT, hints);
            assertThat(rejects(hub)).isFalse();

            new Cli(hub).ask("rejecthtlc on");
            String invoice = TestPayments.invoice(nodes.bob(), AMOUNT_MSAT, 3_600, hints).invoice().paymentRequest();
            Cli.Result forwarded = new Cli(nodes.alice()).run("payinvoice " + invoice);
            assertThat(forwarded.status()).isEqualTo(1);
            assertThat(forwarded.out()).contains("TEMPORARY_CHANNEL_FAILURE");
            TestPayments.requirePaid(nodes.alice(), hub, AMOUNT_MSAT, List.of());
            TestPayments.requirePaid(hub, nodes.bob(), AMOUNT_MSAT, List.of());

            network.stop(hub);
            hub = network.start("hub");
            assertThat(rejects(hub)).isTrue();
            new Cli(hub).ask("rejecthtlc off");
            assertThat(rejects(hub)).isFalse();

            network.stop(hub);
            hub = network.start(network.configure("hub", "relay.reject-htlc = true"));
            assertThat(new Cli(hub).run("rejecthtlc off").err()).contains("hub.relay.reject-htlc is set");
            assertThat(rejects(hub)).isTrue();
        }
    }
}
