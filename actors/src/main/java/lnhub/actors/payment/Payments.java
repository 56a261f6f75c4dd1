package lnhub.actors.payment;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityContext;
import akka.cluster.sharding.typed.javadsl.EntityRef;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import lnhub.actors.cluster.PlacedById;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The payments of this node. Safe to share between threads. */
public final class Payments {
    public static final EntityTypeKey<PaymentCommand> KEY = EntityTypeKey.create(PaymentCommand.class, "payment");

    private final ActorSystem<?> system;
    private final ClusterSharding sharding;
    private final PaymentPorts ports;
    private final AtomicLong watches = new AtomicLong();
    private final UnansweredOrders unanswered = new UnansweredOrders();

    private Payments(ActorSystem<?> system, PaymentPorts ports) {
        this.system = system;
        this.sharding = ClusterSharding.get(system);
        this.ports = ports;
    }

    /**
     * Once per node of the cluster, before its channels wake up. Payments in flight are remembered and come back by
     * themselves after a restart ({@code akka.cluster.sharding.remember-entities-store = eventsourced}).
     */
    public static Payments start(ActorSystem<?> system, PaymentPorts ports) {
        Payments payments = new Payments(system, ports);
        payments.sharding.init(PlacedById.place(system, Entity.of(KEY, payments::entity)
                .withStopMessage(new PaymentCommand.Stop())
                .withSettings(ClusterShardingSettings.create(system).withRememberEntities(true))));
        return payments;
    }

    private Behavior<PaymentCommand> entity(EntityContext<PaymentCommand> entity) {
        Bytes32 paymentHash = Bytes32.fromHex(entity.getEntityId());
        return Behaviors.setup(context -> PaymentEntity.create(paymentHash, ports,
                () -> entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf())),
                () -> wake(paymentHash)));
    }

    /**
     * Pays, and follows the payment until it is over. Cancelling stops the following, never the payment.
     * Refuses when another payment of this hash is in flight or has succeeded.
     */
    public Runnable pay(PaymentOrder order, PaymentListener listener) {
        return follow(order.paymentHash(), entityRef(order.paymentHash())::tell, Optional.of(order), listener);
    }

    /** The same over a given path, and over others only as far as the order's limits allow. */
    public Runnable payOver(PaymentOrder order, RouteFinder.Path path, PaymentListener listener) {
        EntityRef<PaymentCommand> entity = entityRef(order.paymentHash());
        return follow(order.paymentHash(), command -> entity.tell(command instanceof PaymentCommand.Pay pay
                ? new PaymentCommand.PayOver(order, path.channel(), path.hops(), pay.untilMs(), pay.replyTo())
                : command),
                Optional.of(order), listener);
    }

    /** Follows a payment from its state now; refuses with {@code NOT_FOUND}. @return cancels the following */
    public Runnable track(Bytes32 paymentHash, PaymentListener listener) {
        return follow(paymentHash, entityRef(paymentHash)::tell, Optional.empty(), listener);
    }

    /** Does no harm to one that is awake, or over. */
    public void wake(Bytes32 paymentHash) {
        entityRef(paymentHash).tell(new PaymentCommand.Wake());
    }

    private Runnable follow(Bytes32 paymentHash, Consumer<PaymentCommand> entity, Optional<PaymentOrder> order,
            PaymentListener listener) {
        order.ifPresent(asked -> unanswered.add(paymentHash));
        PaymentWatch.Payment payment = new PaymentWatch.Payment(paymentHash, entity, unanswered);
        ActorRef<PaymentWatch.Message> watch = system.systemActorOf(
                PaymentWatch.create(payment, order, listener, ports.settings().watch(), ports.clock()),
                "payment-watch-" + watches.incrementAndGet(), Props.empty());
        return () -> watch.tell(new PaymentWatch.Cancel());
    }

    // --- what channels tell (Effect.TellTaken, TellRefused and SettleUpstream with an Origin.Local) ---

    public void taken(Origin.Local origin) {
        entityRef(origin.paymentHash()).tell(new PaymentCommand.Taken(origin.attempt()));
    }

    /** @param failure encoded (BOLT 4) */
    public void refused(Origin.Local origin, ChannelRef channel, Bytes failure) {
        entityRef(origin.paymentHash())
                .tell(new PaymentCommand.Refused(origin.attempt(), Optional.of(channel), failure));
    }

    /** @param channel that tells it, and gets {@code SettleAcked} once the outcome is durable here */
    public void settled(Origin.Local origin, ChannelRef channel, Settlement settlement) {
        entityRef(origin.paymentHash()).tell(new PaymentCommand.Settled(origin.attempt(), channel, settlement));
    }

    private EntityRef<PaymentCommand> entityRef(Bytes32 paymentHash) {
        return sharding.entityRefFor(KEY, paymentHash.toHex());
    }
}
