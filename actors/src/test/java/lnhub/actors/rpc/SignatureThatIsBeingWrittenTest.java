package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.Refused;
import lnhub.actors.messages.ChannelCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The peer has signed, and a slow database has not confirmed that yet. The channel shows its state of before, hears
 * nothing meanwhile, and publishes its funding right afterwards. Who has stopped waiting and finds none opens another.
 */
@Tag("ci")
class SignatureThatIsBeingWrittenTest extends HubFixture {

    @Test
    void theListWaitsForTheWrite() throws Exception {
        hub.show(1, TestStates.awaitingSignature(1));
        CompletableFuture<List<PendingChannel>> listed = hub.channelQueries.pending().toCompletableFuture();
        hub.channel.expectMessageClass(ChannelCommand.Query.class).replyTo()
                .tell(new ChannelCommand.Snapshot(hub.show(1, TestStates.awaitingReady(1)), true));
        assertThat(TestHub.get(listed)).extracting(PendingChannel::channelPoint).containsExactly(TestStates.funding(1));
    }

    @Test
    void itIsRefusedWhereThatTakesTooLong() {
        hub.show(1, TestStates.awaitingSignature(1));
        assertThatThrownBy(() -> TestHub.get(hub.channelQueries.pending())).cause().isInstanceOfSatisfying(
                Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(Refused.Code.UNAVAILABLE));
    }
}
