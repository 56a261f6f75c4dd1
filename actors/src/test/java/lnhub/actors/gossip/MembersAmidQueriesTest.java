package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorPaths;
import akka.actor.testkit.typed.internal.TestInboxImpl;
import akka.actor.typed.ActorRef;
import akka.dispatch.Envelope;
import java.util.stream.Stream;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A process that joins needs hundreds of round trips before it follows another: each must not wait for strangers. */
class MembersAmidQueriesTest {
    private static final int STRANGERS = 1_000;
    /** For 50,000 channels. */
    private static final int ROUND_TRIPS = 450;

    private final GossipMailbox.Waiting mailbox = new GossipMailbox.Waiting();

    static Stream<MemberMessage> words() {
        ActorRef<MemberMessage> member = ref(STRANGERS + 1);
        GossipCursor start = GossipCursor.START;
        return Stream.of(new MemberMessage.Compare(member, start, start.nextKind(), 0, 0),
                new MemberMessage.Part(member, start, start.nextKind(), RawMember.NOTHING),
                new MemberMessage.Ask(member, 1), new MemberMessage.Accepted(member, 1, 2, RawMember.NOTHING));
    }

    @ParameterizedTest
    @MethodSource("words")
    void strangersWhoAskAllTheTimeAreNotAllAnsweredBeforeEachWordOfAMember(MemberMessage word) {
        QueryChannelRange query = new QueryChannelRange(Party.CHAIN, 0, 1_000_000, TlvStream.EMPTY);
        var name = Party.of(2).id();
        for (int stranger = 1; stranger <= STRANGERS; stranger++) {
            mailbox.enqueue(null, new Envelope(new GossipCommand.FromPeer(ref(stranger), name, query), null));
        }

        int answered = 0;
        for (int trip = 0; trip < ROUND_TRIPS; trip++) {
            mailbox.enqueue(null, new Envelope(word, null));
            for (Envelope next = mailbox.dequeue(); next.message() != word; next = mailbox.dequeue()) {
                answered++;
                mailbox.enqueue(null, next); // he asks again
            }
        }

        assertThat(answered / STRANGERS).as("times that all strangers were waited for").isLessThan(3);
    }

    private static <T> ActorRef<T> ref(int uid) {
        return new TestInboxImpl<T>(ActorPaths.fromString("akka://test/somebody").withUid(uid)).ref();
    }
}
