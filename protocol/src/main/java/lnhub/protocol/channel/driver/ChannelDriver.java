package lnhub.protocol.channel.driver;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.fsm.Barrier;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.KnownKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.UpdateMessage;

/**
 * Runs one incarnation of a channel: each input is decided, its events are stored, the signer is asked, and only then
 * do its effects run. Whoever hosts it {@link #submit}s an input, and does what {@link #next} says until that is
 * {@link Action.Idle}. Nothing else is decided meanwhile, so messages leave in order however late the signer answers.
 */
public final class ChannelDriver {
    private static final Action IDLE = new Action.Idle();

    /** What the host must do next. */
    public sealed interface Action {
        /** Append their events as one record. Call {@link #next} only once that is durable. */
        record Store(List<Step> steps) implements Action {
            public Event.Recorded record() {
                return new Event.Recorded(steps.stream().flatMap(step -> step.decision.events().stream()).toList());
            }
        }

        /** Repeated until the answers are given to {@link #answered}. */
        record AskSigner(List<SignerRequest> requests) implements Action {
        }

        record Run(List<Effect> effects) implements Action {
        }

        record Idle() implements Action {
        }
    }

    /** One decision of a record, with the state that it was made in. */
    public record Step(ChannelState before, Command cause, Decision.Recorded decision) {
    }

    /** {@link Channel#decide}, or something around it. */
    public interface Decider {
        Decision decide(ChannelState state, Command command, Link link, Context context);
    }

    private final Decider decider;
    private final Function<ChannelPublicKeys, Context> contexts;
    private final NodeSigner nodeSigner;
    private final KnownKeys keys;
    private final Reservation reservation = new Reservation();
    private final Deque<Input> inputs = new ArrayDeque<>(2);
    private final ConnectionGate gate;
    private Link link = Link.DOWN;
    private boolean hasStored;
    /** The command that has passed the gate last. */
    private Command command = new Command.PayDebts();
    private boolean isUndecided;
    private List<Step> unstored = new ArrayList<>();
    /** Of what was decided last, until they have run. */
    private Optional<List<Effect>> effects;
    /** See {@link #awaitsCommitmentSigned}. */
    private Optional<Step> peersRevocation = Optional.empty();
    /** See {@link #delayRevocation}. */
    private final List<Effect> delayed = new ArrayList<>();

    /** @param validating whether the signer may refuse, and remembers what it has granted */
    public ChannelDriver(ChannelState recovered, Decider decider, Function<ChannelPublicKeys, Context> contexts,
            NodeSigner nodeSigner, boolean validating) {
        this.keys = new KnownKeys(request -> validating && !reservation.covers(request));
        this.decider = decider;
        this.contexts = contexts;
        this.nodeSigner = nodeSigner;
        this.gate = new ConnectionGate(recovered, inputs, effect -> schedule(List.of(effect)));
        this.effects = Optional.of(Signing.afterRecovery(recovered, validating)).filter(due -> !due.isEmpty());
    }

    public Link link() {
        return link;
    }

    /** Whether no connection is used before {@link Command.CaughtUp}. */
    public boolean awaitsChain() {
        return gate.awaitsChain();
    }

    /** Whether it waits for neither the chain nor a pong, and holds back no error. */
    public boolean isIdle() {
        return gate.isIdle();
    }

    public void submit(Input input) {
        inputs.add(input);
    }

    /** Offers that are submitted in a row, before {@link #next}, share one request to a validating signer. */
    public void submit(Command next) {
        submit(new Input.Tell(next));
    }

    /**
     * @param state as it is stored
     * @param busy whether the host has more inputs waiting, whose updates should be signed too
     */
    public Action next(ChannelState state, boolean busy) {
        while (effects.isEmpty() && (isUndecided || !inputs.isEmpty())) {
            ChannelState latest = peersRevocation.map(step -> step.decision.appliedTo(state)).orElse(state);
            try {
                decideNext(latest, busy);
            } catch (KnownKeys.Missing missing) {
                ask(withNextOffers(missing.requests, latest));
            }
        }
        if (!unstored.isEmpty()) {
            Action.Store store = new Action.Store(unstored);
            unstored = new ArrayList<>();
            return store;
        }
        if (effects.isEmpty()) {
            return IDLE;
        }
        List<SignerRequest> requests = Signing.requests(effects.get());
        if (!requests.isEmpty()) {
            return new Action.AskSigner(requests);
        }
        if (effects.get().stream().anyMatch(Effect.RequestSign.class::isInstance)) {
            gate.signatureScheduled();
        }
        Action.Run run = new Action.Run(delayRevocation(effects.get(), state));
        effects = Optional.empty();
        return run;
    }

    /**
     * A signed transaction goes back to the channel, and is stored before any of the effects runs. Keys that a
     * command has lacked lead to no {@link Action.Run}: the host would judge the state before that command, and end a
     * closed channel that is being restored.
     */
    public void answered(ChannelState state, List<SignerAnswer> answers) {
        List<SignerRequest> requests = Signing.requests(effects.orElseThrow());
        for (int i = 0; i < requests.size(); i++) {
            keys.learn(requests.get(i), answers.get(i));
            reservation.learn(requests.get(i), answers.get(i));
        }
        try {
            complete(state, answers);
        } catch (KnownKeys.Missing missing) {
            // A signed splice ends the pause, and the HTLCs that have waited need approvals. Only its signature is
            // asked for again: an earlier reservation would replace a later one.
            effects.orElseThrow().removeIf(Effect.TellSigner.class::isInstance);
            ask(missing.requests);
        }
    }

    private void ask(List<SignerRequest> requests) {
        schedule(requests.stream().map(Effect.TellSigner::new).toList());
    }

    /** If the signer refuses them together, this offer asks alone. */
    private List<SignerRequest> withNextOffers(List<SignerRequest> missing, ChannelState state) {
        if (!(missing.getFirst() instanceof SignerRequest.ReserveHtlcs asked)
                || !(command instanceof Command.OfferHtlc) || !isOffer(inputs.peek())) {
            return missing;
        }
        List<Command> offers = Stream.concat(Stream.of(command),
                inputs.stream().takeWhile(ChannelDriver::isOffer).map(next -> ((Input.Tell) next).command())).toList();
        SignerRequest.ReserveHtlcs all =
                Reservation.extended(asked, offers, state, link, contexts.apply(new KnownKeys(_ -> false)));
        return keys.isAnswered(all) ? missing : List.of(all);
    }

    
    private static boolean isOffer(Input input) {
        return input instanceof Input.Tell(Command.OfferHtlc _);
    }

    private void complete(ChannelState state, List<SignerAnswer> answers) {
        effects = Optional.of(Signing.signed(effects.orElseThrow(), answers, nodeSigner, (asked, signed) -> {
            ChannelState now = unstored.isEmpty() ? state
                    : unstored.getLast().decision.appliedTo(unstored.getLast().before);
            return take(now, Channel.signed(now, asked, signed, link, contexts.apply(keys))).effects();
        })).filter(due -> !due.isEmpty() || !isUndecided);
    }

    private void decideNext(ChannelState state, boolean busy) {
        Context context = contexts.apply(keys);
        if (!isUndecided) {
            admit(state, context);
        }
        if (!isUndecided || effects.isPresent()) {
            return;
        }
        Decision decision = decider.decide(state, command, link, context);
        isUndecided = false;
        if (decision instanceof Decision.Recorded revoked && awaitsCommitmentSigned(state, revoked)) {
            link = revoked.link();
            keys.decided();
            peersRevocation = Optional.of(new Step(state, command, revoked));
            return;
        }
        peersRevocation.ifPresent(step -> {
            unstored.add(step);
            schedule(step.decision.effects());
        });
        peersRevocation = Optional.empty();
        if (command instanceof Command.Connected || command instanceof Command.Disconnected) {
            delayed.clear();
        }
        schedule(take(state, decision).effects());
        if (!busy && inputs.isEmpty() && command instanceof Command.FromPeer(CommitmentSigned _)
                && decision.effects().contains(new Effect.RequestSign(0, 0))) {
            signInTheSameRecord(decision.appliedTo(state), context);
        }
    }

    private void admit(ChannelState state, Context context) {
        Input input = inputs.remove();
        try {
            gate.admit(input, state, link, context).ifPresent(admitted -> {
                command = admitted;
                isUndecided = true;
            });
        } catch (KnownKeys.Missing missing) {
            inputs.addFirst(input);
            throw missing;
        }
        if (input instanceof Input.Tell(Command.NewBlock _)) {
            CommitmentFeerate.due(state, context).ifPresent(this::submit);
        }
    }

    private Decision take(ChannelState state, Decision decided) {
        Decision guarded = hasStored ? decided : Barrier.afterRecovery(state, decided);
        boolean proposesOn = command instanceof Command.OfferHtlc && isOffer(inputs.peek())
                && guarded.link().proposed().size() > link.proposed().size();
        Decision decision = proposesOn ? guarded : reservation.released(guarded);
        keys.decided();
        link = decision.link();
        if (decision instanceof Decision.Recorded recorded) {
            hasStored = true;
            unstored.add(new Step(state, command, recorded));
        }
        return decision;
    }

    private void schedule(List<? extends Effect> more) {
        List<Effect> all = effects.orElseGet(ArrayList::new);
        all.addAll(more);
        effects = Optional.of(all);
    }

    /**
     * Whether this is a revoke_and_ack from which nothing follows but the peer's commitment_signed. It then shares a
     * write with the next command. A crash in between loses it as a broken connection would, and the peer sends it
     * again (BOLT 2, "Message Retransmission").
     */
    private boolean awaitsCommitmentSigned(ChannelState state, Decision.Recorded decision) {
        return command instanceof Command.FromPeer(RevokeAndAck _)
                && decision.effects().stream().allMatch(Effect.TellSigner.class::isInstance)
                && decision.appliedTo(state) instanceof Normal after && after.funded().commitments().awaitsSignature();
    }

    /** Our commitment_signed is due as soon as we have revoked: together they take one write, not two. */
    private void signInTheSameRecord(ChannelState revoked, Context context) {
        command = new Command.Sign();
        try {
            if (decider.decide(revoked, command, link, context) instanceof Decision.Recorded signed
                    && signed.events().getFirst() instanceof Event.CommitmentSent) {
                schedule(take(revoked, signed).effects());
            }
        } catch (KnownKeys.Missing _) {
            isUndecided = true;
        }
    }

    /**
     * While we gather updates for our next commitment_signed, our revoke_and_ack waits for it, with the updates behind
     * it. The peer cannot sign again without that, so it gathers too, and we verify half as many HTLC signatures.
     */
    private List<Effect> delayRevocation(List<Effect> due, ChannelState state) {
        boolean gathering = state instanceof Normal && link.signing() == Link.Signing.GATHERING
                && !(command instanceof Command.PayDebts);
        List<Effect> run = new ArrayList<>(due.size() + delayed.size());
        if (!gathering) {
            release(run);
        }
        for (Effect effect : due) {
            switch (effect) {
                case Effect.SendBinding(RevokeAndAck _) when gathering -> delayed.add(effect);
                case Effect.Send(UpdateMessage _) when !delayed.isEmpty() -> delayed.add(effect);
                case Effect.Send _, Effect.SendBinding _, Effect.Disconnect _ -> release(run).add(effect);
                default -> run.add(effect);
            }
        }
        return run;
    }

    private List<Effect> release(List<Effect> run) {
        run.addAll(delayed);
        delayed.clear();
        return run;
    }
}
