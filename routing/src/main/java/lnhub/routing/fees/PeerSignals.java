package lnhub.routing.fees;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;

/**
 * What a round sees of one peer. Its channels get one fee, since an HTLC may take any of them (BOLT 4, "Non-strict
 * Forwarding").
 *
 * @param online whether any of its channels can be used now
 * @param traffic since the last round
 * @param othersPpm what other nodes ask towards it, see {@link #cheapestTenthPpm}
 * @param returnPpm what it asks towards us
 * @param paidRefillPpm what a recent rebalancing towards it has cost
 */
public record PeerSignals(PublicKey peer, boolean online, List<Channel> channels, Traffic traffic,
        OptionalLong othersPpm, long returnPpm, OptionalLong paidRefillPpm) {

    /** Who has set a channel's policy. */
    public enum Control {
        /** Nobody: it has the node's default. */
        DEFAULT,
        ENGINE,
        /** The operator, who has then given the channel to the engine. */
        UNPINNED,
        /** The operator. The engine does not change it. */
        PINNED
    }

    /**
     * @param balanceMsat ours above the reserve, with the HTLCs that we have offered: holding those up costs nothing
     * @param largestHtlcMsat that the channel can ever offer
     */
    public record Channel(ChannelRef ref, long capacityMsat, long balanceMsat, long largestHtlcMsat,
            RelayPolicy policy, Control control) {
    }

    /** Another node's channel towards the peer. */
    public record Offer(long ppm, long capacityMsat) {
    }

    /**
     * The fee up to which a tenth of the capacity is offered; empty if there is none. Payers try the cheapest
     * channels first, so those are the competition.
     */
    public static OptionalLong cheapestTenthPpm(List<Offer> offers) {
        double left = offers.stream().mapToDouble(Offer::capacityMsat).sum() / 10;
        for (Offer offer : offers.stream().sorted(Comparator.comparingLong(Offer::ppm)).toList()) {
            left -= offer.capacityMsat;
            if (left <= 0) {
                return OptionalLong.of(offer.ppm);
            }
        }
        return OptionalLong.empty();
    }

    long capacityMsat() {
        return channels.stream().mapToLong(Channel::capacityMsat).sum();
    }

    long balanceMsat() {
        return channels.stream().mapToLong(Channel::balanceMsat).sum();
    }

    /** The channels that get decisions. A suggestion changes nothing, so a pinned channel gets one too. */
    List<Channel> reviewed(FeeSettings.Mode mode) {
        return channels.stream()
                .filter(channel -> mode != FeeSettings.Mode.AUTO || channel.control != Control.PINNED).toList();
    }
}
