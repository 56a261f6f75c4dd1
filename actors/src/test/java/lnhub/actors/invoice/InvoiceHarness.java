package lnhub.actors.invoice;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static lnhub.actors.payment.Fixtures.NOW_MS;
import static lnhub.actors.payment.Fixtures.channel;
import static lnhub.actors.payment.Fixtures.delivery;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import lnhub.actors.entity.Residence;
import lnhub.actors.payment.Fixtures;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** One invoice in front of channels that the test plays. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class InvoiceHarness {
    final ActorTestKit kit = ActorTestKit.create("invoices", Fixtures.config());
    private static final AtomicInteger PREIMAGES = new AtomicInteger(1);
    static final ChannelRef CHANNEL = channel(1);
    static final long AMOUNT = 100_000;

    /** Each test has its own counter and list: the entity of an earlier one may still be at work. */
    AtomicInteger passivations;
    List<InvoiceView> news;
    Fixtures.Clock clock;
    Fixtures.Channels channels;
    TestProbe<InvoiceAnswer> answers;
    StoredInvoice invoice;
    Bytes32 preimage;
    InvoiceRows rows;
    volatile boolean awaitsReceipts;
    ActorRef<InvoiceCommand> entity;

    @AfterAll
    void stop() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void issue() {
        clock = new Fixtures.Clock();
        channels = new Fixtures.Channels();
        answers = kit.createTestProbe();
        passivations = new AtomicInteger();
        news = new CopyOnWriteArrayList<>();
        rows = new InvoiceRows(Fixtures.unlisted());
        awaitsReceipts = true;
        invoice = issue(AMOUNT);
        preimage = invoice.preimage().orElseThrow();
        entity = spawn();
    }

    static StoredInvoice issue(long amountMsat) {
        Bytes32 preimage = Hashes.sha256(Fixtures.bytes(PREIMAGES.incrementAndGet()).unsafeArray());
        return Fixtures.issuer().issue(Fixtures.wanted(amountMsat, preimage), NOW_MS / 1000);
    }

    ActorRef<InvoiceCommand> spawn() {
        return kit.spawn(InvoiceEntity.create(invoice.paymentHash(), channels, clock, () -> awaitsReceipts,
                rows, new Residence(() -> { }, passivations::incrementAndGet, () -> { }), news::add));
    }

    String persistenceId() {
        return "invoice|" + invoice.paymentHash().toHex();
    }

    void add() {
        entity.tell(new InvoiceCommand.Add(invoice, answers.ref()));
        assertThat(answers.receiveMessage()).isInstanceOf(InvoiceAnswer.Found.class);
    }

    void crash() {
        kit.stop(entity, Duration.ofSeconds(10));
        entity = spawn();
    }

    Settlement receive(ChannelRef channel, Effect.Deliver delivery) {
        return receive(channel, delivery, HEIGHT);
    }

    Settlement receive(ChannelRef channel, Effect.Deliver delivery, int height) {
        entity.tell(new InvoiceCommand.Receive(channel, delivery, height));
        Fixtures.Channels.Sent sent = channels.next();
        assertThat(sent.channel()).isEqualTo(channel);
        Command.Settle settle = (Command.Settle) sent.command();
        assertThat(settle.htlcId()).isEqualTo(delivery.htlcId());
        assertThat(settle.outgoing()).isEmpty();
        return settle.settlement();
    }

    FailureMessage refusal(Effect.Deliver delivery) {
        return failure(receive(CHANNEL, delivery));
    }

    static FailureMessage failure(Settlement settlement) {
        return FailureMessage.decode(((Settlement.Rejected) settlement).failure());
    }

    static FailureMessage unknown(long amountMsat) {
        return new FailureMessage.IncorrectOrUnknownPaymentDetails(amountMsat, HEIGHT);
    }

    Effect.Deliver paying(UnaryOperator<HopPayload.Final> change) {
        Effect.Deliver good = delivery(invoice, 7, AMOUNT);
        return new Effect.Deliver(7, good.paymentHash(), AMOUNT, good.cltvExpiry(), change.apply(good.payload()));
    }

    static HopPayload.Final payload(HopPayload.Final p, Optional<Bytes32> secret, long amount, long total) {
        return new HopPayload.Final(amount, p.outgoingCltv(), secret, total, p.paymentMetadata(),
                p.keysendPreimage());
    }

    /** A channel's receipt, which is acknowledged. */
    void resolve(ChannelRef channel, long htlcId, boolean collected) {
        entity.tell(new InvoiceCommand.Resolve(new HtlcKey(channel, htlcId), collected));
        assertThat(channels.next())
                .isEqualTo(new Fixtures.Channels.Sent(channel, new Command.ForwardsStored(List.of(htlcId))));
    }

    InvoiceView view() {
        entity.tell(new InvoiceCommand.Lookup(answers.ref()));
        return ((InvoiceAnswer.Found) answers.receiveMessage()).view();
    }

    /** What has got the preimage. */
    Optional<Long> paid() {
        return Optional.of(view()).filter(view -> view.isPendingSettle() || view.status() == InvoiceStatus.SETTLED)
                .map(InvoiceView::paidMsat);
    }
}
