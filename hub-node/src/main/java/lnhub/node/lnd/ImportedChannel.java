package lnhub.node.lnd;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.LndChannel.ClosedBy;
import lnhub.node.lnd.records.LndHtlc;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * A movable channel of lnd in the hub's terms. {@link VerifiedNode} checks the result against what lnd has stored. Of
 * a closed one, only the commitment that has confirmed is rebuilt: the others can never be used.
 */
record ImportedChannel(LndChannel lnd, ChannelRef ref, PublicKey nodeId, ImportedHtlcs htlcs) {

    /**
     * @param closeScript of the hub's wallet
     * @throws IllegalArgumentException if a signature or an onion cannot be read
     */
    Commitments commitments(Bytes closeScript) {
        LndChannel.Commit commit = hasOurs() ? lnd.localCommit() : lnd.remoteCommit();
        boolean next = isClosedBy(ClosedBy.PEERS_NEXT);
        long localMsat = localMsat(commit) + (next ? htlcs.settledMsat(lnd) : 0);
        // The funder's new feerate reaches the other side's commitment first.
        long feePerKw = (next && !lnd.initiator() ? lnd.localCommit() : commit).feePerKw();
        Commitments.Remote remote = new Commitments.Remote(lnd.remoteCommit().height(), lnd.remoteCurrentPoint(),
                lnd.remoteNextPoint().orElse(lnd.remoteCurrentPoint()), next);
        return new Commitments(params(closeScript), List.of(funding()), lnd.localCommit().height(), remote, localMsat,
                lnd.capacitySat() * 1000 - localMsat, Math.toIntExact(feePerKw), List.of(), htlcs.offered(lnd),
                htlcs.received(lnd), nextId(commit.localHtlcIndex(), false), nextId(commit.remoteHtlcIndex(), true),
                lnd.remoteSecrets(), List.of(), !lnd.lastWasRevoke(), lnd.sentMsat(), lnd.receivedMsat());
    }

    /** Whether our own commitment is still of use. */
    boolean hasOurs() {
        return lnd.close().isEmpty() || isClosedBy(ClosedBy.OURS);
    }

    private boolean isClosedBy(ClosedBy commitment) {
        return lnd.close().filter(close -> close.by() == commitment).isPresent();
    }

    /** What the close of a closed one is. */
    FundingSpend spend() {
        return hasOurs() ? new FundingSpend.Ours(lnd.localCommit().height(), FundingSpend.Age.CURRENT)
                : new FundingSpend.Peers(lnd.remoteCommit().height() + (isClosedBy(ClosedBy.PEERS_NEXT) ? 1 : 0));
    }

    /** lnd takes each HTLC off the balance of the side that offers it, and the fee and the anchors off the funder's. */
    private long localMsat(LndChannel.Commit commit) {
        long ofFundeeMsat = commit.htlcs().stream().filter(htlc -> htlc.incoming() == lnd.initiator())
                .mapToLong(LndHtlc::amountMsat).sum();
        return lnd.initiator() ? lnd.capacitySat() * 1000 - commit.remoteBalanceMsat() - ofFundeeMsat
                : commit.localBalanceMsat() + ofFundeeMsat;
    }

    private long nextId(long stored, boolean incoming) {
        return lnd.htlcs().stream().filter(htlc -> htlc.incoming() == incoming).mapToLong(htlc -> htlc.id() + 1)
                .reduce(stored, Math::max);
    }

    /** lnd does not store whether option_shutdown_anysegwit was negotiated; the peer's init says it again. */
    private ChannelParams params(Bytes closeScript) {
        return new ChannelParams(ref, ChannelParams.channelId(lnd.funding()), nodeId, lnd.peer(), lnd.initiator(),
                lnd.announced(), lnd.anchors() ? CommitmentFormat.ANCHORS : CommitmentFormat.STATIC_REMOTE_KEY,
                side(lnd.local(), lnd.remote()), side(lnd.remote(), lnd.local()), lnd.minimumDepth(), false,
                closeScript, lnd.aliasOnly(), lnd.zeroConf());
    }

    /** lnd files a limit under the side that it binds, and the hub under the side that has asked for it. */
    private static SideParams side(LndChannel.Config own, LndChannel.Config other) {
        // Core Lightning sends the greatest u64 for "no limit", and the hub compares signed numbers.
        long maxInFlightMsat = other.maxPendingMsat() < 0 ? Long.MAX_VALUE : other.maxPendingMsat();
        return new SideParams(new Basepoints(own.revocation().publicKey(), own.payment().publicKey(),
                own.delay().publicKey(), own.htlc().publicKey()), own.dustLimitSat(), maxInFlightMsat,
                other.reserveSat(), other.minHtlcMsat(), other.csvDelay(), other.maxAcceptedHtlcs(),
                own.upfrontShutdownScript());
    }

    private Funding funding() {
        FundingOutput output = new FundingOutput(lnd.funding(), lnd.capacitySat(), lnd.local().multiSig().publicKey(),
                lnd.remote().multiSig().publicKey());
        List<Signature> ofHtlcs = !hasOurs() ? List.of() : lnd.htlcs().stream().filter(htlc -> htlc.outputIndex() >= 0)
                .sorted(Comparator.comparingInt(LndHtlc::outputIndex))
                .map(htlc -> signature(htlc.signatureWithSighash())).toList();
        return new Funding(output, Optional.empty(), Optional.of(lnd.shortChannelId()).filter(id -> id.value() != 0),
                signature(lnd.localCommit().signature()), ofHtlcs, lnd.remoteAnnouncement()
                        .map(half -> new Funding.Announcement(half.nodeSignature(), half.bitcoinSignature())));
    }

    private static Signature signature(Bytes der) {
        return DerSignature.decode(der).orElseThrow(() ->
                new IllegalArgumentException("the peer's signature cannot be read"));
    }
}
