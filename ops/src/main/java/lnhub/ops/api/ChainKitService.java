package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import lnhub.actors.api.NodeApi;
import lnhub.actors.services.Refusals;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.chainrpc.GetBestBlockRequest;
import lnhub.ops.chainrpc.GetBestBlockResponse;
import lnhub.ops.chainrpc.GetBlockHashRequest;
import lnhub.ops.chainrpc.GetBlockHashResponse;
import lnhub.ops.chainrpc.GetBlockHeaderRequest;
import lnhub.ops.chainrpc.GetBlockHeaderResponse;
import lnhub.ops.chainrpc.GetBlockRequest;
import lnhub.ops.chainrpc.GetBlockResponse;

/** lnd's calls for blocks. */
final class ChainKitService extends ChainKitGrpc.ChainKitImplBase {
    private final NodeApi node;

    ChainKitService(NodeApi node) {
        this.node = node;
    }

    @Override
    public void getBlock(GetBlockRequest request, StreamObserver<GetBlockResponse> caller) {
        Answers.one(caller, () -> node.blocks().raw(Requests.bytes32("block_hash", request.getBlockHash()), false),
                raw -> GetBlockResponse.newBuilder().setRawBlock(Messages.bytes(raw)).build());
    }

    @Override
    public void getBlockHeader(GetBlockHeaderRequest request, StreamObserver<GetBlockHeaderResponse> caller) {
        Answers.one(caller, () -> node.blocks().raw(Requests.bytes32("block_hash", request.getBlockHash()), true),
                raw -> GetBlockHeaderResponse.newBuilder().setRawBlockHeader(Messages.bytes(raw)).build());
    }

    @Override
    public void getBestBlock(GetBestBlockRequest request, StreamObserver<GetBestBlockResponse> caller) {
        Answers.one(caller, () -> node.blocks().tip(), tip -> GetBestBlockResponse.newBuilder()
                .setBlockHash(Messages.bytes(tip.hash())).setBlockHeight(tip.height()).build());
    }

    @Override
    public void getBlockHash(GetBlockHashRequest request, StreamObserver<GetBlockHashResponse> caller) {
        Answers.one(caller, () -> {
            Refusals.within("block_height", request.getBlockHeight(), 0, Integer.MAX_VALUE);
            return node.blocks().hash((int) request.getBlockHeight());
        }, hash -> GetBlockHashResponse.newBuilder().setBlockHash(Messages.bytes(hash)).build());
    }
}
