package lnhub.actors.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A peer can hand our open_channel back as his own, and relay between two channels of ours that are one. He has no key
 * of it, but chooses what each end hears: dust that he has collected behind one end is refunded to him by the other.
 */
final class Reflection {
    private static final Logger LOG = LoggerFactory.getLogger(Reflection.class);
    static final Command REFUSAL = new Command.GiveUpOpening("funding_pubkey is a key of this node");

    /** Of those that were looked at last. Channels that close are among them for weeks, and openings cost nothing. */
    private volatile Map<ChannelRef, PublicKey> keys = Map.of();

    /** Asked only of an opening that is right in all else, and takes a place: it derives keys of other channels. */
    static boolean isAcceptedBy(ChannelState state, Decision decision, ChannelServices services) {
        Event first = decision.events().isEmpty() ? null : decision.events().getFirst();
        return switch (first) {
            case Event.FundingSignedSent signed -> isOurs(signed.funding().remoteKey(), services);
            // A partition may have hidden the other end at funding_created. Without our channel_ready no HTLC flows.
            case Event.FundingConfirmed _ when state instanceof AwaitingReady(Funded funded)
                    && !funded.params().funder() -> hasOurOtherEnd(funded, services);
            case null, default -> false;
        };
    }

    private static boolean hasOurOtherEnd(Funded funded, ChannelServices services) {
        boolean ours = isOurs(funded.funding().remoteKey(), services) || services.node().channels().all().stream()
                .anyMatch(open -> open.params().funder() && open.isAt(funded.funding().outPoint()));
        if (ours) {
            LOG.error("channel {} is not opened: the peer has reflected an opening of ours. Force close that one",
                    funded.params().ref());
        }
        return ours;
    }

    /** A validating signer refuses the second end itself, since it has the funding output of the first. */
    private static boolean isOurs(PublicKey key, ChannelServices services) {
        return services.identity().keys().filter(keys -> services.node().localEntities().reflection().isOurs(key,
                services.node().channels().mayBeFunding(), ref -> keys.apply(ref).fundingKey())).isPresent();
    }

    boolean isOurs(PublicKey key, Stream<ChannelRef> channels, Function<ChannelRef, PublicKey> derive) {
        Map<ChannelRef, PublicKey> before = keys;
        Map<ChannelRef, PublicKey> now = new HashMap<>();
        channels.forEach(ref -> now.computeIfAbsent(ref, before.containsKey(ref) ? before::get : derive));
        keys = now;
        return now.containsValue(key);
    }
}
