package lnhub.actors.rpc;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.OpenChannel;
import lnhub.actors.api.OpenUpdate;
import lnhub.actors.messages.PeerCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without estimates of bitcoind whoever names a fee rate, or pays with another wallet, can open channels. */
class BatchWithoutFeeEstimatesTest {
    private static final OpenChannel OPEN = new OpenChannel(TestStates.PEER, 1_000_000, 0, true, OptionalInt.empty(),
            OptionalInt.empty(), Optional.empty());

    @TempDir
    Path folder;

    @Test
    void theRateOfABatchCounts() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.view.feeRatesAreOld();
            hub.fundingCalls.openBatch(new FundingApi.Batch(List.of(OPEN), OptionalInt.of(2_500), 1, ""));
            hub.peer.expectMessageClass(PeerCommand.Query.class);
        }
    }

    @Test
    void anotherWalletHasARateOfItsOwn() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.view.feeRatesAreOld();
            hub.fundingCalls.openUnfunded(OPEN, new FundingApi.Outside(TestStates.bytes32(80), Optional.empty(),
                    true), new RecordedUpdates<OpenUpdate>());
            hub.peer.expectMessageClass(PeerCommand.Query.class);
        }
    }
}
