package lnhub.actors.payment;

import java.util.function.Function;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.MessageCodec;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.UpdateBudget;

/** Announced channels for tests of route finding. */
public final class TestChannels {

    private static final Signature UNSIGNED = Signature.wrap(new byte[Signature.SIZE]);

    private TestChannels() {
    }

    /** @param baseMsat the outbound fee of {@code from}. @param inbound the inbound fee of {@code to} */
    public static Channel between(ShortChannelId id, PublicKey from, PublicKey to, long baseMsat, InboundFee inbound) {
        int direction = from.compareTo(to) < 0 ? 0 : 1;
        PublicKey one = direction == 0 ? from : to;
        PublicKey two = direction == 0 ? to : from;
        return Channel.announced(new ChannelAnnouncement(UNSIGNED, UNSIGNED, UNSIGNED, UNSIGNED, Features.EMPTY,
                        TestStates.bytes32(9), id, one, two, one, two, Bytes.EMPTY), 1_000_000)
                .with(direction,
                        new Direction(update(id, direction, baseMsat, InboundFee.NONE), UpdateBudget.full(1, 0)))
                .with(1 - direction, new Direction(update(id, 1 - direction, 0, inbound), UpdateBudget.full(1, 0)));
    }

    public static ChannelUpdate update(ShortChannelId id, int direction, long baseMsat, InboundFee inbound) {
        return new ChannelUpdate(UNSIGNED, TestStates.bytes32(9), id, 1, 1, direction, 40, 1, baseMsat, 0,
                1_000_000_000, inbound.encode());
    }

    /** As a failure carries it. */
    static Bytes signedUpdate(PrivateKey signer, ShortChannelId id, long timestamp, long baseMsat, int delta) {
        Function<Signature, ChannelUpdate> update = signature -> new ChannelUpdate(signature, TestStates.bytes32(9),
                id, timestamp, 1, 0, delta, 1, baseMsat, 0, 1_000_000_000, Bytes.EMPTY);
        return Bytes.wrap(MessageCodec.encode(
                update.apply(Secp256k1.sign(GossipSigning.signedHash(update.apply(UNSIGNED)), signer))));
    }
}
