package lnhub.actors.rpc;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lnhub.actors.directory.ShownChannel;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * An open channel for the lists and the status page.
 *
 * @param routingIds of the node's channels, for the HTLCs that come from them or go on over them
 */
public record ChannelView(ShownChannel shown, Balances balances, Map<ChannelRef, ShortChannelId> routingIds) {
    public static ChannelView of(ShownChannel shown, Map<ChannelRef, ShortChannelId> routingIds) {
        return new ChannelView(shown, Balances.of((Normal) shown.state()), routingIds);
    }

    public Funded funded() {
        return ((Normal) shown.state()).funded();
    }

    public ChannelParams params() {
        return funded().params();
    }

    public OutPoint channelPoint() {
        return funded().funding().outPoint();
    }

    public long capacitySat() {
        return funded().funding().capacitySat();
    }

    public boolean active() {
        return shown.connected();
    }

    /** Our balance as the commitment pays it: the funder's lacks the fee and the anchors. */
    public long netLocalMsat() {
        return Math.max(0, balances.localMsat() - (params().funder() ? fundersCostsMsat() : 0));
    }

    public long netRemoteMsat() {
        return Math.max(0, balances.remoteMsat() - (params().funder() ? 0 : fundersCostsMsat()));
    }

    private long fundersCostsMsat() {
        return (balances.commitFeeSat() + balances.anchorsSat()) * 1000;
    }

    /** Its short channel ids, the one from its opening first: a splice gives it a new one. */
    public List<ShortChannelId> ids() {
        return Stream.concat(funded().splices().former().stream().map(FormerFunding::shortChannelId),
                funded().routingId().stream()).distinct().toList();
    }

    /** The signed transactions of a splice that is not locked yet, oldest first. */
    public List<SpliceAttempt> spliceCandidates() {
        return funded().splices().unlocked().stream().flatMap(splice -> splice.attempts().stream())
                .filter(SpliceAttempt::isSigned).toList();
    }
}
