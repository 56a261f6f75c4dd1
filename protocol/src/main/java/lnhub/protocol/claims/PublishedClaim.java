package lnhub.protocol.claims;

import java.util.Collections;
import java.util.List;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A transaction of ours that takes outputs, as it was published.
 *
 * @param transaction with the witnesses of the claims; the wallet adds those of {@code coins}
 * @param outputs what it claims, in the order of its inputs
 * @param coins of the wallet that pay its fee
 * @param feeratePerKw for a CPFP child, together with its commitment
 * @param height of the tip when it was published
 */
public record PublishedClaim(Bytes32 txid, Bytes transaction, List<OutPoint> outputs, List<FeeInput> coins,
        long feeSat, long feeratePerKw, int height) {

    public boolean spendsAny(List<OutPoint> others) {
        return !Collections.disjoint(outputs, others);
    }

    public boolean spends(OutPoint output) {
        return outputs.contains(output);
    }
}
