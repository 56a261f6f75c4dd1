package lnhub.protocol.channel.commitment;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/**
 * One funding output of a channel, and all that holds for this output only.
 *
 * @param transaction signed, if we made it and publish it
 * @param shortChannelId once the output is deep enough for us
 * @param signature the peer's, of our current commitment on this output
 * @param htlcSignatures the peer's, of that commitment's HTLC transactions
 * @param remoteAnnouncement the peer's announcement_signatures, verified
 */
public record Funding(FundingOutput output, Optional<Bytes> transaction, Optional<ShortChannelId> shortChannelId,
        Signature signature, List<Signature> htlcSignatures, Optional<Announcement> remoteAnnouncement) {

    /** One side's signatures of the channel_announcement (BOLT 7). */
    public record Announcement(Signature nodeSignature, Signature bitcoinSignature) {
    }

    /** With nothing but the signatures of our commitment. */
    public Funding(FundingOutput output, Signature signature, List<Signature> htlcSignatures) {
        this(output, Optional.empty(), Optional.empty(), signature, htlcSignatures, Optional.empty());
    }

    public OutPoint outPoint() {
        return output.outPoint();
    }

    public long capacitySat() {
        return output.capacitySat();
    }

    public PublicKey localKey() {
        return output.localKey();
    }

    public PublicKey remoteKey() {
        return output.remoteKey();
    }

    public Funding signed(Signature next, List<Signature> nextOfHtlcs) {
        return new Funding(output, transaction, shortChannelId, next, nextOfHtlcs, remoteAnnouncement);
    }

    public Funding confirmed(ShortChannelId id) {
        return new Funding(output, transaction, Optional.of(id), signature, htlcSignatures, remoteAnnouncement);
    }

    public Funding announced(Announcement remote) {
        return new Funding(output, transaction, shortChannelId, signature, htlcSignatures, Optional.of(remote));
    }

    /** Only what is needed to publish our commitment. */
    public Funding stripped() {
        return new Funding(output, signature, htlcSignatures);
    }
}
