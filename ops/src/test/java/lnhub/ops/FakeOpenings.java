package lnhub.ops;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.OpeningApi;
import lnhub.protocol.units.Bytes32;

/** Opens channels of a {@link FakeNode} at once, and remembers with which wishes. */
record FakeOpenings(FakeNode node) implements OpeningApi {

    @Override
    public Subscription open(OpenChannel request, Wishes wishes, Updates<OpenUpdate> updates) {
        node.asked.add(wishes);
        return node.openChannel(request, updates);
    }

    @Override
    public CompletionStage<Map<Bytes32, String>> memos(List<Bytes32> fundingTxids) {
        return CompletableFuture.completedFuture(
                fundingTxids.contains(FakeNode.FUNDING.txid()) ? Map.of(FakeNode.FUNDING.txid(), "for tea") : Map.of());
    }
}
