package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import lnhub.actors.api.ChainEventApi.Place;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeNews;
import lnhub.ops.chainrpc.BlockEpoch;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.chainrpc.ConfEvent;
import lnhub.ops.chainrpc.ConfRequest;
import lnhub.ops.chainrpc.SpendEvent;
import lnhub.ops.chainrpc.SpendRequest;
import lnhub.protocol.units.Bytes;

/** Tells of the chain. Clients ask for its height by the first block of this stream. */
final class ChainNotifierService extends ChainNotifierGrpc.ChainNotifierImplBase {
    private final NodeApi node;
    private final OpenStreams streams;

    ChainNotifierService(NodeApi node, OpenStreams streams) {
        this.node = node;
        this.streams = streams;
    }

    @Override
    public void registerBlockEpochNtfn(BlockEpoch request, StreamObserver<BlockEpoch> caller) {
        streams.<NodeNews.BestBlock, BlockEpoch>open(caller,
                updates -> node.news().blocks(NewsMessages.known(request), updates),
                block -> Optional.of(NewsMessages.block(block)));
    }

    @Override
    public void registerConfirmationsNtfn(ConfRequest request, StreamObserver<ConfEvent> caller) {
        streams.<Optional<Place>, ConfEvent>open(caller, updates -> {
            Requests.refuse(request, "include_block");
            return node.chainEvents().confirmed(ChainEventMessages.txid("txid", request.getTxid()),
                    Bytes.wrap(request.getScript().toByteArray()), ChainEventMessages.number(request.getNumConfs()),
                    ChainEventMessages.number(request.getHeightHint()), updates);
        }, place -> Optional.of(ChainEventMessages.confirmed(place)));
    }

    @Override
    public void registerSpendNtfn(SpendRequest request, StreamObserver<SpendEvent> caller) {
        streams.<Optional<Place>, SpendEvent>open(caller, updates -> {
            Requests.refuse(request);
            return node.chainEvents().spent(ChainEventMessages.outPoint(request),
                    Bytes.wrap(request.getScript().toByteArray()), ChainEventMessages.number(request.getHeightHint()),
                    updates);
        }, place -> Optional.of(ChainEventMessages.spent(place)));
    }
}
