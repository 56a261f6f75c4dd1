package lnhub.actors.directory;

import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.Connections;
import lnhub.protocol.channel.Live;
import lnhub.protocol.transactions.OutPoint;

/** What this process has: the channels that it hosts, and its connections. */
record Hosted(NodeChannels channels, Connections connections, ProcessorUse processors) {

    /** @param next what to ask for to go on after it */
    record Item(QueryResult answered, MemberQuery next) {
    }

    /** What is wanted of it, one after the other as they are taken. */
    Stream<Item> items(MemberQuery query) {
        return switch (query) {
            case MemberQuery.Channels some -> channels.seenAfter(some.after())
                    .filter(seen -> some.funding().map(funding -> isFundedBy(seen, funding)).orElse(true))
                    .map(seen -> new Item(ShownChannel.of(seen, channels),
                            new MemberQuery.Channels(some.funding(), Optional.of(seen.ref()))));
            case MemberQuery.Summaries some -> channels.seenAfter(some.after())
                    .map(seen -> new Item(ChannelSummary.of(seen), new MemberQuery.Summaries(Optional.of(seen.ref()))));
            case MemberQuery.Connections some -> connections.after(some.after())
                    .map(open -> new Item(ShownConnection.of(open), new MemberQuery.Connections(open.number())));
            case MemberQuery.Load load -> Stream.of(new Item(
                    MemberLoad.now((int) connections.after(0).count(), processors), load));
        };
    }

    private static boolean isFundedBy(NodeChannels.Seen seen, OutPoint funding) {
        return seen.state() instanceof Live live
                && (live.funded().funding().outPoint().equals(funding) || live.funded().splices().has(funding));
    }
}
