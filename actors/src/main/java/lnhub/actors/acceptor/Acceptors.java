package lnhub.actors.acceptor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import lnhub.actors.Stages;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;

/** All programs that decide on channels, in all processes of the node. For all threads; never blocks. */
public final class Acceptors {
    static final ServiceKey<AcceptorMessage> KEY = ServiceKeys.named("channel-acceptors");
    /** As with lnd. */
    static final Duration ANSWER_WITHIN = Duration.ofSeconds(15);
    /** Somewhat longer: then the process is gone where the program was. */
    private static final Duration HEARD_WITHIN = ANSWER_WITHIN.plusSeconds(2);
    /** Peers that may wait for programs at a time. */
    private static final int MAX_WAITING = 200;

    private final ActorSystem<?> system;
    private final AnswerCheck check;
    private final AtomicLong programs = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile Set<ActorRef<AcceptorMessage>> connected = Set.of();

    private Acceptors(ActorSystem<?> system, AnswerCheck check) {
        this.system = system;
        this.check = check;
    }

    /** @param scriptOf reads an address, or throws {@link IllegalArgumentException} */
    public static Acceptors start(ActorSystem<?> system, ChannelPolicy policy, Function<String, Bytes> scriptOf) {
        Acceptors acceptors = new Acceptors(system, new AnswerCheck(policy, scriptOf));
        system.systemActorOf(acceptors.watch(), "channel-acceptors", Props.empty());
        return acceptors;
    }

    /** Those of a process that cannot be reached count until it is given up: without their word nothing is opened. */
    private Behavior<Receptionist.Listing> watch() {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.subscribe(KEY, context.getSelf()));
            return Behaviors.receiveMessage(listing -> {
                connected = Set.copyOf(listing.getAllServiceInstances(KEY));
                return Behaviors.same();
            });
        });
    }

    /**
     * Registers a client. Soon after, it is asked about every channel that a peer opens in any process of the node.
     * Each client must accept, and one that does not answer in time refuses.
     */
    public Acceptor accept(Updates<AcceptorRequest> requests) {
        return new Acceptor(system.systemActorOf(AcceptorStream.create(requests, check),
                "channel-acceptor-" + programs.incrementAndGet(), Props.empty()));
    }

    /** One client, for all threads. Cancelling it refuses the channels that wait for it. */
    public record Acceptor(ActorRef<AcceptorMessage> stream) implements Subscription {
        /** Ignored when no channel waits for it. */
        public void answer(AcceptorResponse response) {
            stream.tell(new AcceptorMessage.Answered(response));
        }

        @Override
        public void cancel() {
            stream.tell(new AcceptorMessage.Left());
        }
    }

    /** What all of them say together; accepted at once when there is none. */
    public CompletionStage<Verdict> judge(PublicKey peer, OpenChannel message) {
        Set<ActorRef<AcceptorMessage>> asked = connected;
        if (asked.isEmpty()) {
            return CompletableFuture.completedStage(Verdict.ACCEPTED);
        }
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            return CompletableFuture.completedStage(new Verdict.Refused("too many others want to open a channel"));
        }
        AcceptorRequest request = request(peer, message);
        return Stages.all(asked.stream().map(program -> ask(program, request))).thenApply(answers -> {
            waiting.decrementAndGet();
            return answers.stream().reduce(Verdict.ACCEPTED, Verdict::both);
        });
    }

    private CompletionStage<Verdict> ask(ActorRef<AcceptorMessage> program, AcceptorRequest request) {
        return AskPattern.<AcceptorMessage, Verdict>ask(program, replyTo ->
                new AcceptorMessage.Question(request, replyTo), HEARD_WITHIN, system.scheduler())
                .exceptionally(silent -> Verdict.REJECTED);
    }

    /** Of a fixed size, whatever the peer has added to its message. */
    private static AcceptorRequest request(PublicKey peer, OpenChannel open) {
        Features type = ChannelTlvs.channelType(open.tlvs()).orElse(Features.EMPTY);
        return new AcceptorRequest(peer, open.chainHash(), open.temporaryChannelId(), open.fundingSat(),
                open.pushMsat(), open.dustLimitSat(), open.maxHtlcValueInFlightMsat(), open.channelReserveSat(),
                open.htlcMinimumMsat(), open.feeratePerKw(), open.toSelfDelay(), open.maxAcceptedHtlcs(),
                open.channelFlags(), type.supports(Features.ANCHORS), type.supports(Features.ZEROCONF),
                type.supports(Features.SCID_ALIAS), type.supports(Features.ZERO_FEE_COMMITMENTS));
    }
}
