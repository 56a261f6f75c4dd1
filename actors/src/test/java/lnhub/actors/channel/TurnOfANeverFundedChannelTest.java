package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.crypto.Signature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Strangers may have begun a thousand, two weeks ago. Each has caught up only when all blocks since were read: if it
 * kept its place meanwhile, three of them would wake up in a second, and the funded ones among them no sooner.
 */
@Timeout(120)
class TurnOfANeverFundedChannelTest extends ChannelEntityFixture {

    @Test
    void isOverWhileBlocksAreSearchedForItsFunding() {
        ActorRef<ChannelCommand> channel = recovered(List.of(new Event.FundingSignedSent(
                ((Live) TestStates.accepted(1)).funded().params(), TestStates.output(1),
                new Event.Opened(0, 1_000_000_000, FEERATE_PER_KW, TestStates.key(30), 400),
                Signature.wrap(new byte[Signature.SIZE]))));
        TestProbe<ChannelCommand.Snapshot> read = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(read.ref()));
        assertThat(read.receiveMessage(Duration.ofMinutes(1)).state().name()).isEqualTo("AwaitingReady");

        assertThat(localEntities.waking().areAllAwake()).as("its place is free").isTrue();
    }
}
