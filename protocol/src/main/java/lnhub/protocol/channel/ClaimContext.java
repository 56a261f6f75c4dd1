package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.units.Bytes;

/** The part of the {@link Context} that the claims of a channel on chain depend on. */
public interface ClaimContext {
    int blockHeight();

    int followedSince();

    Context.Feerates feerates();

    ChannelPublicKeys keys();

    Optional<Bytes> walletScript();

    int cltvExpiryDelta();

    /** How many blocks passed over a transaction that was in the mempool since this height. */
    default int blocksWaited(int publishedAt) {
        return Math.max(0, blockHeight() - Math.max(publishedAt, followedSince()));
    }
}
