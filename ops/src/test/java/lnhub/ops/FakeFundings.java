package lnhub.ops;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** Every channel is an output of the transaction that a {@link FakeNode} knows. */
record FakeFundings(FakeNode node) implements FundingApi {

    @Override
    public CompletionStage<List<OutPoint>> openBatch(Batch request) {
        node.asked.add(request);
        return CompletableFuture.completedFuture(request.channels().stream().map(channel ->
                new OutPoint(FakeNode.FUNDING.txid(), request.channels().indexOf(channel))).toList());
    }

    @Override
    public Subscription openUnfunded(OpenChannel channel, Outside funding, Updates<OpenUpdate> updates) {
        node.asked.add(funding);
        updates.next(new OpenUpdate.FundingWanted("bcrt1q", channel.capacitySat(), FakePsbts.DONE));
        updates.next(new OpenUpdate.Pending(FakeNode.FUNDING));
        updates.completed();
        return () -> { };
    }

    @Override
    public CompletionStage<Void> step(Bytes32 id, Step step) {
        if (!id.equals(FakeNode.HASH)) {
            throw new Refused(Refused.Code.NOT_FOUND, "no channel with this pending_chan_id waits for its funding");
        }
        node.asked.add(step);
        return CompletableFuture.completedFuture(null);
    }
}
