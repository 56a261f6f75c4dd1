package lnhub.ops.service.node;

import java.util.List;
import lnhub.actors.api.NodeMember;
import lnhub.ops.api.Upgrades;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MemberLoad;
import lnhub.ops.hubrpc.MemberShards;
import lnhub.ops.hubrpc.MembersResponse;

/** The processes of the node. */
public final class MemberMessages {
    private MemberMessages() {
    }

    public static MembersResponse all(List<NodeMember> members, Upgrades upgrades) {
        return MembersResponse.newBuilder().setClusterVersion(upgrades.committed())
                .addAllMembers(members.stream().map(member -> withBuild(member, upgrades)).toList()).build();
    }

    private static Member withBuild(NodeMember member, Upgrades upgrades) {
        Member message = one(member);
        return upgrades.running(member).map(running -> message.toBuilder().setBuild(running.build())
                .setClusterVersion(running.clusterVersion()).build()).orElse(message);
    }

    public static Member one(NodeMember member) {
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
