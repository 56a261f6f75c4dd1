package lnhub.protocol.channel.limits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.ChannelRef;

/**
 * The HTLCs in one direction of a channel, as a defence against jamming sees them: an HTLC that nobody settles costs
 * its sender nothing, and takes room in both channels of its forward. This class measures, and
 * {@link LimitContext#admits} decides.
 */
public final class Occupancy {
    private final List<Entry> htlcs = new ArrayList<>();
    private final int slots;
    private final long balanceMsat;

    /** @param other the other channel of its forward; empty for a payment by or to this node */
    public record Entry(long id, Optional<ChannelRef> other, long amountMsat) {
    }

    /** @param inFlightLimitMsat unsigned */
    private Occupancy(int slots, long spendableMsat, long inFlightLimitMsat) {
        this.slots = slots;
        this.balanceMsat = inFlightLimitMsat < 0 ? spendableMsat : Math.min(spendableMsat, inFlightLimitMsat);
    }

    /** Our HTLCs. @param proposed our updates that are not signed yet */
    public static Occupancy outgoing(Commitments commitments, List<Update> proposed) {
        ChannelParams params = commitments.params();
        Occupancy occupancy = new Occupancy(
                Math.min(params.remote().maxAcceptedHtlcs(), params.local().maxAcceptedHtlcs()),
                commitments.localMsat() - Reserves.localSat(commitments) * 1000,
                params.remote().maxHtlcValueInFlightMsat());
        for (Htlc.Offered htlc : commitments.offered().htlcs()) {
            occupancy.htlcs.add(new Entry(htlc.id(), other(htlc.origin()), htlc.amountMsat()));
        }
        for (Update update : proposed) {
            if (update instanceof Update.Add add) {
                occupancy.htlcs.add(new Entry(add.id(), other(add.origin().orElseThrow()), add.amountMsat()));
            }
        }
        return occupancy;
    }

    /** The peer's HTLCs that we have taken on. Those that we fail back are gone in a moment. */
    public static Occupancy incoming(Commitments commitments) {
        SideParams local = commitments.params().local();
        Occupancy occupancy = new Occupancy(local.maxAcceptedHtlcs(),
                commitments.remoteMsat() - Reserves.remoteSat(commitments) * 1000, local.maxHtlcValueInFlightMsat());
        for (Htlc.Received htlc : commitments.received().htlcs()) {
            if (htlc.isUndecided() && htlc.assignment().isPresent()) {
                occupancy.htlcs.add(new Entry(htlc.id(), htlc.assignment().get() instanceof Assignment.ToChannel to
                        ? Optional.of(to.outgoing()) : Optional.empty(), htlc.amountMsat()));
            }
        }
        return occupancy;
    }

    private static Optional<ChannelRef> other(Origin origin) {
        return origin instanceof Origin.Forwarded from ? Optional.of(from.incoming()) : Optional.empty();
    }

    public List<Entry> htlcs() {
        return Collections.unmodifiableList(htlcs);
    }

    /** Of the slots and of the balance, for all peers together. */
    public List<Usage> usages() {
        return List.of(new Usage(htlcs.size(), 0, slots - htlcs.size()), balance());
    }

    /**
     * Whether we may offer this HTLC. Our own payments may take everything.
     *
     * @param proposed our updates that are not signed yet, this one among them
     * @param next the peer's next commitment with them
     */
    static boolean admitsOutgoing(Update.Add add, Commitments commitments, List<Update> proposed, Tally next,
            LimitContext context) {
        if (!(add.origin().orElseThrow() instanceof Origin.Forwarded from)) {
            return true;
        }
        Occupancy occupancy = outgoing(commitments, proposed);
        Predicate<Entry> ofPeer = withPeerOf(from.incoming(), context);
        long mostDustMsat = context.policy().maxDustExposureMsat();
        List<Usage> usages = new ArrayList<>(List.of(occupancy.slots(ofPeer), occupancy.balance()));
        if (next.isDust(add.amountMsat())) {
            usages.add(occupancy.amounts(next::isDust, ofPeer, _ -> mostDustMsat - next.feeExposureMsat()));
        } else {
            usages.add(new Usage(occupancy.htlcs.stream().filter(htlc -> !next.isDust(htlc.amountMsat)).count(), 0,
                    Limits.payableHtlcs(commitments, next)));
        }
        long smallBelowMsat = SmallHtlcs.aloneOfferedMsat(commitments, context);
        if (add.amountMsat() < smallBelowMsat) {
            usages.add(occupancy.amounts(msat -> msat < smallBelowMsat, ofPeer, used -> mostDustMsat - used));
        }
        return context.admits(from.incoming(), usages);
    }

    /**
     * Whether this HTLC of the peer's may go on to that channel. If so, it counts from now on.
     *
     * @param ours our commitment, which has it
     */
    public boolean admitIncoming(Htlc.Received htlc, ChannelRef outgoing, Tally ours, LimitContext context) {
        htlcs.add(new Entry(htlc.id(), Optional.of(outgoing), htlc.amountMsat()));
        List<Usage> usages = new ArrayList<>(List.of(slots(withPeerOf(outgoing, context)), balance()));
        if (ours.isDust(htlc.amountMsat())) {
            // The commitment's dust includes what is about to be failed back, which no peer is to be blamed for.
            usages.add(amounts(ours::isDust, _ -> false,
                    _ -> context.policy().maxDustExposureMsat() - ours.feeExposureMsat()));
        }
        boolean admitted = context.admits(outgoing, usages);
        if (!admitted) {
            htlcs.removeLast();
        }
        return admitted;
    }

    private static Predicate<Entry> withPeerOf(ChannelRef channel, LimitContext context) {
        return htlc -> htlc.other.isPresent() && context.haveSamePeer(htlc.other.get(), channel);
    }

    private Usage slots(Predicate<Entry> ofPeer) {
        long byPeer = htlcs.stream().filter(ofPeer).count();
        return new Usage(htlcs.size(), byPeer > 1 ? byPeer : 0, slots - htlcs.size());
    }

    /** Peers are not told apart, here and for outputs: one payment may need all of it, in any number of parts. */
    private Usage balance() {
        return amounts(_ -> true, _ -> false, used -> balanceMsat - used);
    }

    /** @param counted by the amount @param free given what is used */
    private Usage amounts(LongPredicate counted, Predicate<Entry> ofPeer, LongUnaryOperator free) {
        long usedMsat = 0;
        long byPeerMsat = 0;
        int byPeer = 0;
        for (Entry htlc : htlcs) {
            if (counted.test(htlc.amountMsat)) {
                usedMsat += htlc.amountMsat;
                if (ofPeer.test(htlc)) {
                    byPeerMsat += htlc.amountMsat;
                    byPeer++;
                }
            }
        }
        return new Usage(usedMsat, byPeer > 1 ? byPeerMsat : 0, free.applyAsLong(usedMsat));
    }
}
