package lnhub.protocol.books;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.units.ChannelRef;

/**
 * An HTLC that a channel's balance does not count yet. Its forward, payment or invoice may be in the books already.
 *
 * @param msat what it adds to our balance if it is paid; negative for one that we offered
 * @param unearned of a forward that the next peer has been paid for, and that has not paid us so far
 */
public record OpenHtlc(HtlcName name, long msat, Optional<Outgoing> unearned) {
    /** The other half of a forward. */
    public record Outgoing(ChannelRef channel, long msat) {
    }

    /** @param earned ids of the peer's HTLCs that have paid us on chain */
    public static List<OpenHtlc> of(Commitments commitments, Set<Long> earned) {
        return Stream.concat(
                commitments.offered().htlcs().stream().map(htlc ->
                        new OpenHtlc(HtlcName.of(htlc.origin()), -htlc.amountMsat(), Optional.empty())),
                commitments.received().htlcs().stream().map(htlc ->
                        new OpenHtlc(HtlcName.incoming(commitments.params().ref(), htlc.id()), htlc.amountMsat(),
                                paidOut(htlc).filter(_ -> !earned.contains(htlc.id())))))
                .toList();
    }

    private static Optional<Outgoing> paidOut(Htlc.Received htlc) {
        return htlc.preimage().isPresent() && htlc.assignment().orElse(null) instanceof Assignment.ToChannel to
                ? Optional.of(new Outgoing(to.outgoing(), to.amountOutMsat())) : Optional.empty();
    }
}
