package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.PoisonPill;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whoever funds a channel names its funding output, and may name that of somebody else's channel: any stranger can, of
 * any channel in gossip, and pays nothing for it. The operator names channels by that output too.
 */
class ForeignFundingTest {
    /** The real channel. The stranger's has a reference before it: one of two has, and he can have several. */
    private static final int REAL = 2;
    private static final int STRANGERS = 1;
    private static final OutPoint FUNDING = TestStates.funding(REAL);

    @TempDir
    Path folder;
    private TestHub hub;
    /** Which channels were told to close. */
    private TestProbe<ChannelRef> asked;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        asked = hub.kit.createTestProbe(ChannelRef.class);
        for (ChannelRef ref : List.of(TestStates.ref(REAL), TestStates.ref(STRANGERS))) {
            hub.others.put(ref, hub.kit.spawn(Behaviors.receiveMessage(message -> {
                asked.ref().tell(ref);
                return Behaviors.same();
            })));
        }
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    /** After funding_created and funding_signed. */
    private static ChannelState strangers() {
        ChannelParams p = TestStates.params(STRANGERS);
        ChannelState state = ChannelState.NEW.apply(new Event.FundingSignedSent(new ChannelParams(p.ref(),
                ChannelParams.channelId(FUNDING), p.localNodeId(), TestStates.key(50), false, p.announced(),
                p.format(), p.local(), p.remote(), p.minimumDepth(), p.anySegwit(),
                p.closeScript()), TestStates.output(FUNDING, TestStates.CAPACITY_SAT),
                new Event.Opened(0, TestStates.CAPACITY_SAT * 1000, TestStates.FEERATE, TestStates.key(30),
                400), Signature.wrap(new byte[Signature.SIZE])));
        assertThat(state).isInstanceOf(AwaitingReady.class);
        return state;
    }

    @Test
    void theOperatorClosesTheChannelThatIsFundedByIt() {
        hub.show(REAL, TestStates.normal(REAL));
        hub.show(STRANGERS, strangers());
        hub.closeCalls.close(new CloseChannel(FUNDING, true, OptionalInt.empty(), Optional.empty(),
                OptionalInt.empty(), false, false), new RecordedUpdates<CloseUpdate>());
        assertThat(asked.receiveMessage()).isEqualTo(TestStates.ref(REAL));
    }

    /** Another wallet pays for it, and its peer has the funding output from funding_created. */
    private static ChannelState unsigned() {
        Event.FundingCreatedSent sent = (Event.FundingCreatedSent) TestStates.normalEvents(REAL).getFirst();
        return ChannelState.NEW.apply(new Event.FundingCreatedSent(sent.params(), sent.funding(), sent.opened(),
                Bytes.EMPTY));
    }

    private List<OutPoint> listed() throws Exception {
        return TestHub.get(hub.channelQueries.pending()).stream().map(PendingChannel::channelPoint).toList();
    }

    /** Whoever has the transaction publishes it when its output is listed: only the peer could free the money. */
    @Test
    void aStrangersChannelIsNotListedInPlaceOfOneThatItsPeerHasNotSigned() throws Exception {
        hub.show(REAL, unsigned());
        assertThat(listed()).isEmpty();
        hub.show(STRANGERS, strangers());
        assertThat(listed()).isEmpty();
    }

    /** The program has the transaction still, and waits for its channels to be listed. */
    @Test
    void norInPlaceOfOneThatItsPeerHasRefusedToSign() throws Exception {
        hub.startLog();
        ChannelState asked = hub.show(REAL, unsigned());
        hub.show(REAL, asked.apply(new Event.FundingAbandoned("the peer refused: never mind")));
        hub.awaitLogged(REAL, 2);
        hub.show(STRANGERS, strangers());
        assertThat(listed()).isEmpty();
    }

    @Test
    void norWhileTheEndOfThatOneIsNotWrittenYet() throws Exception {
        ActorRef<DirectoryLog.Message> log = hub.startLog();
        ChannelState asked = hub.show(REAL, unsigned());
        hub.awaitLogged(REAL, 1);
        Adapter.toClassic(log).tell(PoisonPill.getInstance(), null);
        hub.show(REAL, asked.apply(new Event.FundingAbandoned("the peer refused: never mind")));
        hub.show(STRANGERS, strangers());
        assertThat(listed()).isEmpty();
    }

    @Test
    void aStrangersChannelIsListedWhereItNamesNoTransactionOfOurs() throws Exception {
        hub.show(STRANGERS, strangers());
        assertThat(listed()).containsExactly(FUNDING);
    }

    /** Who is told that his channel has come to nothing opens another one. */
    @Test
    void aStrangersChannelThatComesToNothingIsNotTakenForTheOneThatOpens() throws Exception {
        RecordedUpdates<OpenUpdate> opening = new RecordedUpdates<>();
        hub.fundingCalls.open(TestStates.order(TestStates.PEER, new OpenRequest(1_000_000, 0, true)), opening);
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(true,
                Optional.empty(), false, Optional.of(Features.of(Features.ANCHORS)), 0, 0));
        PeerCommand.Open open = hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).open();
        hub.show(REAL, TestStates.awaitingReady(REAL));
        open.replyTo().tell(new Outcome.FundingPublished(FUNDING));
        opening.expect(new OpenUpdate.Pending(FUNDING));
        ChannelState strangers = hub.show(STRANGERS, strangers());
        hub.show(STRANGERS, strangers.apply(new Event.FundingAbandoned("the peer sent an error: never mind")));
        hub.show(REAL, TestStates.normal(REAL));
        opening.expect(new OpenUpdate.Opened(FUNDING), RecordedUpdates.END);
    }
}
