package lnhub.actors.channel;

import static lnhub.actors.messages.ChannelCommand.FromPeer.UNCOUNTED;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.driver.Input;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How a channel's actor tells its connections apart, and numbers their messages. Each row begins with one connection
 * in use and a new one. It lists the inputs that the driver gets, and what each connection is told.
 */
class ChannelConnectionsTest {
    private static final Bytes32 ID = TestStates.params(1).channelId();
    private static final Bytes32 HASH = TestStates.bytes32(9);
    private static final Bytes ONION = Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]);
    private static final Command.PeerFeatures FEATURES = new Command.PeerFeatures(true, true, true, true);
    private static final ChannelMessage REESTABLISH = reestablish(1);
    /** Too little for an output, which would need a signature of its own. */
    private static final UpdateAddHtlc ADD = new UpdateAddHtlc(ID, 0, 100_000, HASH, 700, ONION, TlvStream.EMPTY);
    private static final CommitmentSigned SIGNED = peersSignatureOf(ADD);
    private static final RevokeAndAck REVOKED =
            new RevokeAndAck(ID, TestStates.bytes32(30), TestStates.key(32), TlvStream.EMPTY);

    private static final String LOST = ": close, messages of a channel were lost inside this node";
    private static final String UNKNOWN = ": close, a channel does not know the connection";

    static Stream<Arguments> tellingApart() {
        return Stream.of(
                row("a message over the one in use", c -> c.message(c.used, 1), "FromPeer"),
                row("messages over the new one", c -> c.message(c.fresh, 1).message(c.fresh, 2),
                        "first EarlyMessage", "EarlyMessage"),
                row("an uncounted message is not known to be the first", c -> c.message(c.fresh, UNCOUNTED),
                        "EarlyMessage"),
                row("a pong over the one in use", c -> c.pong(c.used), "Pong"),
                row("a pong over the new one", c -> c.pong(c.fresh), "Pong over the new connection"),
                row("a pong over another", c -> c.pong(c.other)),
                row("the last error of the one in use", c -> c.lastError(c.used), "LastError"),
                row("the last error of the new one", c -> c.lastError(c.fresh)),
                row("the last error of another", c -> c.lastError(c.other)));
    }

    static Stream<Arguments> unknownConnections() {
        return Stream.of(
                row("a message closes it, and may still prove a loss", c -> c.message(c.other, 1),
                        "StaleMessage", "other" + UNKNOWN),
                row("a count closes it", c -> c.count(c.other, 1), "other" + UNKNOWN),
                row("a channel that has ended leaves it to the peer's other channels",
                        c -> c.in(ChannelState.NEW).message(c.other, 1).count(c.other, 1), "StaleMessage"));
    }

    static Stream<Arguments> openingAndClosing() {
        return Stream.of(
                row("a repeated PeerConnected of the one in use is ignored",
                        c -> c.message(c.used, 1).connect(c.used).message(c.used, 2), "FromPeer", "FromPeer"),
                row("a repeated PeerConnected of the new one opens it again", c -> c.connect(c.fresh),
                        "Opened", "unwatch fresh", "watch fresh"),
                row("another replaces the new one, not the one in use",
                        c -> c.connect(c.other).message(c.fresh, 1).message(c.used, 1),
                        "Opened", "unwatch fresh", "watch other", "StaleMessage", "fresh" + UNKNOWN, "FromPeer"),
                row("the new one replaces the one in use, and keeps its numbers",
                        c -> c.message(c.fresh, 1).run(ChannelConnections::useNew).message(c.fresh, 2).count(c.used, 0),
                        "first EarlyMessage", "unwatch used", "fresh: Speaks", "FromPeer", "used" + UNKNOWN),
                row("the one in use ends, once", c -> c.disconnect(c.used).disconnect(c.used).ended(),
                        "Disconnected", "unwatch used", "1 ended"),
                row("the new one ends, once", c -> c.disconnect(c.fresh).disconnect(c.fresh).ended(),
                        "ClosedEarly", "unwatch fresh", "0 ended"),
                row("another ends", c -> c.disconnect(c.other).ended(), "0 ended"),
                row("the new one is closed, and its pong no longer counts",
                        c -> c.run(all -> all.closeNew("why")).pong(c.fresh), "fresh: close, why"),
                row("a restart closes both", c -> c.run(ChannelConnections::closeAll),
                        "used: close, a channel restarts", "fresh: close, a channel restarts"),
                row("a channel that has left does not close the one in use",
                        c -> c.disconnect(c.fresh).run(ChannelConnections::leave).run(ChannelConnections::closeAll),
                        "ClosedEarly", "unwatch fresh", "used: Leaves"));
    }

    static Stream<Arguments> gaps() {
        return Stream.of(
                row("a missing message closes the connection", c -> c.message(c.used, 2),
                        "StaleMessage", "used" + LOST),
                row("also the new one", c -> c.message(c.fresh, 2), "StaleMessage", "fresh" + LOST),
                row("nothing is accepted after a gap", c -> c.message(c.used, 2).message(c.used, 1),
                        "StaleMessage", "used" + LOST, "StaleMessage", "used" + LOST),
                row("an uncounted channel_reestablish is no gap", c -> c.message(c.used, UNCOUNTED).message(c.used, 1),
                        "FromPeer", "FromPeer"),
                row("an uncounted update is", c -> c.message(c.used, UNCOUNTED, ADD), "StaleMessage", "used" + LOST),
                row("an uncounted commitment_signed is", c -> c.message(c.used, UNCOUNTED, SIGNED),
                        "StaleMessage", "used" + LOST),
                row("an uncounted revoke_and_ack is", c -> c.message(c.used, UNCOUNTED, REVOKED),
                        "StaleMessage", "used" + LOST));
    }

    static Stream<Arguments> counts() {
        return Stream.of(
                row("a count that fits is answered with ours", c -> c.send().count(c.used, 0),
                        "used: message 1", "used: sent 1, received 0"),
                row("a count shows that the last message is missing", c -> c.count(c.used, 1), "used" + LOST),
                // The pong comes behind the messages of all the peer's channels, which may use up the credit.
                row("a held message counts as received", c -> c.message(c.fresh, 1).count(c.fresh, 1),
                        "first EarlyMessage", "fresh: sent 0, received 1"),
                row("a count before the first message is not checked again later",
                        c -> c.count(c.fresh, 0).message(c.fresh, 1).run(ChannelConnections::useNew).count(c.fresh, 1),
                        "fresh: sent 0, received 0", "first EarlyMessage", "unwatch used", "fresh: Speaks",
                        "fresh: sent 0, received 1"),
                row("our close may be lost, so a count repeats it",
                        c -> c.run(all -> all.inUse().orElseThrow().close("why")).count(c.used, 0),
                        "used: close, why", "used: close, why"),
                // A pong must not be taken as consent to an update_fee that was lost between processes.
                row("our counts precede a ping over the one in use", c -> c.send().run(all -> all.ping(false)),
                        "used: message 1", "used: sent 1, received 0", "used: AskPeer"),
                row("not one over the new one", c -> c.run(all -> all.ping(true)), "fresh: AskPeer"));
    }

    private static Arguments row(String name, Consumer<Connections> steps, String... log) {
        return Arguments.of(name, steps, List.of(log));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"tellingApart", "unknownConnections", "openingAndClosing", "gaps", "counts"})
    void inputsAndAnswers(String name, Consumer<Connections> steps, List<String> log) {
        Connections connections = new Connections();
        steps.accept(connections);
        assertThat(connections.log).isEqualTo(log);
    }

    @Test
    void creditIsGivenEvery32Messages() {
        Connections connections = new Connections();
        LongStream.rangeClosed(1, 95).forEach(number -> connections.message(connections.used, number));
        assertThat(connections.log).filteredOn(line -> !line.equals("FromPeer"))
                .containsExactly("used: consumed 32", "used: consumed 64");
    }

    /** {@link ChannelConnections} without an actor system. */
    private static final class Connections {
        final TestInbox<ConnectionCommand> used = TestInbox.create("used");
        final TestInbox<ConnectionCommand> fresh = TestInbox.create("fresh");
        final TestInbox<ConnectionCommand> other = TestInbox.create("other");
        final List<String> log = new ArrayList<>();
        private final BehaviorTestKit<ChannelCommand> actor;
        private Consumer<ChannelConnections> step;
        private ChannelState state = TestStates.normal(1);

        Connections() {
            actor = BehaviorTestKit.create(Behaviors.setup(context -> {
                ChannelConnections connections = new ChannelConnections(ChannelEntityFixture.REF, context);
                return Behaviors.receiveMessage(_ -> {
                    step.accept(connections);
                    return Behaviors.same();
                });
            }));
            connect(used).run(ChannelConnections::useNew).connect(fresh);
            log.clear();
        }

        Connections in(ChannelState next) {
            state = next;
            return this;
        }

        Connections connect(TestInbox<ConnectionCommand> connection) {
            return receive(new ChannelCommand.PeerConnected(connection.getRef(), FEATURES));
        }

        Connections disconnect(TestInbox<ConnectionCommand> connection) {
            return receive(new ChannelCommand.PeerDisconnected(connection.getRef()));
        }

        Connections message(TestInbox<ConnectionCommand> connection, long number) {
            return message(connection, number, REESTABLISH);
        }

        Connections message(TestInbox<ConnectionCommand> connection, long number, ChannelMessage message) {
            return receive(new ChannelCommand.FromPeer(connection.getRef(), number, message));
        }

        Connections count(TestInbox<ConnectionCommand> connection, long sent) {
            return receive(new ChannelCommand.Count(connection.getRef(), sent));
        }

        Connections pong(TestInbox<ConnectionCommand> connection) {
            return receive(new ChannelCommand.PeerIsThere(connection.getRef()));
        }

        Connections lastError(TestInbox<ConnectionCommand> connection) {
            return receive(new ChannelCommand.LastError(connection.getRef(), ID, "internal error"));
        }

        Connections send() {
            return run(all -> all.inUse().orElseThrow().send(REESTABLISH));
        }

        Connections ended() {
            return run(all -> log.add(all.ended() + " ended"));
        }

        private Connections receive(ChannelCommand.OfConnection message) {
            return run(all -> all.receive(message, state).map(Connections::describe).ifPresent(log::add));
        }

        /** As part of a message: an actor's context may be used at no other time. */
        Connections run(Consumer<ChannelConnections> next) {
            step = next;
            actor.run(new ChannelCommand.Tick());
            actor.getAllEffects().forEach(effect -> log.add(describe(effect)));
            for (TestInbox<ConnectionCommand> connection : List.of(used, fresh, other)) {
                connection.getAllReceived()
                        .forEach(told -> log.add(connection.getRef().path().name() + ": " + describe(told)));
            }
            return this;
        }

        private static String describe(Input input) {
            return switch (input) {
                case Input.Tell(Command command) -> command.getClass().getSimpleName();
                case Input.EarlyMessage early when early.first() -> "first EarlyMessage";
                case Input.Pong pong when pong.overNewConnection() -> "Pong over the new connection";
                default -> input.getClass().getSimpleName();
            };
        }

        private static String describe(Effect effect) {
            return switch (effect) {
                case Effect.WatchedWith<?, ?> watch -> "watch " + watch.other().path().name();
                case Effect.Unwatched<?> unwatch -> "unwatch " + unwatch.other().path().name();
                default -> effect.toString();
            };
        }

        private static String describe(ConnectionCommand told) {
            return switch (told) {
                case ConnectionCommand.Close close -> "close, " + close.why();
                case ConnectionCommand.FromChannel from -> "message " + from.number();
                case ConnectionCommand.Counted counts -> "sent " + counts.sent() + ", received " + counts.consumed();
                case ConnectionCommand.Consumed credit -> "consumed " + credit.messages();
                default -> told.getClass().getSimpleName();
            };
        }
    }

    /** That the entity joins its connections, its timers and its clocks to the driver. */
    @Nested
    @Timeout(60)
    class InTheEntity extends ChannelEntityFixture {
        private ActorRef<ChannelCommand> channel;
        private TestProbe<ConnectionCommand> connection;

        @BeforeEach
        void recover() {
            channel = openBesideASilentChain();
            tell(new Command.CaughtUp(600));
        }

        static Stream<Arguments> overtakenSignatures() {
            return Stream.of(
                    Arguments.of("all counted", List.of(3L, 2L, 4L), List.of(SIGNED, ADD, REVOKED)),
                    Arguments.of("none counted", List.of(UNCOUNTED, UNCOUNTED), List.of(ADD, REVOKED)),
                    Arguments.of("only the revocation counted", List.of(UNCOUNTED, 2L, UNCOUNTED),
                            List.of(ADD, REVOKED, SIGNED)));
        }

        /** A revocation that is stored before the commitment_signed it has overtaken makes that invalid for good. */
        @ParameterizedTest(name = "{0}")
        @MethodSource("overtakenSignatures")
        void anOvertakenSignatureIsValidOverTheNextConnection(String name, List<Long> numbers,
                List<ChannelMessage> messages) {
            resume(1);
            addHtlc();
            tell(new Command.Sign());
            channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));
            awaitSent(CommitmentSigned.class);
            for (int i = 0; i < messages.size(); i++) {
                fromPeer(numbers.get(i), messages.get(i));
            }

            resume(2);
            fromPeer(2, ADD);
            fromPeer(3, SIGNED);

            assertThat(awaitSent(RevokeAndAck.class)).isInstanceOf(RevokeAndAck.class);
        }

        @Test
        void aDisconnectIsRepeatedAtTheNextCount() {
            resume(1);
            tell(new Command.PeerError("internal error"));
            await(ConnectionCommand.Close.class::isInstance);

            channel.tell(new ChannelCommand.Count(connection.ref(), 1));

            assertThat(connection.receiveMessage(SOON)).isInstanceOf(ConnectionCommand.Close.class);
        }

        @Test
        void aConnectionThatStopsIsNoLongerUsed() {
            resume(1);
            assertThat(snapshot().connected()).isTrue();

            connection.stop();

            chain.awaitAssert(SOON, () -> assertThat(snapshot().connected()).isFalse());
        }

        @Test
        void aNewConnectionIsClosedForALongMessage() {
            open();
            fromPeer(1, new ChannelReady(ID, TestStates.key(3), TlvStream.of(101, Bytes.wrap(new byte[65_000]))));
            channel.tell(new ChannelCommand.Count(connection.ref(), 1));

            assertThat(await(told -> !(told instanceof ConnectionCommand.AskPeer)))
                    .isEqualTo(new ConnectionCommand.Close("the peer says too much before channel_reestablish"));
        }

        @Test
        void theTimerRepeatsThePingOfANewConnection() {
            open();
            connection.expectMessage(SOON, new ConnectionCommand.AskPeer(channel));
            later = Duration.ofSeconds(3);
            connection.expectMessage(SOON, new ConnectionCommand.AskPeer(channel));
        }

        @Test
        void aSilentPeerGetsItsSignatureAfterThePong() {
            resume(1);
            assertThat(snapshot().connected()).isTrue();
            later = Duration.ofMinutes(1);
            addHtlc();

            awaitSent(UpdateAddHtlc.class);
            connection.expectMessageClass(ConnectionCommand.Counted.class, SOON);
            connection.expectMessage(SOON, new ConnectionCommand.AskPeer(channel));
            channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));
            assertThat(awaitSent(CommitmentSigned.class)).isInstanceOf(CommitmentSigned.class);
        }

        @Test
        void theAgeOfAnErrorIsMeasuredByTheSteadyClock() {
            assertThat(stateAfterAnError()).isInstanceOf(Normal.class);
            ahead = Duration.ofHours(25);
            assertThat(stateAfterAnError()).isInstanceOf(Normal.class);
            later = Duration.ofHours(25);
            assertThat(stateAfterAnError()).isInstanceOf(OnChain.class);
        }

        /** Once it has waited its minute for channel_reestablish. */
        private ChannelState stateAfterAnError() {
            tell(new Command.PeerError("unknown channel"));
            snapshot();
            later = later.plusMinutes(2);
            tell(new Command.PayDebts());
            return snapshot().state();
        }

        private void open() {
            connection = kit.createTestProbe();
            channel.tell(new ChannelCommand.PeerConnected(connection.ref(), FEATURES));
        }

        private void resume(long nextCommitment) {
            connection = kit.createTestProbe();
            connect(channel, connection);
            fromPeer(1, reestablish(nextCommitment));
        }

        private void addHtlc() {
            tell(new Command.OfferHtlc(new Offer(new Origin.Local(HASH, 1), 0, 5_000_000, HASH, 700, ONION)));
        }

        private void tell(Command command) {
            channel.tell(new ChannelCommand.Tell(command));
        }

        private void fromPeer(long number, ChannelMessage message) {
            channel.tell(new ChannelCommand.FromPeer(connection.ref(), number, message));
        }

        private ChannelCommand.Snapshot snapshot() {
            TestProbe<ChannelCommand.Snapshot> answer = kit.createTestProbe();
            channel.tell(new ChannelCommand.Query(answer.ref()));
            return answer.receiveMessage(SOON);
        }

        /** Or a warning that comes before it. */
        private Message awaitSent(Class<? extends Message> type) {
            return ((ConnectionCommand.FromChannel) await(told -> told instanceof ConnectionCommand.FromChannel from
                    && (type.isInstance(from.message()) || from.message() instanceof Warning))).message();
        }

        private ConnectionCommand await(Predicate<ConnectionCommand> wanted) {
            return connection.fishForMessage(SOON, told -> wanted.test(told) ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore()).getLast();
        }
    }

    private static ChannelReestablish reestablish(long nextCommitment) {
        return new ChannelReestablish(ID, nextCommitment, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY);
    }

    /** Of our next commitment, with the peer's HTLC and none of ours. */
    private static CommitmentSigned peersSignatureOf(UpdateAddHtlc add) {
        Commitments next = ((Live) TestStates.normal(1)).funded().commitments().proposing(List.of(),
                List.of(new Update.Add(add.id(), add.amountMsat(), HASH, 700, ONION, Optional.empty())));
        LocalChannelSigner ours = new LocalChannelSigner(ChannelKeys.derive(ChannelEntityFixture.SEED,
                ChannelEntityFixture.REF.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
        Bytes32 hash = CommitmentTransactions.local(next, ours, 1, View.LOCAL_NEXT).sighash();
        return new CommitmentSigned(ID, Secp256k1.sign(hash, PrivateKey.wrap(TestStates.bytes32(20).toArray())),
                List.of(), TlvStream.EMPTY);
    }
}
