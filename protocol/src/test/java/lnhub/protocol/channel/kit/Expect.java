package lnhub.protocol.channel.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.Warning;

/** What a broken rule must lead to, and how two ends must be afterwards. */
public final class Expect {
    private Expect() {
    }

    /**
     * A warning, the end of the connection, and nothing binding. Nothing is recorded but that payments of our own,
     * which were only proposed, are refused.
     */
    public static void warns(End end, ChannelMessage message, String text) {
        warnsOnly(end, message, text);
        assertThat(end.wantsDisconnect).isTrue();
    }

    /** Whatever becomes of the connection. */
    public static void warnsOnly(End end, ChannelMessage message, String text) {
        ChannelState before = end.state();
        Decision decision = end.tell(new Command.FromPeer(message));
        assertThat(end.sent.getLast()).isInstanceOf(Warning.class);
        assertThat(text((Warning) end.sent.getLast())).contains(text);
        assertThat(end.entity.link.phase()).isEqualTo(Link.Phase.DOWN);
        if (decision instanceof Decision.Recorded recorded) {
            assertThat(recorded.events()).isNotEmpty().allMatch(Event.LocalRefused.class::isInstance);
            assertThat(recorded.effects()).noneMatch(Effect.Binding.class::isInstance);
            assertThat(((Live) end.state()).funded().commitments())
                    .isEqualTo(((Live) before).funded().commitments());
        } else {
            assertThat(end.state()).isEqualTo(before);
        }
    }

    /** An error, and our commitment is published, after the event that says so. */
    public static void fails(End end, ChannelMessage message, String text) {
        failed(end, end.tell(new Command.FromPeer(message)));
        ErrorMessage error = (ErrorMessage) end.sent.getLast();
        assertThat(new String(error.data().toArray())).contains(text);
    }

    /** The channel is failed: durable before published, and what is published spends the funding output. */
    public static void failed(End end, Decision decision) {
        assertThat(decision).isInstanceOf(Decision.Recorded.class);
        Event first = ((Decision.Recorded) decision).events().getFirst();
        assertThat(first).isInstanceOf(Event.ForceCloseStarted.class);
        List<Effect.PublishTx> published = decision.effects().stream().filter(Effect.PublishTx.class::isInstance)
                .map(Effect.PublishTx.class::cast).toList();
        assertThat(published).singleElement().satisfies(publish -> {
            assertThat(ChainTransaction.parse(publish.transaction()).unsigned().encode())
                    .isEqualTo(((Event.ForceCloseStarted) first).transaction());
            assertThat(decision.events()).contains(new Event.ClosingAgreed(publish.transaction()));
        });
        assertThat(end.state()).isInstanceOf(OnChain.class);
        assertThat(end.journal.replay()).isEqualTo(end.state());
        TransactionCheck.spendsFunding(published.getFirst().transaction(), ((Live) end.state()).funded().funding());
    }

    /** Nothing happens at all. */
    public static void ignores(End end, Command command) {
        ChannelState before = end.state();
        Decision decision = end.tell(command);
        assertThat(decision.effects()).isEmpty();
        assertThat(end.state()).isEqualTo(before);
    }

    /** Both ends have a mutual close that bitcoin accepts. */
    public static void closed(Pair pair) {
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.state()).isInstanceOf(Closing.class);
            Bytes transaction = ((Closing) end.state()).transaction();
            TransactionCheck.spendsFunding(transaction, end.commitments().funding());
        }
    }

    /** The channel is open, and carries payments both ways. */
    public static void healthy(Pair pair) {
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.state()).isInstanceOf(Normal.class);
            assertThat(end.entity.link.isUp()).isTrue();
        }
        pair.hold = false;
        pair.pay(pair.alice, 900, 1_000_000);
        pair.pay(pair.bob, 901, 1_000_000);
        pair.exchange();
        assertThat(pair.outcomes.get(900L).isFulfilled() && pair.outcomes.get(901L).isFulfilled()).isTrue();
    }

    public static String text(Message message) {
        return switch (message) {
            case Warning warning -> new String(warning.data().toArray());
            case ErrorMessage error -> new String(error.data().toArray());
            default -> throw new AssertionError("neither warning nor error: " + message);
        };
    }
}
