package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** What the rules know beside their state. None of it comes from the hub. */
public interface SignerContext {
    SignerPolicy policy();

    long nowMs();

    /** The estimate for the next block, in satoshi per 1,000 weight units; 0 if there is none. */
    int feeratePerKw();

    /** Whether the buried blocks were all connected lately, so that a funding without a spend is unspent. */
    default boolean isChainCurrent() {
        return true;
    }

    /** Whether a rescan from the seed would find what is paid to this script. */
    boolean isWallet(Bytes script);

    /** One of {@link Rules#inputs}, if a block has it unspent or the mempool has its transaction. */
    Optional<TransactionOutput> output(OutPoint outPoint);

    ChannelPublicKeys keys(ChannelRef channel);

    /** Whether the signature is that of the other funding key in the request's terms. It needs no state. */
    default boolean isSignedByPeer(ChannelRef channel, SignerRequest.ValidateLocalCommitment request) {
        return request.isSigned(request.terms().build(keys(channel).commitmentPoint(request.terms().number())));
    }

    /** At least those of the channel's {@link Row.RevokedHtlcs} that were in this commitment of the peer's. */
    List<RevokedHtlc> revokedHtlcs(ChannelRef channel, long commitmentNumber);
}
