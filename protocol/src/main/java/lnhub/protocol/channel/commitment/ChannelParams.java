package lnhub.protocol.channel.commitment;

import java.nio.ByteBuffer;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentParams;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * What never changes in a channel. What belongs to a funding output is in {@link Funding}.
 *
 * @param minimumDepth confirmations before its place in the chain counts, and before channel_ready unless zeroConf
 * @param closeScript of our wallet: where a mutual close pays us, unless lnd has named another upfront shutdown script
 * @param anySegwit whether shutdown scripts of any segwit version were negotiated (option_shutdown_anysegwit)
 * @param aliasOnly whether no HTLC may name it by its short channel id (channel_type option_scid_alias)
 * @param zeroConf whether it is used before its funding confirms (option_zeroconf): the fundee trusts the funder
 */
public record ChannelParams(ChannelRef ref, Bytes32 channelId, PublicKey localNodeId, PublicKey remoteNodeId,
        boolean funder, boolean announced, CommitmentFormat format, SideParams local, SideParams remote,
        int minimumDepth, boolean anySegwit, Bytes closeScript, boolean aliasOnly, boolean zeroConf) {
    /** The short channel ids from block 4,194,304 on. */
    private static final long NO_BLOCK_YET = 1L << 62;

    /** With the basic channel_type of its format. */
    public ChannelParams(ChannelRef ref, Bytes32 channelId, PublicKey localNodeId, PublicKey remoteNodeId,
            boolean funder, boolean announced, CommitmentFormat format, SideParams local, SideParams remote,
            int minimumDepth, boolean anySegwit, Bytes closeScript) {
        this(ref, channelId, localNodeId, remoteNodeId, funder, announced, format, local, remote,
                minimumDepth, anySegwit, closeScript, false, false);
    }

    /** The channel_id of BOLT 2: the funding txid, its last two bytes exclusive-or'd with the output index. */
    public static Bytes32 channelId(OutPoint funding) {
        byte[] id = funding.txid().toArray();
        id[30] ^= (byte) (funding.index() >>> 8);
        id[31] ^= (byte) funding.index();
        return Bytes32.wrap(id);
    }

    /**
     * A name for the peer to give to its payers while the channel is not public (BOLT 2, "The channel_ready Message").
     * It tells nothing of the funding, and for decades no block will be as high.
     */
    public ShortChannelId alias() {
        return aliasOf(ref);
    }

    /** Whether payers may name it by its {@link #alias}. */
    public boolean usesAlias() {
        return !announced || zeroConf;
    }

    public static ShortChannelId aliasOf(ChannelRef ref) {
        return LndKeyPath.of(ref).flatMap(LndKeyPath::alias).orElseGet(() -> {
            long random = ByteBuffer.wrap(Hashes.sha256(ref.value().toArray()).toArray()).getLong();
            return new ShortChannelId(random >>> 2 | NO_BLOCK_YET);
        });
    }

    /** Whether it is for us to send update_fee (BOLT 2, "Updating Fees"). */
    public boolean setsFeerate() {
        return funder && format.funderPaysFee();
    }

    /** The shape of our commitments on this output. */
    public CommitmentParams localCommitment(FundingOutput funding) {
        return new CommitmentParams(format, funding.outPoint(), funding.capacitySat(), funding.localKey(),
                funding.remoteKey(), funder, local.dustLimitSat(), remote.toSelfDelay(),
                funderSide().basepoints().payment(), fundeeSide().basepoints().payment());
    }

    /** The shape of the peer's commitments on it. */
    public CommitmentParams remoteCommitment(FundingOutput funding) {
        return new CommitmentParams(format, funding.outPoint(), funding.capacitySat(), funding.remoteKey(),
                funding.localKey(), !funder, remote.dustLimitSat(), local.toSelfDelay(),
                funderSide().basepoints().payment(), fundeeSide().basepoints().payment());
    }

    private SideParams funderSide() {
        return funder ? local : remote;
    }

    private SideParams fundeeSide() {
        return funder ? remote : local;
    }
}
