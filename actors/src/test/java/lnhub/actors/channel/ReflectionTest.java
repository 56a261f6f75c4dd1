package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.Live;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.FundingSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OpenChannel;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The peer hands all that a channel of ours says to another one, which takes it for his. */
@Tag("ci")
class ReflectionTest extends ChannelEntityFixture {
    private static final ChannelRef FUNDER = new ChannelRef(TestStates.bytes32(78));
    private static final ChannelRef FUNDEE = new ChannelRef(TestStates.bytes32(80));
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));
    private static final Command OPEN = new Command.OpenUnfunded(new Command.Open(FUNDER, TestStates.PEER,
            TestStates.bytes32(79), 1_000_000, 0, true, CommitmentFormat.ANCHORS, SCRIPT));

    /** What others can know of the funder while it waits for its transaction. */
    private Optional<HostedChannel> shownUnpaid = Optional.empty();
    private End fundee;

    @Test
    void ourOwnFundingIsNotSigned() {
        assertRefused(answerToFundingCreated(() -> { }));
    }

    @Test
    void norWhereAnotherProcessHostsIt() {
        assertRefused(answerToFundingCreated(() -> {
            HostedChannel hosted = directory.hosted(FUNDER).orElseThrow();
            directory.left(FUNDER);
            directory.remote().here("another member", hosted);
        }));
    }

    /** As in a batch, which the wallet pays for. The others have heard all, but what funding_created leaves with. */
    @Test
    void norWhereThePeerIsFasterThanTheNewsOfItsFirstRecord() {
        assertRefused(answerToFundingCreated(() -> {
            directory.left(FUNDER);
            directory.remote().ended(FUNDER);
            shownUnpaid.ifPresent(hosted -> directory.remote().here("another member", hosted));
        }));
    }

    @Test
    void norWhileItMoves() {
        assertRefused(answerToFundingCreated(() -> directory.left(FUNDER)));
    }

    @ParameterizedTest(name = "the funder is known again: {0}")
    @ValueSource(booleans = {false, true})
    void whatAPartitionHasHiddenDoesNotBecomeReady(boolean healed) {
        AtomicReference<HostedChannel> funder = new AtomicReference<>();
        assertThat(answerToFundingCreated(() -> {
            funder.set(directory.hosted(FUNDER).orElseThrow());
            directory.left(FUNDER);
            directory.remote().ended(FUNDER);
        })).isInstanceOf(FundingSigned.class);
        if (healed) {
            directory.remote().here("another member", funder.get());
        }

        fundee.tell(new Command.FundingDeep(TestStates.id(1)));

        assertThat(((Live) awaitDone(fundee)).funded().localReady()).isEqualTo(!healed);
    }

    /** The same messages, so nothing else is wrong with them. */
    @Test
    void oneThatIsNoChannelOfOursIs() {
        assertThat(answerToFundingCreated(() -> {
            directory.left(FUNDER);
            directory.remote().ended(FUNDER);
        })).isInstanceOf(FundingSigned.class);
    }

    @Test
    void whoPaysIsAskedOnlyOnceOthersCanHaveHeardOfItAndTheyKeepNoReserveForIt() {
        directory.share(true);
        TestProbe<Effect.Outcome> payer = kit.createTestProbe();
        End funder = begun(FUNDER, new ChannelCommand.Ask(OPEN, payer.ref()));
        Message accept = fundeeOf(funder).says();
        long began = System.nanoTime();
        funder.hears(accept);

        payer.expectMessageClass(Effect.Outcome.FundingWanted.class, SOON);
        assertThat(System.nanoTime() - began).isGreaterThan(400_000_000L);
        assertThat(directory.takeChanged()).containsKey(FUNDER);
        assertThat(directory.hosted(FUNDER).orElseThrow().anchors()).isFalse();
        assertThat(directory.withAnchors()).isZero();

        kit.stop(funder.channel, SOON);
        assertThat(directory.mayBeFunding()).isEmpty();
    }

    /** Strangers can hold a thousand in each process, and then send a thousand funding_created to another. */
    @Test
    void noKeysAreDerivedForOpeningsThatPeersHaveBegunInAnotherProcess() {
        NodeChannels host = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
        for (int n = 0; n < 1_000; n++) {
            host.update(new ChannelRef(Bytes32.fromHex("%08x".formatted(n).repeat(8))), ChannelState.NEW, true, 0);
        }
        AtomicInteger derived = new AtomicInteger();

        Message answer = answerToFundingCreated(() -> {
            directory.left(FUNDER);
            directory.remote().ended(FUNDER);
            directory.remote().replace("another member", host.hosted());
            starting = derived::incrementAndGet;
        });

        assertThat(answer).isInstanceOf(FundingSigned.class);
        assertThat(derived).as("channels whose keys were derived for one funding_created").hasValue(0);
    }

    private static void assertRefused(Message answer) {
        assertThat(answer).isInstanceOfSatisfying(ErrorMessage.class,
                error -> assertThat(new String(error.data().toArray(), StandardCharsets.UTF_8))
                        .isEqualTo("funding_pubkey is a key of this node"));
    }

    private Message answerToFundingCreated(Runnable meanwhile) {
        End funder = begun(FUNDER, new ChannelCommand.Tell(OPEN));
        fundee = fundeeOf(funder);
        funder.hears(fundee.says());
        awaitDone(funder);
        shownUnpaid = directory.hosted(FUNDER);
        funder.tell(new Command.FundingPrepared(Bytes.EMPTY, new OutPoint(TestStates.bytes32(81), 0)));
        Message created = funder.says();
        // It speaks before it shows its new state.
        awaitDone(funder);
        meanwhile.run();
        fundee.hears(created);
        return fundee.says();
    }

    private ChannelState awaitDone(End end) {
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        end.channel.tell(new ChannelCommand.Query(answered.ref()));
        return answered.receiveMessage(SOON).state();
    }

    private End fundeeOf(End funder) {
        return begun(FUNDEE, new ChannelCommand.Tell(new Command.Accept(FUNDEE, TestStates.PEER,
                (OpenChannel) funder.says(), SCRIPT, FundeeTerms.AS_ALWAYS)));
    }

    private End begun(ChannelRef ref, ChannelCommand order) {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        return new End(ordered(ref, connection, order), connection);
    }

    private record End(ActorRef<ChannelCommand> channel, TestProbe<ConnectionCommand> connection) {
        void tell(Command command) {
            channel.tell(new ChannelCommand.Tell(command));
        }

        void hears(Message message) {
            channel.tell(new ChannelCommand.FromPeer(connection.ref(), ChannelCommand.FromPeer.UNCOUNTED,
                    (ChannelMessage) message));
        }

        Message says() {
            while (true) {
                if (connection.receiveMessage(SOON) instanceof ConnectionCommand.FromChannel said) {
                    return said.message();
                }
            }
        }
    }
}
