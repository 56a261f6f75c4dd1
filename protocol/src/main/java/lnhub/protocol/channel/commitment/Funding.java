package lnhub.protocol.channel.commitment;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * One funding output of a channel, and all that holds for this output only.
 *
 * @param transaction signed, if we made it and publish it
 * @param shortChannelId once the output is deep enough for us. A splice has that of the output it spends until it is
 *     locked
 * @param signature the peer's, of our current commitment on this output
 * @param htlcSignatures the peer's, of that commitment's HTLC transactions
 * @param remoteAnnouncement the peer's announcement_signatures, verified
 * @param spliced empty for the output that opened the channel
 */
public record Funding(FundingOutput output, Optional<Bytes> transaction, Optional<ShortChannelId> shortChannelId,
        Signature signature, List<Signature> htlcSignatures, Optional<Announcement> remoteAnnouncement,
        Optional<Spliced> spliced) {

    /** One side's signatures of the channel_announcement (BOLT 7). */
    public record Announcement(Signature nodeSignature, Signature bitcoinSignature) {
    }

    /** What each side has spliced in since the channel was opened, less what it has spliced out. */
    public record Spliced(long localSat, long remoteSat) {
        private static final Spliced NOTHING = new Spliced(0, 0);
    }

    /** The output that opened the channel. */
    public Funding(FundingOutput output, Optional<Bytes> transaction, Optional<ShortChannelId> shortChannelId,
            Signature signature, List<Signature> htlcSignatures, Optional<Announcement> remoteAnnouncement) {
        this(output, transaction, shortChannelId, signature, htlcSignatures, remoteAnnouncement, Optional.empty());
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
        return new Funding(output, transaction, shortChannelId, next, nextOfHtlcs, remoteAnnouncement, spliced);
    }

    public Funding confirmed(ShortChannelId id) {
        return new Funding(output, transaction, Optional.of(id), signature, htlcSignatures, remoteAnnouncement,
                spliced);
    }

    public Funding announced(Announcement remote) {
        return new Funding(output, transaction, shortChannelId, signature, htlcSignatures, Optional.of(remote),
                spliced);
    }

    /** Only what is needed to publish our commitment. */
    public Funding stripped() {
        return new Funding(output, signature, htlcSignatures);
    }

    /** To be shown only: the signatures of HTLCs take up to 62 kB for each candidate of a splice. */
    public Funding shown() {
        return signed(signature, List.of());
    }

    public Bytes32 txid() {
        return output.outPoint().txid();
    }

    public Spliced splicedSat() {
        return spliced.orElse(Spliced.NOTHING);
    }

    /** The output of a splice that spends this one. No commitment is signed on it yet. */
    public Funding splicedTo(OutPoint next, PublicKey remoteKey, long localSat, long remoteSat) {
        return new Funding(new FundingOutput(next, capacitySat() + localSat + remoteSat, localKey(), remoteKey),
                Optional.empty(), shortChannelId, Signature.wrap(new byte[Signature.SIZE]), List.of(), Optional.empty(),
                Optional.of(new Spliced(splicedSat().localSat() + localSat, splicedSat().remoteSat() + remoteSat)));
    }

    /** A splice at this place in the chain. An announcement of another place is void. */
    public Funding placed(ShortChannelId id, Optional<Bytes> spliceTx) {
        return new Funding(output, spliceTx, Optional.of(id), signature, htlcSignatures,
                remoteAnnouncement.filter(_ -> shortChannelId.equals(Optional.of(id))), spliced);
    }
}
