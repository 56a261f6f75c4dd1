package lnhub.ops.service.node;

import lnhub.actors.api.NodeInfo;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.Chain;
import lnhub.ops.lnrpc.GetInfoResponse;

/** The node itself, its on-chain wallet and its peers, in lnd's messages. */
final class NodeMessages {
    /** As lnd writes it: clients read from the text what they can ask for. */
    private static final String VERSION = "0." + NodeService.LND_MINOR + ".0-beta commit=hub-";

    private NodeMessages() {
    }

    static GetInfoResponse info(NodeInfo info) {
        return GetInfoResponse.newBuilder()
                .setVersion(VERSION + info.version()).setIdentityPubkey(info.nodeId().toHex()).setAlias(info.alias())
                .setColor(Messages.color(info.rgbColor())).setNumPendingChannels(info.pendingChannels())
                .setNumActiveChannels(info.activeChannels()).setNumInactiveChannels(info.inactiveChannels())
                .setNumPeers(info.peers()).setBlockHeight(info.blockHeight())
                .setBlockHash(Messages.txid(info.blockHash()))
                .setBestHeaderTimestamp(info.blockTime().getEpochSecond())
                .setSyncedToChain(info.syncedToChain()).setSyncedToGraph(info.syncedToGraph())
                .setTestnet(info.network().startsWith("testnet"))
                .addChains(Chain.newBuilder().setChain("bitcoin").setNetwork(info.network()))
                .addAllUris(info.uris()).putAllFeatures(Messages.features(info.features()))
                .build();
    }
}
