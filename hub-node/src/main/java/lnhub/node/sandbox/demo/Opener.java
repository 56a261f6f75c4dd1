package lnhub.node.sandbox.demo;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.node.sandbox.processes.Await;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.LightningAddress;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsResponse.PendingOpenChannel;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.protocol.units.Bytes32;

/** Opens channels from one node to another, each exactly once. No block may be mined meanwhile. */
final class Opener {
    private final DemoNode from;
    private final DemoNode to;
    private final DemoChain chain;
    private final Takeover takeover;
    private final Await await;
    private final Set<String> opened = new HashSet<>();

    Opener(DemoNode from, DemoNode to, DemoChain chain, Takeover takeover, Await await) {
        this.from = from;
        this.to = to;
        this.chain = chain;
        this.takeover = takeover;
        this.await = await;
    }

    /** Unless they are connected. */
    static void connect(DemoNode from, DemoNode to) {
        unless(Status.Code.ALREADY_EXISTS, () -> Takeover.ask(from).connectPeer(ConnectPeerRequest.newBuilder()
                .setAddr(LightningAddress.newBuilder().setPubkey(to.nodeId().toHex()).setHost(to.address())).build()));
    }

    /** @return its channel point, once the funding is published */
    String open(long sat) throws IOException, InterruptedException {
        String point = takeover.outlast(() -> fund(sat), () -> {
            Optional<String> there = interrupted();
            return there.isPresent() ? there.get() : fund(sat);
        });
        opened.add(point);
        return point;
    }

    private String fund(long sat) {
        ChannelPoint point = Takeover.ask(from).openChannelSync(OpenChannelRequest.newBuilder()
                .setNodePubkey(ByteString.copyFrom(to.nodeId().toArray())).setLocalFundingAmount(sat).build());
        return Bytes32.wrap(point.getFundingTxidBytes().toByteArray()).reversed() + ":" + point.getOutputIndex();
    }

    /**
     * The channel that has come of an opening whose answer was lost. That may still be under way in a process that
     * lives, and be listed nowhere yet: so the connection is ended, which no opening outlasts that the peer has not
     * signed (BOLT 2, "Message Retransmission"). What is listed then is either published or given up.
     */
    private Optional<String> interrupted() throws IOException, InterruptedException {
        DemoNode hub = from.alias().equals("hub") ? from : to;
        DemoNode other = hub == from ? to : from;
        unless(Status.Code.FAILED_PRECONDITION, () -> Takeover.ask(other).disconnectPeer(
                DisconnectPeerRequest.newBuilder().setPubKey(hub.nodeId().toHex()).build()));
        // An opening that waits for the wallet is to go on while there is no connection, not over the next one.
        Takeover.ask(hub).walletBalance(WalletBalanceRequest.getDefaultInstance());
        connect(from, to);
        return await.value("the interrupted opening", () -> {
            List<String> unknown = unknown();
            return unknown.isEmpty() || chain.isUnspent(unknown.getFirst()) ? Optional.of(unknown) : Optional.empty();
        }).orElseThrow(() -> new IOException("an opening of " + from.alias() + " is neither published nor given up"))
                .stream().findFirst();
    }

    /** Only the funder knows: its peer may have signed for a channel that never comes. */
    private List<String> unknown() {
        return from.client().lightning().pendingChannels(PendingChannelsRequest.getDefaultInstance())
                .getPendingOpenChannelsList().stream().map(PendingOpenChannel::getChannel)
                .filter(channel -> channel.getRemoteNodePub().equals(to.nodeId().toHex()))
                .map(channel -> channel.getChannelPoint()).filter(point -> !opened.contains(point)).toList();
    }

    /** @param alreadySo with which the call is refused when there is nothing to do */
    private static void unless(Status.Code alreadySo, Runnable call) {
        try {
            call.run();
        } catch (StatusRuntimeException refused) {
            if (refused.getStatus().getCode() != alreadySo) {
                throw refused;
            }
        }
    }
}
