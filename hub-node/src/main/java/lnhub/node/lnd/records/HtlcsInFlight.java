package lnhub.node.lnd.records;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;

/**
 * What is to become of each HTLC of the channels that move. lnd's circuits say which incoming HTLC belongs to which
 * outgoing one, and its preimage cache and invoices which are paid.
 */
public final class HtlcsInFlight {
    private static final Bytes PREIMAGES = Bytes.wrap(new byte[] {1});
    /** The incoming channel of a circuit for a payment of lnd's own. */
    private static final ShortChannelId OWN_PAYMENT = new ShortChannelId(0);

    private final Map<Key, Placed> incoming = new HashMap<>();
    private final Map<Key, Placed> outgoing = new HashMap<>();
    private final Map<Bytes32, Bytes32> preimages = new HashMap<>();
    private final Map<Placed, Fate> fates = new LinkedHashMap<>();
    private final List<Obstacle> obstacles = new ArrayList<>();

    /** An HTLC as lnd's circuits name it. */
    private record Key(ShortChannelId channel, long id) {
        static Key decode(WireReader in) throws MalformedMessage {
            return new Key(in.shortChannelId("channel"), in.u64("HTLC id"));
        }
    }

    /** An HTLC with its channel. */
    public record Placed(LndChannel channel, LndHtlc htlc) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Placed placed && channel.funding().equals(placed.channel.funding())
                    && htlc.isSame(placed.htlc);
        }

        @Override
        public int hashCode() {
            return Objects.hash(channel.funding(), htlc.incoming(), htlc.id());
        }
    }

    /** What lnd has left to do for an HTLC. */
    public sealed interface Fate {
        /** It is one half of a forward that has no outcome yet. */
        record Forwarded(Placed other) implements Fate {
        }

        /** Its preimage is known. The other half of its forward, if there is one, has this fate too. */
        record Paid(Bytes32 preimage) implements Fate {
            /** Without the preimage. */
            @Override
            public String toString() {
                return "Paid";
            }
        }

        /** It is incoming, and its outgoing HTLC is irrevocably gone. */
        record Failed() implements Fate {
        }

        /** It is incoming and was never forwarded, or it is outgoing and only to be taken back on chain. */
        record Alone() implements Fate {
        }
    }

    /** @param channels open and closed ones */
    HtlcsInFlight(Bucket root, List<LndChannel> channels, LndInvoices invoices) throws IOException {
        for (LndChannel channel : channels) {
            for (LndHtlc htlc : channel.htlcs()) {
                Placed placed = new Placed(channel, htlc);
                fates.put(placed, new Fate.Alone());
                Stream.of(channel.baseId(), channel.shortChannelId())
                        .forEach(id -> (htlc.incoming() ? incoming : outgoing).put(new Key(id, htlc.id()), placed));
            }
            for (LndHtlc htlc : Stream.concat(channel.htlcs().stream(), channel.remoteCommit().htlcs().stream())
                    .toList()) {
                learn(root, invoices, htlc.paymentHash());
            }
        }
        Set<Placed> own = new HashSet<>();
        Fields.forEach(root.bucket("circuit-keystones"), (out, in) ->
                link(key(in), Optional.ofNullable(outgoing.get(key(out))), own));
        for (Placed placed : List.copyOf(fates.keySet())) {
            if (fates.get(placed) instanceof Fate.Alone) {
                judgeAlone(placed, own.contains(placed), invoices);
            }
        }
    }

    private static Key key(Bytes record) throws IOException {
        return Fields.decode("in circuit-keystones", Optional.of(record), Key::decode);
    }

    private void learn(Bucket root, LndInvoices invoices, Bytes32 hash) throws IOException {
        Optional<Bytes32> cached = Fields.decodeIfPresent("in the preimage cache",
                Fields.get(root, Bucket.key("byte"), PREIMAGES, hash.toBytes()), in -> in.bytes32("preimage"));
        (cached.isPresent() ? cached : invoices.find(hash).flatMap(LndInvoices.Stored::revealed))
                .filter(preimage -> Hashes.sha256(preimage.unsafeArray()).equals(hash))
                .ifPresent(preimage -> preimages.put(hash, preimage));
    }

    /**
     * lnd writes a circuit's outgoing half before it signs that HTLC, stores a preimage before it signs the HTLC away,
     * and deletes the circuit only when it signs the incoming one away. So an outgoing HTLC that is in no commitment,
     * and has left no preimage, can never be paid.
     */
    private void link(Key from, Optional<Placed> to, Set<Placed> own) {
        if (from.channel.equals(OWN_PAYMENT)) {
            to.ifPresent(own::add);
            return;
        }
        Optional.ofNullable(incoming.get(from)).ifPresent(in -> {
            Bytes32 hash = in.htlc.paymentHash();
            Optional<Placed> out = to.filter(placed -> placed.htlc.paymentHash().equals(hash));
            if (preimages.containsKey(hash)) {
                fates.put(in, new Fate.Paid(preimages.get(hash)));
            } else if (out.isPresent()) {
                fates.put(in, new Fate.Forwarded(out.get()));
                fates.put(out.get(), new Fate.Forwarded(in));
            } else if (!(fates.get(in) instanceof Fate.Forwarded)) {
                fates.put(in, new Fate.Failed());
            }
        });
    }

    private void judgeAlone(Placed placed, boolean ownPayment, LndInvoices invoices) throws IOException {
        Optional<Bytes32> preimage = preimage(placed.htlc);
        if (placed.htlc.incoming()) {
            // lnd deletes a circuit when it signs the settle, and the commitment before that may have confirmed.
            Optional<LndInvoices.Stored> invoice = invoices.find(placed.htlc.paymentHash());
            if (invoice.filter(LndInvoices.Stored::isHeld).isPresent()) {
                block(placed, "a hold invoice has accepted", "settle or cancel invoice "
                        + placed.htlc.paymentHash().toHex() + " in lnd");
            } else if (preimage.isPresent() && (placed.channel.close().isPresent()
                    || invoice.flatMap(LndInvoices.Stored::revealed).isPresent())) {
                fates.put(placed, new Fate.Paid(preimage.get()));
            }
        } else if (preimage.isPresent()) {
            fates.put(placed, new Fate.Paid(preimage.get()));
        } else if (ownPayment) {
            block(placed, "a payment of lnd's own has", "run lnd until payment " + placed.htlc.paymentHash().toHex()
                    + " has ended, and start no other");
        } else if (placed.channel.close().isEmpty()) {
            block(placed, "a forward whose incoming channel has ended has", "run lnd until the HTLC has ended");
        }
    }

    private void block(Placed placed, String whose, String remedy) {
        obstacles.add(new Obstacle(whose + " an HTLC in channel " + placed.channel.channelPoint(), remedy,
                placed.htlc.amountMsat() / 1000, "until block " + placed.htlc.cltvExpiry() + " at the latest"));
    }

    List<Obstacle> obstacles() {
        return List.copyOf(obstacles);
    }

    public Fate fate(LndChannel channel, LndHtlc htlc) {
        return fates.get(new Placed(channel, htlc));
    }

    /** Also for an HTLC of the peer's commitment that a later one has removed. */
    public Optional<Bytes32> preimage(LndHtlc htlc) {
        return Optional.ofNullable(preimages.get(htlc.paymentHash()));
    }

    public boolean isEmpty() {
        return fates.isEmpty();
    }

    /**
     * The block from which on an HTLC may need the hub to close a channel, or to claim.
     *
     * @param lastBlock that lnd has seen
     */
    public OptionalInt dueHeight(int lastBlock) {
        return fates.entrySet().stream().flatMapToInt(each -> dueHeight(each.getKey(), each.getValue(), lastBlock)
                .stream()).min();
    }

    private static OptionalInt dueHeight(Placed placed, Fate fate, int lastBlock) {
        int expiry = (int) Math.min(placed.htlc.cltvExpiry(), Integer.MAX_VALUE);
        boolean open = placed.channel.close().isEmpty();
        if (!placed.htlc.incoming()) {
            // On chain only the incoming half has a deadline.
            return open ? OptionalInt.of(expiry) : OptionalInt.empty();
        }
        // One that has expired on chain under lnd is claimed or lost by now.
        boolean claimable = (fate instanceof Fate.Paid || fate instanceof Fate.Forwarded) && expiry > lastBlock
                && placed.htlc.outputIndex() >= 0;
        return open || claimable ? OptionalInt.of(expiry - ChannelPolicy.DEFAULT.fulfillSafetyBlocks())
                : OptionalInt.empty();
    }
}
