package lnhub.protocol.channel;

import java.util.Comparator;
import java.util.List;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimResult;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;

/**
 * What a child of a commitment spends and pays to take the place of another. A mempool compares what the two pay for
 * their own weight, without the commitment's: there each further coin counts for much, and a child that pays more for
 * the commitment may be refused. So it spends as few as it can, and the others stay kept for the HTLCs.
 */
record NextChild(List<FeeInput> coins, long feeratePerKw) {
    /** What {@link ClaimBatch#FRAME_WEIGHT} may be too high by: it allows for many inputs, and a long script. */
    private static final int FRAME_SLACK = 4 * (2 + 2 + 12);

    /** @param mostPerKw what budget and coins allow; where that outbids nothing, it pays {@code feeratePerKw} */
    static NextChild of(PublishedClaim replaced, ClaimBatch child, List<FeeInput> given, long feeratePerKw,
            long mostPerKw, Bytes script) {
        List<FeeInput> largest = given.stream()
                .sorted(Comparator.comparingLong(FeeInput::amountSat).reversed()).toList();
        for (int count = 1; child.parent().isPresent() && count <= largest.size(); count++) {
            long outbidSat = replaced.feeSat() * ownWeight(child, count) / ownWeight(child, replaced.coins().size());
            // The rate is paid for the weight that it really has; a hundredth more for signatures, whose lengths vary.
            long outbidPerKw = (outbidSat + outbidSat / 100 + child.unconfirmed().feeSat()) * 1000
                    / (child.weight(count) - FRAME_SLACK);
            long rate = outbidPerKw > mostPerKw ? feeratePerKw : Math.max(feeratePerKw, outbidPerKw);
            List<FeeInput> coins = largest.subList(0, count);
            long sat = ClaimBatch.spendableSat(coins, script);
            long relaySat = ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * child.weight(count) / 1000;
            if (child.ratePaidWith(sat, count) > rate && sat > replaced.feeSat() + relaySat) {
                return new NextChild(List.copyOf(coins), rate);
            }
        }
        return new NextChild(given, feeratePerKw);
    }

    /** The rest of a child stays in one output where a second one would weigh more than its step pays for. */
    static ClaimResult built(ClaimRequest request, ClaimBatch batch, List<PublishedClaim> published) {
        ClaimResult result = ClaimTransaction.build(request);
        if (batch.parent().isPresent() && request.minimumFeeSat() > 0 && result instanceof ClaimTransaction halves
                && halves.outputs().size() > 1 && published.stream().anyMatch(old -> keepsOut(old, halves, batch))) {
            return ClaimTransaction.build(new ClaimRequest(request.claims(), request.feeInputs(),
                    request.scriptPubkey(), request.feeratePerKw(), halves.feeSat() - 1, request.minimumFeeSat(),
                    request.unconfirmed()));
        }
        return result;
    }

    private static boolean keepsOut(PublishedClaim old, ClaimTransaction next, ClaimBatch child) {
        return old.spends(child.claims().getFirst().outPoint())
                && ChainTransaction.parse(old.transaction()).outputs().size() == 1
                && next.feeSat() * ownWeight(child, old.coins().size())
                        <= (old.feeSat() + old.feeSat() / 100) * next.weight();
    }

    private static long ownWeight(ClaimBatch child, int coins) {
        return child.weight(coins) - child.unconfirmed().weight() - FRAME_SLACK;
    }
}
