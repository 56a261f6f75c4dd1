package lnhub.load.flood;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.node.sandbox.processes.Await;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes32;

/**
 * An attack beside a flood: HTLCs that their payees hold. Each of its senders adds one after the other, whatever the
 * flood's rate is, and pauses only when the hub refuses. For all threads.
 */
final class Jam {
    /** At least so many HTLCs are on their way at once. */
    private static final int LEAST_SENDERS = 64;
    /** A flood of refused HTLCs would be another attack, on the CPU. */
    private static final long PAUSE_MS = 5_000;
    private static final long FULL_WITHIN_SECONDS = 600;

    private final FloodSettings.Jamming settings;
    private final int heldSeconds;
    private final Planner planner;
    private final ScheduledExecutorService threads;
    private final Measurements measurements;
    private final List<Sender> senders;
    private final List<SyntheticPeer> payees;
    private final Map<Bytes32, Attempt> underWay = new ConcurrentHashMap<>();
    /** How each HTLC that has arrived is failed. */
    private final Map<Bytes32, Runnable> held = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    private static final class Sender {
        private final SyntheticPeer peer;
        private final AtomicInteger turn;
        /** Since the last HTLC that got through. */
        private final AtomicInteger refusals = new AtomicInteger();

        Sender(SyntheticPeer peer, int firstTurn) {
            this.peer = peer;
            this.turn = new AtomicInteger(firstTurn);
        }
    }

    private record Attempt(Payment payment, Sender sender, AtomicBoolean arrived) {
    }

    /** @param peers of the flood. Without jammers the honest ones send, and without holders they are the payees */
    Jam(FloodSettings flood, List<SyntheticPeer> peers, Planner planner, ScheduledExecutorService threads,
            Measurements measurements) {
        this.settings = flood.crowd().jamming();
        this.heldSeconds = flood.failures().heldSeconds();
        this.planner = planner;
        this.threads = threads;
        this.measurements = measurements;
        List<SyntheticPeer> honest = peers.subList(0, flood.crowd().honest());
        List<SyntheticPeer> attackers = peers.subList(honest.size(), flood.crowd().payers());
        List<SyntheticPeer> payers = settings.jammers() > 0 ? attackers.subList(0, settings.jammers()) : honest;
        this.payees = settings.holders() > 0 ? attackers.subList(settings.jammers(), attackers.size()) : honest;
        this.senders = IntStream.range(0, attackers.isEmpty() ? 0 : Math.max(LEAST_SENDERS, payers.size()))
                .mapToObj(n -> new Sender(payers.get(n % payers.size()), n + n / payers.size())).toList();
    }

    void begin() {
        senders.forEach(sender -> threads.execute(() -> send(sender)));
    }

    /** Returns when, from now on, each sender has been refused twice in a row. */
    void awaitFull() throws IOException, InterruptedException {
        senders.forEach(sender -> sender.refusals.set(0));
        new Await(FULL_WITHIN_SECONDS).until("the hub to refuse the jam",
                () -> stopped || senders.stream().allMatch(sender -> sender.refusals.get() >= 2));
    }

    int heldHtlcs() {
        return held.size();
    }

    private void send(Sender sender) {
        if (stopped) {
            return;
        }
        SyntheticPeer payee = payees.get(sender.turn.getAndIncrement() % payees.size());
        planner.jamming(sender.peer, payee, settings.sat() * 1000).ifPresentOrElse(payment -> {
            underWay.put(payment.hash(), new Attempt(payment, sender, new AtomicBoolean()));
            if (!payment.offer()) {
                underWay.remove(payment.hash());
                refused(sender);
            }
        }, () -> refused(sender));
    }

    private void refused(Sender sender) {
        sender.refusals.incrementAndGet();
        threads.schedule(() -> send(sender), PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    /** @return whether it is one of the jam's */
    boolean arrived(SyntheticChannel channel, Htlc.Received htlc) {
        Attempt attempt = underWay.get(htlc.paymentHash());
        if (attempt == null || attempt.arrived.getAndSet(true)) {
            return false;
        }
        held.put(htlc.paymentHash(), () -> channel.settle(htlc.id(), attempt.payment.refusal(planner.height())));
        threads.schedule(() -> release(htlc.paymentHash()), stopped ? 0 : heldSeconds, TimeUnit.SECONDS);
        attempt.sender.refusals.set(0);
        threads.execute(() -> send(attempt.sender));
        return true;
    }

    private void release(Bytes32 hash) {
        Optional.ofNullable(held.remove(hash)).ifPresent(Runnable::run);
    }

    /** Does nothing unless it is one of the jam's. */
    void ended(Bytes32 paymentHash, Settlement settlement) {
        Attempt attempt = underWay.remove(paymentHash);
        if (attempt == null) {
            return;
        }
        if (attempt.payment.outcome(settlement) == Payment.Outcome.WRONG) {
            measurements.wrong(attempt.payment.describe(settlement));
        }
        if (!attempt.arrived.get()) {
            refused(attempt.sender);
        }
    }

    /** Nothing more is sent, and what is held fails. */
    void stop() {
        stopped = true;
        held.keySet().forEach(this::release);
    }
}
