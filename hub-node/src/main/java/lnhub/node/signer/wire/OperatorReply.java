package lnhub.node.signer.wire;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.rules.SignedChannel;
import lnhub.protocol.units.Bytes;

/**
 * The reply to any {@link OperatorCall}, after it has taken effect.
 *
 * @param whyNotServing empty if this process serves the hub
 * @param status empty unless this process is the active one
 * @param transaction the one that the call has asked for
 */
public record OperatorReply(Optional<String> whyNotServing, Optional<SignerStatus> status,
        List<SignedChannel> channels, Optional<Bytes> transaction) {
}
