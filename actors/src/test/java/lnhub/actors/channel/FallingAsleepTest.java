package lnhub.actors.channel;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.crypto.Signature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An idle channel tells the watcher to leave it out, and asks for blocks again as soon as one could mean something. */
class FallingAsleepTest extends ChannelEntityFixture {
    private static final Signature SIGNATURE = Signature.wrap(new byte[Signature.SIZE]);
    private ActorRef<ChannelCommand> channel;

    @BeforeEach
    void fallAsleep() {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(1));
        events.add(new Event.AnnouncementSigned(SIGNATURE, SIGNATURE));
        channel = besideASilentChain(events);
        channel.tell(new ChannelCommand.Registered());
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
        await(new ChainWatcher.Sleeps(REF));
    }

    private void await(ChainWatcher.Message wanted) {
        chain.fishForMessage(Duration.ofMinutes(1), message ->
                message.equals(wanted) ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    @Test
    void itsPeerWakesIt() {
        connect(channel, kit.createTestProbe());
        await(new ChainWatcher.Blocks(REF));
    }

    @Test
    void aCloseWakesIt() {
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the operator says so")));
        await(new ChainWatcher.Blocks(REF));
    }

    /** It has the transaction, and publishes it again with each block. */
    @Test
    void itIsAwakeWhileItsFundingIsUndone() {
        channel.tell(new ChannelCommand.Tell(new Command.FundingUnconfirmed()));
        await(new ChainWatcher.Blocks(REF));
        channel.tell(new ChannelCommand.Tell(new Command.FundingDeep(TestStates.id(1))));
        await(new ChainWatcher.Sleeps(REF));
    }
}
