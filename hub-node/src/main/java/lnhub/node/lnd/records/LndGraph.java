package lnhub.node.lnd.records;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.node.lnd.records.LndChannel.Announcement;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** Single nodes and edges of lnd's channel graph. Our own alias, policies and announcements are nowhere else. */
interface LndGraph {
    /** Alias and addresses are empty if the node has not announced itself. */
    record Node(PublicKey id, String alias, int rgbColor, List<String> addresses) {
    }

    /** One of our channels. */
    record Edge(Optional<RelayPolicy> policy, Optional<Announcement> remoteAnnouncement) {
        static final Edge NONE = new Edge(Optional.empty(), Optional.empty());
    }

    /** lnd's own node. */
    Node source() throws IOException;

    Optional<Node> node(PublicKey id) throws IOException;

    /** @param channel its name, for errors */
    Optional<Edge> edge(ShortChannelId id, PublicKey self, String channel) throws IOException;

    /**
     * lnd stores fees in 64 bits, and channel_update has 32.
     *
     * @param maxHtlcMsat empty in an update from before the field was mandatory
     */
    static RelayPolicy policy(long baseMsat, long ppm, int cltvDelta, long minHtlcMsat, OptionalLong maxHtlcMsat,
            InboundFee inbound) {
        return new RelayPolicy(Math.min(baseMsat, 0xFFFF_FFFFL), Math.min(ppm, 0xFFFF_FFFFL), cltvDelta, minHtlcMsat,
                maxHtlcMsat.orElse(Long.MAX_VALUE), inbound);
    }

    /** From signatures in DER, which are empty while the channel is not announced. */
    static Optional<Announcement> announcement(Bytes nodeSignature, Bytes bitcoinSignature) {
        return nodeSignature.isEmpty() ? Optional.empty()
                : Optional.of(new Announcement(signature(nodeSignature), signature(bitcoinSignature)));
    }

    private static Signature signature(Bytes der) {
        return DerSignature.decode(Fields.withSighashAll(der))
                .orElseThrow(() -> new IllegalArgumentException("a signature is not in DER"));
    }
}
