package lnhub.node.lnd;

import java.util.List;
import java.util.Optional;
import lnhub.node.lnd.records.LndChannel;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * A movable channel of lnd in the hub's terms. {@link VerifiedNode} checks the result against what lnd has stored.
 *
 * @param signature the peer's, of our commitment
 */
record ImportedChannel(LndChannel lnd, ChannelRef ref, PublicKey nodeId, Signature signature) {

    /** @param closeScript of the hub's wallet */
    Commitments commitments(Bytes closeScript) {
        LndChannel.Commit ours = lnd.localCommit();
        // lnd takes the fee and the anchors off the funder's balance.
        long capacityMsat = lnd.capacitySat() * 1000;
        long localMsat = lnd.initiator() ? capacityMsat - ours.remoteBalanceMsat() : ours.localBalanceMsat();
        Commitments.Remote remote = new Commitments.Remote(lnd.remoteCommit().height(), lnd.remoteCurrentPoint(),
                lnd.remoteNextPoint().orElseThrow(), false);
        return new Commitments(params(closeScript), List.of(funding()), ours.height(), remote, localMsat,
                capacityMsat - localMsat, Math.toIntExact(ours.feePerKw()), List.of(), HtlcTable.empty(),
                HtlcTable.empty(), ours.localHtlcIndex(), ours.remoteHtlcIndex(), lnd.remoteSecrets(), List.of(),
                !lnd.lastWasRevoke(), lnd.sentMsat(), lnd.receivedMsat());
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
        return new Funding(output, Optional.empty(), Optional.of(lnd.shortChannelId()), signature, List.of(),
                lnd.remoteAnnouncement()
                        .map(half -> new Funding.Announcement(half.nodeSignature(), half.bitcoinSignature())));
    }
}
