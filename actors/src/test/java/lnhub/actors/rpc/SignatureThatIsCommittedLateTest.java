package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Refused;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.ChannelState;
import org.junit.jupiter.api.Test;

/**
 * As {@link SignatureThatIsBeingWrittenTest}, while that commit waits for a standby. The channel has given the write
 * up, and was read again without it. It publishes its funding when the standby is back.
 */
class SignatureThatIsCommittedLateTest extends HubFixture {

    @Test
    void theListIsRefusedUntilTheChannelHasWrittenAgain() {
        hub.show(1, TestStates.awaitingSignature(1));
        hub.channels.left(TestStates.ref(1));
        ChannelState readAgain = hub.show(1, TestStates.awaitingSignature(1), false);

        CompletionStage<?> listed = hub.channelQueries.pending();
        hub.channel.expectMessageClass(ChannelCommand.Query.class).replyTo()
                .tell(new ChannelCommand.Snapshot(readAgain, false));

        assertThatThrownBy(() -> TestHub.get(listed)).cause().isInstanceOfSatisfying(Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(Refused.Code.UNAVAILABLE));
    }
}
