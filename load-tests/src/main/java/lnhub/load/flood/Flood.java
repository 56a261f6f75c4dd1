package lnhub.load.flood;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import lnhub.load.flood.Payment.Kind;
import lnhub.load.flood.Payment.Outcome;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.onion.PayloadResult;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.units.Bytes32;

/** Sends payments as the settings say, and answers those that arrive. */
public final class Flood implements SyntheticChannel.Payments, AutoCloseable {
    private static final long SECOND = 1_000_000_000;
    private static final long STALL_SECONDS = 120;
    private static final long AGAIN_MS = 5;
    private static final long RETRY_MS = 200;

    private final FloodSettings settings;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(Runtime.getRuntime().availableProcessors());
    /** Hundreds are due at once when a peer is back: behind their onions nothing else left for most of a second. */
    private final ScheduledExecutorService retrying =
            Executors.newScheduledThreadPool(Runtime.getRuntime().availableProcessors());
    private final Map<Bytes32, Payment> underWay = new ConcurrentHashMap<>();
    /** Over which channel the hub has passed on those that are under way. */
    private final Map<Bytes32, SyntheticChannel> lastHops = new ConcurrentHashMap<>();
    private final LongAdder doubleForwards = new LongAdder();
    private final LongAdder settledInAll = new LongAdder();
    private final int retries;
    private final Onlooker onlooker;
    private final AtomicLong arrivals = new AtomicLong();
    private final Measurements measurements = new Measurements();
    private volatile Planner planner;
    private volatile Conservation conservation;
    private volatile Optional<Jam> jam = Optional.empty();
    private volatile Quota quota = new Quota(0, 0);
    private volatile boolean measured;
    private volatile long lastEndNanos;

    /** The channels that a payment asks for; others of the same peers may stand in. */
    public record Wish(SyntheticChannel from, SyntheticChannel to, long dueNanos) {
    }

    /** Is told of each payment that leaves at its own time: once, however many attempts it takes. */
    public interface Onlooker {
        /** A payment that is to leave now, before the one whose turn it is. */
        default Optional<Wish> wanted(long dueNanos) {
            return Optional.empty();
        }

        default void began(Wish wish) {
        }

        /** @param settledOver both channels, or none when it has failed */
        default void ended(Wish wish, List<SyntheticChannel> settledOver) {
        }
    }

    /** Each payment has one attempt. */
    public Flood(FloodSettings settings) {
        this(settings, 0, new Onlooker() { });
    }

    /**
     * @param retries how often a payment that leaves at its own time is tried again, {@link #RETRY_MS} after the hub
     *     has refused it or it could not leave
     */
    public Flood(FloodSettings settings, int retries, Onlooker onlooker) {
        this.settings = settings;
        this.retries = retries;
        this.onlooker = onlooker;
    }

    /** @param conservation is told of every payment that has settled */
    void begin(Planner planner, Conservation conservation) {
        this.planner = planner;
        this.conservation = conservation;
    }

    /** Begins the attack that the settings ask for, if any. It ends with {@link #stop}. */
    Jam jam(List<SyntheticPeer> peers) {
        Jam begun = new Jam(settings, peers, planner, threads, measurements);
        jam = Optional.of(begun);
        if (!quota.isStopped()) {
            begun.begin();
        } else {
            begun.stop();
        }
        return begun;
    }

    public Measurements measurements() {
        return measurements;
    }

    // --- sending ---

    /** HTLCs that the hub has passed on though it had done so before, or had ended them already. */
    public long doubleForwards() {
        return doubleForwards.sum();
    }

    /** Payments that have settled, whether they count or not. */
    public long settledInAll() {
        return settledInAll.sum();
    }

    /** Payments that do not count. */
    public void warmUp() throws InterruptedException {
        warmUp(settings.length().warmUp());
    }

    /** So many of them. */
    public void warmUp(int payments) throws InterruptedException {
        run(new Quota(payments, 0));
    }

    /** Those that count. */
    public void run() throws InterruptedException {
        measured = true;
        measurements.begin(System.nanoTime());
        run(new Quota(settings.length().payments(), settings.length().seconds()));
    }

    private void run(Quota granted) throws InterruptedException {
        boolean stopped = quota.isStopped();
        quota = granted;
        if (stopped) {
            stop();
        }
        lastEndNanos = System.nanoTime();
        if (settings.arrival().isOpen() && measured) {
            sendAtRate();
        } else {
            for (int i = 0; i < settings.arrival().inFlight(); i++) {
                threads.execute(this::sendNext);
            }
        }
        long patience = (STALL_SECONDS + settings.failures().heldSeconds() + settings.surroundings().awaySeconds())
                * SECOND;
        while (!granted.isDone()) {
            if (System.nanoTime() - lastEndNanos > patience) {
                measurements.wrong("no payment has ended for " + patience / SECOND + " s; " + granted.open()
                        + " are not over" + (underWay.isEmpty() ? ": no payer has so much left, or no payee room;"
                        + " see capacity-sat, amount-sat and both-ways" : ""));
                return;
            }
            TimeUnit.MILLISECONDS.sleep(AGAIN_MS);
        }
    }

    /** Nothing new leaves; what is under way ends. */
    public void stop() {
        quota.stop();
        jam.ifPresent(Jam::stop);
    }

    private void sendNext() {
        if (quota.take()) {
            send(System.nanoTime());
        }
    }

    /** At even moments, or random ones that average to the rate (Poisson): nobody waits for anybody. */
    private void sendAtRate() throws InterruptedException {
        FloodSettings.Arrival arrival = settings.arrival();
        SplittableRandom chance = new SplittableRandom(settings.seed() + 1);
        long dueNanos = System.nanoTime();
        while (true) {
            double share = arrival.inTurn() ? 1 : -Math.log(1 - chance.nextDouble());
            dueNanos += (long) (share * arrival.burst() / arrival.rate() * SECOND);
            while (dueNanos - System.nanoTime() > 0 && !quota.isUsedUp()) {
                TimeUnit.NANOSECONDS.sleep(Math.min(dueNanos - System.nanoTime(), SECOND / 10));
            }
            long due = dueNanos;
            for (int i = 0; i < arrival.burst(); i++) {
                if (!quota.take()) {
                    return;
                }
                threads.execute(() -> send(due));
            }
        }
    }

    private void send(long dueNanos) {
        Optional<Payment> made = onlooker.wanted(dueNanos).flatMap(planner::wished)
                .or(() -> planner.next(dueNanos, measured));
        if (settings.arrival().isOpen() && measured) {
            made.ifPresentOrElse(this::sendAtItsTime, () -> {
                measurements.ended(Outcome.UNSENT, dueNanos, System.nanoTime());
                quota.over();
            });
        } else if (made.filter(this::leave).isPresent()) {
            if (made.get().kind() == Kind.HELD) {
                // Whoever jams does not keep others from paying: the payee's slots are another matter.
                threads.execute(this::sendNext);
            }
        } else {
            made.ifPresent(payment -> payment.payee().release(payment.amountMsat()));
            if (quota.isStopped()) {
                quota.over();
            } else {
                threads.schedule(() -> send(dueNanos), AGAIN_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    void sendAtItsTime(Payment payment) {
        onlooker.began(payment.wish());
        if (!leave(payment)) {
            retry(payment, 0, Outcome.UNSENT);
        }
    }

    private boolean leavesAtItsTime(Payment payment) {
        return settings.arrival().isOpen() && payment.measured();
    }

    private boolean leave(Payment payment) {
        underWay.put(payment.hash(), payment);
        boolean left = payment.offer();
        if (!left) {
            underWay.remove(payment.hash());
        }
        return left;
    }

    /** @param used retries so far. @param outcome if there is none left */
    private void retry(Payment payment, int used, Outcome outcome) {
        if (used >= retries) {
            end(payment, outcome, List.of());
            return;
        }
        if (used == 0) {
            measurements.retry();
        }
        retrying.schedule(() -> {
            // What cannot arrive is not sent: hundreds of refusals a second would be what slows the hub down.
            if (!isUp(payment.payer()) || !isUp(payment.payee()) || !leave(planner.again(payment, used + 1))) {
                retry(payment, used + 1, outcome);
            }
        }, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    private static boolean isUp(SyntheticPeer peer) {
        return peer.channels().stream().anyMatch(SyntheticChannel::isUp);
    }

    @Override
    public void ended(SyntheticChannel channel, Bytes32 paymentHash, Settlement settlement) {
        Payment payment = underWay.remove(paymentHash);
        if (payment == null) {
            // The jam's, or told again over a new connection.
            jam.ifPresent(attack -> attack.ended(paymentHash, settlement));
            return;
        }
        lastEndNanos = System.nanoTime();
        SyntheticChannel lastHop = lastHops.remove(paymentHash);
        Outcome outcome = payment.outcome(settlement);
        if (outcome == Outcome.WRONG || outcome == Outcome.REFUSED && !mayRefuse()) {
            measurements.wrong(payment.describe(settlement));
        }
        if (outcome == Outcome.SETTLED) {
            conservation.settled(payment);
            settledInAll.increment();
        }
        if (outcome == Outcome.REFUSED && leavesAtItsTime(payment)) {
            retry(payment, payment.retries(), outcome);
        } else {
            end(payment, outcome, outcome == Outcome.SETTLED ? List.of(channel, lastHop) : List.of());
        }
    }

    private void end(Payment payment, Outcome outcome, List<SyntheticChannel> settledOver) {
        payment.payee().release(payment.amountMsat());
        if (payment.measured()) {
            measurements.ended(outcome, payment.dueNanos(), System.nanoTime());
        }
        if (leavesAtItsTime(payment)) {
            onlooker.ended(payment.wish(), settledOver);
        } else if (payment.kind() != Kind.HELD) {
            threads.execute(this::sendNext);
        }
        quota.over();
    }

    /** A hub may say that it cannot where it is offered more than it can do, or where peers come and go. */
    private boolean mayRefuse() {
        return settings.arrival().isOpen() || settings.areSomeHeld()
                || settings.surroundings().leavingPerMinute() > 0;
    }

    // --- receiving ---

    @Override
    public void arrived(SyntheticChannel channel, Htlc.Received htlc) {
        if (jam.filter(attack -> attack.arrived(channel, htlc)).isPresent()) {
            return;
        }
        Payment payment = underWay.get(htlc.paymentHash());
        if (payment == null || lastHops.putIfAbsent(htlc.paymentHash(), channel) != null) {
            doubleForwards.increment();
            measurements.wrong("an HTLC arrived that nobody has sent, or not any more, or twice: "
                    + htlc.paymentHash());
            return;
        }
        if (htlc.amountMsat() != payment.amountMsat() || htlc.cltvExpiry() != payment.finalExpiry()) {
            measurements.wrong("the hub passed on " + htlc.amountMsat() + " msat until " + htlc.cltvExpiry()
                    + " instead of " + payment.amountMsat() + " until " + payment.finalExpiry());
        }
        if (arrivals.getAndIncrement() % settings.crowd().checkEvery() == 0 && !isMeantForPayee(payment, htlc)) {
            measurements.wrong("the onion that " + payment.payee() + " got is not the one that was made for it");
        }
        switch (payment.kind()) {
            case PAID -> channel.settle(htlc.id(), payment.fulfilment());
            case HELD -> hold(channel, htlc.id(), payment, settings.failures().heldSeconds());
            default -> channel.settle(htlc.id(), payment.refusal(planner.height()));
        }
    }

    /** Whoever ends the flood does not wait for that. */
    private void hold(SyntheticChannel channel, long htlcId, Payment payment, int seconds) {
        if (seconds == 0 || quota.isStopped()) {
            channel.settle(htlcId, payment.refusal(planner.height()));
        } else {
            threads.schedule(() -> hold(channel, htlcId, payment, seconds - 1), 1, TimeUnit.SECONDS);
        }
    }

    private static boolean isMeantForPayee(Payment payment, Htlc.Received htlc) {
        return OnionPeeler.peel(payment.payee().key(), htlc.onion(), htlc.paymentHash())
                instanceof PeelResult.Peeled(var peeled)
                && HopPayload.decode(peeled.payload(), peeled.last())
                instanceof PayloadResult.Valid(HopPayload.Final last) && last.amountMsat() == payment.amountMsat();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        retrying.shutdownNow();
    }
}
