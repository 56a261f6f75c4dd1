package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Who owns what in a channel, by our latest commitment, for people to read. Nothing is rounded or taken off for fees:
 * {@code localMsat + remoteMsat} and the amounts of {@code htlcs} are the capacity.
 *
 * @param commitFeeSat the base fee of our commitment (BOLT 3, "Fee Calculation"), the funder's to pay
 * @param anchorsSat value of the anchor outputs, the funder's to pay too
 * @param commitWeight the expected weight that the fee is for
 * @param commitmentNumber of our commitment: how many we have revoked
 * @param sentMsat in all HTLCs that we offered and that were fulfilled, since the beginning
 * @param pushedMsat what the funder gave the fundee at the beginning (BOLT 2, open_channel, push_msat)
 */
public record Balances(long localMsat, long remoteMsat, long commitFeeSat, long anchorsSat, int commitWeight,
        int feeratePerKw, List<InFlight> htlcs, long commitmentNumber, long sentMsat, long receivedMsat,
        long pushedMsat) {

    /**
     * @param lockedIn in both commitments, every earlier one revoked
     * @param other the channel that it came by or goes on over; empty for payments of our own
     */
    public record InFlight(boolean incoming, long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry,
            boolean lockedIn, Optional<ChannelRef> other) {
    }

    public static Balances of(Live state) {
        Commitments commitments = state.funded().commitments();
        ChannelParams params = commitments.params();
        Tally tally = Tally.of(commitments.on(commitments.funding()), View.LOCAL, List.of());
        // A deep reorganisation can end a channel on a funding that a splice had replaced, and that has too little.
        CommitmentSpec spec = new CommitmentSpec(Math.max(0, tally.toHolderMsat()), Math.max(0, tally.toOtherMsat()),
                tally.feeratePerKw(), commitments.htlcs(View.LOCAL));
        Funding.Spliced spliced = commitments.funding().splicedSat();
        long openedSat = commitments.funding().capacitySat() - spliced.localSat() - spliced.remoteSat();
        int untrimmed = tally.untrimmed();
        long startMsat = commitments.localMsat() + commitments.sentMsat() - commitments.receivedMsat()
                - spliced.localSat() * 1000;
        return new Balances(spec.toHolderMsat(), spec.toOtherMsat(),
                Trimming.commitmentFeeSat(params.format(), spec.feeratePerKw(), untrimmed),
                params.format().anchorsSat(), params.format().commitmentWeight(untrimmed), spec.feeratePerKw(),
                spec.htlcs().stream().map(htlc -> inFlight(commitments, htlc)).toList(), commitments.localNumber(),
                commitments.sentMsat(), commitments.receivedMsat(),
                params.funder() ? openedSat * 1000 - startMsat : startMsat);
    }

    private static InFlight inFlight(Commitments commitments, CommitmentHtlc htlc) {
        Optional<? extends Htlc> known = htlc.offeredByHolder()
                ? commitments.offered().get(htlc.id()) : commitments.received().get(htlc.id());
        return new InFlight(!htlc.offeredByHolder(), htlc.id(), htlc.amountMsat(), htlc.paymentHash(),
                htlc.cltvExpiry(), known.map(found -> found.stage() == Stage.IRREVOCABLE).orElse(false),
                known.flatMap(Balances::other));
    }

    private static Optional<ChannelRef> other(Htlc htlc) {
        return switch (htlc) {
            case Htlc.Offered offered when offered.origin() instanceof Origin.Forwarded from ->
                    Optional.of(from.incoming());
            case Htlc.Received received when received.assignment().orElse(null) instanceof Assignment.ToChannel to ->
                    Optional.of(to.outgoing());
            default -> Optional.empty();
        };
    }
}
