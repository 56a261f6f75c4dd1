package lnhub.node.signer.core;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.units.ChannelRef;

/** The keys of the channels that were used last. A hub can name any number of channels. */
final class ChannelSigners {
    private static final int MAX_CHANNELS = 50_000;

    private final NodeKeys keys;
    private final SequencedMap<ChannelRef, LocalChannelSigner> recent = new LinkedHashMap<>(16, 0.75f, true);

    ChannelSigners(NodeKeys keys) {
        this.keys = keys;
    }

    LocalChannelSigner of(ChannelRef channel) {
        synchronized (recent) {
            LocalChannelSigner known = recent.get(channel);
            if (known != null) {
                return known;
            }
        }
        LocalChannelSigner derived = new LocalChannelSigner(keys.channelKeys(channel));
        synchronized (recent) {
            recent.put(channel, derived);
            if (recent.size() > MAX_CHANNELS) {
                recent.pollFirstEntry();
            }
        }
        return derived;
    }
}
