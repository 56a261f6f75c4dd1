package lnhub.actors.payment;

import akka.actor.testkit.typed.javadsl.ManualTime;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.entity.ChannelGateway;
import lnhub.actors.entity.OperatorList;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** What the tests of this package share: time that stands still, channels that only remember, known secrets. */
public final class Fixtures {
    public static final long NOW_MS = 1_700_000_000_000L;
    public static final int HEIGHT = 800_000;
    static final PrivateKey NODE_KEY = key(1);

    private Fixtures() {
    }

    public static Config config() {
        return ManualTime.config().withFallback(ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = local
                akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
                akka.persistence.journal.inmem.class = "lnhub.actors.payment.TestJournal"
                """)).withFallback(ConfigFactory.load());
    }

    static PrivateKey key(int number) {
        return PrivateKey.wrap(bytes(number).toArray());
    }

    public static Bytes32 bytes(int number) {
        return Bytes32.wrap(ByteBuffer.allocate(Bytes32.SIZE).putInt(Bytes32.SIZE - 4, number).array());
    }

    public static ChannelRef channel(int number) {
        return new ChannelRef(Hashes.sha256(bytes(number).unsafeArray()));
    }

    /** Different at each call, the same in each run. */
    static SecretSource secrets() {
        AtomicLong count = new AtomicLong(1000);
        return () -> Hashes.sha256(bytes((int) count.incrementAndGet()).unsafeArray());
    }

    /** Takes everything at once, and forgets it. */
    public static <T> OperatorList<T> unlisted() {
        return view -> CompletableFuture.completedFuture(view);
    }

    public static InvoiceIssuer issuer() {
        return new InvoiceIssuer(InvoiceNetwork.REGTEST, new LocalNodeSigner(NODE_KEY), secrets());
    }

    public static NewInvoice wanted(long amountMsat, Bytes32 preimage) {
        return new NewInvoice(amountMsat == 0 ? OptionalLong.empty() : OptionalLong.of(amountMsat), "a test",
                Optional.empty(), Optional.of(preimage), 3600, 18, List.of(), List.of());
    }

    /** An HTLC that pays the invoice as it should be paid. */
    public static Effect.Deliver delivery(StoredInvoice invoice, long htlcId, long amountMsat) {
        long expiry = HEIGHT + invoice.minFinalCltvExpiryDelta();
        return new Effect.Deliver(htlcId, invoice.paymentHash(), amountMsat, expiry, new HopPayload.Final(amountMsat,
                expiry, Optional.of(invoice.paymentSecret()), amountMsat, Optional.empty(), Optional.empty()));
    }

    /** A clock that moves when it is told to. */
    public static final class Clock implements InstantSource {
        private final AtomicLong nowMs = new AtomicLong(NOW_MS);

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(nowMs.get());
        }

        public void advance(long ms) {
            nowMs.addAndGet(ms);
        }
    }

    /** Channels that remember what they are told; {@code deaf} ones lose it, as if the node died just before. */
    public static final class Channels implements ChannelGateway {
        public record Sent(ChannelRef channel, Command command) {
        }

        private final LinkedBlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
        private volatile boolean deaf;

        @Override
        public void send(ChannelRef channel, Command command) {
            if (!deaf) {
                sent.add(new Sent(channel, command));
            }
        }

        public void deaf(boolean deaf) {
            this.deaf = deaf;
        }

        public Sent next() {
            try {
                Sent next = sent.poll(60, TimeUnit.SECONDS);
                if (next == null) {
                    throw new AssertionError("the channels were told nothing within 10 s");
                }
                return next;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        public boolean isQuiet() {
            return sent.isEmpty();
        }
    }
}
