package lnhub.actors.forward;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.persistence.journal.Durations;
import lnhub.persistence.tables.ForwardFailures;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * Counts what becomes of the HTLCs that peers bring to the channels of this process, each once, when its end is
 * recorded: by the channel that it came by, wherever it went.
 */
public final class ForwardCounts {
    /** As many as are under way at once; of those that end unseen the oldest are forgotten. */
    private static final int MOST = 50_000;
    private static final Failure UNREAD = new Failure(Fault.BEYOND, "unread");
    private static final Failure NO_SUCH_PAYMENT = new Failure(Fault.PAYER, "incorrect_or_unknown_payment_details");
    private static final Failure NO_ROOM = new Failure(Fault.HUB, "temporary_channel_failure");
    /** Those two in BOLT 4. */
    private static final int NO_SUCH_PAYMENT_CODE = 0x400f;
    private static final int NO_ROOM_CODE = 0x1007;

    private final Function<ShortChannelId, Optional<NodeChannel>> channels;
    private final LongSupplier nanoTime;
    private final BiConsumer<ForwardRecord, Duration> settled;
    private final CarriedByChannel carried = new CarriedByChannel();
    private final Map<Failure, LongAdder> failures = new ConcurrentHashMap<>();
    private final Durations durations = new Durations();
    private final Map<Origin.Forwarded, Long> began = bounded();
    private final Map<Asked, Reason> refused = bounded();
    /** Not stored yet. Bounded by the reasons times our channels. */
    private final Map<Reason, Long> unstored = new ConcurrentHashMap<>();

    /** @param code by its name in BOLT 4, "Failure Messages"; "unread" where we cannot read it */
    public record Failure(Fault fault, String code) {
    }

    /**
     * @param in forwards that came by a channel
     * @param feesMsat of those that went out by it: its policy asks for them
     * @param failures of HTLCs that were to go out by it
     */
    public record Carried(Sum in, Sum out, long feesMsat, Map<Fault, Long> failures) {
    }

    public record Sum(long forwards, long amountMsat) {
    }

    /** An HTLC as far as a relay knows it. */
    private record Asked(Bytes32 paymentHash, long htlcId) {
        static Asked of(Htlc.Received htlc) {
            return new Asked(htlc.paymentHash(), htlc.id());
        }
    }

    /** @param wanted the channel that it was to go out by, if that is one of ours */
    private record Reason(Failure failure, Optional<ChannelRef> wanted, int code, HtlcEvent.Cause cause) {
        Reason(Failure failure, Optional<ChannelRef> wanted, int code) {
            this(failure, wanted, code, HtlcEvent.Cause.OTHER);
        }
    }

    /**
     * @param nanoTime a clock that only goes forward
     * @param settled is told how long each settled forward took, if it began in this process
     */
    ForwardCounts(Function<ShortChannelId, Optional<NodeChannel>> channels, LongSupplier nanoTime,
            BiConsumer<ForwardRecord, Duration> settled) {
        this.channels = channels;
        this.nanoTime = nanoTime;
        this.settled = settled;
    }

    private static <K, V> Map<K, V> bounded() {
        return Collections.synchronizedMap(new LinkedHashMap<K, V>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > MOST;
            }
        });
    }

    // --- what happens ---

    /** The failure itself is encrypted for the payer before it is recorded. */
    void chosen(Htlc.Received htlc, ShortChannelId named, long amountMsat, Relay.Choice choice) {
        if (choice instanceof Relay.Choice.Decline decline) {
            Optional<NodeChannel> wanted = channels.apply(named);
            Fault fault = fault(decline.failure(), wanted);
            refused.put(Asked.of(htlc), new Reason(new Failure(fault, code(decline.failure())),
                    wanted.map(NodeChannel::ref), decline.failure().code(),
                    decline.failure() instanceof FailureMessage.TemporaryChannelFailure ? cause(wanted, amountMsat)
                            : HtlcEvent.Cause.OTHER));
        } else {
            refused.remove(Asked.of(htlc));
        }
    }

    /** Of a temporary_channel_failure, by the channel as it is now. One that is not shown has not woken up. */
    public static HtlcEvent.Cause cause(Optional<NodeChannel> outgoing, long amountMsat) {
        return outgoing.filter(NodeChannel::usable).map(channel ->
                amountMsat > channel.policy().htlcMaximumMsat() ? HtlcEvent.Cause.ABOVE_MAXIMUM
                        : channel.freeSlots() < 1 ? HtlcEvent.Cause.NO_SLOT
                        : amountMsat > channel.sendableMsat() ? HtlcEvent.Cause.INSUFFICIENT_BALANCE
                        : HtlcEvent.Cause.OTHER).orElse(HtlcEvent.Cause.PEER_OFFLINE);
    }

    private static Fault fault(FailureMessage failure, Optional<NodeChannel> wanted) {
        if (!(failure instanceof FailureMessage.TemporaryChannelFailure)) {
            return Fault.PAYER;
        }
        return wanted.map(NodeChannel::usable).orElse(true) ? Fault.HUB : Fault.PEER;
    }

    /** As BOLT 4 writes it: the records are named after it. */
    private static String code(FailureMessage failure) {
        return failure.getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    void recorded(ChannelRecords.Step step) {
        if (!(step.before() instanceof Live live)) {
            return;
        }
        Funded funded = live.funded();
        for (Event event : step.decision().events()) {
            switch (event) {
                case Event.ForwardAssigned assigned when assigned.assignment() instanceof Assignment.ToChannel ->
                        began.putIfAbsent(place(funded, assigned.htlcId()), nanoTime.getAsLong());
                case Event.SettlementRecorded outcome -> ended(funded, outcome.htlcId(), outcome.settlement());
                case Event.CommitmentSent sent -> sent.updates().forEach(update -> {
                    if (update instanceof Update.Remove remove) {
                        ended(funded, remove.id(), remove.settlement());
                    }
                });
                default -> { }
            }
        }
        for (Effect effect : step.decision().effects()) {
            if (effect instanceof Effect.StoreForwards store) {
                // Those that the history has not confirmed are repeated.
                store.forwards().stream().filter(forward -> !funded.debts().history().containsKey(forward.htlcId()))
                        .forEach(this::earned);
            }
        }
    }

    private static Origin.Forwarded place(Funded funded, long htlcId) {
        return new Origin.Forwarded(funded.params().ref(), htlcId);
    }

    private void earned(ForwardRecord forward) {
        Long start = began.remove(new Origin.Forwarded(forward.incoming(), forward.htlcId()));
        if (start != null) {
            long tookNanos = nanoTime.getAsLong() - start;
            durations.add(tookNanos);
            settled.accept(forward, Duration.ofNanos(tookNanos));
        }
        carried.of(forward.incoming()).came(forward);
        carried.of(forward.outgoing()).went(forward);
    }

    /** What was recorded before it could be told to the peer was counted then. */
    private void ended(Funded funded, long htlcId, Settlement settlement) {
        if (!settlement.isFulfilled()) {
            funded.commitments().received().get(htlcId).filter(htlc -> htlc.settlement().isEmpty()).ifPresent(htlc -> {
                began.remove(place(funded, htlcId));
                Reason reason = reason(htlc, settlement);
                failures.computeIfAbsent(reason.failure(), first -> new LongAdder()).increment();
                // A payment to this node is no forward.
                if (!reason.failure().equals(NO_SUCH_PAYMENT)) {
                    unstored.merge(reason, 1L, Long::sum);
                }
                reason.wanted().map(carried::of).orElse(carried.others()).failed(reason.failure().fault());
            });
        }
    }

    /** Where no relay was asked there were too many HTLCs under way, or a shutdown. */
    private Reason reason(Htlc.Received htlc, Settlement settlement) {
        Reason noted = refused.remove(Asked.of(htlc));
        if (noted != null) {
            return noted;
        }
        if (settlement instanceof Settlement.FailedMalformed malformed && htlc.assignment().isEmpty()) {
            return new Reason(new Failure(Fault.PAYER, code(FailureMessage.ofMalformed(malformed.failureCode(),
                    malformed.sha256OfOnion()))), Optional.empty(), malformed.failureCode());
        }
        return htlc.assignment().map(assignment -> switch (assignment) {
            case Assignment.ToChannel to -> new Reason(UNREAD, Optional.of(to.outgoing()), 0);
            case Assignment.ToPayee here -> new Reason(NO_SUCH_PAYMENT, Optional.empty(), NO_SUCH_PAYMENT_CODE);
        }).orElse(new Reason(NO_ROOM, Optional.empty(), NO_ROOM_CODE, HtlcEvent.Cause.NO_SLOT));
    }

    // --- what was counted ---

    /** The largest of these channels; from now on each of them is counted by itself. */
    public Map<NodeChannel, Carried> largest(Collection<NodeChannel> all) {
        Map<NodeChannel, Carried> largest = new LinkedHashMap<>();
        carried.name(all).forEach((channel, count) -> largest.put(channel, count.now()));
        return largest;
    }

    /** Of all other channels together. */
    public Carried others() {
        return carried.others().now();
    }

    public Map<Failure, Long> failures() {
        return failures.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, count -> count.getValue().sum()));
    }

    /** The failures since the last call. Code 0 is of one that a later node has failed. */
    public List<ForwardFailures.Count> takeUnstored() {
        return List.copyOf(unstored.keySet()).stream().flatMap(reason -> Stream.ofNullable(unstored.remove(reason))
                .map(times -> new ForwardFailures.Count(reason.code(), reason.cause().name(),
                        reason.wanted().map(ChannelRef::value).orElse(Bytes32.ZEROES), times))).toList();
    }

    public Durations durations() {
        return durations;
    }
}
