package lnhub.actors.signer;

import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.units.ChannelRef;

/** Where the keys of the channels and of the wallet are. */
public sealed interface Signers {
    /** In this process. */
    record Local(NodeKeys keys) implements Signers {
        public LocalChannelSigner channel(ChannelRef ref) {
            return new LocalChannelSigner(keys.channelKeys(ref));
        }
    }

    /** With a validating signer. */
    record Remote(RemoteSigner signer) implements Signers {
    }
}
