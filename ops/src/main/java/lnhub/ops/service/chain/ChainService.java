package lnhub.ops.service.chain;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import lnhub.actors.api.BestBlock;
import lnhub.actors.api.ChainEventApi;
import lnhub.actors.api.ChainEventApi.Place;
import lnhub.actors.rpc.BlockQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Answers;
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
public final class ChainService implements RpcService {
    private final BlockQueries blocks;
    private final ChainEventApi chainEvents;
    private final OpenStreams streams;

    public ChainService(BlockQueries blocks, ChainEventApi chainEvents, OpenStreams streams) {
        this.blocks = blocks;
        this.chainEvents = chainEvents;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(ChainKitGrpc.getGetBlockMethod(), this::getBlock);
        rpcs.streaming(ChainKitGrpc.getGetBlockHeaderMethod(), this::getBlockHeader);
        rpcs.streaming(ChainKitGrpc.getGetBestBlockMethod(), this::getBestBlock);
        rpcs.streaming(ChainKitGrpc.getGetBlockHashMethod(), this::getBlockHash);
        rpcs.streaming(ChainNotifierGrpc.getRegisterBlockEpochNtfnMethod(), this::registerBlockEpochNtfn);
        rpcs.streaming(ChainNotifierGrpc.getRegisterConfirmationsNtfnMethod(), this::registerConfirmationsNtfn);
        rpcs.streaming(ChainNotifierGrpc.getRegisterSpendNtfnMethod(), this::registerSpendNtfn);
    }

    private void getBlock(GetBlockRequest request, StreamObserver<GetBlockResponse> caller) {
        Answers.one(caller, () -> blocks.raw(Requests.bytes32("block_hash", request.getBlockHash()), false),
                raw -> GetBlockResponse.newBuilder().setRawBlock(Messages.bytes(raw)).build());
    }

    private void getBlockHeader(GetBlockHeaderRequest request, StreamObserver<GetBlockHeaderResponse> caller) {
        Answers.one(caller, () -> blocks.raw(Requests.bytes32("block_hash", request.getBlockHash()), true),
                raw -> GetBlockHeaderResponse.newBuilder().setRawBlockHeader(Messages.bytes(raw)).build());
    }

    private void getBestBlock(GetBestBlockRequest request, StreamObserver<GetBestBlockResponse> caller) {
        Answers.one(caller, () -> blocks.tip(), tip -> GetBestBlockResponse.newBuilder()
                .setBlockHash(Messages.bytes(tip.hash())).setBlockHeight(tip.height()).build());
    }

    private void getBlockHash(GetBlockHashRequest request, StreamObserver<GetBlockHashResponse> caller) {
        Answers.one(caller, () -> {
            Refusals.within("block_height", request.getBlockHeight(), 0, Integer.MAX_VALUE);
            return blocks.hash((int) request.getBlockHeight());
        }, hash -> GetBlockHashResponse.newBuilder().setBlockHash(Messages.bytes(hash)).build());
    }

    private void registerBlockEpochNtfn(BlockEpoch request, StreamObserver<BlockEpoch> caller) {
        streams.<BestBlock, BlockEpoch>open(caller,
                updates -> blocks.blocks(ChainEventMessages.known(request), updates),
                block -> Optional.of(ChainEventMessages.block(block)));
    }

    private void registerConfirmationsNtfn(ConfRequest request, StreamObserver<ConfEvent> caller) {
        streams.<Optional<Place>, ConfEvent>open(caller, updates -> {
            Requests.refuse(request, "include_block");
            return chainEvents.confirmed(ChainEventMessages.txid("txid", request.getTxid()),
                    Bytes.wrap(request.getScript().toByteArray()), ChainEventMessages.number(request.getNumConfs()),
                    ChainEventMessages.number(request.getHeightHint()), updates);
        }, place -> Optional.of(ChainEventMessages.confirmed(place)));
    }

    private void registerSpendNtfn(SpendRequest request, StreamObserver<SpendEvent> caller) {
        streams.<Optional<Place>, SpendEvent>open(caller, updates -> {
            Requests.refuse(request);
            return chainEvents.spent(ChainEventMessages.outPoint(request),
                    Bytes.wrap(request.getScript().toByteArray()), ChainEventMessages.number(request.getHeightHint()),
                    updates);
        }, place -> Optional.of(ChainEventMessages.spent(place)));
    }
}
