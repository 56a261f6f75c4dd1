package lnhub.actors.cluster;

import akka.actor.ActorIdentity;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.Cluster;
import akka.cluster.DowningProvider;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Decides who goes on when members of a cluster do not reach each other: who asks first strikes all that it does not
 * reach off the members that the journal's database lists; who is no longer listed ends itself, and nobody else. Each
 * goes by what it sees itself. Akka's own resolver goes by whatever anybody has said of others, so that it ends
 * everybody when one who said it dies too, or when only one link is cut. Named in the configuration; Akka makes it.
 */
public final class Survivors extends DowningProvider {
    /** The setting, made at each start, that says by which id the database knows this process. */
    public static final String PROCESS_ID = "hub-process-id";

    private static final Logger LOG = LoggerFactory.getLogger(Survivors.class);
    private static final Duration LOOK = Duration.ofMillis(500);
    /** Nothing has changed for so long; not waited for where all that are missed have died, see {@link Deaths}. */
    private static final Duration STABLE = Duration.ofSeconds(2);
    /** The smaller side lets the larger one ask first. */
    private static final Duration SMALLER = Duration.ofSeconds(4);
    /** Who still starts, or has started behind a cut link, asks after all others: they have the channels. */
    private static final Duration LATER = Duration.ofSeconds(6);
    /** Whoever is lost so often within a minute is sick: it comes back each time before it is given up. */
    private static final int SICK = 5;
    private static final Duration LATELY = Duration.ofMinutes(1);
    /** By then a database is back, or there is nothing to go on with. */
    private static final Duration GIVE_UP = Duration.ofMinutes(1);

    private final ActorSystem system;

    public Survivors(ActorSystem system) {
        this.system = system;
    }

    @Override
    public FiniteDuration downRemovalMargin() {
        return Cluster.get(system).settings().DownRemovalMargin();
    }

    @Override
    public Option<Props> downingActorProps() {
        return Option.apply(Adapter.props(() -> Behaviors.<Object>setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Look.NOW, LOOK);
            return new Decider(context, Cluster.get(system));
        }))));
    }

    /** Of three sides each may be smaller than the rest: with each member fewer one waits two seconds more. */
    static Duration forLargerSides(int reached, int lost) {
        return Duration.ofSeconds(Math.max(0, lost - reached) / 2 * 2L);
    }

    /**
     * Who starts is slow and hears late: it may miss all that are at work, and is to ask after any of them. Where all
     * start, the larger side still comes first.
     */
    static Duration patienceOf(boolean settled, boolean smaller) {
        return (smaller ? SMALLER : STABLE).plus(settled ? Duration.ZERO : LATER);
    }

    private enum Look { NOW }

    /** @param lost whom this process does not reach, and the others need not wait for */
    private record Answer(Set<Address> lost, boolean mayGoOn) {
    }

    /** @param members who have all died; none where that is not known of each */
    private record Dead(Set<Address> members) {
    }

    private static final class Decider extends AbstractBehavior<Object> {
        private final Cluster cluster;
        private final Echoes echoes;
        private Set<Address> lost = Set.of();
        /** When each was lost. */
        private final Map<Address, List<Long>> losses = new ConcurrentHashMap<>();
        private long sinceNanos;
        private volatile long lookedNanos = System.nanoTime();
        private boolean asked;
        private boolean probed;
        private OptionalLong unansweredSince = OptionalLong.empty();
        /** When it last reached another one, or was alone because there was none. */
        private long reachedNanos = System.nanoTime();

        Decider(ActorContext<Object> context, Cluster cluster) {
            super(context);
            this.cluster = cluster;
            this.echoes = new Echoes(cluster.system(), Adapter.toClassic(context.getSelf()));
            cluster.system().eventStream().subscribe(Adapter.toClassic(context.getSelf()),
                    ThisActorSystemQuarantinedEvent.class);
        }

        @Override
        public Receive<Object> createReceive() {
            return newReceiveBuilder()
                    .onMessageEquals(Look.NOW, this::look)
                    .onMessage(Answer.class, this::answered)
                    .onMessage(ActorIdentity.class, this::echoed)
                    .onMessage(Dead.class, this::died)
                    .onMessage(ThisActorSystemQuarantinedEvent.class, this::shunned)
                    .onMessage(Throwable.class, this::unanswered)
                    .build();
        }

        private Behavior<Object> look() {
            Set<Address> now = lost(members());
            Duration passed = Duration.ofNanos(System.nanoTime() - lookedNanos);
            boolean wasAway = wasAway();
            lookedNanos = System.nanoTime();
            Set<Address> others = members();
            others.remove(cluster.selfAddress());
            echoes.call(others, cluster.failureDetector()::isAvailable, wasAway ? Duration.ZERO : passed);
            if (!wasAway) {
                giveUpThoseThatLeft();
            }
            if (wasAway || !now.equals(lost)) {
                if (!wasAway) {
                    count(now);
                }
                lost = now;
                sinceNanos = System.nanoTime();
            }
            if (!isAlone()) {
                reachedNanos = System.nanoTime();
            }
            if (lost.isEmpty()) {
                unansweredSince = OptionalLong.empty();
            } else if (System.nanoTime() - sinceNanos >= patience().toNanos()) {
                decide();
            } else if (!probed && !asked && !wasAway) {
                probe();
            }
            return this;
        }

        private Duration patience() {
            Set<Address> members = members();
            boolean settled = Settled.in(getContext().getSystem()).addresses().contains(cluster.selfAddress());
            Duration least = isNewcomer() ? patienceOf(settled, false).plus(LATER)
                    : patienceOf(settled, isSmaller(members));
            return least.plus(forLargerSides(members.size() - lost.size(), lost.size()));
        }

        private Behavior<Object> echoed(ActorIdentity echo) {
            echoes.heard(echo);
            return this;
        }

        private void decide() {
            if (!asked && mayAsk()) {
                asked = true;
                getContext().pipeToSelf(ask(), (answer, failed) -> failed == null ? answer : failed);
            }
        }

        /** Patience is for those who may come back, or ask first. On a thread of its own: asking must not wait. */
        private void probe() {
            Set<Address> missed = lost;
            probed = true;
            getContext().pipeToSelf(CompletableFuture.supplyAsync(() -> {
                try {
                    return Deaths.haveAllDied(missed, cluster.system().settings().config());
                } catch (SQLException failed) {
                    throw new CompletionException(failed);
                }
            }, Thread::startVirtualThread), (died, failed) -> {
                if (failed != null) {
                    LOG.debug("the database does not say whether {} have died: {}", missed, failed.getMessage());
                }
                return new Dead(failed == null && died ? missed : Set.of());
            });
        }

        /** A firewall and a database that stalls can feign deaths: fewer do not strike off more for that. */
        private Behavior<Object> died(Dead dead) {
            probed = false;
            if (!lost.isEmpty() && dead.members().equals(lost) && 2 * lost.size() <= members().size()) {
                decide();
            }
            return this;
        }

        /**
         * Akka removes them itself, unless one has said at last that it does not reach another: that counts until it is
         * given up, and until then nobody is removed or let in. They end anyway, so the database is not asked.
         */
        private void giveUpThoseThatLeft() {
            StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                    .filter(member -> member.status() == MemberStatus.exiting()).map(Member::address)
                    .filter(member -> !cluster.failureDetector().isAvailable(member)).forEach(cluster::down);
        }

        /** Those that may host anything, this one too, the lowest address first. */
        private Set<Address> members() {
            return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                    .filter(member -> member.status() != MemberStatus.down()
                            && member.status() != MemberStatus.exiting())
                    .map(Member::address)
                    .collect(Collectors.toCollection(() -> new TreeSet<>(Member.addressOrdering())));
        }

        private Set<Address> lost(Set<Address> members) {
            return members.stream().filter(member -> !cluster.failureDetector().isAvailable(member) || isSick(member)
                    || echoes.isSilent(member)).collect(Collectors.toSet());
        }

        private void count(Set<Address> now) {
            losses.keySet().retainAll(members());
            long at = System.nanoTime();
            now.stream().filter(member -> !lost.contains(member)).forEach(member -> losses.merge(member, List.of(at),
                    (before, more) -> Stream.concat(before.stream(), more.stream())
                            .filter(when -> at - when < 2 * LATELY.toNanos()).toList()));
        }

        /** Who has lost most members lately is likely the sick one: it gives them as long again to say so. */
        private boolean isSick(Address member) {
            if (timesLost(member, LATELY) < SICK) {
                return false;
            }
            Set<Address> members = members();
            long missed = members.stream().filter(other -> timesLost(other, LATELY) > 0).count();
            return 2 * missed <= members.size() || timesLost(member, LATELY.multipliedBy(2)) >= 2 * SICK;
        }

        private long timesLost(Address member, Duration within) {
            return losses.getOrDefault(member, List.of()).stream()
                    .filter(when -> System.nanoTime() - when < within.toNanos()).count();
        }

        /** Those who join are no company: they wait for this one's word, and are started again as long as it lives. */
        private boolean isAlone() {
            return !lost.isEmpty() && StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                    .filter(member -> member.status() == MemberStatus.up()).map(Member::address)
                    .allMatch(member -> lost.contains(member) || member.equals(cluster.selfAddress()));
        }

        /** Who is only just let in is not listed as a member yet: others say who goes on, while there are any. */
        private boolean mayAsk() {
            Set<Address> reached = members();
            reached.removeAll(lost);
            return isUp(cluster.selfMember()) || StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                    .noneMatch(member -> isUp(member) && reached.contains(member.address()));
        }

        private static boolean isUp(Member member) {
            return member.status() != MemberStatus.joining() && member.status() != MemberStatus.weaklyUp();
        }

        /** Whether one member has let it in, and it has never reached another one that was there before. */
        private boolean isNewcomer() {
            return !isAlone() && StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                    .filter(member -> member.isOlderThan(cluster.selfMember())).map(Member::address)
                    .anyMatch(member -> lost.contains(member) && !echoes.hasEverAnswered(member));
        }

        private boolean isSmaller(Set<Address> members) {
            int more = 2 * lost.size() - members.size();
            return more > 0 || more == 0 && !members.isEmpty() && lost.contains(members.iterator().next());
        }

        /** Who did nothing itself, frozen or collecting garbage, has heard nobody: that says nothing of the others. */
        private boolean wasAway() {
            return System.nanoTime() - lookedNanos >= 3 * LOOK.toNanos();
        }

        /** On a thread and a connection of its own: it is asked for when something is wrong, and rarely. */
        private CompletionStage<Answer> ask() {
            Set<Address> missed = lost;
            return CompletableFuture.supplyAsync(() -> {
                try (HikariDataSource tables = JournalConfig.dataSource(cluster.system().settings().config(), 1)) {
                    // It may have kept us waiting: who is back by now, or has only just gone, is not struck off.
                    Set<Address> side = members();
                    Set<Address> others = lost(side);
                    others.retainAll(wasAway() ? Set.of() : missed);
                    side.removeAll(others);
                    if (!side.contains(cluster.selfAddress())) {
                        // It leaves, and knows no members any more: who stays is for them to say.
                        return new Answer(Set.of(), true);
                    }
                    String id = cluster.system().settings().config().getString(PROCESS_ID);
                    if (CoordinatedShutdown.get(cluster.system()).getShutdownReason().isPresent()) {
                        // It ends anyway, and would take those with it that stay. Alone, or struck off, it has nobody
                        // to wait for.
                        return new Answer(Set.of(), others.isEmpty() || side.size() > 1
                                && new Processes(tables).all().stream().anyMatch(row -> row.id().equals(id)));
                    }
                    return new Answer(others, new Processes(tables).goOnWith(id,
                            side.stream().map(Address::toString).collect(Collectors.toSet()),
                            others.stream().map(Address::toString).collect(Collectors.toSet())));
                } catch (SQLException failed) {
                    throw new CompletionException(failed);
                }
            }, Thread::startVirtualThread);
        }

        private Behavior<Object> answered(Answer answer) {
            asked = false;
            unansweredSince = OptionalLong.empty();
            if (!answer.mayGoOn()) {
                return endAlone();
            }
            if (!answer.lost().isEmpty()) {
                LOG.warn("this process goes on without {}", answer.lost());
                answer.lost().forEach(cluster::down);
            }
            return this;
        }

        /** Only a member can say so: one that was struck off gives all others up while it ends. */
        private Behavior<Object> shunned(ThisActorSystemQuarantinedEvent by) {
            return members().contains(by.remoteAddress().address()) ? endAlone() : this;
        }

        private Behavior<Object> endAlone() {
            LOG.warn("the others go on without this process");
            cluster.down(cluster.selfAddress());
            return this;
        }

        /**
         * A database that does not answer for a moment decides nothing: it is asked again. But whoever reaches neither
         * the others nor the database can do nothing for its peers, which may still reach it.
         */
        private Behavior<Object> unanswered(Throwable failed) {
            asked = false;
            if (unansweredSince.isEmpty()) {
                LOG.warn("the database does not say who goes on, it is asked again: {}", failed.getMessage());
                unansweredSince = OptionalLong.of(System.nanoTime());
            }
            long since = Math.max(unansweredSince.getAsLong(), reachedNanos);
            return isAlone() && System.nanoTime() - since >= GIVE_UP.toNanos() ? endAlone() : this;
        }
    }
}
