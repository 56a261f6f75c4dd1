package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;

/** A peer that says something before each heartbeat. */
class PresenceTest {
    private static final PublicKey PEER = PrivateKey.wrap(new byte[] {
        1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8}).publicKey();
    private static final int DAY = 2_880;

    private long read;
    private final Queue<Object> sent = new ArrayDeque<>();
    private final FakeSocket socket = new FakeSocket(PEER, sent, () -> read);
    private final Presence presence = new Presence(socket, new Connections(anybody -> true));

    private Optional<String> heartbeat() {
        presence.heard();
        return presence.gone(true);
    }

    /** With thousands of connections that are opened by and by it could keep all gossip of weeks in our memory. */
    @Test
    void whoReadsNothingForMinutesIsGone() {
        socket.unflushedBytes = 1;
        int heartbeats = 1;
        while (heartbeat().isEmpty() && heartbeats < DAY) {
            heartbeats++;
        }
        assertThat(heartbeats).isBetween(5, 30);
    }

    /** What else it says, and the answer to an earlier ping, may have stalled since before the channel woke up. */
    @Test
    void aChannelIsAnsweredOnlyByThePongForAPingAfterItsQuestion() {
        ActorRef<ChannelCommand> first = TestInbox.<ChannelCommand>create("first").getRef();
        ActorRef<ChannelCommand> later = TestInbox.<ChannelCommand>create("later").getRef();
        List<ActorRef<ChannelCommand>> answered = new ArrayList<>();
        presence.ask(first);
        presence.ask(later);
        presence.gone(false);
        assertThat(sent).as("one ping at a time").hasSize(1);
        presence.pong(answered::add);
        assertThat(answered).containsExactly(first);
        assertThat(sent).hasSize(2);
        presence.pong(answered::add);
        assertThat(answered).containsExactly(first, later);
        assertThat(sent).hasSize(2);
    }

    /** Else its channels would wait for ever, over a connection that looks well. */
    @Test
    void whoTalksAndAnswersNoPingOfAChannelIsGone() {
        presence.ask(TestInbox.<ChannelCommand>create().getRef());
        assertThat(Stream.generate(this::heartbeat).limit(30).takeWhile(Optional::isEmpty).count()).isBetween(5L, 29L);
    }

    @Test
    void whoReadsSlowlyStays() {
        socket.unflushedBytes = 1;
        for (int i = 0; i < DAY; i++) {
            read += i % 5 == 0 ? 1 : 0;
            assertThat(heartbeat()).isEmpty();
        }
    }

    @Test
    void whoIsSentNothingStays() {
        for (int i = 0; i < DAY; i++) {
            assertThat(heartbeat()).isEmpty();
        }
    }
}
