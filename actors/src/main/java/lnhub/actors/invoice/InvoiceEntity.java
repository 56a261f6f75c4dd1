package lnhub.actors.invoice;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.SnapshotSelectionCriteria;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.Recovery;
import akka.persistence.typed.javadsl.SignalHandler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.actors.entity.Backlog;
import lnhub.actors.entity.ChannelGateway;
import lnhub.actors.entity.Residence;
import lnhub.actors.invoice.InvoiceCommand.Add;
import lnhub.actors.invoice.InvoiceCommand.Cancel;
import lnhub.actors.invoice.InvoiceCommand.Expire;
import lnhub.actors.invoice.InvoiceCommand.Look;
import lnhub.actors.invoice.InvoiceCommand.Lookup;
import lnhub.actors.invoice.InvoiceCommand.Next;
import lnhub.actors.invoice.InvoiceCommand.Receive;
import lnhub.actors.invoice.InvoiceCommand.Resolve;
import lnhub.actors.invoice.InvoiceCommand.Settle;
import lnhub.actors.invoice.InvoiceCommand.Stop;
import lnhub.actors.invoice.InvoiceCommand.Wake;
import lnhub.actors.invoice.InvoiceEvent.HtlcHeld;
import lnhub.actors.invoice.InvoiceEvent.HtlcRefused;
import lnhub.actors.invoice.InvoiceEvent.InvoiceAdded;
import lnhub.actors.invoice.InvoiceEvent.InvoiceCanceled;
import lnhub.actors.invoice.InvoiceEvent.InvoiceExpired;
import lnhub.actors.invoice.InvoiceEvent.InvoiceSettled;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Deliver;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The invoice of one payment hash. The preimage leaves only after the events that say which HTLCs get it are durable:
 * one that pays all, or all parts of a payment at once. An HTLC that is delivered again, because its channel did not
 * hear the answer, hears the same one again. What cannot become right later (a wrong secret, a wrong amount, an
 * unknown hash) is refused without being recorded.
 *
 * <p>Of a hold invoice the operator has the preimage. The HTLCs that pay it are recorded and get no answer until the
 * operator gives the preimage or cancels, or so few blocks are left that the entity cancels.
 *
 * <p>An HTLC that has the preimage can still be lost. The invoice is settled only when its channels have sent a
 * receipt for each HTLC, and all were collected.
 */
final class InvoiceEntity extends EventSourcedBehavior<InvoiceCommand, InvoiceEvent, InvoiceState> {
    /** How often it is looked whether the rest of a payment has come; more often than idle invoices leave memory. */
    private static final Duration LOOK = Duration.ofSeconds(5);
    /** A minute, as BOLT 4 asks for at least. */
    private static final int LOOKS = 12;
    /** What is asked for all the time is read anew so often: a former host may have taken or ended a payment. */
    private static final long READ_AGAIN_MS = 60_000;

    private final ChannelGateway channels;
    private final InstantSource clock;
    private final BooleanSupplier awaitsReceipts;
    private final InvoiceListing listing;
    private final Residence residence;
    private final TimerScheduler<InvoiceCommand> timers;
    private final Backlog<InvoiceCommand, InvoiceEvent, InvoiceState> backlog;
    private final Parts parts = new Parts();
    private final long sinceMs;
    /** Whether this incarnation has told of the payment that waits for the operator. */
    private boolean toldOfHeld;
    /** Whether it has made sure that no former host holds a payment of which it does not know. */
    private boolean sureOfOpen;

    private InvoiceEntity(Bytes32 paymentHash, ChannelGateway channels, InstantSource clock,
            BooleanSupplier awaitsReceipts, InvoiceRows rows, Residence residence, Consumer<InvoiceView> news,
            TimerScheduler<InvoiceCommand> timers,
            Backlog<InvoiceCommand, InvoiceEvent, InvoiceState> backlog) {
        super(PersistenceId.ofUniqueId(Invoices.persistenceId(paymentHash)));
        this.channels = channels;
        this.clock = clock;
        this.awaitsReceipts = awaitsReceipts;
        this.listing = new InvoiceListing(rows, news);
        this.residence = residence;
        this.timers = timers;
        this.backlog = backlog;
        backlog.onlyOneFor(InvoiceCommand::repeated);
        this.sinceMs = clock.millis();
    }

    /**
     * @param awaitsReceipts whether the channels of all processes send them; else an HTLC counts as collected at once
     * @param news told when an invoice is made and of each change of its status; never blocks
     */
    static Behavior<InvoiceCommand> create(Bytes32 paymentHash, ChannelGateway channels, InstantSource clock,
            BooleanSupplier awaitsReceipts, InvoiceRows rows, Residence residence, Consumer<InvoiceView> news) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                Backlog.<InvoiceCommand, InvoiceEvent, InvoiceState>of(InvoiceCommand.class, context, new Next(),
                        backlog -> new InvoiceEntity(paymentHash, channels, clock, awaitsReceipts, rows, residence,
                                news, timers, backlog))));
    }

    /** It has no snapshots, and need not ask the database for one. */
    @Override
    public Recovery recovery() {
        return Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
    }

    @Override
    public InvoiceState emptyState() {
        return InvoiceState.UNKNOWN;
    }

    @Override
    public EventHandler<InvoiceState, InvoiceEvent> eventHandler() {
        return InvoiceState::apply;
    }

    @Override
    public SignalHandler<InvoiceState> signalHandler() {
        return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), read -> residence.read().run()).build();
    }

    @Override
    public CommandHandler<InvoiceCommand, InvoiceEvent, InvoiceState> commandHandler() {
        return backlog.handler(Effect().none(), (state, command) -> switch (command) {
            case Add add -> add(state, add);
            case Lookup lookup -> lookup(state, lookup);
            case Expire expire -> expire(state, expire.replyTo());
            case Receive receive -> receive(state, receive, Optional.empty());
            case InvoiceCommand.ReceiveUnstored it -> receive(state, it.receive(), Optional.of(it.invoice()));
            case Resolve receipt -> resolve(state, receipt);
            case Settle order -> settle(state, order);
            case Cancel order -> cancel(state, order);
            case Look look -> look();
            case Wake wake -> Effect().none();
            case Stop stop -> Effect().stop();
            case Next stale -> Effect().none();
        });
    }

    private Effect<InvoiceEvent, InvoiceState> add(InvoiceState state, Add add) {
        if (state.invoice().isPresent()) {
            return Effect().none().thenRun(same -> add.replyTo().tell(new InvoiceAnswer.AlreadyExists()));
        }
        return Effect().persist(new InvoiceAdded(add.invoice()))
                .thenRun(after -> {
                    add.replyTo().tell(answer(after));
                    after.view().ifPresent(listing::tell);
                });
    }

    /** If a former host has taken a payment, this write fails. */
    private Effect<InvoiceEvent, InvoiceState> expire(InvoiceState state, ActorRef<InvoiceAnswer> asker) {
        return state.invoice().isEmpty() || state.isClosed() ? lookup(state, new Lookup(asker))
                : Effect().persist(new InvoiceExpired()).thenRun(after -> asker.tell(answer(after)));
    }

    private Effect<InvoiceEvent, InvoiceState> lookup(InvoiceState state, Lookup lookup) {
        return Effect().none().thenRun(same -> {
            lookup.replyTo().tell(answer(state));
            boolean old = Math.abs(clock.millis() - sinceMs) >= READ_AGAIN_MS;
            boolean unsure = state.status() == InvoiceStatus.OPEN ? parts.isEmpty()
                    : state.status() == InvoiceStatus.ACCEPTED && (!toldOfHeld || state.isReleased());
            if (state.invoice().isEmpty() && parts.isEmpty() || old && unsure) {
                residence.leave().run();
            }
        });
    }

    private static InvoiceAnswer answer(InvoiceState state) {
        return state.view().<InvoiceAnswer>map(InvoiceAnswer.Found::new).orElseGet(InvoiceAnswer.Unknown::new);
    }

    private Effect<InvoiceEvent, InvoiceState> receive(InvoiceState state, Receive receive,
            Optional<StoredInvoice> unstored) {
        Optional<Settlement> answered = answeredBefore(state, receive.htlc());
        if (answered.isPresent()) {
            if (answered.get().isFulfilled()) {
                // Whoever recorded it may not have come so far as to tell.
                state.view().ifPresent(listing::tell);
            }
            return answer(state, receive, answered.get());
        }
        if (state.isHeld(receive.htlc())) {
            return hold(state, receive);
        } else if (receive.delivery().isGone() && parts.have(receive.htlc())) {
            return refuse(taken(), part -> unknown(part, part.blockHeight()));
        }
        Optional<FailureMessage> tampered = FinalNode.tampered(receive.delivery());
        // What is gone counts as too late, which is recorded: a channel that has moved overtakes its own deliveries.
        if (tampered.isPresent() && !receive.delivery().isGone()) {
            return answer(state, receive, new Settlement.Rejected(tampered.get().encode()));
        }
        int height = receive.blockHeight();
        boolean unasked = state.invoice().isEmpty() && !state.isClosed();
        Optional<StoredInvoice> paid = unstored
                .filter(it -> FinalNode.paysAtOnce(it, receive.delivery().payload(), clock.millis()))
                .or(() -> keysend(receive.delivery()));
        if (unasked && paid.isPresent() && parts.isEmpty()) {
            // Recorded: another delivery may know of fewer blocks, or reckon with fewer, and would be taken.
            return FinalNode.isTooShort(receive.delivery(), height)
                    ? refuse(List.of(receive), late -> unknown(late, height)) : accept(paid.get(), receive);
        }
        // The invoice of an offer is stored with the last of its parts.
        Optional<StoredInvoice> known = state.invoice().or(() -> unstored);
        if (known.isEmpty() || state.isClosed() || FinalNode.mismatches(known.get(), receive.delivery().payload())) {
            return answer(state, receive, new Settlement.Rejected(unknown(receive, height)));
        }
        StoredInvoice invoice = known.get();
        boolean fresh = !parts.have(receive.htlc());
        if (unasked && listing.isFarBehind()) {
            return Effect().none().thenRun(this::leaveIfUnknown);
        }
        if (fresh && (parts.areTooMany() || FinalNode.isLate(invoice, receive.delivery(), height, clock.millis()))) {
            return refuse(List.of(receive), late -> unknown(late, height));
        }
        parts.add(receive);
        return parts.agree() && !parts.areAll() ? await() : conclude(invoice, unasked, height);
    }

    private Optional<StoredInvoice> keysend(Deliver delivery) {
        return delivery.payload().keysendPreimage().filter(_ -> FinalNode.isKeysend(delivery)).map(preimage ->
                StoredInvoice.ofKeysend(delivery.paymentHash(), preimage, delivery.amountMsat(), clock.millis()));
    }

    private Effect<InvoiceEvent, InvoiceState> accept(StoredInvoice invoice, Receive receive) {
        if (listing.isFarBehind()) {
            // It keeps its slot, and is delivered again. A refusal would be a record that costs its payer nothing.
            return Effect().none().thenRun(this::leaveIfUnknown);
        }
        HtlcHeld htlc = HtlcHeld.of(receive, clock.millis());
        return release(List.of(new InvoiceAdded(invoice), htlc), List.of(htlc));
    }

    /** @param events after which the invoice has its preimage, and these HTLCs */
    private EffectBuilder<InvoiceEvent, InvoiceState> release(List<InvoiceEvent> events, List<HtlcHeld> htlcs) {
        List<InvoiceEvent> all = new ArrayList<>(events);
        if (!awaitsReceipts.getAsBoolean()) {
            long nowMs = clock.millis();
            htlcs.forEach(htlc -> all.add(InvoiceSettled.of(htlc, nowMs)));
        }
        return Effect().persist(all).thenRun(after -> {
            Settlement fulfilled = new Settlement.Fulfilled(after.invoice().orElseThrow().preimage().orElseThrow());
            InvoiceView view = after.view().orElseThrow();
            htlcs.forEach(htlc -> listing.list(view, () -> send(htlc.htlc(), fulfilled)));
            listing.tell(view);
        });
    }

    /** The channel forgets its receipt at the answer, so the operator's list must have the outcome before. */
    private Effect<InvoiceEvent, InvoiceState> resolve(InvoiceState state, Resolve receipt) {
        HtlcKey htlc = receipt.htlc();
        Runnable acknowledge = () -> channels.send(htlc.channel(), new Command.ForwardsStored(List.of(htlc.htlcId())));
        return outcome(state, receipt).thenRun(after -> {
            after.view().ifPresentOrElse(view -> {
                listing.list(view, acknowledge);
                if (view.status() != InvoiceStatus.OPEN && !view.isPendingSettle()) {
                    listing.tell(view);
                }
            }, acknowledge);
            leaveIfUnknown(after);
        });
    }

    private EffectBuilder<InvoiceEvent, InvoiceState> outcome(InvoiceState state, Resolve receipt) {
        HtlcKey htlc = receipt.htlc();
        if (state.isFinal(htlc) || state.refused().containsKey(htlc)) {
            return Effect().none();
        } else if (state.isReleasedTo(htlc)) {
            long nowMs = clock.millis();
            return Effect().persist(receipt.collected() ? InvoiceSettled.of(state.kept(htlc).orElseThrow(), nowMs)
                    : new InvoiceEvent.HtlcLost(htlc, nowMs));
        } else if (state.isHeld(htlc) && state.kept().size() == 1) {
            return cancel(state);
        } else if (parts.have(htlc)) {
            return refuse(taken(), part -> unknown(part, part.blockHeight()));
        }
        // Its channel has ended, so no late delivery may count. If a former host has accepted it, this write fails.
        return Effect().persist(new HtlcRefused(htlc, new FailureMessage.PermanentChannelFailure().encode()));
    }

    private Effect<InvoiceEvent, InvoiceState> await() {
        if (!timers.isTimerActive(LOOK)) {
            timers.startTimerWithFixedDelay(LOOK, new Look(), LOOK);
        }
        return Effect().none();
    }

    private Effect<InvoiceEvent, InvoiceState> look() {
        if (parts.isEmpty() || parts.looked() < LOOKS) {
            residence.stay().run();
            return Effect().none();
        }
        return refuse(taken(), part -> new FailureMessage.MppTimeout().encode());
    }

    private List<Receive> taken() {
        timers.cancel(LOOK);
        return parts.take();
    }

    /** All of them get the preimage, now or later, or none (BOLT 4). The first may have waited for some blocks. */
    private Effect<InvoiceEvent, InvoiceState> conclude(StoredInvoice invoice, boolean unstored, int blockHeight) {
        boolean agree = parts.agree();
        List<Receive> all = taken();
        if (!agree || all.stream().anyMatch(part -> FinalNode.isTooShort(part.delivery(), blockHeight))) {
            return refuse(all, part -> unknown(part, blockHeight));
        }
        long nowMs = clock.millis();
        List<HtlcHeld> htlcs = all.stream().map(part -> HtlcHeld.of(part, nowMs)).toList();
        List<InvoiceEvent> events = new ArrayList<>(unstored ? List.of(new InvoiceAdded(invoice)) : List.of());
        events.addAll(htlcs);
        return invoice.preimage().isPresent() ? release(events, htlcs)
                : Effect().persist(events).thenRun(this::tellOfHeld);
    }

    /** Recorded first: what was refused once must never count as a part again. */
    private EffectBuilder<InvoiceEvent, InvoiceState> refuse(List<Receive> htlcs, Function<Receive, Bytes> failure) {
        List<InvoiceEvent> refusals = htlcs.stream()
                .<InvoiceEvent>map(htlc -> new HtlcRefused(htlc.htlc(), failure.apply(htlc))).toList();
        return Effect().persist(refusals).thenRun(after ->
                htlcs.forEach(htlc -> settle(after, htlc.htlc(), new Settlement.Rejected(failure.apply(htlc)))));
    }

    private static Bytes unknown(Receive htlc, int blockHeight) {
        return FinalNode.unknownDetails(htlc.delivery(), blockHeight).encode();
    }

    private void tellOfHeld(InvoiceState state) {
        toldOfHeld = true;
        state.view().ifPresent(view -> {
            listing.list(view);
            listing.tell(view);
        });
    }

    /**
     * Channels deliver an HTLC again and again while it has no answer, so this notices when its time is over. Only
     * blocks that are known count: while the chain is not heard of, the operator may still need the payment. He may
     * have acted on it, too: so a part that is gone goes alone, or its payer could take all back by closing for dust.
     */
    private Effect<InvoiceEvent, InvoiceState> hold(InvoiceState state, Receive part) {
        if (state.isTooShort(part.tip()) || part.delivery().isGone() && state.kept().size() == 1) {
            return cancel(state);
        } else if (part.delivery().isGone()) {
            return refuse(List.of(part), gone -> unknown(gone, gone.blockHeight())).thenRun(this::tellOfHeld);
        }
        if (toldOfHeld) {
            return Effect().none();
        }
        // Whoever recorded it may not have come so far as to tell. Or he still runs, and would take the preimage
        // without our hearing of it: after a record of ours, which changes nothing, he cannot.
        return Effect().persist(new InvoiceAdded(state.invoice().orElseThrow())).thenRun(this::tellOfHeld);
    }

    /** Blocks that may have come count here: a preimage that is given away too late is given for nothing. */
    private Effect<InvoiceEvent, InvoiceState> settle(InvoiceState state, Settle order) {
        if (state.invoice().isPresent() && state.status() == InvoiceStatus.OPEN && !sureOfOpen) {
            // "Still open" is taken for final. If a former host has recorded a payment meanwhile, this write fails.
            sureOfOpen = true;
            return Effect().persist(new InvoiceAdded(state.invoice().get()))
                    .thenRun(same -> order.replyTo().tell(new InvoiceAnswer.Refused(same.view().orElseThrow())));
        }
        if (state.isReleased() && state.status() == InvoiceStatus.ACCEPTED) {
            return lookup(state, new Lookup(order.replyTo()));
        }
        if (state.status() != InvoiceStatus.ACCEPTED || state.isTooShort(order.blockHeight())) {
            return decline(state, InvoiceStatus.SETTLED, order.replyTo());
        }
        return release(List.of(new InvoiceEvent.PreimageGiven(order.preimage())), state.kept())
                .thenRun(after -> order.replyTo().tell(answer(after)));
    }

    private Effect<InvoiceEvent, InvoiceState> cancel(InvoiceState state, Cancel order) {
        boolean open = !state.isReleased() && state.status() != InvoiceStatus.CANCELED;
        return state.invoice().isPresent() && open
                ? cancel(state).thenRun(after -> order.replyTo().tell(answer(after)))
                : decline(state, InvoiceStatus.CANCELED, order.replyTo());
    }

    /** Parts that still wait for others are given back, too. */
    private EffectBuilder<InvoiceEvent, InvoiceState> cancel(InvoiceState state) {
        Map<HtlcKey, Bytes> refusals = new LinkedHashMap<>();
        state.kept().forEach(htlc -> refusals.put(htlc.htlc(), new FailureMessage.IncorrectOrUnknownPaymentDetails(
                htlc.amountMsat(), htlc.arrival().blockHeight()).encode()));
        taken().forEach(part -> refusals.put(part.htlc(), unknown(part, part.blockHeight())));
        List<InvoiceEvent> events = new ArrayList<>(List.of(new InvoiceCanceled(clock.millis())));
        refusals.forEach((htlc, failure) -> events.add(new HtlcRefused(htlc, failure)));
        return Effect().persist(events).thenRun(after -> {
            refusals.forEach((htlc, failure) -> settle(after, htlc, new Settlement.Rejected(failure)));
            after.view().ifPresent(listing::tell);
        });
    }

    /** @param wanted what is so already is no failure */
    private Effect<InvoiceEvent, InvoiceState> decline(InvoiceState state, InvoiceStatus wanted,
            ActorRef<InvoiceAnswer> asker) {
        return Effect().none().thenRun(same -> {
            asker.tell(state.invoice().isEmpty() || state.status() == wanted ? answer(state)
                    : new InvoiceAnswer.Refused(state.view().orElseThrow()));
            leaveIfUnknown(state);
        });
    }

    private static Optional<Settlement> answeredBefore(InvoiceState state, HtlcKey htlc) {
        if (state.isReleasedTo(htlc)) {
            return state.invoice().flatMap(StoredInvoice::preimage).map(Settlement.Fulfilled::new);
        }
        return Optional.ofNullable(state.refused().get(htlc)).map(Settlement.Rejected::new);
    }

    private Effect<InvoiceEvent, InvoiceState> answer(InvoiceState state, Receive receive, Settlement settlement) {
        return Effect().none().thenRun(same -> {
            settle(state, receive.htlc(), settlement);
            leaveIfUnknown(state);
        });
    }

    /**
     * A channel that was answered does not ask again: the operator's list has the end of the payment before, so that
     * it never misses one after a crash.
     */
    private void settle(InvoiceState state, HtlcKey htlc, Settlement settlement) {
        boolean givenBack = state.status() == InvoiceStatus.CANCELED && state.refused().containsKey(htlc);
        if (settlement.isFulfilled() || givenBack) {
            listing.list(state.view().orElseThrow(), () -> send(htlc, settlement));
        } else {
            send(htlc, settlement);
        }
    }

    private void send(HtlcKey htlc, Settlement settlement) {
        channels.send(htlc.channel(), new Command.Settle(htlc.htlcId(), settlement, Optional.empty()));
    }

    private void leaveIfUnknown(InvoiceState state) {
        if (state.invoice().isEmpty() && parts.isEmpty()) {
            residence.leave().run();
        }
    }
}
