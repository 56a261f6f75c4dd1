package lnhub.load.flood;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import lnhub.load.flood.Payment.Kind;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.RelayPolicy;

/** Decides who pays whom how much, and makes the onion. For all threads. */
final class Planner {
    private static final int FINAL_CLTV_DELTA = 40;
    /** In block 0 there is no channel. */
    private static final ShortChannelId NOWHERE = ShortChannelId.of(0, 1, 0);

    private final FloodSettings settings;
    private final PublicKey hubId;
    private final List<SyntheticPeer> senders;
    private final List<SyntheticPeer> receivers;
    private final double[] popularity;
    private final SplittableRandom random;
    private final AtomicLong turn = new AtomicLong();
    private volatile int height;

    /** What all attempts of a payment have in common. */
    private record Order(Kind kind, SyntheticPeer payer, List<SyntheticChannel> over, SyntheticPeer payee,
            SyntheticChannel named, long amountMsat, long dueNanos, boolean measured) {
    }

    Planner(FloodSettings settings, PublicKey hubId, List<SyntheticPeer> peers) {
        this.settings = settings;
        this.hubId = hubId;
        this.senders = peers.subList(0, settings.crowd().senders());
        this.receivers = peers.subList(settings.crowd().senders(), settings.crowd().honest());
        this.popularity = popularity(receivers.size(), settings.crowd().popularity());
        this.random = new SplittableRandom(settings.seed());
    }

    /** Zipf's law: the n-th is asked for as often as the first divided by n to this power; summed up. */
    private static double[] popularity(int size, double power) {
        double[] sums = new double[size];
        double sum = 0;
        for (int i = 0; i < size; i++) {
            sum += Math.pow(i + 1, -power);
            sums[i] = sum;
        }
        return sums;
    }

    void height(int height) {
        this.height = height;
    }

    int height() {
        return height;
    }

    private synchronized SplittableRandom split() {
        return random.split();
    }

    /** Empty when whoever was drawn to be paid cannot receive that much now: another draw may do. */
    Optional<Payment> next(long dueNanos, boolean measured) {
        SplittableRandom chance = split();
        long number = turn.getAndIncrement();
        Pair pair = settings.arrival().inTurn() ? Pair.inTurn(number, senders.size(), receivers.size())
                : new Pair(chance.nextInt(senders.size()), popular(chance), number % 2 == 1);
        SyntheticPeer sender = senders.get(pair.sender());
        SyntheticPeer receiver = receivers.get(pair.receiver());
        boolean back = settings.crowd().bothWays() && pair.back();
        SyntheticPeer payer = back ? receiver : sender;
        SyntheticPeer payee = back ? sender : receiver;
        long amountMsat = amountMsat(chance);
        if (!payee.reserve(amountMsat)) {
            return Optional.empty();
        }
        Kind kind = kind(chance.nextDouble());
        SyntheticChannel named = payee.channels().get(chance.nextInt(payee.channels().size()));
        List<SyntheticChannel> over = settings.arrival().inTurn() ? payer.channelsInTurn() : payer.channels();
        return makeOrRelease(new Order(kind, payer, over, payee, named, amountMsat, dueNanos, measured), chance);
    }

    /** One that counts, and is paid. Empty as for {@link #next}, and where both channels are of one peer. */
    Optional<Payment> wished(Flood.Wish wish) {
        SplittableRandom chance = split();
        SyntheticPeer payer = peerOf(wish.from());
        SyntheticPeer payee = peerOf(wish.to());
        long amountMsat = amountMsat(chance);
        if (payer == payee || !payee.reserve(amountMsat)) {
            return Optional.empty();
        }
        return makeOrRelease(new Order(Kind.PAID, payer, List.of(wish.from()), payee, wish.to(), amountMsat,
                wish.dueNanos(), true), chance);
    }

    /** One that is held. No room is kept for it: it is to fill the channels. */
    Optional<Payment> jamming(SyntheticPeer payer, SyntheticPeer payee, long amountMsat) {
        return make(new Order(Kind.HELD, payer, payer.channelsInTurn(), payee, payee.channelsInTurn().getFirst(),
                amountMsat, System.nanoTime(), false), 0, split());
    }

    private SyntheticPeer peerOf(SyntheticChannel channel) {
        return Stream.concat(senders.stream(), receivers.stream()).filter(peer -> peer.channels().contains(channel))
                .findFirst().orElseThrow();
    }

    private Optional<Payment> makeOrRelease(Order order, SplittableRandom chance) {
        Optional<Payment> payment = make(order, 0, chance);
        if (payment.isEmpty()) {
            order.payee.release(order.amountMsat);
        }
        return payment;
    }

    /** With a hash of its own, so that no HTLC may ever arrive twice. The payee's room is still kept for it. */
    Payment again(Payment failed, int retries) {
        return make(new Order(failed.kind(), failed.payer(), failed.over(), failed.payee(), failed.named(),
                failed.amountMsat(), failed.dueNanos(), failed.measured()), retries, split()).orElseThrow();
    }

    private int popular(SplittableRandom chance) {
        double drawn = chance.nextDouble(popularity[popularity.length - 1]);
        int index = 0;
        while (popularity[index] <= drawn) {
            index++;
        }
        return index;
    }

    private long amountMsat(SplittableRandom chance) {
        FloodSettings.Amounts amounts = settings.amounts();
        double factor = amounts.spread() == 0 ? 1 : Math.exp(amounts.spread() * chance.nextGaussian());
        return Math.clamp((long) (amounts.sat() * factor), 1, settings.crowd().capacitySat() / 50) * 1000;
    }

    private Kind kind(double drawn) {
        double left = drawn - settings.failures().atPayee();
        if (left < 0) {
            return Kind.FAILS_AT_PAYEE;
        }
        left -= settings.failures().atHub();
        return left < 0 ? Kind.FAILS_AT_HUB : left < settings.failures().held() ? Kind.HELD : Kind.PAID;
    }

    private Optional<Payment> make(Order order, int retries, SplittableRandom chance) {
        SyntheticPeer payee = order.payee;
        SyntheticChannel channel = order.named;
        long amountMsat = order.amountMsat;
        Optional<ChannelUpdate> policy = payee.policy(channel);
        if (policy.isEmpty()) {
            return Optional.empty();
        }
        Bytes32 preimage = random(chance);
        Bytes32 hash = Hashes.sha256(preimage.unsafeArray());
        long finalExpiry = height + FINAL_CLTV_DELTA + settings.heldBlocks();
        long feeMsat = RelayPolicy.feeMsat(policy.get().feeBaseMsat(), policy.get().feeProportionalMillionths(),
                amountMsat);
        HopPayload forHub = new HopPayload.Forward(order.kind == Kind.FAILS_AT_HUB ? NOWHERE : channel.place(),
                amountMsat, finalExpiry);
        HopPayload forPayee = new HopPayload.Final(amountMsat, finalExpiry, Optional.of(random(chance)), amountMsat,
                Optional.empty(), Optional.empty());
        BuiltOnion onion = OnionBuilder.build(PrivateKey.wrap(random(chance).toArray()),
                List.of(hubId, payee.nodeId()), List.of(forHub.encode(), forPayee.encode()), hash);
        return Optional.of(new Payment(order.kind, order.payer, order.over, payee, channel, amountMsat, feeMsat,
                preimage, hash, finalExpiry + policy.get().cltvExpiryDelta(), finalExpiry, onion, order.dueNanos,
                order.measured, retries));
    }

    private static Bytes32 random(SplittableRandom chance) {
        byte[] value = new byte[Bytes32.SIZE];
        chance.nextBytes(value);
        return Bytes32.wrap(value);
    }
}
