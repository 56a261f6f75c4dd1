package lnhub.actors.gossip;

import java.util.Optional;
import lnhub.actors.gossip.GossipCommand.LocalChannelUpdate;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.LocalGossip;

/** A channel of ours and our latest channel_update for it. */
final class OwnChannel {
    private static final long MSAT_PER_SAT = 1000;
    private static final int DISABLE = 2;
    /** The first may come at once, while the way between two processes is still broken. */
    private static final int LOOKS = 2;

    private LocalChannelUpdate local;
    private boolean announced;
    private Optional<ChannelUpdate> update = Optional.empty();
    private Optional<ChannelUpdate> peerUpdate = Optional.empty();
    private long lastTimestamp;
    private boolean outdone;
    private int looksUntilRepeated;

    OwnChannel(LocalChannelUpdate local) {
        this.local = local;
        this.announced = isPublic(local);
    }

    /** While a zero-conf channel goes by our alias, its updates are for the peer alone. */
    private static boolean isPublic(LocalChannelUpdate local) {
        return local.announced() && !local.goesByAlias();
    }

    LocalChannelUpdate local() {
        return local;
    }

    Optional<ChannelUpdate> update() {
        return update;
    }

    Optional<ChannelUpdate> peerUpdate() {
        return peerUpdate;
    }

    /** @return whether there is a new connection, whose peer has to be told our update again */
    boolean changed(LocalChannelUpdate now) {
        boolean reconnected = now.connection().isPresent() && !now.connection().equals(local.connection());
        local = now;
        announced |= isPublic(now);
        return reconnected;
    }

    void announced() {
        announced = true;
    }

    /** The other end's update. */
    void heard(ChannelUpdate m) {
        peerUpdate = Optional.of(m);
    }

    /** An update of ours, from before we restarted, perhaps by a faster clock: the next one must be newer. */
    void heardOurOwn(ChannelUpdate m) {
        lastTimestamp = Math.max(lastTimestamp, m.timestamp());
    }

    /** The last word of the member that hosted the channel before us: ours too, unless we have something to add. */
    void adopt(ChannelUpdate m) {
        heardOurOwn(m);
        update = Optional.of(m);
        looksUntilRepeated = LOOKS;
    }

    /** An update that another member made: it is ours if it says the same, and else we have to say ours again. */
    void heardOfMember(ChannelUpdate m) {
        // Before we have spoken, a peer may have told us a later one of our former life.
        if (update.map(ChannelUpdate::timestamp).orElse(lastTimestamp) > m.timestamp()
                || update.equals(Optional.of(m))) {
            return;
        }
        heardOurOwn(m);
        if (update.filter(last -> !saysTheSame(last, m)).isPresent()) {
            outdone = true;
        } else {
            update = Optional.of(m);
        }
    }

    /** Whether the others may take for our last word what is not. */
    boolean isOutdone() {
        return outdone;
    }

    boolean isAnnounced() {
        return announced;
    }

    /** Whether the network takes the channel for usable though it is not. */
    boolean isToBeDisabled() {
        return !local.usable() && (update.isPresent() ? isEnabled() : announced);
    }

    boolean isEnabled() {
        return update.filter(last -> (last.channelFlags() & DISABLE) == 0).isPresent();
    }

    /** Whether nothing may be said yet: no update comes before channel_ready (BOLT 7). */
    boolean isSilent() {
        return update.isEmpty() && !local.usable();
    }

    /**
     * To be asked now and then: once for each new or adopted update of a private channel it is that update. On its way
     * to the process that has the connection it may have been lost, and nobody else relays it.
     */
    Optional<ChannelUpdate> repeated() {
        boolean counts = looksUntilRepeated > 0 && !announced && local.connection().isPresent();
        return counts && --looksUntilRepeated == 0 ? update : Optional.empty();
    }

    /** Our update with a later timestamp, though nothing has changed. */
    ChannelUpdate again(GossipServices services) {
        return sign(services, isEnabled());
    }

    /** Whether the next update is to be enabled. A peer that has left changes that only after a delay. */
    boolean staysEnabled() {
        return !local.disabled() && (local.usable() || isEnabled());
    }

    /** A new update if it says anything new ("SHOULD NOT create redundant channel_updates"). */
    Optional<ChannelUpdate> renewed(GossipServices services, boolean enabled) {
        return update.filter(last -> saysTheSame(last, enabled)).isPresent()
                ? Optional.empty() : Optional.of(sign(services, enabled));
    }

    private boolean saysTheSame(ChannelUpdate last, boolean enabled) {
        return enabled == isEnabled()
                && announced == isForAll(last)
                && policy().equals(RelayPolicy.of(last))
                && policy().inbound().encode().equals(last.extra());
    }

    /** Whether dont_forward is not set. */
    static boolean isForAll(ChannelUpdate m) {
        return (m.messageFlags() & 2) == 0;
    }

    private static boolean saysTheSame(ChannelUpdate one, ChannelUpdate other) {
        return one.channelFlags() == other.channelFlags() && one.messageFlags() == other.messageFlags()
                && RelayPolicy.of(one).equals(RelayPolicy.of(other));
    }

    private ChannelUpdate sign(GossipServices services, boolean enabled) {
        lastTimestamp = LocalGossip.nextTimestamp(lastTimestamp, services.nowSeconds());
        ChannelUpdate signed = LocalGossip.channelUpdate(services.chainHash(), local.shortChannelId(),
                services.signer(), local.peer(), policy(), enabled, announced, lastTimestamp);
        update = Optional.of(signed);
        outdone = false;
        looksUntilRepeated = LOOKS;
        return signed;
    }

    /** "MUST set [htlc_maximum_msat] to less than or equal to the channel capacity." */
    private RelayPolicy policy() {
        RelayPolicy wanted = local.policy();
        long maximum = Math.min(wanted.htlcMaximumMsat(), local.capacitySat() * MSAT_PER_SAT);
        // A minimum that no HTLC can reach would make the update invalid; the channel then takes only its maximum.
        return wanted.between(Math.min(wanted.htlcMinimumMsat(), maximum), maximum);
    }
}
