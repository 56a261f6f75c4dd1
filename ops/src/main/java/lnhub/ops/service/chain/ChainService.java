package lnhub.ops.service.chain;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Tip;
import lnhub.actors.rpc.BlockQueries;
import lnhub.actors.rpc.ChainNotifier;
import lnhub.actors.rpc.ChainNotifier.Place;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.chainrpc.BlockEpoch;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.chainrpc.ConfEvent;
import lnhub.ops.chainrpc.ConfRequest;
import lnhub.ops.chainrpc.GetBestBlockRequest;
import lnhub.ops.chainrpc.GetBestBlockResponse;
import lnhub.ops.chainrpc.GetBlockHashRequest;
import lnhub.ops.chainrpc.GetBlockHashResponse;
import lnhub.ops.chainrpc.GetBlockHeaderRequest;
import lnhub.ops.chainrpc.GetBlockHeaderResponse;
import lnhub.ops.chainrpc.GetBlockRequest;
import lnhub.ops.chainrpc.GetBlockResponse;
import lnhub.ops.chainrpc.SpendEvent;
import lnhub.ops.chainrpc.SpendRequest;
import lnhub.protocol.units.Bytes;

/** Blocks, confirmations and spends: lnd's ChainKit and ChainNotifier. */
public record ChainService(BlockQueries blocks, ChainNotifier notifier, OpenStreams streams) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(ChainKitGrpc.getGetBlockMethod(), this::getBlock);
        rpcs.unary(ChainKitGrpc.getGetBlockHeaderMethod(), this::getBlockHeader);
        rpcs.unary(ChainKitGrpc.getGetBestBlockMethod(), this::getBestBlock);
        rpcs.unary(ChainKitGrpc.getGetBlockHashMethod(), this::getBlockHash);
        rpcs.streaming(ChainNotifierGrpc.getRegisterBlockEpochNtfnMethod(), this::registerBlockEpochNtfn);
        rpcs.streaming(ChainNotifierGrpc.getRegisterConfirmationsNtfnMethod(), this::registerConfirmationsNtfn);
        rpcs.streaming(ChainNotifierGrpc.getRegisterSpendNtfnMethod(), this::registerSpendNtfn);
    }

    private CompletionStage<GetBlockResponse> getBlock(GetBlockRequest request) {
        return blocks.raw(Requests.bytes32("block_hash", request.getBlockHash()), false)
                .thenApply(raw -> GetBlockResponse.newBuilder().setRawBlock(Messages.bytes(raw)).build());
    }

    private CompletionStage<GetBlockHeaderResponse> getBlockHeader(GetBlockHeaderRequest request) {
        return blocks.raw(Requests.bytes32("block_hash", request.getBlockHash()), true)
                .thenApply(raw -> GetBlockHeaderResponse.newBuilder().setRawBlockHeader(Messages.bytes(raw)).build());
    }

    private CompletionStage<GetBestBlockResponse> getBestBlock(GetBestBlockRequest request) {
        return blocks.tip().thenApply(tip -> GetBestBlockResponse.newBuilder()
                .setBlockHash(Messages.bytes(tip.hash())).setBlockHeight(tip.height()).build());
    }

    private CompletionStage<GetBlockHashResponse> getBlockHash(GetBlockHashRequest request) {
        Refusals.within("block_height", request.getBlockHeight(), 0, Integer.MAX_VALUE);
        return blocks.hash((int) request.getBlockHeight())
                .thenApply(hash -> GetBlockHashResponse.newBuilder().setBlockHash(Messages.bytes(hash)).build());
    }

    private void registerBlockEpochNtfn(BlockEpoch request, StreamObserver<BlockEpoch> caller) {
        streams.<Tip, BlockEpoch>open(caller,
                updates -> blocks.blocks(ChainMessages.known(request), updates),
                block -> Optional.of(ChainMessages.block(block)));
    }

    private void registerConfirmationsNtfn(ConfRequest request, StreamObserver<ConfEvent> caller) {
        streams.<Optional<Place>, ConfEvent>open(caller, updates -> {
            Requests.refuse(request, "include_block");
            return notifier.confirmed(ChainMessages.txid("txid", request.getTxid()),
                    Bytes.wrap(request.getScript().toByteArray()), ChainMessages.number(request.getNumConfs()),
                    ChainMessages.number(request.getHeightHint()), updates);
        }, place -> Optional.of(ChainMessages.confirmed(place)));
    }

    private void registerSpendNtfn(SpendRequest request, StreamObserver<SpendEvent> caller) {
        streams.<Optional<Place>, SpendEvent>open(caller, updates -> {
            Requests.refuse(request);
            return notifier.spent(ChainMessages.outPoint(request),
                    Bytes.wrap(request.getScript().toByteArray()), ChainMessages.number(request.getHeightHint()),
                    updates);
        }, place -> Optional.of(ChainMessages.spent(place)));
    }
}
