package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.PeerMessage;
import lnhub.ops.lnrpc.AliasMap;
import lnhub.ops.lnrpc.CustomMessage;
import lnhub.ops.lnrpc.ListAliasesRequest;
import lnhub.ops.lnrpc.ListAliasesResponse;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SendCustomMessageResponse;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import lnhub.protocol.units.Bytes;

/** The part of lnd's main service that programs beside the node build on. */
abstract class PluginService extends LightningStreams {
    private final NodeApi node;
    private final OpenStreams streams;

    PluginService(NodeApi node, OpenStreams streams) {
        super(node.news(), streams);
        this.node = node;
        this.streams = streams;
    }

    @Override
    public void sendCustomMessage(SendCustomMessageRequest request, StreamObserver<SendCustomMessageResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            int type = Requests.within("type", Integer.toUnsignedLong(request.getType()), PeerMessage.FIRST_TYPE,
                    0xFFFF);
            return node.plugins().send(new PeerMessage(Requests.publicKey("peer", request.getPeer()), type,
                    Bytes.wrap(request.getData().toByteArray())));
        }, sent -> SendCustomMessageResponse.newBuilder().setStatus("message sent successfully").build());
    }

    @Override
    public void subscribeCustomMessages(SubscribeCustomMessagesRequest request,
            StreamObserver<CustomMessage> caller) {
        streams.<PeerMessage, CustomMessage>open(caller, updates -> {
            Requests.refuse(request);
            return node.plugins().messages(updates);
        }, message -> Optional.of(CustomMessage.newBuilder().setPeer(Messages.bytes(message.peer()))
                .setType(message.type()).setData(Messages.bytes(message.data())).build()));
    }

    @Override
    public void listAliases(ListAliasesRequest request, StreamObserver<ListAliasesResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(node.plugins().aliases()), aliases -> {
            var all = ListAliasesResponse.newBuilder();
            aliases.forEach(named -> all.addAliasMaps(AliasMap.newBuilder().setBaseScid(named.channel().value())
                    .addAliases(named.alias().value())));
            return all.build();
        });
    }
}
