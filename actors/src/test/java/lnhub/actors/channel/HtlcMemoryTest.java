package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.HtlcRoom;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Peers with many channels, who let no HTLC go. */
@Timeout(60)
class HtlcMemoryTest extends ChannelEntityFixture {
    private static final long HEAP = 2L << 30;
    private static final int SLOTS = 480;
    /** In bytes, with reasons of 4 KB; and of one that is failed at once. */
    private static final long CARRIED = 9_000;
    private static final long HEARD = 2_300;

    private final HtlcMemory memory = new HtlcMemory(HEAP);

    private static ChannelRef ref(int number) {
        return new ChannelRef(Bytes32.wrap(ByteBuffer.allocate(Bytes32.SIZE).putInt(number).array()));
    }

    /** Each takes all that it may. @return how many HTLCs that are */
    private long fill(int channels, ToIntFunction<HtlcRoom> kind) {
        long all = 0;
        for (int i = 0; i < channels; i++) {
            int takes = Math.min(SLOTS, kind.applyAsInt(memory.roomOf(ref(i))));
            memory.holds(ref(i), takes);
            all += takes;
        }
        return all;
    }

    private void open(int channels) {
        for (int i = 0; i < channels; i++) {
            memory.holds(ref(i), 0);
        }
    }

    @Test
    void allTogetherGetHalfOfTheHeapAtMost() {
        open(5_000);
        long carried = fill(5_000, HtlcRoom::carried);
        long heard = fill(5_000, HtlcRoom::heard);
        assertThat(carried * CARRIED + heard * HEARD).isBetween(HEAP / 4, HEAP / 2);
    }

    /** Each keeps what was an equal part when it came. */
    @Test
    void alsoWhereEachIsFilledBeforeTheNextIsOpened() {
        long bytes = 0;
        for (int i = 0; i < 5_000; i++) {
            memory.holds(ref(i), 0);
            HtlcRoom room = memory.roomOf(ref(i));
            int carried = Math.min(SLOTS, room.carried());
            int all = Math.min(SLOTS, room.heard());
            memory.holds(ref(i), all);
            bytes += carried * CARRIED + (all - carried) * HEARD;
        }
        assertThat(bytes).isLessThanOrEqualTo(HEAP / 2);
    }

    @Test
    void whoComesLastHasAnEqualPartOfWhatIsLeftOfTwiceTheLimit() {
        open(1_000);
        assertThat(memory.roomOf(ref(999)).carried()).isGreaterThan(2 * 483);
        fill(999, HtlcRoom::carried);
        assertThat(memory.roomOf(ref(999)).carried()).isEqualTo(30);
        fill(999, HtlcRoom::heard);
        assertThat(memory.roomOf(ref(999))).isEqualTo(new HtlcRoom(2, 117));
        for (int i = 0; i < 999; i++) {
            memory.left(ref(i));
        }
        assertThat(memory.roomOf(ref(999)).carried()).isGreaterThan(2 * 483);
    }

    @Test
    void aChannelHangsUpOnUnsignedHtlcsWhenTheProcessIsFull() {
        HtlcMemory process = localEntities.htlcs();
        for (int i = 0; process.roomOf(REF).heard() > 20; i++) {
            process.holds(ref(i), SLOTS);
        }
        int heard = process.roomOf(REF).heard();
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        connect(channel, connection);
        Bytes32 id = TestStates.params(1).channelId();
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1,
                new ChannelReestablish(id, 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        for (int add = 0; add <= heard; add++) {
            channel.tell(new ChannelCommand.FromPeer(connection.ref(), 2 + add, new UpdateAddHtlc(id, add, 1_000,
                    Bytes32.ZEROES, 700, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]), TlvStream.EMPTY)));
        }
        assertThat(connection.fishForMessage(SOON, message -> message instanceof ConnectionCommand.Close
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).toString()).contains("no memory");
    }

    @Test
    void aChannelHasItsPartForAsLongAsItLivesHere() {
        HtlcMemory process = localEntities.htlcs();
        process.holds(ref(1), process.roomOf(ref(1)).heard());
        int alone = process.roomOf(ref(2)).heard();
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        asked.receiveMessage(SOON);
        assertThat(process.roomOf(ref(2)).heard()).isEqualTo(alone / 2);
        kit.stop(channel);
        assertThat(process.roomOf(ref(2)).heard()).isEqualTo(alone);
    }
}
