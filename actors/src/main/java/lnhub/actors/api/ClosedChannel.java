package lnhub.actors.api;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * @param settledSat what came back to us
 * @param localShutdownFirst whether we asked for a cooperative close before the peer did, if that is known
 */
public record ClosedChannel(OutPoint channelPoint, Optional<ShortChannelId> shortChannelId, PublicKey remoteNodeId,
        long capacitySat, Bytes32 closingTxid, int closeHeight, long settledSat, CloseKind kind,
        boolean initiator, Optional<Boolean> localShutdownFirst, Bytes32 chainHash, List<Resolution> resolutions) {
}
