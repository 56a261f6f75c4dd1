package lnhub.actors.peer;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Strangers who open channels and never fund them. */
class OpeningsTest {
    private static final int MOST_CHANNELS = 3;
    private static final long HEAP_BYTES = MOST_CHANNELS * Openings.HEAP_PER_CHANNEL;
    private static final OpenChannel ANY = new OpenChannel(null, null, 0, 0, 0, 0, 0, 0, 0, 0, 0, null, null, null,
            null, null, null, 0, TlvStream.EMPTY);

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
    private final PublicKey known = TestStates.key(3);
    private final AtomicInteger taken = new AtomicInteger();
    private Instant now = Instant.EPOCH;
    private final Openings openings = new Openings(OpeningsTest::accept, this::newScript, channels, known::equals,
            () -> now, HEAP_BYTES);

    /** The first is that of the channels in these tests. */
    private CompletionStage<Bytes> newScript() {
        return taken.getAndIncrement() == 0
                ? CompletableFuture.completedFuture(((Live) TestStates.normal(1)).funded().params().closeScript())
                : CompletableFuture.completedFuture(Bytes.fromHex("0014"));
    }

    private static CompletionStage<Verdict> accept(PublicKey peer, OpenChannel message) {
        return CompletableFuture.completedFuture(Verdict.ACCEPTED);
    }

    private static ChannelRef ref(int i) {
        return new ChannelRef(Hashes.sha256(Integer.toString(i).getBytes()));
    }

    private void changed(ChannelState state) {
        channels.update(TestStates.ref(1), state, true, 1);
        channels.stateChanges().tell(TestStates.ref(1), Optional.empty(), state, 1);
    }

    private Bytes script() {
        return openings.script().toCompletableFuture().join();
    }

    @Test
    void theWalletGivesAnAddressForAChannelAndNotForEachAttempt() {
        Bytes first = script();
        for (int i = 0; i < 1_000; i++) {
            assertThat(script()).isEqualTo(first);
        }
        changed(TestStates.awaitingReady(1));
        assertThat(script()).as("its funding may never come").isEqualTo(first);
        changed(TestStates.normal(1));
        assertThat(script()).isNotEqualTo(first);
        assertThat(taken).hasValue(2);
    }

    @Test
    void aProgramOfTheOperatorsMayNameAnotherAddress() {
        assertThat(openings.judge(TestStates.PEER, ANY)).isCompletedWithValue(
                new Verdict.Accepted(FundeeTerms.AS_ALWAYS, Optional.of(script()), false));
        Verdict other = new Verdict.Accepted(FundeeTerms.AS_ALWAYS, Optional.of(Bytes.EMPTY));
        Openings decided = new Openings((peer, message) -> CompletableFuture.completedFuture(other), this::newScript,
                channels, known::equals, () -> now, HEAP_BYTES);
        assertThat(decided.judge(TestStates.PEER, ANY)).isCompletedWithValue(other);
    }

    @Test
    void noChannelIsAcceptedBeyondWhatTheHeapIsFor() {
        for (int i = 1; i <= MOST_CHANNELS; i++) {
            channels.update(ref(-i), TestStates.awaitingReady(1), true, 1);
            channels.update(ref(-i - MOST_CHANNELS), new Unfunded(), true, 0);
            assertThat(verdict()).as("unfunded ones do not count").isInstanceOf(Verdict.Accepted.class);
            channels.update(TestStates.ref(i), TestStates.normal(i), true, 1);
        }
        assertThat(verdict()).isEqualTo(new Verdict.Refused(Openings.FULL));

        HostedChannel moved = channels.hosted(TestStates.ref(1)).orElseThrow();
        channels.left(moved.ref());
        channels.remote().here("another member", moved);
        assertThat(verdict()).as("it comes back when that one dies").isEqualTo(new Verdict.Refused(Openings.FULL));

        channels.remote().ended(moved.ref());
        assertThat(verdict()).isInstanceOf(Verdict.Accepted.class);
        changed(TestStates.normal(1).apply(new Event.ForceCloseStarted("an error", Bytes.EMPTY)));
        assertThat(verdict()).as("one that closes is in memory too").isEqualTo(new Verdict.Refused(Openings.FULL));
    }

    private Verdict verdict() {
        return openings.judge(TestStates.PEER, ANY).toCompletableFuture().join();
    }

    /** Each channel would end at its next change of state, and again whenever it wakes up. */
    @Test
    void aWalletThatHadNoAddressIsNoMatterOfTheChannelsThatAreOpen() {
        AtomicInteger asked = new AtomicInteger();
        Openings unlucky = new Openings(OpeningsTest::accept, () -> asked.getAndIncrement() == 0
                ? CompletableFuture.failedFuture(new IllegalStateException("nobody keeps the wallet")) : newScript(),
                channels, known::equals, () -> now, HEAP_BYTES);
        assertThat(unlucky.script().toCompletableFuture()).isCompletedExceptionally();
        changed(TestStates.normal(1));
        assertThat(unlucky.script().toCompletableFuture()).isCompletedWithValueMatching(script -> !script.isEmpty());
    }

    /** Whoever never funds a channel can end it at once by an error, and open the next one. */
    @Test
    void aChannelThatClosesBeforeItsFundingWaitsForThatAllTheSame() {
        ChannelState closing = TestStates.accepted(1).apply(new Event.ForceCloseStarted("an error", Bytes.EMPTY));
        changed(closing);
        assertThat(openings.unconfirmed(TestStates.PEER)).isEqualTo(1);
        changed(closing.apply(new Event.FundingConfirmed(TestStates.id(1))));
        assertThat(openings.unconfirmed(TestStates.PEER)).isZero();
    }

    /** An error right after funding_signed ends it, and each that came so far is in the journal for good. */
    @Test
    void whoOpensChannelsAndGivesThemUpAtOnceFillsNoDatabase() {
        int opened = 0;
        while (opened < 3 * Openings.MAX_UNCONFIRMED && openings.admits(TestStates.PEER)) {
            giveUp(ref(opened++));
        }
        assertThat(opened).isEqualTo(Openings.MAX_UNCONFIRMED);
        assertThat(openings.unconfirmed(TestStates.PEER)).isEqualTo(opened);
        now = now.plus(Openings.PLACE_KEPT_FOR);
        assertThat(openings.admits(TestStates.PEER)).isTrue();
        assertThat(openings.unconfirmed(TestStates.PEER)).isZero();
    }

    private void giveUp(ChannelRef ref) {
        ChannelState accepted = TestStates.accepted(1);
        channels.update(ref, accepted, true, 1);
        ChannelState closed = accepted.apply(new Event.FundingAbandoned("the peer sent an error"));
        channels.update(ref, closed, true, 2);
        channels.stateChanges().tell(ref, Optional.of(accepted), closed, 2);
    }

    @Tag("ci")
    @Test
    void onlySoManyChannelsWaitForAFundingThatMayNeverCome() {
        for (int i = 0; i < Openings.MAX_UNCONFIRMED; i++) {
            assertThat(openings.admits(TestStates.PEER)).isTrue();
            channels.update(ref(i), TestStates.awaitingReady(1), true, 1);
        }
        assertThat(openings.admits(TestStates.PEER)).isFalse();
        changed(TestStates.normal(1));
        assertThat(openings.admits(TestStates.PEER)).as("it has paid for a channel").isTrue();
        assertThat(openings.admits(TestStates.NODE)).isFalse();
        assertThat(openings.admits(known)).as("it has paid for a channel with somebody else").isTrue();
        channels.left(ref(0));
        assertThat(openings.admits(TestStates.NODE)).isTrue();
    }

    /** Under each name he opens one channel, begins eight more, and closes the first: its coin funds the next. */
    @Test
    void oneCoinBuysNoPlacesWithoutEnd() {
        int opened = 0;
        for (int name = 0; name < Openings.MAX_UNCONFIRMED / 2; name++) {
            PublicKey stranger = PrivateKey.wrap(ref(name).value().toArray()).publicKey();
            ChannelState accepted = TestStates.accepted(1, stranger);
            ChannelState open = accepted.apply(new Event.FundingConfirmed(TestStates.id(1)))
                    .apply(new Event.ChannelReadyReceived(known, Optional.empty()));
            channels.update(TestStates.ref(1), open, true, 1);
            for (int i = 0; i < 8 && openings.judge(stranger, ANY).toCompletableFuture().join()
                    instanceof Verdict.Accepted; i++) {
                channels.update(ref(opened++), accepted, true, 1);
            }
            channels.left(TestStates.ref(1));
        }
        assertThat(opened).isLessThanOrEqualTo(2 * Openings.MAX_UNCONFIRMED + MOST_CHANNELS);
    }

    /** No number of blocks ends them and nobody can abandon them, so the places would never be free again. */
    @Test
    void channelsOfAnOlderDatabaseThatAreNeverFundedShutNoNewcomerOut() {
        ChannelState accepted = TestStates.accepted(1);
        ChannelState lost = accepted.apply(new Event.DataLost("the database was restored from an older backup"));
        for (int i = 0; i < Openings.MAX_UNCONFIRMED; i++) {
            channels.update(ref(i), accepted, false, 1);
            channels.update(ref(i), lost, false, 2);
        }
        now = now.plus(Openings.PLACE_KEPT_FOR);
        assertThat(openings.admits(TestStates.NODE)).as("a newcomer has a place").isTrue();
        assertThat(openings.unconfirmed(TestStates.PEER)).as("their peer may begin others").isZero();
    }

    /** No number of blocks ends them. With that message they would have no place either. */
    @Test
    void fundedChannelsWhosePeersNeverSayChannelReadyShutNoNewcomerOut() {
        ChannelState accepted = TestStates.accepted(1);
        for (int i = 0; i < Openings.MAX_UNCONFIRMED; i++) {
            channels.update(ref(i), accepted, false, 1);
            channels.update(ref(i), accepted.apply(new Event.FundingConfirmed(TestStates.id(i))), false, 2);
        }
        assertThat(openings.admits(TestStates.NODE)).as("a newcomer has a place").isTrue();
        assertThat(openings.unconfirmed(TestStates.PEER)).as("their peer may begin others").isZero();
    }

    @Test
    void aStartGivesNoPlaceAwayAgain() {
        openings.beside(IntStream.range(0, Openings.MAX_UNCONFIRMED).mapToObj(OpeningsTest::ref).collect(toSet()));
        assertThat(openings.admits(TestStates.key(99))).isFalse();
        channels.update(ref(0), TestStates.normal(1), true, 1);
        assertThat(openings.admits(TestStates.key(99))).as("one has been funded meanwhile").isTrue();
    }

    /** An output of a few satoshi puts two names into the graph, and two others each time that it was pruned. */
    @Test
    void namesInTheGraphAreTooCheapToHavePlacesWithoutEnd() {
        Openings allKnown = new Openings(OpeningsTest::accept, this::newScript, channels, any -> true, () -> now,
                HEAP_BYTES);
        ChannelState unfunded = TestStates.awaitingReady(1);
        int opened = 0;
        while (opened < 10 * Openings.MAX_UNCONFIRMED && allKnown.admits(known)) {
            channels.update(ref(opened++), unfunded, true, 1);
        }
        assertThat(opened).isEqualTo(2 * Openings.MAX_UNCONFIRMED);
        changed(TestStates.normal(1));
        assertThat(allKnown.admits(TestStates.PEER)).as("it has paid for a channel with us").isTrue();
    }

    /** Nobody has asked this process for a channel between its start and their end. */
    @Test
    void thoseFromBeforeTheStartThatHaveEndedInAnotherProcessKeepNoPlace() {
        openings.beside(IntStream.range(0, Openings.MAX_UNCONFIRMED).mapToObj(OpeningsTest::ref).collect(toSet()));
        for (int i = 0; i < Openings.MAX_UNCONFIRMED; i++) {
            channels.remote().here("another", new HostedChannel(ref(i), Optional.empty(), false, 1));
            channels.remote().ended(ref(i));
        }
        now = now.plus(Openings.PLACE_KEPT_FOR.multipliedBy(30));
        assertThat(openings.admits(TestStates.key(99))).as("a month after the last has ended").isTrue();
    }
}
