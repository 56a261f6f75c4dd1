package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.Consumer;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.Interceptor.HtlcKey;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A program has paid for an HTLC, gives its preimage and is done, just when the process that hosts the channel is
 * killed. Nobody hears what the next host asks, and after two minutes that sends the HTLC on, or back.
 */
@Tag("ci")
class PreimageOfAProgramThatHasGoneTest extends HubFixture {
    private static final Command PAID = new Command.EndHeld(0, new Settlement.Fulfilled(TestStates.PREIMAGE));

    @Test
    void theNextHostGetsItFromOneThatHasLeft() throws Exception {
        theNextHostGetsIt(Interceptor::leave);
    }

    @Test
    void andFromOneThatHasHungUp() throws Exception {
        theNextHostGetsIt(Interceptor::cancel);
    }

    /** No channel asks from auto_fail_height on, nor one that has lost data. Both can still claim the HTLC. */
    @Tag("proof")
    @Test
    void unaskedAlsoFromOneThatStays() throws Exception {
        givesOneThatIsLost();
        assertThat(told()).isEqualTo(PAID);
    }

    /** It had spoken to the process that is killed, and dials one that has never hosted the channel. */
    @Test
    void alsoWhereNobodyHostedTheChannelWhenItWasGiven() {
        givesOverItsNextStream(TestStates.normal(1));
    }

    /** Of a channel that closes other processes are not told the name. */
    @Test
    void aChannelThatClosesInAnotherProcessGetsItToo() {
        givesOverItsNextStream(
                TestStates.normal(1).apply(new Event.ForceCloseStarted("test", TestStates.spender(1).raw())));
    }

    private void givesOverItsNextStream(ChannelState elsewhere) {
        hub.startLog();
        hub.show(1, elsewhere);
        hub.awaitLogged(1, hub.nanos.get());
        hub.channels.left(TestStates.ref(1));

        Interceptor next = hub.interceptor.connect(new RecordedUpdates<>());
        next.settle(new HtlcKey(TestStates.id(1), 0), TestStates.PREIMAGE);
        next.leave();

        assertThat(told()).isEqualTo(PAID);
    }

    private Interceptor givesOneThatIsLost() throws Exception {
        RecordedUpdates<HeldForward> forwards = new RecordedUpdates<>();
        Interceptor decider = hub.interceptor.connect(forwards);
        HeldForward question = PluginCallsTest.held(0);
        hub.feeds.held().tell(question);
        forwards.expect(question);
        decider.settle(new HtlcKey(TestStates.id(1), 0), TestStates.PREIMAGE);
        assertThat(told()).as("what is lost with the process").isEqualTo(PAID);
        return decider;
    }

    private void theNextHostGetsIt(Consumer<Interceptor> end) throws Exception {
        end.accept(givesOneThatIsLost());
        hub.feeds.held().tell(PluginCallsTest.held(0));

        assertThat(told()).isEqualTo(PAID);
    }

    private Command told() {
        return hub.channel.expectMessageClass(ChannelCommand.Tell.class, Duration.ofSeconds(60)).command();
    }
}
