package lnhub.actors.peer;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;

/** What two inits mean for each other (BOLT 1, "The init Message"; BOLT 9). */
public final class InitMessages {
    /** Compulsory bits that we understand, whether or not we offer them. */
    private static final Set<Integer> KNOWN = Set.of(Features.DATA_LOSS_PROTECT, Features.UPFRONT_SHUTDOWN_SCRIPT,
            Features.GOSSIP_QUERIES, Features.VAR_ONION_OPTIN, Features.STATIC_REMOTEKEY, Features.PAYMENT_SECRET,
            Features.BASIC_MPP, Features.LARGE_CHANNELS, Features.ANCHORS, Features.SHUTDOWN_ANYSEGWIT,
            Features.CHANNEL_TYPE, Features.PAYMENT_METADATA, Features.ROUTE_BLINDING, Features.ATTRIBUTION_DATA,
            Features.ONION_MESSAGES, Features.SCID_ALIAS, Features.ZEROCONF, Features.ZERO_FEE_COMMITMENTS,
            Features.SIMPLE_CLOSE,
            Features.QUIESCE, Features.SPLICE, Features.PROVIDE_STORAGE);

    /** What this node always offers: compulsory where a peer without it could not have a channel with us. */
    public static final Features OURS = Features.of(Features.DATA_LOSS_PROTECT, Features.UPFRONT_SHUTDOWN_SCRIPT + 1,
            Features.GOSSIP_QUERIES + 1, Features.VAR_ONION_OPTIN, Features.STATIC_REMOTEKEY,
            Features.PAYMENT_SECRET, Features.BASIC_MPP + 1, Features.LARGE_CHANNELS + 1, Features.ANCHORS + 1,
            Features.SHUTDOWN_ANYSEGWIT + 1, Features.CHANNEL_TYPE, Features.PAYMENT_METADATA + 1,
            Features.ROUTE_BLINDING + 1, Features.ATTRIBUTION_DATA + 1, Features.ONION_MESSAGES + 1,
            Features.SCID_ALIAS + 1, Features.ZEROCONF + 1, Features.SIMPLE_CLOSE + 1, Features.QUIESCE + 1,
            Features.SPLICE + 1, Features.PROVIDE_STORAGE + 1);

    /** Four times as far as any feature of a real node lies. */
    private static final int KEPT_BYTES = 1_024;

    private InitMessages() {
    }

    /** What this node offers with that setting. */
    public static Features offered(boolean zeroFeeCommitments) {
        return zeroFeeCommitments ? OURS.or(Features.of(Features.ZERO_FEE_COMMITMENTS + 1)) : OURS;
    }

    /** Why we cannot be this peer's peer, if so. */
    static Optional<String> refusal(Init theirs, ConnectionServices ours) {
        OptionalInt unknown = theirs.features().unknownCompulsory(KNOWN);
        if (unknown.isPresent()) {
            return Optional.of("unknown compulsory feature " + Features.name(unknown.getAsInt()));
        }
        Optional<String> missing = theirs.features().missingDependency();
        if (missing.isPresent()) {
            return missing;
        }
        boolean sameChain = theirs.networks().isEmpty() || theirs.networks().contains(ours.chainHash());
        return sameChain ? Optional.empty() : Optional.of("no chain in common: we follow " + ours.chainHash());
    }

    /** What the peer's entity is told, again and again while it waits for the journal: an init may have 64 KB. */
    static Features kept(Features theirs) {
        int length = theirs.bits().length();
        return length <= KEPT_BYTES ? theirs : new Features(theirs.bits().slice(length - KEPT_BYTES, length));
    }

    static Command.PeerFeatures channelFeatures(Features theirs, Features ours) {
        return new Command.PeerFeatures(both(theirs, ours, Features.SHUTDOWN_ANYSEGWIT),
                both(theirs, ours, Features.UPFRONT_SHUTDOWN_SCRIPT), both(theirs, ours, Features.LARGE_CHANNELS),
                both(theirs, ours, Features.ANCHORS),
                Features.of(IntStream.of(Features.ROUTE_BLINDING, Features.SCID_ALIAS, Features.ZEROCONF,
                        Features.ZERO_FEE_COMMITMENTS, Features.SIMPLE_CLOSE, Features.QUIESCE, Features.SPLICE)
                        .filter(feature -> both(theirs, ours, feature)).toArray()));
    }

    private static boolean both(Features a, Features b, int feature) {
        return a.supports(feature) && b.supports(feature);
    }
}
