package lnhub.ops.service.node;

import java.util.List;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.services.NodeFacts;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Upgrades;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MemberLoad;
import lnhub.ops.hubrpc.MemberShards;
import lnhub.ops.hubrpc.MembersResponse;
import lnhub.ops.lnrpc.Chain;
import lnhub.ops.lnrpc.GetInfoResponse;

/** The node and its processes, in the messages of the API. */
public final class NodeMessages {
    /** As lnd writes it: clients read from the text what they can ask for. */
    private static final String VERSION = "0." + NodeService.LND_MINOR + ".0-beta commit=hub-";

    private NodeMessages() {
    }

    static GetInfoResponse info(NodeInfo info) {
        NodeFacts facts = info.facts();
        int open = (int) info.channels().stream().filter(ChannelSummary::open).count();
        int active = (int) info.channels().stream().filter(channel -> channel.open() && channel.connected()).count();
        return GetInfoResponse.newBuilder()
                .setVersion(VERSION + facts.version()).setIdentityPubkey(facts.nodeId().toHex())
                .setAlias(info.announced().alias()).setColor(Messages.color(info.announced().rgbColor()))
                .setNumPendingChannels(info.channels().size() - open)
                .setNumActiveChannels(active).setNumInactiveChannels(open - active).setNumPeers(info.peers())
                .setBlockHeight(info.blockHeight()).setBlockHash(Messages.txid(info.tip().hash()))
                .setBestHeaderTimestamp(info.blockTime().getEpochSecond())
                .setSyncedToChain(info.syncedToChain()).setSyncedToGraph(info.syncedToGraph())
                .setWalletSynced(info.syncedToChain() && info.walletCaughtUp())
                .setTestnet(facts.networkName().startsWith("testnet"))
                .addChains(Chain.newBuilder().setChain("bitcoin").setNetwork(facts.networkName()))
                .addAllUris(info.uris()).putAllFeatures(Messages.features(facts.features()))
                .build();
    }

    static MembersResponse members(List<NodeMember> members, Upgrades upgrades) {
        return MembersResponse.newBuilder().setClusterVersion(upgrades.committed())
                .addAllMembers(members.stream().map(member -> withBuild(member, upgrades)).toList()).build();
    }

    private static Member withBuild(NodeMember member, Upgrades upgrades) {
        Member message = member(member);
        return upgrades.running(member).map(running -> message.toBuilder().setBuild(running.build())
                .setClusterVersion(running.clusterVersion()).build()).orElse(message);
    }

    public static Member member(NodeMember member) {
        Member.Builder message = Member.newBuilder().setAddress(member.address())
                .setState(Member.State.valueOf(member.state().name())).setAnswers(member.answers());
        member.hosted().ifPresent(hosted -> message.setHosted(MemberShards.newBuilder().setShards(hosted.shards())
                .setMoving(hosted.moving()).setChannels(hosted.channels())));
        member.load().ifPresent(load -> message.setLoad(MemberLoad.newBuilder().setConnections(load.connections())
                .setProcessors(load.processors()).setHeapUsedBytes(load.heapUsedBytes())
                .setHeapMaxBytes(load.heapMaxBytes()).setJournalLagMs(load.journalLagMs())));
        return message.build();
    }
}
