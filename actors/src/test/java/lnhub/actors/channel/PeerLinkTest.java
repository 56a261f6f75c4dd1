package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What a channel holds back while it gathers updates for its signature. */
class PeerLinkTest {
    private static final Bytes32 ID = TestStates.bytes32(1);
    private static final Message REVOKE = new RevokeAndAck(ID, ID, TestStates.key(1), TlvStream.EMPTY);
    private static final Message UPDATE = new Update.Fee(1_000).toMessage(ID);
    private static final Message ERROR = new ErrorMessage(ID, Bytes.EMPTY);

    private final TestInbox<ConnectionCommand> connection = TestInbox.create();
    private final PeerLink link = new PeerLink(TestStates.ref(1), TestInbox.<ChannelCommand>create().getRef(),
            InstantSource.system());

    @BeforeEach
    void gather() {
        link.connected(connection.getRef());
        link.gathering(true);
    }

    static Stream<Arguments> ends() {
        return Stream.of(
                Arguments.of("the signature is due", (Consumer<PeerLink>) link -> link.gathering(false), List.of()),
                Arguments.of("an error", (Consumer<PeerLink>) link -> link.send(ERROR), List.of(ERROR)),
                Arguments.of("messages are counted", (Consumer<PeerLink>) PeerLink::tellCounts, List.of()),
                Arguments.of("we hang up", (Consumer<PeerLink>) link -> link.close("why"), List.of()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ends")
    void aRevocationAndTheUpdatesBehindItWaitUntil(String name, Consumer<PeerLink> end, List<Message> behind) {
        link.send(UPDATE);
        link.send(REVOKE);
        link.send(UPDATE);
        assertThat(sent()).containsExactly(UPDATE);
        end.accept(link);
        assertThat(sent()).isEqualTo(Stream.concat(Stream.of(REVOKE, UPDATE), behind.stream()).toList());
    }

    @Test
    void aNewConnectionGetsNothingThatWasMeantForTheOldOne() {
        link.send(REVOKE);
        link.connected(connection.getRef());
        link.gathering(false);
        assertThat(sent()).isEmpty();
    }

    @Test
    void anEntityWhoseWriteHasFailedSendsNothingMore() {
        link.send(REVOKE);
        link.drop();
        assertThat(sent()).isEmpty();
    }

    private List<Message> sent() {
        return connection.getAllReceived().stream().filter(ConnectionCommand.FromChannel.class::isInstance)
                .map(command -> ((ConnectionCommand.FromChannel) command).message()).toList();
    }
}
