package lnhub.ops.command;

import java.util.List;
import java.util.Locale;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MemberLoad;
import lnhub.ops.hubrpc.MemberShards;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.ops.hubrpc.MembersResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** Which processes run the node, and what each has to do. */
@Command(name = "status", description = "Show the processes that run a node: which channels each hosts, what is moving,"
        + " how busy it is, and how long the journal takes.")
final class ClusterStatus extends Verb {
    private static final int MB = 20;

    @Option(names = "--json", description = "print it as JSON")
    private boolean json;

    @Override
    int ask(NodeClient node) {
        MembersResponse answer = node.hub().members(MembersRequest.getDefaultInstance());
        if (json) {
            return print(answer);
        }
        int width = answer.getMembersList().stream().mapToInt(member -> member.getAddress().length()).max().orElse(0);
        line("%-" + (width + 1) + "s %-11s  shards  moving  channels  peers  processors  heap MB   journal  build",
                "process", "state");
        for (Member member : answer.getMembersList()) {
            line("%s", String.format("%-" + (width + 1) + "s %-11s  %s  %-36s  %s",
                    member.getAddress() + (member.getAnswers() ? "*" : ""), member.getState(),
                    member.hasHosted() ? text(member.getHosted()) : String.format("%6s  %6s  %8s", "?", "?", "?"),
                    member.hasLoad() ? text(member.getLoad()) : "it does not answer", member.getBuild())
                    .stripTrailing());
        }
        line("* answers");
        line("cluster version %d%s", answer.getClusterVersion(), upgrade(answer));
        return ExitCode.OK;
    }

    private static String upgrade(MembersResponse answer) {
        List<Member> newer = answer.getMembersList().stream()
                .filter(member -> member.getClusterVersion() > answer.getClusterVersion()).toList();
        return newer.isEmpty() ? "" : String.format(Locale.ROOT, "; %d of %d processes have %d, which is not committed",
                newer.size(), answer.getMembersCount(), newer.getFirst().getClusterVersion());
    }

    private static String text(MemberShards hosted) {
        return String.format(Locale.ROOT, "%6d  %6d  %8d", hosted.getShards(), hosted.getMoving(),
                hosted.getChannels());
    }

    private static String text(MemberLoad load) {
        return String.format(Locale.ROOT, "%5d  %10.2f  %-8s  %d ms", load.getConnections(), load.getProcessors(),
                (load.getHeapUsedBytes() >> MB) + "/" + (load.getHeapMaxBytes() >> MB), load.getJournalLagMs());
    }
}
