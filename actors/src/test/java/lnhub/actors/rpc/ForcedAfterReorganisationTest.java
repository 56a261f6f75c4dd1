package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.FundingSpend;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mutual close was in a block that a reorganisation has removed, and pays too little for any mempool since. */
class ForcedAfterReorganisationTest {

    @Test
    void theOperatorEndsTheChannelByForce(@TempDir Path folder) throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            ChannelState undone = TestStates.normal(1)
                    .apply(TestStates.spent(TestStates.spender(1), 599, new FundingSpend.MutualClose()))
                    .apply(new Event.BlocksUndone(599))
                    .apply(new Event.ForceCloseStarted("a reorganisation", TestStates.spender(1).raw()));
            assertThat(((OnChain) undone).spend()).isEmpty();
            hub.show(1, undone);
            RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();
            hub.closeCalls.close(new CloseChannel(TestStates.funding(1), true, OptionalInt.empty(), Optional.empty(),
                    OptionalInt.empty(), false, false), closing);
            closing.expect(new CloseUpdate.Pending(TestStates.spender(1).txid()));
            assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                    .isInstanceOf(Command.ForceClose.class);
        }
    }
}
