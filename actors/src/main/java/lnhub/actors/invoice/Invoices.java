package lnhub.actors.invoice;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityContext;
import akka.cluster.sharding.typed.javadsl.EntityRef;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.actors.cluster.PlacedById;
import lnhub.actors.entity.ChannelGateway;
import lnhub.actors.entity.OperatorList;
import lnhub.actors.entity.Residence;
import lnhub.persistence.tables.JournalWriter;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The invoices of this node. Safe to share between threads. */
public final class Invoices {
    public static final EntityTypeKey<InvoiceCommand> KEY = EntityTypeKey.create(InvoiceCommand.class, "invoice");
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(20);
    /** Anybody may ask a shop for any number of them, and most are never paid: memory is for those in use. */
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final int SALT_DIGITS = 16;

    private final ClusterSharding sharding;
    private final InvoiceIssuer issuer;
    private final InstantSource clock;
    private final Consumer<InvoiceView> news;
    private final Bytes32 namingKey;

    private Invoices(ClusterSharding sharding, InvoiceIssuer issuer, InstantSource clock, Consumer<InvoiceView> news) {
        this.sharding = sharding;
        this.issuer = issuer;
        this.clock = clock;
        this.news = news;
        this.namingKey = issuer.signer().invoiceNamingKey();
    }

    /**
     * Once per node of the cluster, before its channels wake up.
     *
     * @param channels gets the {@code Settle}s
     * @param list     of what was paid
     * @param news     told when an invoice is made and of each change of its state; never blocks
     * @param awaitsReceipts whether the channels of all processes send them
     */
    public static Invoices start(ActorSystem<?> system, InvoiceIssuer issuer, ChannelGateway channels,
            InstantSource clock, OperatorList<InvoiceView> list, Consumer<InvoiceView> news,
            BooleanSupplier awaitsReceipts) {
        ClusterSharding sharding = ClusterSharding.get(system);
        ClusterShardingSettings settings = ClusterShardingSettings.create(system);
        ActorRef<InvoiceTurns.Message> turns =
                system.systemActorOf(Behaviors.setup(InvoiceTurns::new), "invoice-turns", Props.empty());
        InvoiceRows rows = new InvoiceRows(list);
        sharding.init(PlacedById.place(system, Entity.of(KEY, entity -> InvoiceTurns.inTurn(turns, read ->
                        Behaviors.setup(context -> InvoiceEntity.create(paymentHash(entity), channels, clock,
                                awaitsReceipts, rows, residence(entity, context.getSelf(), sharding, read), news))))
                .withStopMessage(new InvoiceCommand.Stop())
                .withSettings(settings.withPassivationStrategy(
                        settings.passivationStrategySettings().withIdleEntityPassivation(IDLE)))));
        return new Invoices(sharding, issuer, clock, news);
    }

    private static Residence residence(EntityContext<InvoiceCommand> entity, ActorRef<InvoiceCommand> self,
            ClusterSharding sharding, Runnable read) {
        return new Residence(read, () -> entity.getShard().tell(new ClusterSharding.Passivate<>(self)),
                () -> sharding.entityRefFor(KEY, entity.getEntityId()).tell(new InvoiceCommand.Wake()));
    }

    /**
     * Completes once the invoice is durable, with {@code Found} or {@code AlreadyExists}.
     *
     * @throws IllegalArgumentException says which value is out of its range
     */
    public CompletionStage<InvoiceAnswer> add(NewInvoice wanted) {
        return add(issuer.issue(wanted, Math.floorDiv(clock.millis(), 1000)));
    }

    /**
     * Makes one with a random preimage, and starts no entity for it: nobody can know its payment hash before it is
     * stored, and most invoices are never paid.
     *
     * @param wanted without a preimage
     * @param store  makes the invoice's first event durable
     * @throws IllegalArgumentException says which value is out of its range
     */
    public <T> CompletionStage<T> create(NewInvoice wanted,
            BiFunction<InvoiceView, JournalWriter.Row, CompletionStage<T>> store) {
        if (wanted.preimage().isPresent()) {
            throw new IllegalStateException("a given preimage may have an entity already");
        }
        StoredInvoice invoice = issuer.issue(wanted, Math.floorDiv(clock.millis(), 1000));
        InvoiceEvent added = new InvoiceEvent.InvoiceAdded(invoice);
        InvoiceView view = InvoiceState.UNKNOWN.apply(added).view().orElseThrow();
        return store.apply(view, new JournalWriter.Row(persistenceId(invoice.paymentHash()), 1, added))
                .thenApply(stored -> {
                    news.accept(view);
                    return stored;
                });
    }

    /** As {@link #add}, a hold invoice: its HTLCs wait for {@link #settle} or {@link #cancel}. */
    public CompletionStage<InvoiceAnswer> hold(Bytes32 paymentHash, NewInvoice wanted) {
        return add(issuer.hold(paymentHash, wanted, Math.floorDiv(clock.millis(), 1000)));
    }

    private CompletionStage<InvoiceAnswer> add(StoredInvoice invoice) {
        return entity(invoice.paymentHash())
                .ask(replyTo -> new InvoiceCommand.Add(invoice, replyTo), ANSWER_WITHIN);
    }

    /**
     * Gives the preimage to the HTLCs that pay a hold invoice. Completes once that is durable, or was so before, with
     * {@code Found}; else with {@code Refused} or {@code Unknown}.
     *
     * @param blockHeight that the chain may have reached
     */
    public CompletionStage<InvoiceAnswer> settle(Bytes32 preimage, int blockHeight) {
        return entity(Hashes.sha256(preimage.unsafeArray()))
                .ask(replyTo -> new InvoiceCommand.Settle(preimage, blockHeight, replyTo), ANSWER_WITHIN);
    }

    /** Gives back what pays the invoice or would pay it, whichever kind it is. Answers as {@link #settle}. */
    public CompletionStage<InvoiceAnswer> cancel(Bytes32 paymentHash) {
        return entity(paymentHash).ask(InvoiceCommand.Cancel::new, ANSWER_WITHIN);
    }

    /** Answers as {@link #lookup}; one that is open then is never paid. */
    public CompletionStage<InvoiceAnswer> expire(Bytes32 paymentHash) {
        return entity(paymentHash).ask(InvoiceCommand.Expire::new, ANSWER_WITHIN);
    }

    /** {@code Found} or {@code Unknown}. */
    public CompletionStage<InvoiceAnswer> lookup(Bytes32 paymentHash) {
        return entity(paymentHash).ask(InvoiceCommand.Lookup::new, ANSWER_WITHIN);
    }

    /**
     * An HTLC for this node. Its channel repeats this until it gets a {@code Settle}; repeating is harmless.
     *
     * @param blockHeight that the chain may have reached
     * @param tip of the best block that is known
     * @param name that the network has for the channel, 0: not known
     */
    public void receive(ChannelRef channel, Effect.Deliver delivery, int blockHeight, int tip, ShortChannelId name) {
        entity(delivery.paymentHash()).tell(new InvoiceCommand.Receive(channel, delivery, blockHeight, tip, name));
    }

    /** The same for an invoice that is stored only when it is paid. */
    public void receive(StoredInvoice invoice, ChannelRef channel, Effect.Deliver delivery, int blockHeight, int tip,
            ShortChannelId name) {
        entity(delivery.paymentHash()).tell(new InvoiceCommand.ReceiveUnstored(invoice,
                new InvoiceCommand.Receive(channel, delivery, blockHeight, tip, name)));
    }

    /** An HTLC for this node is final. Its channel repeats this until it gets a {@code ForwardsStored}. */
    public void resolve(ChannelRef channel, Receipt receipt) {
        entity(receipt.paymentHash())
                .tell(new InvoiceCommand.Resolve(new HtlcKey(channel, receipt.htlcId()), receipt.collected()));
    }

    private static Bytes32 paymentHash(EntityContext<InvoiceCommand> entity) {
        return Bytes32.fromHex(entity.getEntityId().substring(SALT_DIGITS));
    }

    /** A payer chooses the hash, and must not choose the hash code of its name: a shard would take quadratic time. */
    private EntityRef<InvoiceCommand> entity(Bytes32 paymentHash) {
        String salt = Hashes.hmacSha256(namingKey.unsafeArray(), paymentHash.unsafeArray()).toHex();
        return sharding.entityRefFor(KEY, salt.substring(0, SALT_DIGITS) + paymentHash.toHex());
    }

    public static String persistenceId(Bytes32 paymentHash) {
        return "invoice|" + paymentHash.toHex();
    }
}
