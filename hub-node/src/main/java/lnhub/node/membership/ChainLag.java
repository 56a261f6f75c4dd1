package lnhub.node.membership;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * For how long other processes have had blocks that this one lacks. A bitcoind without peers answers as ever, and its
 * last block passes for recent for three hours: that is all the time there is to claim an HTLC.
 */
public final class ChainLag {
    private static final Logger LOG = LoggerFactory.getLogger(ChainLag.class);
    private static final Duration SAID_AFTER = Duration.ofMinutes(1);
    private static final String NAME = "chain-lag";
    private static final Duration TOLD_EVERY = Duration.ofSeconds(1);
    /** Who was ahead and says so no more may have ended. */
    private static final Duration HOLDS = Duration.ofSeconds(30);
    /** Blocks take their time to spread. */
    private static final int USUAL_BLOCKS = 2;

    private final IntSupplier height;
    private final LongSupplier nanos;
    private OptionalLong since = OptionalLong.empty();
    private long toldNanos;
    private int toldHeight;
    private boolean said;

    ChainLag(IntSupplier height, LongSupplier nanos) {
        this.height = height;
        this.nanos = nanos;
    }

    /** From now on the members hear of this height, and this process of theirs. */
    public static ChainLag start(ActorSystem system, IntSupplier height) {
        ChainLag lag = new ChainLag(height, System::nanoTime);
        system.actorOf(Props.create(Comparing.class, () -> new Comparing(lag)), NAME);
        return lag;
    }

    synchronized void told(int theirs) {
        if (isAhead(theirs)) {
            since = isBehind() ? since : OptionalLong.of(nanos.getAsLong());
            toldNanos = nanos.getAsLong();
            toldHeight = theirs;
            boolean lasts = lasted().compareTo(SAID_AFTER) >= 0;
            if (lasts && !said) {
                LOG.warn("another process has block {}, this one only {}: see to its bitcoind, and to that one's peers",
                        theirs, height.getAsInt());
            }
            said = lasts;
        }
    }

    private boolean isAhead(int theirs) {
        return theirs > height.getAsInt() + USUAL_BLOCKS;
    }

    public synchronized boolean isBehind() {
        return since.isPresent() && isAhead(toldHeight) && nanos.getAsLong() - toldNanos < HOLDS.toNanos();
    }

    /** Zero while it is not behind. */
    public synchronized Duration lasted() {
        return Duration.ofNanos(isBehind() ? nanos.getAsLong() - since.getAsLong() : 0);
    }

    private static final class Comparing extends AbstractActorWithTimers {
        private final ChainLag lag;

        Comparing(ChainLag lag) {
            this.lag = lag;
        }

        @Override
        public void preStart() {
            getTimers().startTimerWithFixedDelay(NAME, NAME, TOLD_EVERY);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Integer.class, lag::told).matchEquals(NAME, due -> tellAll()).build();
        }

        private void tellAll() {
            Cluster.get(getContext().getSystem()).state().getMembers().forEach(member -> getContext()
                    .actorSelection(member.address() + "/user/" + NAME).tell(lag.height.getAsInt(), getSelf()));
        }
    }
}
