package lnhub.protocol.channel.commitment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentParams;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes32;

/**
 * The arithmetic of a channel: who owns what in each of its commitments. Durable updates only; proposals that are
 * not signed yet live in the channel's link and are laid on top with {@link #proposing}.
 *
 * @param fundings the outputs on which each commitment is signed: the one that the channel runs on, whose balances
 *     these are, and then the candidates of a pending splice
 * @param localNumber of our current commitment
 * @param remote the peer's commitments
 * @param localMsat what we own when every HTLC is still with the side that offered it
 * @param remoteMsat the same of the peer
 * @param feeratePerKw of commitments that no fee update below has reached
 * @param fees fee updates on their way, in order; the funder's
 * @param unacked the updates in our last commitment_signed until it is revoked: what a reconnection must send again
 * @param commitmentSentLast whether our last binding message of the dance was a commitment_signed rather than a
 *     revoke_and_ack: a reconnection must keep that order (BOLT 2, "Message Retransmission")
 * @param sentMsat in all HTLCs that we offered and that were fulfilled, since the beginning
 * @param receivedMsat the same of the peer's
 */
public record Commitments(ChannelParams params, List<Funding> fundings, long localNumber, Remote remote,
        long localMsat, long remoteMsat, int feeratePerKw, List<StagedFee> fees, HtlcTable<Htlc.Offered> offered,
        HtlcTable<Htlc.Received> received, long nextOfferedId, long nextReceivedId, SecretStore secrets,
        List<Update> unacked, boolean commitmentSentLast, long sentMsat, long receivedMsat) {

    public Commitments {
        if (fundings.isEmpty()) {
            throw new IllegalArgumentException("a channel has at least one funding");
        }
    }

    /**
     * @param number of the peer's latest commitment whose predecessor is revoked
     * @param point its per-commitment point
     * @param nextPoint that of commitment {@code number + 1}
     * @param awaitingRevocation whether we have signed {@code number + 1} too
     */
    public record Remote(long number, PublicKey point, PublicKey nextPoint, boolean awaitingRevocation) {

        /** The number of the last commitment of the peer that we signed. */
        public long signedNumber() {
            return awaitingRevocation ? number + 1 : number;
        }
    }

    public record StagedFee(int feeratePerKw, int stage) {
    }

    public static Commitments initial(ChannelParams params, Funding funding, long localMsat, long remoteMsat,
            int feeratePerKw, PublicKey remoteFirstPoint) {
        // The point of their commitment 1 comes with channel_ready; until then nothing can be signed.
        Remote remote = new Remote(0, remoteFirstPoint, remoteFirstPoint, false);
        return new Commitments(params, List.of(funding), 0, remote, localMsat, remoteMsat,
                feeratePerKw, List.of(), HtlcTable.empty(), HtlcTable.empty(), 0, 0, SecretStore.EMPTY, List.of(),
                false, 0, 0);
    }

    // --- events ---

    public Commitments commitmentSent(List<Update> updates) {
        Commitments next = proposing(updates, List.of()).step(Stage.Step.COMMITMENT_SENT, secrets);
        return next.with(fundings, localNumber, new Remote(remote.number, remote.point, remote.nextPoint, true),
                updates, true);
    }

    public Commitments commitmentReceived(List<Update> updates, Signature signature, List<Signature> htlcSignatures) {
        Commitments next = proposing(List.of(), updates).step(Stage.Step.COMMITMENT_RECEIVED, secrets);
        return next.with(replacing(funding().signed(signature, htlcSignatures)), localNumber + 1, next.remote, unacked,
                false);
    }

    public Commitments revocationReceived(Bytes32 secret, PublicKey nextPoint) {
        Remote next = new Remote(remote.number + 1, remote.nextPoint, nextPoint, false);
        return step(Stage.Step.REVOCATION_RECEIVED, secrets.add(remote.number, secret))
                .with(fundings, localNumber, next, List.of(), commitmentSentLast);
    }

    public Commitments withRemoteNextPoint(PublicKey nextPoint) {
        return with(fundings, localNumber, new Remote(remote.number, remote.point, nextPoint,
                remote.awaitingRevocation), unacked, commitmentSentLast);
    }

    /** With this in place of the funding that has the same output. */
    public Commitments with(Funding funding) {
        return with(replacing(funding), localNumber, remote, unacked, commitmentSentLast);
    }

    private List<Funding> replacing(Funding next) {
        return fundings.stream().map(known -> known.outPoint().equals(next.outPoint()) ? next : known).toList();
    }

    /** These commitments on that output alone, with the balances that they have there. */
    public Commitments on(Funding other) {
        return with(localMsatOn(other), remoteMsatOn(other), feeratePerKw, fees, offered, received, nextOfferedId,
                nextReceivedId).withFundings(List.of(other));
    }

    /** @param all the first must be the one that the channel runs on */
    public Commitments withFundings(List<Funding> all) {
        return with(all, localNumber, remote, unacked, commitmentSentLast);
    }

    public Commitments withReceived(HtlcTable<Htlc.Received> received) {
        return with(localMsat, remoteMsat, feeratePerKw, fees, offered, received, nextOfferedId, nextReceivedId);
    }

    /** These commitments with proposals of either side laid on top, at stage 0. */
    public Commitments proposing(List<Update> ours, List<Update> theirs) {
        if (ours.isEmpty() && theirs.isEmpty()) {
            return this;
        }
        Proposals proposals = new Proposals(this);
        ours.forEach(proposals::addOurs);
        theirs.forEach(proposals::addTheirs);
        return proposals.result();
    }

    private Commitments step(Stage.Step step, SecretStore secrets) {
        Settling settling = new Settling(step, remote.number + 1);
        HtlcTable<Htlc.Offered> nextOffered = offered.map(settling::offered);
        HtlcTable<Htlc.Received> nextReceived = received.map(settling::received);
        List<StagedFee> nextFees = new ArrayList<>(fees.size());
        int feerate = feeratePerKw;
        for (StagedFee fee : fees) {
            int stage = params.funder() ? step.ours(fee.stage) : step.theirs(fee.stage);
            if (stage == Stage.IRREVOCABLE) {
                feerate = fee.feeratePerKw;
            } else {
                // Every commitment has both or neither, and the last one counts: a peer could pile up any number.
                nextFees.removeIf(before -> before.stage == stage);
                nextFees.add(new StagedFee(fee.feeratePerKw, stage));
            }
        }
        long gainedMsat = settling.receivedMsat() - settling.sentMsat();
        return new Commitments(params, fundings, localNumber, remote, localMsat + gainedMsat, remoteMsat - gainedMsat,
                feerate, nextFees, nextOffered, nextReceived, nextOfferedId, nextReceivedId, secrets, unacked,
                commitmentSentLast, sentMsat + settling.sentMsat(), receivedMsat + settling.receivedMsat());
    }

    // --- questions ---

    /** The funding that the channel runs on. */
    public Funding funding() {
        return fundings.getFirst();
    }

    public Optional<Funding> funding(Bytes32 txid) {
        return fundings.stream().filter(known -> known.txid().equals(txid)).findFirst();
    }

    long localMsatOn(Funding other) {
        return localMsat + 1000 * (other.splicedSat().localSat() - funding().splicedSat().localSat());
    }

    long remoteMsatOn(Funding other) {
        return remoteMsat + 1000 * (other.splicedSat().remoteSat() - funding().splicedSat().remoteSat());
    }

    /** The shape of our commitments on that funding. */
    public CommitmentParams localCommitment() {
        return params.localCommitment(funding().output());
    }

    /** The shape of the peer's. */
    public CommitmentParams remoteCommitment() {
        return params.remoteCommitment(funding().output());
    }

    /** Balances and HTLCs of one commitment that both sides have agreed on. */
    public CommitmentSpec spec(View view) {
        Tally tally = Tally.of(fundings.size() == 1 ? this : on(funding()), view, List.of());
        return new CommitmentSpec(tally.toHolderMsat(), tally.toOtherMsat(), tally.feeratePerKw(), htlcs(view));
    }

    public List<CommitmentHtlc> htlcs(View view) {
        List<CommitmentHtlc> htlcs = new ArrayList<>(offered.size() + received.size());
        for (Htlc.Offered htlc : offered.htlcs()) {
            if (view.carries(htlc)) {
                htlcs.add(entry(htlc, view.isLocal()));
            }
        }
        for (Htlc.Received htlc : received.htlcs()) {
            if (view.carries(htlc)) {
                htlcs.add(entry(htlc, !view.isLocal()));
            }
        }
        return htlcs;
    }

    /** The ids of the holder's HTLCs that this commitment lacks because they are fulfilled, and the other still has. */
    public List<Long> fulfilled(View view) {
        Stream<? extends Htlc> paid = view.isLocal()
                ? offered.htlcs().stream().filter(htlc -> !view.carries(htlc) && view.hasPaid(htlc))
                : received.htlcs().stream().filter(htlc -> !view.carries(htlc) && view.hasPaid(htlc));
        return paid.map(Htlc::id).toList();
    }

    private static CommitmentHtlc entry(Htlc htlc, boolean offeredByHolder) {
        return new CommitmentHtlc(offeredByHolder, htlc.id(), htlc.amountMsat(), htlc.paymentHash(),
                htlc.cltvExpiry());
    }

    int feerate(View view) {
        int feerate = feeratePerKw;
        for (StagedFee fee : fees) {
            if (params.funder() ? view.hasOurs(fee.stage) : view.hasTheirs(fee.stage)) {
                feerate = fee.feeratePerKw;
            }
        }
        return feerate;
    }

    /** Updates of the peer's that we have revoked for and that still lack our signature on the peer's commitment. */
    public int unsigned() {
        int unsigned = 0;
        for (Htlc.Received htlc : received.htlcs()) {
            unsigned += htlc.stage() == Stage.SIGNED ? 1 : 0;
        }
        for (Htlc.Offered htlc : offered.htlcs()) {
            unsigned += htlc.removal().isPresent() && htlc.removal().get().stage() == Stage.SIGNED ? 1 : 0;
        }
        for (StagedFee fee : params.funder() ? List.<StagedFee>of() : fees) {
            unsigned += fee.stage() == Stage.SIGNED ? 1 : 0;
        }
        return unsigned;
    }

    /** Whether the peer has acknowledged an HTLC of ours, or our removal of one, and is still to sign for it. */
    public boolean awaitsSignature() {
        return offered.htlcs().stream().anyMatch(htlc -> htlc.stage() == Stage.ACKED)
                || received.htlcs().stream().flatMap(htlc -> htlc.removal().stream())
                        .anyMatch(removal -> removal.stage() == Stage.ACKED);
    }

    /**
     * Whether anything depends on an HTLC still. One that the peer has fulfilled is over when both sides have signed
     * commitments without it. One that it has failed is not: until it has revoked the one before, it may take it there.
     */
    public boolean hasHtlcs() {
        return !received.isEmpty() || !offered.htlcs().stream().allMatch(Commitments::isPaid);
    }

    /** Fulfilled, and in neither side's current commitment: it has no deadline (BOLT 2, "cltv_expiry_delta"). */
    public static boolean isPaid(Htlc.Offered htlc) {
        return !View.LOCAL.carries(htlc) && !View.REMOTE_SIGNED.carries(htlc) && View.REMOTE_SIGNED.hasPaid(htlc);
    }

    /** No HTLC and no fee update anywhere, and nobody owes a revocation (BOLT 2, "Closing Initiation"). */
    public boolean isQuiet() {
        return offered.isEmpty() && received.isEmpty() && fees.isEmpty() && !remote.awaitingRevocation;
    }

    // --- copies ---

    /** Nothing is said to the peer any more: of his HTLCs only those need their onions that have no outcome yet. */
    public Commitments ended() {
        return withReceived(received.map(htlc -> htlc.isUndecided() ? htlc : htlc.withoutOnions()));
    }

    /** To be shown only: nothing can be forwarded, failed back or sent again from these. */
    public Commitments withoutOnions() {
        return with(localMsat, remoteMsat, feeratePerKw, fees,
                offered.map(htlc -> htlc.at(htlc.stage(), htlc.removal().map(Htlc.Removal::withoutOnion))),
                received.map(Htlc.Received::withoutOnions), nextOfferedId, nextReceivedId)
                .with(Stream.concat(Stream.of(funding()), fundings.stream().skip(1).map(Funding::shown)).toList(),
                        localNumber, remote, List.of(), commitmentSentLast);
    }

    private Commitments with(List<Funding> fundings, long localNumber, Remote remote, List<Update> unacked,
            boolean commitmentSentLast) {
        return new Commitments(params, fundings, localNumber, remote, localMsat, remoteMsat, feeratePerKw, fees,
                offered, received,
                nextOfferedId, nextReceivedId, secrets, unacked, commitmentSentLast, sentMsat, receivedMsat);
    }

    Commitments with(long localMsat, long remoteMsat, int feeratePerKw, List<StagedFee> fees,
            HtlcTable<Htlc.Offered> offered, HtlcTable<Htlc.Received> received, long nextOfferedId,
            long nextReceivedId) {
        return new Commitments(params, fundings, localNumber, remote, localMsat, remoteMsat, feeratePerKw, fees,
                offered, received,
                nextOfferedId, nextReceivedId, secrets, unacked, commitmentSentLast, sentMsat, receivedMsat);
    }
}
