package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Peers that were away and never dial: how long after they are back they may wait for us. */
@Tag("proof")
class DiallerTest {
    private static final Bytes32 ANY = Hashes.sha256(new byte[] {1});
    private static final PublicKey PEER = PrivateKey.wrap(ANY.toArray()).publicKey();
    private static final Duration STEP = Duration.ofMillis(500);
    private static final int STEPS = 90;
    private static final Duration MOST = Duration.ofSeconds(10);
    /** As the transport has it. */
    private static final Duration NO_ANSWER_WITHIN = Duration.ofSeconds(10);
    private static final PeerCommand.Address HERE = new PeerCommand.Address("192.0.2.1", 9735);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<PeerCommand.Status> idle = kit.createTestProbe();
    private volatile Instant now = Instant.ofEpochSecond(1_770_000_000);

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    /** At one address somebody answers without init, or nobody listens; from all others no answer ever comes. */
    private final class Away implements Transport {
        private final Optional<PeerConnection> answer;
        private final List<Instant> dialled = new CopyOnWriteArrayList<>();
        private final ActorRef<PeerCommand> peer;
        private volatile boolean hasHtlcs;
        private volatile boolean throughSlowProxy;

        private Away(Optional<PeerConnection> answer, PeerCommand.Address... others) {
            this.answer = answer;
            this.peer = kit.spawn(dialling(this, List.of(others), () -> hasHtlcs));
        }

        @Override
        public CompletionStage<PeerConnection> dial(PublicKey nodeId, String host, int port) {
            CompletableFuture<PeerConnection> connection = new CompletableFuture<>();
            if (!host.equals(HERE.host())) {
                kit.scheduler().scheduleOnce(NO_ANSWER_WITHIN, () ->
                        connection.completeExceptionally(new TimeoutException()), kit.system().executionContext());
                return connection;
            }
            dialled.add(now);
            if (throughSlowProxy) {
                return connection;
            }
            return answer.map(CompletableFuture::completedFuture)
                    .orElseGet(() -> CompletableFuture.failedFuture(new ConnectException("connection refused")));
        }

        @Override
        public Route route(String host) {
            return throughSlowProxy ? Route.PROXY : Route.DIRECT;
        }

        /** Between two attempts where the peer is. */
        private Duration longestPause() {
            return IntStream.range(1, dialled.size())
                    .mapToObj(i -> Duration.between(dialled.get(i - 1), dialled.get(i)))
                    .max(Comparator.naturalOrder()).orElse(MOST);
        }

        /** What its last message has led to is dealt with before the second question. */
        private void settle() {
            for (int i = 0; i < 2; i++) {
                peer.tell(new PeerCommand.Query(idle.ref()));
                idle.receiveMessage(Duration.ofSeconds(60));
            }
        }

        @Override
        public CompletionStage<Void> probe(PublicKey nodeId, String host, int port) {
            throw new AssertionError("a dialler does not probe");
        }

        @Override
        public InetSocketAddress listen(String host, int port) {
            throw new AssertionError("a peer does not listen");
        }

        @Override
        public void stopListening() {
        }

        @Override
        public void close() {
        }
    }

    private Behavior<PeerCommand> dialling(Transport network, List<PeerCommand.Address> announced,
            BooleanSupplier hasHtlcs) {
        PeerState state = new PeerState(Optional.of(HERE), Map.of(new ChannelRef(ANY), ANY));
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Dialler dialler = new Dialler(PEER, new PeerServices(network, null, node -> announced, () -> ANY, null,
                    null, 8, 8, () -> now, Duration.ZERO, _ -> () -> true, presence -> { },
                    _ -> hasHtlcs.getAsBoolean(), _ -> List.of(), _ -> false, () -> false), context, timers);
            dialler.lost();
            return Behaviors.receiveMessage(message -> {
                switch (message) {
                    case PeerCommand.Reconnect again -> dialler.reconnect(state, false);
                    case PeerCommand.Dialled dialled -> dialler.dialled(dialled, false);
                    case PeerCommand.Disconnect _ -> {
                        dialler.connected();
                        dialler.disconnected();
                    }
                    case PeerCommand.Connect connect -> dialler.connect(connect, false);
                    case PeerCommand.Query query -> query.replyTo().tell(
                            new PeerCommand.Status(false, Optional.empty(), false, Optional.empty(), 0, 1));
                    default -> throw new AssertionError(message);
                }
                return Behaviors.same();
            });
        }));
    }

    @Test
    void aPeerThatIsBackIsDialledWithinTenSeconds() {
        Away simply = new Away(Optional.empty());
        // Many nodes announce an address of IPv6, or an old one, that nobody reaches.
        Away withDeadAddresses = new Away(Optional.empty(), new PeerCommand.Address("2001:db8::1", 9735),
                new PeerCommand.Address("198.51.100.1", 9735));
        // LDK does so until it has noticed that an older connection with us is dead.
        Away hangingUpBeforeInit = new Away(Optional.of(TestConnection.of(PEER, HERE.port(), false, 0)));
        List<Away> all = List.of(simply, withDeadAddresses, hangingUpBeforeInit);
        pass(all);
        assertThat(all).extracting(Away::longestPause).allSatisfy(pause -> assertThat(pause).isLessThan(MOST));
    }

    /** After a failover its channels rest meanwhile. */
    @Test
    void aPeerThatHangsUpBeforeInitIsDialledAgainSoonAndThenLessOften() {
        Away hangingUp = new Away(Optional.of(TestConnection.of(PEER, HERE.port(), false, 0)));

        pass(List.of(hangingUp));

        List<Instant> dialled = hangingUp.dialled;
        assertThat(Duration.between(dialled.get(0), dialled.get(1))).isLessThanOrEqualTo(Duration.ofSeconds(2));
        assertThat(Duration.between(dialled.get(5), dialled.get(6))).isGreaterThan(Pauses.SHORT.dividedBy(2));
    }

    @Test
    void aPeerThatStaysAwayIsDialledEveryFewMinutesUnlessAnHtlcWaitsForIt() {
        Away idle = new Away(Optional.empty());
        Away withHtlcs = new Away(Optional.empty());
        withHtlcs.hasHtlcs = true;
        List.of(idle, withHtlcs).forEach(Away::settle);
        now = now.plus(Duration.ofHours(1));
        Duration step = Duration.ofSeconds(30);
        pass(List.of(idle, withHtlcs), step, 35);
        assertThat(idle.longestPause()).isGreaterThanOrEqualTo(Pauses.LONGEST.dividedBy(2));
        assertThat(withHtlcs.longestPause()).isLessThanOrEqualTo(step.multipliedBy(2));
    }

    @Test
    void aPeerThatWasLongAwayAndLeavesAnHtlcInAShortConnectionIsDialledSoon() {
        Away brief = new Away(Optional.empty());
        brief.settle();
        now = now.plus(Duration.ofHours(1));
        pass(List.of(brief), Duration.ofSeconds(30), 35);
        brief.dialled.clear();

        brief.hasHtlcs = true;
        brief.peer.tell(new PeerCommand.Disconnect(kit.<PeerCommand.Answer>createTestProbe().ref()));
        brief.settle();
        pass(List.of(brief), Pauses.SHORT, 2);

        assertThat(brief.dialled).isNotEmpty();
    }

    /** If both succeeded, the second connection would end the first. */
    @Test
    void anAddressIsNotDialledAgainWhileTheProxyStillTries() {
        Away slow = new Away(Optional.empty(), new PeerCommand.Address("198.51.100.1", 9735));
        slow.throughSlowProxy = true;
        pass(List.of(slow), Duration.ofSeconds(5), 12);
        assertThat(slow.dialled).hasSize(1);
    }

    /** lnd looks its channels up first. For each new connection it ends the one before, and begins again. */
    @Test
    void aPeerWhoseDatabaseIsBusyIsNotDialledAgainBeforeItSaysInit() {
        Away busy = new Away(Optional.of(new FakeSocket(PEER, new ConcurrentLinkedQueue<>(), () -> 0)));
        pass(List.of(busy));
        assertThat(busy.dialled).hasSize(1);
        // Nor by an operator who loses patience.
        busy.peer.tell(new PeerCommand.Connect(HERE, kit.<PeerCommand.Answer>createTestProbe().ref()));
        busy.settle();
        assertThat(busy.dialled).hasSize(1);
    }

    @Test
    void whoeverWaitsForAnotherAddressIsNotToldThatThisOneHasHungUp() {
        Away hangingUp = new Away(Optional.of(TestConnection.of(PEER, HERE.port(), false, 0)));
        TestProbe<PeerCommand.Answer> first = kit.createTestProbe();
        TestProbe<PeerCommand.Answer> second = kit.createTestProbe();
        hangingUp.peer.tell(new PeerCommand.Connect(HERE, first.ref()));
        hangingUp.settle();
        hangingUp.peer.tell(new PeerCommand.Connect(new PeerCommand.Address("198.51.100.1", 9735), second.ref()));
        hangingUp.peer.tell(new PeerCommand.Reconnect());
        hangingUp.settle();
        first.expectMessageClass(PeerCommand.Answer.Failure.class);
        second.expectNoMessage(Duration.ZERO);
    }

    private void pass(List<Away> all) {
        pass(all, STEP, STEPS);
    }

    private void pass(List<Away> all, Duration step, int steps) {
        for (int i = 0; i < steps; i++) {
            all.forEach(Away::settle);
            now = now.plus(step);
            time.timePasses(step);
        }
    }
}
