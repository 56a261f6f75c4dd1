package lnhub.node.lnd;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.lnd.records.HtlcsInFlight;
import lnhub.node.lnd.records.HtlcsInFlight.Fate;
import lnhub.node.lnd.records.HtlcsInFlight.Placed;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.LndHtlc;
import lnhub.protocol.books.HtlcName;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.forwarding.ImportedHtlc;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Turns lnd's HTLCs into the hub's, so that the two halves of a forward name each other. */
final class ImportedHtlcs {
    /** After a node failure the payer would avoid all our channels. */
    private static final Settlement FAILED =
            new Settlement.Rejected(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY).encode());

    private final HtlcsInFlight fates;
    private final Map<OutPoint, ChannelRef> refs;
    private final Context.NodeKey nodeKey;

    /** @param refs of all channels that move, by their funding outputs */
    ImportedHtlcs(HtlcsInFlight fates, Map<OutPoint, ChannelRef> refs, Context.NodeKey nodeKey) {
        this.fates = fates;
        this.refs = refs;
        this.nodeKey = nodeKey;
    }

    HtlcTable<Htlc.Offered> offered(LndChannel channel) {
        return new HtlcTable<>(inOrder(channel, false).map(htlc -> offered(channel, htlc)).toList());
    }

    /** @throws IllegalArgumentException if an onion that lnd has forwarded cannot be read */
    HtlcTable<Htlc.Received> received(LndChannel channel) {
        return new HtlcTable<>(inOrder(channel, true).map(htlc -> received(channel, htlc)).toList());
    }

    private static Stream<LndHtlc> inOrder(LndChannel channel, boolean incoming) {
        return channel.htlcs().stream().filter(htlc -> htlc.incoming() == incoming)
                .sorted(Comparator.comparingLong(LndHtlc::id));
    }

    private Htlc.Offered offered(LndChannel channel, LndHtlc htlc) {
        long upstreamExpiry = fates.fate(channel, htlc) instanceof Fate.Forwarded(Placed in) ? in.htlc().cltvExpiry()
                : 0;
        return new Htlc.Offered(htlc.id(), htlc.amountMsat(), htlc.paymentHash(), htlc.cltvExpiry(),
                origin(channel, htlc), Stage.IRREVOCABLE, Optional.empty(), channel.remoteCommit().height(),
                upstreamExpiry);
    }

    /** See {@link Event.Imported} for one whose outcome nobody needs. */
    private Origin origin(LndChannel channel, LndHtlc htlc) {
        return fates.fate(channel, htlc) instanceof Fate.Forwarded(Placed in)
                ? new Origin.Forwarded(ref(in.channel()), in.htlc().id())
                : new Origin.Forwarded(ref(channel), -1 - htlc.id());
    }

    private Htlc.Received received(LndChannel channel, LndHtlc htlc) {
        Htlc.Received plain = new Htlc.Received(htlc.id(), htlc.amountMsat(), htlc.paymentHash(), htlc.cltvExpiry(),
                htlc.onion(), Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(),
                channel.remoteCommit().height(), htlc.pathKey());
        return switch (fates.fate(channel, htlc)) {
            case Fate.Forwarded(Placed out) ->
                    new ImportedHtlc(plain, nodeKey).carriedBy(ref(out.channel()), out.htlc().amountMsat());
            case Fate.Paid(Bytes32 preimage) -> ended(channel, plain, new Settlement.Fulfilled(preimage));
            case Fate.Failed _ -> ended(channel, plain, FAILED);
            case Fate.Alone _ -> plain;
        };
    }

    /** On chain no peer is told, and the onion may be one that lnd never read. */
    private Htlc.Received ended(LndChannel channel, Htlc.Received htlc, Settlement outcome) {
        return channel.close().isPresent() ? htlc.settling(outcome) : new ImportedHtlc(htlc, nodeKey).ended(outcome);
    }

    /** Those whose preimage is known, with what each adds to our balance: the books count them already. */
    Map<HtlcName, Long> paidMsat(LndChannel channel) {
        Map<HtlcName, Long> paid = new LinkedHashMap<>();
        channel.htlcs().stream().filter(htlc -> fates.fate(channel, htlc) instanceof Fate.Paid)
                .forEach(htlc -> paid.put(htlc.incoming() ? HtlcName.incoming(ref(channel), htlc.id())
                        : HtlcName.of(origin(channel, htlc)), gainMsat(htlc)));
        return paid;
    }

    /** What the peer's next commitment, which has confirmed, has added to our balance by settling HTLCs. */
    long settledMsat(LndChannel channel) {
        return channel.remoteCommit().htlcs().stream()
                .filter(htlc -> channel.htlcs().stream().noneMatch(htlc::isSame) && fates.preimage(htlc).isPresent())
                .mapToLong(ImportedHtlcs::gainMsat).sum();
    }

    private static long gainMsat(LndHtlc htlc) {
        return htlc.incoming() ? htlc.amountMsat() : -htlc.amountMsat();
    }

    private ChannelRef ref(LndChannel channel) {
        return refs.get(channel.funding());
    }
}
