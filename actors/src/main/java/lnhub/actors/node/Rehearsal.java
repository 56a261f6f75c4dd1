package lnhub.actors.node;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Tip;
import lnhub.actors.channel.OnionKey;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.OpenChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process that has just started plays a channel with itself, before real ones move to it. What a JVM does for the
 * first time takes it seconds, in which their payments would stand still. All is made up: no key of the node's is
 * used, and nothing is written or sent.
 */
public final class Rehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);
    private static final int PAYMENTS = 50;
    private static final int HEIGHT = 1_000;
    private static final long CAPACITY_SAT = 10_000_000;
    private static final long AMOUNT_MSAT = 10_000_000;
    private static final long EXPIRY = HEIGHT + 200;
    private static final ShortChannelId PLACE = ShortChannelId.of(HEIGHT - 10, 1, 0);
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));
    private static final Bytes32 PREIMAGE = Hashes.sha256(SCRIPT.toArray());
    private static final Bytes32 HASH = Hashes.sha256(PREIMAGE.toArray());

    private final KryoCodec codec;
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final Side payer = new Side(PREIMAGE);
    private final Side forwarder = new Side(HASH);
    private int settled;

    private Rehearsal(KryoCodec codec) {
        this.codec = codec;
    }

    /** @return the thread that plays: on busy cores that may take longer than the process is given to settle */
    public static Thread begin(ActorSystem<?> system) {
        system.systemActorOf(new EmptyEntity(), "rehearsal", Props.empty());
        return Thread.ofPlatform().name("rehearsal").daemon()
                .uncaughtExceptionHandler((thread, failure) -> LOG.warn("its first channels will be slow", failure))
                .start(() -> play(new KryoCodec(NodeRegistry.create())));
    }

    /**
     * One side pays itself through the other, over a new connection each time. Takes a core for a second or two.
     *
     * @throws IllegalStateException when a payment does not arrive
     */
    static void play(KryoCodec codec) {
        Rehearsal rehearsal = new Rehearsal(codec);
        rehearsal.open();
        for (int payment = 0; payment < PAYMENTS; payment++) {
            rehearsal.both(new Command.Disconnected());
            rehearsal.connect();
            rehearsal.pay(payment);
        }
        if (rehearsal.settled < PAYMENTS) {
            throw new IllegalStateException(rehearsal.settled + " of " + PAYMENTS + " made-up payments have arrived");
        }
    }

    private void open() {
        connect();
        payer.tell(new Command.Open(payer.ref, forwarder.context.nodeId(), HASH, CAPACITY_SAT, CAPACITY_SAT * 1000 / 2,
                false, CommitmentFormat.ANCHORS, SCRIPT));
        both(new Command.CaughtUp(HEIGHT));
        both(new Command.FundingDeep(PLACE));
    }

    private void connect() {
        both(new Command.Connected(new Command.PeerFeatures(true, false, true, true)));
    }

    private void pay(int payment) {
        List<Bytes> payloads = List.of(new HopPayload.Forward(PLACE, AMOUNT_MSAT, EXPIRY).encode(),
                new HopPayload.Final(AMOUNT_MSAT, EXPIRY, Optional.of(HASH), AMOUNT_MSAT, Optional.empty(),
                        Optional.empty()).encode());
        Bytes onion = OnionBuilder.build(PrivateKey.wrap(payer.seed.secret("onion " + payment).toArray()),
                List.of(forwarder.context.nodeId(), payer.context.nodeId()), payloads, HASH).onion();
        payer.tell(new Command.OfferHtlc(
                new Offer(new Origin.Local(HASH, payment), 0, AMOUNT_MSAT, HASH, EXPIRY + 100, onion)));
        both(new Command.PayDebts());
    }

    /** With all that follows from it. */
    private void both(Command command) {
        workOff();
        payer.tell(command);
        forwarder.tell(command);
        workOff();
    }

    private void workOff() {
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
    }

    /** To read it the journal connects, and compiles its queries. */
    private static final class EmptyEntity extends EventSourcedBehavior<Void, Void, Boolean> {
        EmptyEntity() {
            super(PersistenceId.ofUniqueId("rehearsal"));
        }

        @Override
        public Boolean emptyState() {
            return true;
        }

        @Override
        public CommandHandler<Void, Void, Boolean> commandHandler() {
            return (state, command) -> Effect().none();
        }

        @Override
        public EventHandler<Boolean, Void> eventHandler() {
            return (state, event) -> state;
        }
    }

    private final class Side {
        private final NodeSeed seed;
        private final ChannelRef ref;
        private final Context context;
        private final InMemoryChannel channel;

        Side(Bytes32 entropy) {
            seed = NodeSeed.of(entropy.toBytes());
            ref = new ChannelRef(entropy);
            int perKw = FeeRates.FLOOR_PER_KW;
            ChainView chain = new ChainView(new Tip(HEIGHT, HASH), new FeeRates(new TreeMap<>(Map.of(1, perKw)), perKw),
                    InstantSource.system(), Duration.ofHours(1));
            NodeSigner nodeSigner = new LocalNodeSigner(seed.nodeKey());
            LocalChannelSigner signer = new LocalChannelSigner(
                    ChannelKeys.derive(seed, entropy.toBytes().slice(0, ChannelKeys.PATH_SIZE)));
            context = new Context(nodeSigner.nodeId(), HEIGHT, HEIGHT, 0, 0, perKw, chain, HASH,
                    ChannelPolicy.DEFAULT, signer, new OnionKey(nodeSigner),
                    (htlc, payload, refused, height) -> new Relay.Choice.Via(ref), Optional.empty());
            channel = new InMemoryChannel(ChannelState.NEW, context, signer, nodeSigner, (state, record) ->
                    stored(state, ChannelState.class).apply(stored(record, Event.Recorded.class)), this::run);
        }

        void tell(Command command) {
            steps.add(() -> channel.tell(command));
        }

        private <T> T stored(T value, Class<T> type) {
            return codec.decode(codec.encode(value), type);
        }

        private void run(Effect effect) {
            switch (effect) {
                case Effect.SendBinding send -> send(send.message());
                case Effect.Send send -> send(send.message());
                case Effect.RequestSign sign -> tell(new Command.Sign());
                case Effect.FundChannel fund -> tell(new Command.FundingPrepared(SCRIPT, new OutPoint(HASH, 0)));
                case Effect.OfferTo offer -> tell(new Command.OfferHtlc(offer.offer()));
                case Effect.TellTaken(Origin.Forwarded from) -> tell(new Command.OfferTaken(from.htlcId(), ref));
                case Effect.Deliver htlc ->
                        tell(new Command.Settle(htlc.htlcId(), new Settlement.Fulfilled(PREIMAGE), Optional.empty()));
                case Effect.SettleUpstream(Origin.Forwarded from, Settlement how) ->
                        tell(new Command.Settle(from.htlcId(), how, Optional.of(ref)));
                case Effect.SettleUpstream(Origin.Local payment, Settlement how) -> {
                    settled = how.isFulfilled() && payment.attempt() == settled ? settled + 1 : settled;
                    tell(new Command.SettleAcked(payment));
                }
                case Effect.AckSettlement ack -> tell(new Command.SettleAcked(new Origin.Forwarded(ref, ack.htlcId())));
                default -> { }
            }
        }

        private void send(Message sent) {
            Side other = this == payer ? forwarder : payer;
            try {
                Message message = MessageCodec.decode(MessageCodec.encode(sent));
                other.tell(message instanceof OpenChannel open
                        ? new Command.Accept(other.ref, context.nodeId(), open, SCRIPT)
                        : new Command.FromPeer((ChannelMessage) message));
            } catch (MalformedMessage unreadable) {
                throw new IllegalStateException("a message of our own cannot be read", unreadable);
            }
        }
    }
}
