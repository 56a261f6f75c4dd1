package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.actors.rpc.TestStates;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The peer parts, or the process stops, while the wallet is asked for a funding: nothing of it wakes up elsewhere. */
class OpeningThatLeftTest {
    private static final RelayPolicy DEFAULTS = new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE);
    private static final ChannelRef REF = TestStates.ref(1);

    private final NodeChannels host = new NodeChannels(DEFAULTS);
    private final NodeChannels other = new NodeChannels(DEFAULTS);

    @ParameterizedTest(name = "recorded: {0}")
    @ValueSource(booleans = {true, false})
    void othersMissItOnlyIfItWasRecorded(boolean recorded) {
        host.share(true);
        host.funding(REF, true);
        if (recorded) {
            host.update(REF, TestStates.normal(1), true, 1);
        }
        tell();
        assertThat(other.withAnchors()).isEqualTo(1);

        host.left(REF);
        tell();

        assertThat(host.missesOne()).isEqualTo(recorded);
        assertThat(other.missesOne()).isEqualTo(recorded);
        assertThat(other.withAnchors()).isEqualTo(host.withAnchors());
    }

    private void tell() {
        host.takeChanged().forEach((ref, ended) -> host.hosted(ref).ifPresentOrElse(
                channel -> other.remote().here("host", channel), () -> gone(ref, ended)));
    }

    private void gone(ChannelRef ref, boolean ended) {
        if (ended) {
            other.remote().ended(ref);
        } else {
            other.remote().left("host", ref);
        }
    }

    @Test
    void theWalletIsAskedForAnOpeningOnlyOnceOthersCanHaveHeardOfIt() {
        assertThat(host.funding(REF, true)).as("alone").isCompleted();
        host.share(true);
        long began = System.nanoTime();
        host.funding(TestStates.ref(2), true).toCompletableFuture().join();
        assertThat(System.nanoTime() - began).isGreaterThan(400_000_000L);
    }
}
