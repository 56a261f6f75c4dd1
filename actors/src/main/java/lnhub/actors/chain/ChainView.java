package lnhub.actors.chain;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import lnhub.protocol.channel.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tip and the fee rates as this process saw them last, and when that was; read by anybody, written by the
 * {@link ChainWatcher}.
 */
public final class ChainView implements Context.Feerates {
    private static final Logger LOG = LoggerFactory.getLogger(ChainView.class);
    private static final int COMMITMENT_TARGET_BLOCKS = 6;
    private static final Duration BLOCK_INTERVAL = Duration.ofMinutes(10);
    /** Blocks come at random: twice as many as the mean are rarely exceeded, and a deadline is no place for luck. */
    private static final int CAUTION = 2;
    /** A bitcoind is asked at least twice in this time when all is well. */
    private static final Duration GRACE = Duration.ofSeconds(60);
    private static final Duration RECOVERS_WITHIN = Duration.ofMinutes(10);
    /** Above every height of a block and every expiry that passes for one (BIP 65): all deadlines are too near. */
    private static final int NO_DEADLINE_IS_SAFE = 500_000_000;

    private final InstantSource clock;
    private final Duration longestOutage;
    private final List<Consumer<Tip>> listeners = new CopyOnWriteArrayList<>();
    private volatile Tip tip;
    private volatile FeeRates feeRates;
    private volatile Instant heard;
    /** The tip's at that moment, or that of headers which have come since: the chain has been so high. */
    private volatile int heardHeight;
    private volatile int followedSince;
    private volatile int audience;
    /** Whether the chain has had nothing after the tip since we know that. */
    private volatile boolean atTip;
    /** Whether it was asked since the last block, and when that came. */
    private volatile boolean asked;
    private volatile Instant advanced;
    /** Since when the chain has answered that it does not know the last block that we do. */
    private volatile Optional<Instant> unknownSince = Optional.empty();
    private volatile boolean feeRatesAreCurrent = true;
    private volatile boolean lacksFeeRates;
    private volatile LongUnaryOperator claimSat = ownWeight -> 0;
    private volatile LongSupplier admittedWeight = () -> 0;

    /**
     * @param tip           the chain's tip at this moment
     * @param clock         the wall clock: while a machine sleeps blocks are missed, and a monotonic clock may stand
     * @param longestOutage after so long without hearing from the chain no deadline is taken for safe
     */
    public ChainView(Tip tip, FeeRates feeRates, InstantSource clock, Duration longestOutage) {
        this.tip = tip;
        this.feeRates = feeRates;
        this.clock = clock;
        this.longestOutage = longestOutage;
        this.heard = clock.instant();
        this.heardHeight = tip.height();
        this.followedSince = tip.height();
        this.advanced = heard;
    }

    /**
     * For a tip and fee rates that may be from before a restart: no deadline is safe until the chain says that it has
     * nothing new.
     */
    public ChainView unheard() {
        heard = Instant.EPOCH;
        feeRatesAreCurrent = false;
        return this;
    }

    public Tip tip() {
        return tip;
    }

    public int height() {
        return tip.height();
    }

    /** Blocks after this one came when they were found; those up to it all at once, after a start or an outage. */
    public int followedSince() {
        return followedSince;
    }

    /** How many channels were awake at the last block: for the others it has cost nothing. */
    public int audience() {
        return audience;
    }

    void audience(int channels) {
        audience = channels;
    }

    /** When the chain last had nothing that we did not know. */
    public Instant heard() {
        if (heard.isAfter(clock.instant())) {
            followClockBack();
        }
        return heard;
    }

    /** Else no silence would count until the clock is there again, while bitcoind refuses all blocks as too new. */
    private synchronized void followClockBack() {
        Instant now = clock.instant();
        if (heard.isAfter(now)) {
            heard = now;
        }
    }

    /** When this process last had what it takes to protect channels: every block, and the right to claim. */
    public Instant reliableAt(Chain chain) {
        // Read first: what is forbidden is known before the chain counts as heard.
        Instant last = heard();
        return chain.forbidsClaims() ? Instant.EPOCH : last;
    }

    /**
     * The height by which to judge whether an HTLC may be taken on: {@link #likelyHeight}, and above every deadline
     * after the longest outage. Not for closing channels: an outage is no reason for that.
     */
    public int heightForDeadlines() {
        return silent().compareTo(longestOutage) >= 0 ? NO_DEADLINE_IS_SAFE : likelyHeight();
    }

    /**
     * The height that the chain may have reached by now: the tip's and, when the chain has not been heard of for more
     * than a minute, twice as many blocks as come on average in that time, begun ones counted. A bitcoind that has
     * crashed begins with the chain of its last flush, up to a day ago: what it had then counts until it has it again.
     */
    public int likelyHeight() {
        Duration silent = silent();
        long blocks = silent.compareTo(GRACE) <= 0 ? 0
                : CAUTION * Math.ceilDiv(silent.toMillis(), BLOCK_INTERVAL.toMillis());
        return (int) Math.min(Math.max(height(), heardHeight) + blocks, NO_DEADLINE_IS_SAFE);
    }

    /**
     * Whether the chain will never be heard again from here: it does not know the last block that we do. After a crash
     * a bitcoind has forgotten some, and gets them again within minutes unless they were reorganised away. It may have
     * been off for longer than that before.
     */
    boolean hasLostTrack(ChainException failure) {
        if (failure.kind() != ChainException.Kind.UNKNOWN_BLOCK) {
            unknownSince = unknownSince.filter(since -> failure.kind() != ChainException.Kind.UNREACHABLE);
            return false;
        }
        Instant since = unknownSince.orElseGet(clock::instant);
        unknownSince = Optional.of(since);
        return Duration.between(since, clock.instant()).compareTo(RECOVERS_WITHIN) >= 0;
    }

    /** Whether it was not heard for longer than when all is well. */
    boolean isSilent() {
        return silent().compareTo(GRACE) > 0;
    }

    private Duration silent() {
        return Duration.between(heard(), clock.instant());
    }

    /** What a commitment or a funding transaction should pay, in satoshi per 1000 weight units. */
    public int feeratePerKw() {
        return feerateWithin(COMMITMENT_TARGET_BLOCKS);
    }

    @Override
    public int feerateWithin(int blocks) {
        return feeRates.within(blocks);
    }

    @Override
    public int mempoolMinimum() {
        return Math.max(feeRates.minimumPerKw(), FeeRates.FLOOR_PER_KW);
    }

    @Override
    public boolean areCurrent() {
        return feeRatesAreCurrent && !isSilent();
    }

    @Override
    public long claimSat(long ownWeight) {
        return claimSat.applyAsLong(ownWeight);
    }

    @Override
    public long admittedWeight() {
        return admittedWeight.getAsLong();
    }

    /**
     * Whether the chain was asked and had no estimates, as a bitcoind that was off for more than 60 hours: those that
     * we have are of another time then, and no transaction that cannot be taken back should be made with them.
     */
    public boolean lacksFeeRates() {
        return lacksFeeRates;
    }

    /** Who answers {@link #claimSat} and {@link #admittedWeight}. */
    public void claimsMayCost(LongUnaryOperator sat, LongSupplier weight) {
        claimSat = sat;
        admittedWeight = weight;
    }

    /** The chain was asked and has nothing new. While it catches up itself no block counts as one that was followed. */
    synchronized void upToDate(boolean recent) {
        unknownSince = Optional.empty();
        if (recent) {
            heard = clock.instant();
            heardHeight = height();
        }
        atTip = recent;
        asked = true;
    }

    /** A bitcoind that lacks two hours of blocks passes for heard, and gets them all within the next minute. */
    void behind(int height) {
        heardHeight = Math.max(heardHeight, height);
    }

    /** Told of every block that is connected, not of those that are abandoned; never to block, nor to fail. */
    public void onBlock(Consumer<Tip> listener) {
        listeners.add(listener);
    }

    void advance(Tip next) {
        unknownSince = Optional.empty();
        boolean connected = next.height() > tip.height();
        tip = next;
        if (connected) {
            listeners.forEach(listener -> listener.accept(next));
        }
        // Missed blocks come one after the other. By a clock that is hours ahead none is recent, and each comes alone.
        // So does each that a slow bitcoind catches up with, but its header was known before.
        boolean alone = asked && next.height() > heardHeight
                && Duration.between(advanced, clock.instant()).compareTo(GRACE) > 0;
        if (!atTip && !alone) {
            followedSince = next.height();
        }
        atTip = false;
        asked = false;
        advanced = clock.instant();
    }

    void awaitFeeRates(CompletionStage<FeeRates> asked) {
        asked.whenComplete((rates, failure) -> {
            if (failure == null) {
                feeRates(rates);
            } else {
                feeRatesAreOld();
                LOG.warn("fee rates are not known anew, those of an earlier block hold on: {}", failure.getMessage());
            }
        });
    }

    void feeRates(FeeRates rates) {
        feeRates = rates;
        feeRatesAreCurrent = true;
        lacksFeeRates = false;
    }

    /** The chain could not say what they are after the last block. */
    public void feeRatesAreOld() {
        feeRatesAreCurrent = false;
        lacksFeeRates = true;
    }
}
