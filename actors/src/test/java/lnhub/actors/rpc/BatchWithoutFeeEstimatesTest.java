package lnhub.actors.rpc;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.OpenRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without estimates of bitcoind whoever names a fee rate, or pays with another wallet, can open channels. */
class BatchWithoutFeeEstimatesTest {
    private static final OpenOrder OPEN = TestStates.order(TestStates.PEER, new OpenRequest(1_000_000, 0, true));

    @TempDir
    Path folder;

    @Test
    void theRateOfABatchCounts() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.view.feeRatesAreOld();
            hub.fundingCalls.openBatch(new FundingCalls.Batch(List.of(OPEN), OptionalInt.of(2_500), 1, ""));
            hub.peer.expectMessageClass(PeerCommand.Query.class);
        }
    }

    @Test
    void anotherWalletHasARateOfItsOwn() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.view.feeRatesAreOld();
            hub.fundingCalls.openUnfunded(OPEN, new FundingCalls.Outside(TestStates.bytes32(80), Optional.empty(),
                    true), new RecordedUpdates<OpenUpdate>());
            hub.peer.expectMessageClass(PeerCommand.Query.class);
        }
    }
}
