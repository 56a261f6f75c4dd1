package lnhub.node.lnd.records;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;

/**
 * A channel as lnd has stored it. "Local" and "our" mean lnd's side, in both commitments.
 *
 * @param peerAlias the peer's own text, or empty
 * @param shortChannelId the confirmed one, also of a zero-conf channel; 0 before the funding has confirmed
 * @param type as lncli's commitment_type; a movable channel has ANCHORS or STATIC_REMOTE_KEY
 * @param aliasOnly the channel type has option_scid_alias
 * @param remoteCommit the peer's oldest commitment that it has not revoked
 * @param remoteCurrentPoint the per-commitment point of {@code remoteCommit}
 * @param remoteNextPoint empty before the peer's channel_ready
 * @param shachainRoot the seed of our per-commitment secrets; never print it
 * @param shachainKeyIndex in key family 5, of the key that the root was derived from; stored since lnd 0.13
 * @param lastWasRevoke whether we sent our last revoke_and_ack after our last commitment_signed
 * @param localAlias the one that lnd sent in channel_ready
 * @param policy ours, unchanged; see {@link BoundedPolicy}
 * @param remoteAnnouncement the peer's half of the channel_announcement
 * @param baseId by which lnd's circuits and history name it
 * @param peerAddresses as host:port, the most promising first; an IPv6 host is in brackets
 */
public record LndChannel(PublicKey peer, String peerAlias, OutPoint funding, long capacitySat,
        ShortChannelId shortChannelId, boolean initiator, boolean announced, String type, boolean aliasOnly,
        boolean zeroConf, int minimumDepth, long sentMsat, long receivedMsat, Config local, Config remote,
        Commit localCommit, Commit remoteCommit,
        PublicKey remoteCurrentPoint, Optional<PublicKey> remoteNextPoint, Bytes32 shachainRoot,
        OptionalInt shachainKeyIndex, SecretStore remoteSecrets, boolean lastWasRevoke,
        Optional<ShortChannelId> localAlias, Optional<ShortChannelId> remoteAlias,
        Optional<RelayPolicy> policy, Optional<Announcement> remoteAnnouncement, List<String> peerAddresses,
        ShortChannelId baseId, Optional<Close> close, List<Obstacle> obstacles) {

    /** Which commitment has confirmed. */
    public enum ClosedBy { OURS, PEERS, PEERS_NEXT, UNKNOWN }

    /**
     * A force close of which lnd has not swept all.
     *
     * @param htlcs of the commitment that has confirmed
     */
    public record Close(Bytes32 txid, int height, ClosedBy by, List<LndHtlc> htlcs) {
    }

    /**
     * One side, as lnd's ChannelConfig. Each limit binds this side. So all but the dust limit are what the other side
     * asked for in its open_channel or accept_channel.
     *
     * @param dustLimitSat of this side's commitment, chosen by this side
     * @param reserveSat what this side must keep
     * @param maxPendingMsat the most that this side may have offered at once; unsigned, so negative from 2^63
     * @param minHtlcMsat the smallest HTLC that this side may offer
     * @param maxAcceptedHtlcs how many HTLCs this side may have offered at once
     * @param csvDelay the blocks that this side waits for its own outputs of its own commitment
     * @param upfrontShutdownScript where a mutual close must pay this side
     */
    public record Config(long dustLimitSat, long reserveSat, long maxPendingMsat, long minHtlcMsat,
            int maxAcceptedHtlcs, int csvDelay, Key multiSig, Key revocation, Key payment, Key delay, Key htlc,
            Optional<Bytes> upfrontShutdownScript) {
    }

    /** Ours is at {@code m/1017'/coin'/family'/0/index}; of the peer's, family and index mean nothing. */
    public record Key(int family, int index, PublicKey publicKey) {
    }

    /**
     * A commitment. The initiator's balance is what is left after the fee and the anchors.
     *
     * @param height the commitment number
     * @param localLogIndex how many of our updates it includes
     * @param localHtlcIndex the id of our next HTLC
     * @param transaction unsigned
     * @param signature the peer's, of our commitment: DER and SIGHASH_ALL, as {@code DerSignature} reads it. Of the
     *        peer's commitment it means nothing
     * @param htlcs trimmed ones too
     */
    public record Commit(long height, long localLogIndex, long localHtlcIndex, long remoteLogIndex,
            long remoteHtlcIndex, long localBalanceMsat, long remoteBalanceMsat, long feePerKw, Bytes transaction,
            Bytes signature, List<LndHtlc> htlcs) {
        /** A channel that was restored from a backup has no commitments. */
        static final Commit NONE = new Commit(0, 0, 0, 0, 0, 0, 0, 0, Bytes.EMPTY, Bytes.EMPTY, List.of());

        boolean has(Bytes32 txid) {
            return !transaction.isEmpty() && ChainTransaction.parse(transaction).txid().equals(txid);
        }
    }

    /** The signatures of one side's announcement_signatures. */
    public record Announcement(Signature nodeSignature, Signature bitcoinSignature) {
    }

    public LndChannel {
        peerAddresses = List.copyOf(peerAddresses);
        obstacles = List.copyOf(obstacles);
    }

    public boolean anchors() {
        return type.equals("ANCHORS");
    }

    public boolean movable() {
        return obstacles.isEmpty();
    }

    /** Whether it must be able to close at a deadline, before its peer has confirmed its state. */
    public boolean needsTrust() {
        return close.isEmpty() && !htlcs().isEmpty();
    }

    /** Those that can still be paid. */
    public List<LndHtlc> htlcs() {
        return close.map(Close::htlcs).orElse(localCommit.htlcs);
    }

    /** The funding output as lncli writes it. */
    public String channelPoint() {
        return channelPoint(funding);
    }

    static String channelPoint(OutPoint funding) {
        return funding.txid().reversed().toHex() + ":" + Integer.toUnsignedString(funding.index());
    }

    /** Without the shachain root. */
    @Override
    public String toString() {
        return "LndChannel(" + channelPoint() + ")";
    }
}
