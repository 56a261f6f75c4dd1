package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import lnhub.actors.forward.Fault;
import lnhub.actors.forward.ForwardCounts.Failure;
import lnhub.actors.forward.ForwardCounts.Sum;
import lnhub.actors.forward.NotingRelay;
import lnhub.actors.rpc.Figures.ChannelFigures;
import lnhub.actors.rpc.Figures.Held;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a process sees and counts by itself. */
@Tag("ci")
@Timeout(120)
class ProcessFiguresTest extends HubFixture {
    private static final Settlement FAILED = new Settlement.Failed(Bytes.EMPTY);
    private static final FailureMessage TEMPORARY = new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY);
    /** Half of what a scrape may take; writing it down has the other half. */
    private static final Duration LOOKED_WITHIN = Duration.ofMillis(25);

    private Figures figures() {
        return hub.figures.now();
    }

    private ChannelFigures channel(int n) {
        return figures().channels().stream().filter(channel -> channel.name()
                .map(name -> name.channel().equals(TestStates.id(n))).orElse(false)).findFirst().orElseThrow();
    }

    /** The peer of channel 1 has offered HTLC 0, for good. */
    private ChannelState incoming() {
        return hub.show(1, TestStates.withForward(TestStates.normal(1), 30_001_000, Bytes.wrap(new byte[1366])));
    }

    private static Event removed(Settlement settlement) {
        return TestStates.sent(new Update.Remove(0, settlement));
    }

    @Test
    void aForwardIsCountedOnceAtBothItsChannels() {
        hub.show(2, TestStates.normal(2));
        ChannelState from = incoming();
        figures();
        from = hub.record(1, from, TestStates.assigned(2));
        hub.nanos.addAndGet(3_000_000);
        from = hub.record(1, from, removed(new Settlement.Fulfilled(TestStates.PREIMAGE))).apply(TestStates.revoked(1));
        Effect store = new Effect.StoreForwards(List.of(new ForwardRecord(TestStates.ref(1), 0, TestStates.ref(2),
                30_001_000, 30_000_000, TestHub.RECORDED_MS)));
        from = hub.record(1, from, TestStates.received(), store);
        hub.record(1, from, new Event.HistoryAcked(List.of()), store);
        assertThat(channel(1).carried().in()).isEqualTo(new Sum(1, 30_001_000));
        assertThat(channel(2).carried().out()).isEqualTo(new Sum(1, 30_000_000));
        assertThat(channel(2).carried().feesMsat()).isEqualTo(1_000);
        assertThat(figures().channels().getLast().carried().out().forwards()).isZero();
        assertThat(figures().forwards().counts().get(2)).as("took more than two, less than four milliseconds")
                .isEqualTo(1);
        assertThat(figures().failures()).isEmpty();
    }

    private void refuse(ShortChannelId named, FailureMessage failure) {
        ChannelState before = incoming();
        Relay rules = (htlc, payload, refused, height) -> new Relay.Choice.Decline(failure);
        new NotingRelay(rules, hub.channels.forwards()).choose(
                ((Live) before).funded().commitments().received().get(0).orElseThrow(),
                new HopPayload.Forward(named, 30_000_000, 660), List.of(), 600);
        hub.record(1, before, removed(FAILED));
    }

    @Test
    void aFailureIsCountedWithItsCodeAndWhoseFaultItIs() {
        hub.show(2, TestStates.normal(2));
        hub.show(3, TestStates.normal(3), false);
        figures();
        refuse(TestStates.id(9), new FailureMessage.UnknownNextPeer());
        refuse(TestStates.id(2), TEMPORARY);
        refuse(TestStates.id(3), TEMPORARY);
        hub.record(1, hub.record(1, incoming(), TestStates.assigned(2)), removed(FAILED));
        hub.record(1, incoming(), removed(new Settlement.FailedMalformed(FailureMessage.INVALID_ONION_HMAC,
                TestStates.HASH)));
        ChannelState told = hub.record(1, incoming(), new Event.SettlementRecorded(0, FAILED));
        hub.record(1, told, removed(FAILED));
        assertThat(figures().failures()).isEqualTo(Map.of(
                new Failure(Fault.PAYER, "unknown_next_peer"), 1L,
                new Failure(Fault.HUB, "temporary_channel_failure"), 2L,
                new Failure(Fault.PEER, "temporary_channel_failure"), 1L,
                new Failure(Fault.BEYOND, "unread"), 1L,
                new Failure(Fault.PAYER, "invalid_onion_hmac"), 1L));
        assertThat(channel(2).carried().failures()).containsEntry(Fault.HUB, 1L).containsEntry(Fault.BEYOND, 1L);
        assertThat(channel(3).carried().failures()).containsEntry(Fault.PEER, 1L);
    }

    @Test
    void whatIsInAChannelAddsUpToItsCapacity() {
        hub.show(1, TestStates.withOutgoing(TestStates.normal(1), 30_000_000));
        assertThat(channel(1).held()).contains(new Held(1, 870_000_000, 100_000_000, 30_000_000, 0, 1, 0));
        hub.channels.left(TestStates.ref(1));
        assertThat(figures().channels()).singleElement().satisfies(others ->
                assertThat(others.held()).contains(Held.NOTHING));
    }

    @Test
    void everyStateOfAChannelIsCounted() throws Exception {
        hub.show(1, TestStates.awaitingReady(1));
        hub.show(2, TestStates.normal(2));
        hub.show(3, TestStates.normal(3), false);
        hub.show(4, TestStates.normal(4).apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        hub.show(5, TestStates.normal(5).apply(TestStates.spent(TestStates.spender(5), 599,
                new FundingSpend.Unknown("none that we know"))));
        assertThat(figures().states().values()).containsExactly(1, 1, 1, 1, 1);
        assertThat(TestHub.get(hub.figures.claims())).as("none of its outputs is ours").isEmpty();
        assertThat(figures().chain().height()).isEqualTo(FakeChain.HEIGHT);
        assertThat(figures().chain().block()).isEqualTo(TestHub.NOW);
    }

    private void haveChannels(int count) {
        ChannelState state = TestStates.withOutgoing(TestStates.normal(1), 30_000_000);
        for (int n = 0; n < count; n++) {
            hub.channels.update(new ChannelRef(Bytes32.wrap(ByteBuffer.allocate(Bytes32.SIZE).putInt(n).array())),
                    state, true, 1);
        }
    }

    @Test
    void channelsBeyondTheLargestHundredShareOneRow() {
        haveChannels(10_000);
        assertThat(figures().channels()).hasSize(101).last().satisfies(others ->
                assertThat(others.held().orElseThrow().active()).isEqualTo(9_900));
    }

    /** In the thread's own time, since others use this machine too. */
    @Test
    @Tag("benchmark")
    void aLookAtTenThousandChannelsIsCheap() {
        haveChannels(10_000);
        ThreadMXBean thread = ManagementFactory.getThreadMXBean();
        long[] nanos = LongStream.range(0, 40).map(run -> {
            long began = thread.getCurrentThreadCpuTime();
            assertThat(figures().channels()).hasSize(101);
            return thread.getCurrentThreadCpuTime() - began;
        }).toArray();
        assertThat(Duration.ofNanos(Arrays.stream(nanos).min().orElseThrow())).isLessThan(LOOKED_WITHIN);
    }
}
