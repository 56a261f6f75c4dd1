package lnhub.actors.directory;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.Connections;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * The states of all channels of the node and its connections, asked of the members that have them. Alone nobody is
 * asked, and the answer is there at once. A member that does not answer in time, or that is in the cluster and is not
 * known to this one yet, fails the question with {@link Refused} (UNAVAILABLE): an answer without what it has would
 * look complete.
 */
public final class AllMembers {
    private static final Duration PAGE_WITHIN = Duration.ofSeconds(5);
    private static final Duration ALL_WITHIN = Duration.ofMinutes(1);
    private static final Comparator<ChannelResult> HOST_LAST = Comparator
            .comparingLong(ChannelResult::revision).thenComparing(ChannelResult::connected);

    private final Hosted hosted;
    private final Optional<Asking> asking;
    private final Duration pageWithin;
    private volatile Set<ActorRef<QueryMessage>> members = Set.of();
    private volatile long changedNanos = System.nanoTime();

    private record Asking(ActorSystem<?> system, KryoCodec codec) {
    }

    private AllMembers(Hosted hosted, Optional<Asking> asking, Duration pageWithin) {
        this.hosted = hosted;
        this.asking = asking;
        this.pageWithin = pageWithin;
    }

    /** Of a member that is the only one and stays so. */
    public static AllMembers alone(NodeChannels channels, Connections connections) {
        return new AllMembers(new Hosted(channels, connections, ProcessorUse.HERE), Optional.empty(), PAGE_WITHIN);
    }

    /**
     * Answers others for this process from now on, and asks them.
     *
     * @param system in a cluster, or on its way there
     * @param codec for whatever is in the node's registry
     */
    public static AllMembers start(ActorSystem<?> system, NodeChannels channels, Connections connections,
            KryoCodec codec) {
        return start(system, channels, connections, codec, PAGE_WITHIN);
    }

    /** @param pageWithin how long one member may take for one page */
    public static AllMembers start(ActorSystem<?> system, NodeChannels channels, Connections connections,
            KryoCodec codec, Duration pageWithin) {
        Hosted hosted = new Hosted(channels, connections, ProcessorUse.HERE);
        AllMembers all = new AllMembers(hosted, Optional.of(new Asking(system, codec)), pageWithin);
        system.systemActorOf(ThisMember.create(hosted, codec, all::found), "this-process", Props.empty());
        return all;
    }

    private void found(Set<ActorRef<QueryMessage>> known) {
        if (!known.equals(members)) {
            members = known;
            changedNanos = System.nanoTime();
        }
    }

    /** Whether the same ones have been there for so long: what one has hosted that is gone wakes up elsewhere. */
    public boolean areTheSameFor(Duration time) {
        return System.nanoTime() - changedNanos >= time.toNanos();
    }

    /** Every channel that is awake and has not ended, by reference. */
    public CompletionStage<List<ShownChannel>> channels() {
        return ask(ShownChannel.class, MemberQuery.Channels.ALL).thenApply(AllMembers::hosts);
    }

    public CompletionStage<List<ChannelSummary>> summaries() {
        return ask(ChannelSummary.class, MemberQuery.Summaries.ALL).thenApply(AllMembers::hosts);
    }

    /**
     * The channel with this funding output, unless it has ended. Any stranger can name the same output when he opens a
     * channel: until its funding is in a block, one that others opened is the right one only if nobody else claims it.
     */
    public CompletionStage<Optional<ShownChannel>> find(OutPoint funding) {
        Optional<ShownChannel> here = here(funding);
        return here.isPresent() ? CompletableFuture.completedFuture(here)
                : ask(ShownChannel.class, one(funding)).thenApply(all -> {
                    List<ShownChannel> claimed = hosts(all);
                    return claimed.stream().filter(ShownChannel::isFunded).findFirst()
                            .or(() -> claimed.size() == 1 ? Optional.of(claimed.getFirst()) : Optional.empty());
                });
    }

    /** The same, if this process hosts it and it is certainly funded by that output. */
    public Optional<ShownChannel> here(OutPoint funding) {
        return hosted.items(one(funding)).map(item -> (ShownChannel) item.answered()).filter(ShownChannel::isFunded)
                .findFirst();
    }

    /** Every connection; for a moment a peer may have several, in one member or in two. */
    public CompletionStage<List<ShownConnection>> connections() {
        return ask(ShownConnection.class, MemberQuery.Connections.ALL);
    }

    /** What each process has to do, by its address. One that does not answer is missing. */
    public CompletionStage<Map<Address, MemberLoad>> loads(Address self) {
        Map<Address, MemberLoad> loads = new ConcurrentHashMap<>();
        MemberQuery query = new MemberQuery.Load();
        hosted.items(query).forEach(item -> loads.put(self, (MemberLoad) item.answered()));
        return CompletableFuture.allOf(members.stream().filter(AllMembers::isElsewhere)
                .map(other -> pages(other, MemberLoad.class, query)
                        .thenAccept(load -> loads.put(other.path().address(), load.getFirst()))
                        .exceptionally(silent -> null).toCompletableFuture())
                .toArray(CompletableFuture[]::new)).thenApply(done -> Map.copyOf(loads));
    }

    private static MemberQuery one(OutPoint funding) {
        return new MemberQuery.Channels(Optional.of(funding), Optional.empty());
    }

    private static boolean isElsewhere(ActorRef<QueryMessage> member) {
        return member.path().address().hasGlobalScope();
    }

    private <T extends QueryResult> CompletionStage<List<T>> ask(Class<T> type, MemberQuery query) {
        List<T> here = hosted.items(query).map(item -> type.cast(item.answered())).toList();
        if (asking.isEmpty()) {
            return CompletableFuture.completedFuture(here);
        }
        Set<ActorRef<QueryMessage>> others;
        try {
            others = others(asking.get().system(), query);
        } catch (Refused unknown) {
            return CompletableFuture.failedFuture(unknown);
        }
        List<CompletableFuture<List<T>>> asked = others.stream()
                .map(other -> pages(other, type, query).toCompletableFuture()).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(done -> {
            List<T> all = new ArrayList<>(here);
            asked.forEach(answer -> all.addAll(answer.join()));
            return all;
        });
    }

    /** Each channel once, as its host shows it. */
    private static <T extends ChannelResult> List<T> hosts(Collection<T> all) {
        Map<ChannelRef, T> byRef = new TreeMap<>();
        all.forEach(channel -> byRef.merge(channel.ref(), channel, BinaryOperator.maxBy(HOST_LAST)));
        return List.copyOf(byRef.values());
    }

    /** @throws Refused when somebody may have something who is not known yet */
    private Set<ActorRef<QueryMessage>> others(ActorSystem<?> system, MemberQuery query) {
        Cluster cluster = Cluster.get(system);
        if (!takesPart(cluster.selfMember())) {
            throw new Refused(Refused.Code.UNAVAILABLE, "this process is not in the node's cluster now");
        }
        Set<ActorRef<QueryMessage>> others = members.stream().filter(AllMembers::isElsewhere)
                .collect(Collectors.toSet());
        Set<Address> known = others.stream().map(ref -> ref.path().address()).collect(Collectors.toSet());
        for (Member member : cluster.state().getMembers()) {
            if (takesPart(member) && !member.uniqueAddress().equals(cluster.selfMember().uniqueAddress())
                    && !known.contains(member.address())) {
                throw new Refused(Refused.Code.UNAVAILABLE, "the process at " + member.address().hostPort()
                        + " has just joined and cannot be asked for its " + query.what() + " yet");
            }
        }
        return others;
    }

    private static boolean takesPart(Member member) {
        return member.status() == MemberStatus.up() || member.status() == MemberStatus.leaving();
    }

    private <T extends QueryResult> CompletionStage<List<T>> pages(ActorRef<QueryMessage> member, Class<T> type,
            MemberQuery query) {
        long began = System.nanoTime();
        return page(member, type, query, new ArrayList<>(), began)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new Refused(Refused.Code.UNAVAILABLE,
                        "the process at " + member.path().address().hostPort() + " does not tell of its "
                                + query.what() + ": " + reason(StageFailure.cause(failure)))));
    }

    private String reason(Throwable failure) {
        return failure instanceof TimeoutException ? "no answer within " + pageWithin.toMillis() + " ms"
                : failure.getMessage();
    }

    private <T extends QueryResult> CompletionStage<List<T>> page(ActorRef<QueryMessage> member, Class<T> type,
            MemberQuery query, List<T> gathered, long began) {
        if (System.nanoTime() - began > ALL_WITHIN.toNanos()) {
            return CompletableFuture.failedFuture(new IllegalStateException("they take longer than "
                    + ALL_WITHIN.toSeconds() + " s"));
        }
        CompletionStage<QueryMessage.Answer> answer = AskPattern.ask(member, replyTo ->
                new QueryMessage.Page(query, replyTo),
                pageWithin, asking.get().system().scheduler());
        return answer.thenCompose(page -> {
            for (Bytes one : page.items()) {
                gathered.add(asking.get().codec().decode(one.unsafeArray(), type));
            }
            return page.next().isEmpty() ? CompletableFuture.completedFuture(gathered)
                    : page(member, type, page.next().get(), gathered, began);
        });
    }
}
