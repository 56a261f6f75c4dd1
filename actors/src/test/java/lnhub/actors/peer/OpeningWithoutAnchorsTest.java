package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.transactions.CoinChoice;
import org.junit.jupiter.api.Test;

/** Without anchors update_fee can turn HTLCs into miners' fees: we open no such channel, whoever is to fund it. */
class OpeningWithoutAnchorsTest extends PeerFixture {

    @Test
    void itIsRefusedHoweverItIsAskedForAndHoldsUpNoOther() {
        opensOnlyWithAnchors(UnaryOperator.identity());
    }

    /** The planted fault: the peer's entity does not see that an order is for a channel without anchors. */
    @Test
    void whoOpensWhateverIsAskedForIsNoticed() {
        assertThatThrownBy(() -> opensOnlyWithAnchors(order -> new PeerCommand.Open(1_000_000, 0, true, true,
                Optional.empty(), order.replyTo()))).isInstanceOf(AssertionError.class)
                .hasMessageContaining("the first channel that is begun");
    }

    /** @param heard what the entity gets for an order without anchors */
    private void opensOnlyWithAnchors(UnaryOperator<PeerCommand.Open> heard) {
        connected();
        TestProbe<Effect.Outcome> operator = kit.createTestProbe();
        PeerCommand.Open without =
                heard.apply(new PeerCommand.Open(1_000_000, 0, true, false, Optional.empty(), operator.ref()));
        List<PeerCommand> orders = List.of(without, new PeerCommand.OpenAs(CHANNEL, without),
                new PeerCommand.OpenFrom(CHANNEL, without, CoinChoice.ANY), new PeerCommand.OpenUnfunded(without));

        orders.forEach(peer::tell);
        peer.tell(new PeerCommand.Open(2_000_000, 0, true, true, Optional.empty(), operator.ref()));

        assertThat(firstOrder()).isInstanceOfSatisfying(Command.Open.class, open ->
                assertThat(open.request().fundingSat()).as("the first channel that is begun").isEqualTo(2_000_000));
        for (PeerCommand order : orders) {
            assertThat(operator.receiveMessage(SOON)).as("the answer to %s", order).isInstanceOfSatisfying(
                    Effect.Outcome.Refused.class, refused ->
                            assertThat(refused.reason()).contains("does not offer option_anchors"));
        }
    }

    private Command firstOrder() {
        return ((ChannelCommand.Ask) channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Ask
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).getLast()).command();
    }
}
