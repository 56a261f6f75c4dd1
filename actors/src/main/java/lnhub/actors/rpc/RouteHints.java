package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.invoice.RoutingHint;

/** Chooses the unannounced channels that an invoice names (BOLT 11, field r). */
public final class RouteHints {
    /** As lnd has it. */
    public static final int MAX = 20;

    /** @param inboundMsat the most that can come in by it now */
    record Candidate(RoutingHint hint, long inboundMsat) {
    }

    private RouteHints() {
    }

    /**
     * Those that can receive most, until together they can receive the amount. Channels that can receive nothing are
     * named only if there are no others: the invoice may be paid when they can.
     *
     * @param amountMsat 0: the payer chooses, so all are named
     * @param most how many there is room for
     */
    static List<RoutingHint> choose(List<Candidate> candidates, long amountMsat, int most) {
        boolean anyInbound = candidates.stream().anyMatch(candidate -> candidate.inboundMsat > 0);
        List<RoutingHint> chosen = new ArrayList<>();
        long coveredMsat = 0;
        for (Candidate next : candidates.stream().filter(candidate -> candidate.inboundMsat > 0 || !anyInbound)
                .sorted(Comparator.comparingLong(Candidate::inboundMsat).reversed()).limit(most).toList()) {
            if (amountMsat == 0 || coveredMsat < amountMsat) {
                chosen.add(next.hint);
                coveredMsat += next.inboundMsat;
            }
        }
        return chosen;
    }

    /** The peer's balance above its reserve and, if it opened the channel, the fee (BOLT 2, "Adding an HTLC"). */
    static long inboundMsat(Live channel) {
        ChannelParams params = channel.funded().params();
        Balances balances = Balances.of(channel);
        long keptSat = params.local().channelReserveSat()
                + (params.funder() ? 0 : balances.commitFeeSat() + balances.anchorsSat());
        long inFlightMsat = params.local().maxHtlcValueInFlightMsat();
        return Math.clamp(balances.remoteMsat() - keptSat * 1000, 0, inFlightMsat < 0 ? Long.MAX_VALUE : inFlightMsat);
    }
}
