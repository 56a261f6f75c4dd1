package lnhub.protocol.channel.kit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lnhub.protocol.blinding.BlindedPayloadCodec;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Real onions for short routes; every secret follows from a number. */
public final class Onions {
    private Onions() {
    }

    public static Bytes32 preimage(long payment) {
        return Hashes.sha256(("preimage " + payment).getBytes());
    }

    public static Bytes32 hash(long payment) {
        return Hashes.sha256(preimage(payment).toArray());
    }

    /** One hop of a route: who peels, and what the layer says. */
    public record Hop(PublicKey node, HopPayload payload) {
    }

    public static Hop last(TestNode node, long amountMsat, long cltvExpiry, long payment) {
        return new Hop(node.id, new HopPayload.Final(amountMsat, cltvExpiry,
                Optional.of(Hashes.sha256(new byte[] {(byte) payment})), amountMsat, Optional.empty(),
                Optional.empty()));
    }

    public static Hop between(TestNode node, ShortChannelId next, long amountMsat, long cltvExpiry) {
        return new Hop(node.id, new HopPayload.Forward(next, amountMsat, cltvExpiry));
    }

    public static BuiltOnion build(long payment, List<Hop> hops) {
        PrivateKey session = PrivateKey.wrap(Hashes.sha256(("session " + payment).getBytes()).toArray());
        List<PublicKey> nodes = new ArrayList<>();
        List<Bytes> payloads = new ArrayList<>();
        for (Hop hop : hops) {
            nodes.add(hop.node());
            payloads.add(hop.payload().encode());
        }
        return OnionBuilder.build(session, nodes, payloads, hash(payment));
    }

    /**
     * The same route, blinded from one hop on.
     *
     * @param amountMsat what the first hop is offered
     * @param change of what the hops between are told
     */
    public static BuiltOnion blinded(long payment, List<Hop> hops, int introduction, long amountMsat, long cltvExpiry,
            UnaryOperator<RecipientData> change) {
        List<Bytes> payloads = new ArrayList<>();
        List<Bytes> data = new ArrayList<>();
        long inMsat = amountMsat;
        long inCltv = cltvExpiry;
        for (Hop hop : hops.subList(0, hops.size() - 1)) {
            HopPayload.Forward on = (HopPayload.Forward) hop.payload();
            if (payloads.size() < introduction) {
                payloads.add(on.encode());
            } else {
                data.add(change.apply(new RecipientData(
                        Optional.of(new RecipientData.NextNode.Channel(on.shortChannelId())), Optional.empty(),
                        Optional.empty(), Optional.of(new RecipientData.PaymentRelay(
                                (int) (inCltv - on.outgoingCltv()), 0, inMsat - on.amountToForwardMsat())),
                        Optional.of(new RecipientData.Constraints(inCltv, 1)))).encode());
            }
            inMsat = on.amountToForwardMsat();
            inCltv = on.outgoingCltv();
        }
        data.add(RecipientData.last(Optional.of(hash(-payment).toBytes())).encode());
        List<PublicKey> nodes = new ArrayList<>(hops.stream().map(Hop::node).toList());
        RouteBlinding.BlindedRoute path = RouteBlinding.create(PrivateKey.wrap(hash(-payment).toArray()),
                nodes.subList(introduction, nodes.size()), data);
        for (int i = 1; i < path.hops().size(); i++) {
            nodes.set(introduction + i, path.hops().get(i).blindedNodeId());
        }
        payloads.addAll(BlindedPayloadCodec.write(path.hops(), Optional.of(path.firstPathKey()), inMsat, inCltv,
                inMsat));
        return OnionBuilder.build(PrivateKey.wrap(preimage(-payment).toArray()), nodes, payloads, hash(payment));
    }
}
