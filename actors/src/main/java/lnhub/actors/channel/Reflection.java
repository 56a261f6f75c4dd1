package lnhub.actors.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;

/**
 * A peer can hand our open_channel back as his own, and relay between two channels of ours that are one. He has no key
 * of it, but chooses what each end hears: dust that he has collected behind one end is refunded to him by the other.
 */
final class Reflection {
    static final Command REFUSAL = new Command.GiveUpOpening("funding_pubkey is a key of this node");

    /** Of those that were looked at last. Channels that close are among them for weeks, and openings cost nothing. */
    private volatile Map<ChannelRef, PublicKey> keys = Map.of();

    /** Asked only of an opening that is right in all else, and takes a place: it derives keys of other channels. */
    static boolean isAcceptedBy(Decision decision, ChannelServices services) {
        if (decision.events().isEmpty() || !(decision.events().getFirst() instanceof Event.FundingSignedSent signed)) {
            return false;
        }
        PublicKey theirs = signed.funding().remoteKey();
        return services.node().localEntities().reflection().isOurs(theirs, services.node().channels().mayBeFunding(),
                ref -> services.identity().signers().apply(ref).fundingKey());
    }

    boolean isOurs(PublicKey key, Stream<ChannelRef> channels, Function<ChannelRef, PublicKey> derive) {
        Map<ChannelRef, PublicKey> before = keys;
        Map<ChannelRef, PublicKey> now = new HashMap<>();
        channels.forEach(ref -> now.computeIfAbsent(ref, before.containsKey(ref) ? before::get : derive));
        keys = now;
        return now.containsValue(key);
    }
}
