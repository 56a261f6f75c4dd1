package lnhub.load.peer;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.NodeAddress;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.FundingOutput;

/**
 * The gossip with which peers announce where they listen. A {@code node_announcement} counts only for a node with a
 * public channel (BOLT 7), and those with the hub are private. So each peer gets one with a node that does not exist.
 */
final class AddressAnnouncements {
    private static final long CAPACITY_SAT = 100_000;
    private static final int CLTV_DELTA = 80;
    private static final Signature UNSIGNED = Signature.wrap(new byte[Signature.SIZE]);

    private final Crowd crowd;

    AddressAnnouncements(Crowd crowd) {
        this.crowd = crowd;
    }

    /** Funds the public channels, and has each peer listen. @return what each is to send, in this order */
    Map<SyntheticPeer, List<Message>> prepare(List<SyntheticPeer> peers, Coins coins) throws InterruptedException {
        Map<SyntheticPeer, List<Message>> gossip = new LinkedHashMap<>();
        long now = Instant.now().getEpochSecond();
        for (int from = 0; from < peers.size(); from += Crowd.OPENED_AT_ONCE) {
            List<SyntheticPeer> batch = peers.subList(from, Math.min(from + Crowd.OPENED_AT_ONCE, peers.size()));
            Coins.Place place = coins.confirm(coins.pay(batch.stream().map(this::funding).toList()), Crowd.DEPTH);
            for (int output = 0; output < batch.size(); output++) {
                SyntheticPeer peer = batch.get(output);
                ShortChannelId id = ShortChannelId.of(place.height(), place.index(), output);
                gossip.put(peer, List.of(channel(peer, id), update(peer, id, now), node(peer, peer.listen(), now)));
            }
        }
        return gossip;
    }

    private PrivateKey partner(SyntheticPeer peer) {
        return PrivateKey.wrap(crowd.seed().secret("partner of " + peer).toArray());
    }

    /** The node keys serve as funding keys too. */
    private Effect.FundChannel funding(SyntheticPeer peer) {
        return new Effect.FundChannel(FundingOutput.script(peer.nodeId(), partner(peer).publicKey()), CAPACITY_SAT, 0,
                CoinChoice.ANY);
    }

    private boolean isFirst(SyntheticPeer peer) {
        return peer.nodeId().compareTo(partner(peer).publicKey()) < 0;
    }

    private ChannelAnnouncement channel(SyntheticPeer peer, ShortChannelId id) {
        PrivateKey first = isFirst(peer) ? peer.key() : partner(peer);
        PrivateKey second = isFirst(peer) ? partner(peer) : peer.key();
        BiFunction<Signature, Signature, ChannelAnnouncement> with = (one, two) -> new ChannelAnnouncement(one, two,
                one, two, Features.EMPTY, crowd.chainHash(), id, first.publicKey(), second.publicKey(),
                first.publicKey(), second.publicKey(), Bytes.EMPTY);
        Bytes32 hash = GossipSigning.signedHash(with.apply(UNSIGNED, UNSIGNED));
        return with.apply(Secp256k1.sign(hash, first), Secp256k1.sign(hash, second));
    }

    private ChannelUpdate update(SyntheticPeer peer, ShortChannelId id, long now) {
        Function<Signature, ChannelUpdate> with = signature -> new ChannelUpdate(signature, crowd.chainHash(), id, now,
                1, isFirst(peer) ? 0 : 1, CLTV_DELTA, 1, 0, 0, CAPACITY_SAT * 1000, Bytes.EMPTY);
        return with.apply(Secp256k1.sign(GossipSigning.signedHash(with.apply(UNSIGNED)), peer.key()));
    }

    private NodeAnnouncement node(SyntheticPeer peer, InetSocketAddress address, long now) {
        Bytes addresses = NodeAddress.encode(List.of(
                new NodeAddress.IPv4(Bytes.wrap(address.getAddress().getAddress()), address.getPort())));
        Function<Signature, NodeAnnouncement> with = signature -> new NodeAnnouncement(signature, Features.EMPTY, now,
                peer.nodeId(), Bytes.fromHex("000000"), Bytes32.ZEROES, addresses, Bytes.EMPTY);
        return with.apply(Secp256k1.sign(GossipSigning.signedHash(with.apply(UNSIGNED)), peer.key()));
    }
}
