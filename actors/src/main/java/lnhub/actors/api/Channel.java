package lnhub.actors.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/**
 * A channel as of our latest commitment. Nothing is rounded or taken off:
 * {@code localMsat + remoteMsat} + the amounts of {@code htlcs} = {@code capacitySat * 1000}.
 *
 * @param shortChannelId empty until the funding has confirmed
 * @param commitFeeSat the base fee of our commitment (BOLT 3, "Fees"); the opener pays it, out of its balance
 * @param format with anchors the opener pays for these outputs too
 */
public record Channel(OutPoint channelPoint, Optional<ShortChannelId> shortChannelId, PublicKey remoteNodeId,
        boolean active, boolean announced, boolean initiator, long capacitySat, long localMsat, long remoteMsat,
        long commitFeeSat, CommitmentFormat format, int commitWeight, int feeratePerKw, long sentMsat,
        long receivedMsat, long commitmentNumber, List<Htlc> htlcs, Limits local, Limits remote, long pushedMsat,
        Duration lifetime, Duration uptime, Aliases aliases, SpliceApi.Shown splices) {

    /** One without aliases or splices. */
    public Channel(OutPoint channelPoint, Optional<ShortChannelId> shortChannelId, PublicKey remoteNodeId,
            boolean active, boolean announced, boolean initiator, long capacitySat, long localMsat,
            long remoteMsat, long commitFeeSat, CommitmentFormat format, int commitWeight, int feeratePerKw,
            long sentMsat, long receivedMsat, long commitmentNumber, List<Htlc> htlcs, Limits local,
            Limits remote, long pushedMsat, Duration lifetime, Duration uptime) {
        this(channelPoint, shortChannelId, remoteNodeId, active, announced, initiator, capacitySat, localMsat,
                remoteMsat, commitFeeSat, format, commitWeight, feeratePerKw, sentMsat, receivedMsat,
                commitmentNumber, htlcs, local, remote, pushedMsat, lifetime, uptime, Aliases.NONE,
                SpliceApi.Shown.NONE);
    }

    /** Its short channel ids, the one from its opening first: a splice gives it a new one. */
    public List<ShortChannelId> ids() {
        return Stream.concat(splices.former().stream().map(FormerFunding::shortChannelId), shortChannelId.stream())
                .distinct().toList();
    }
}
