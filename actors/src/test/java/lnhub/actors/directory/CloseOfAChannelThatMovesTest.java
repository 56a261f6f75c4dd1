package lnhub.actors.directory;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.HubFixture;
import lnhub.actors.rpc.RecordedUpdates;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order is recorded, and the channel moves before a fee is agreed. Its next entity knows of nobody who waits. */
@Tag("proof")
class CloseOfAChannelThatMovesTest extends HubFixture {
    private static final Bytes TX = Bytes.fromHex("0200000001" + "11".repeat(32) + "0000000000ffffffff01"
            + "e803000000000000160014" + "ab".repeat(20) + "00000000");

    @Test
    void whoHasAskedHearsOfItsTransactionBeforeABlockHasIt() throws Exception {
        RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();
        ChannelState open = hub.show(1, TestStates.normal(1));
        hub.closeCalls.close(new CloseChannel(TestStates.funding(1), false, OptionalInt.empty(), Optional.empty(),
                OptionalInt.empty(), false, false), closing);
        hub.channel.expectMessageClass(ChannelCommand.Ask.class, Duration.ofMinutes(1));
        ChannelState begun = hub.show(1, open.apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));

        hub.channels.left(TestStates.ref(1));
        hub.show(1, begun);
        ChannelState agreed = hub.show(1, new Closing(((Live) begun).funded(), TX));

        closing.expect(new CloseUpdate.Pending(ClosingTransactions.known(agreed).orElseThrow()));
    }
}
