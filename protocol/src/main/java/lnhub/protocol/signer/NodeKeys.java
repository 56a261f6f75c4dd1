package lnhub.protocol.signer;

import java.util.Optional;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.units.ChannelRef;

/**
 * The roots of a node's keys. A node that has moved in from lnd has its identity and its imported channels from lnd's
 * root key, and all else from its seed.
 *
 * @param mainnet or else a test network, on which lnd derives other keys
 */
public record NodeKeys(NodeSeed seed, Optional<LndRootKey> lnd, boolean mainnet) {
    public PrivateKey nodeKey() {
        return lnd.map(root -> root.nodeKey(mainnet)).orElseGet(seed::nodeKey);
    }

    /** @throws IllegalStateException for an imported channel, if there is no root key of lnd */
    public ChannelKeys channelKeys(ChannelRef ref) {
        return LndKeyPath.of(ref)
                .map(path -> path.keys(lnd.orElseThrow(() -> new IllegalStateException(
                        "channel " + ref + " is from lnd, and lnd's root key is missing")), mainnet))
                .orElseGet(() -> ChannelKeys.derive(seed, ref.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    }
}
