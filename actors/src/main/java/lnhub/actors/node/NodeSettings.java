package lnhub.actors.node;

import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.RelayPolicy;

/**
 * How a node behaves.
 *
 * @param addresses host:port for node_announcement
 * @param interceptorRequired whether nothing is forwarded without a program that decides on it
 * @param tick how often a channel repeats what it owes to others
 * @param signDelay how long a channel waits for more updates before it signs, for each HTLC that it must sign again;
 *     zero: until its mailbox was read
 * @param gossipInterval how often gossip is passed on (BOLT 7 suggests 60 s)
 * @param feeClock of the fee engine, which a test may move without moving expiries and gossip timestamps
 * @param zeroConfPeers whose channels may be used before their funding confirms
 * @param zeroFeeCommitments whether new channels may have zero-fee commitments; if so, bitcoind relayed them at start
 * @param keepForwards how long the history has each forward; empty: for ever
 * @param rejectHtlc whether nothing is forwarded
 */
public record NodeSettings(String alias, int rgbColor, List<String> addresses, Bytes32 chainHash,
        InvoiceNetwork network, ChannelPolicy channels, RelayPolicy relay, ForwardLimits forwardLimits,
        boolean interceptorRequired, Duration tick, Duration signDelay, Duration heartbeat, Duration gossipInterval,
        Clock clock, FeeSettings fees, InstantSource feeClock, Set<PublicKey> zeroConfPeers,
        boolean zeroFeeCommitments, Optional<Duration> keepForwards, boolean rejectHtlc) {

    /** With the fee engine off. */
    public NodeSettings(String alias, int rgbColor, List<String> addresses, Bytes32 chainHash, InvoiceNetwork network,
            ChannelPolicy channels, RelayPolicy relay, ForwardLimits forwardLimits, boolean interceptorRequired,
            Duration tick, Duration signDelay, Duration heartbeat, Duration gossipInterval, Clock clock) {
        this(alias, rgbColor, addresses, chainHash, network, channels, relay, forwardLimits, interceptorRequired, tick,
                signDelay, heartbeat, gossipInterval, clock, FeeSettings.DEFAULT, clock, Set.of(), false,
                Optional.empty(), false);
    }

    public NodeSettings named(String otherAlias, int otherColor) {
        return new NodeSettings(otherAlias, otherColor, addresses, chainHash, network, channels, relay, forwardLimits,
                interceptorRequired, tick, signDelay, heartbeat, gossipInterval, clock, fees, feeClock, zeroConfPeers,
                zeroFeeCommitments, keepForwards, rejectHtlc);
    }

    /** What it says of itself until it is told otherwise. */
    AnnouncementFields announcement() {
        return new AnnouncementFields(alias, rgbColor, addresses);
    }
}
