package lnhub.protocol.sweep;

import java.util.List;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/**
 * A transaction that a channel is to publish.
 *
 * @param outputs that it takes, in the order of its inputs
 * @param utxos of the wallet that pay its fee
 * @param feeratePerKw what {@code feeSat} comes to; for a CPFP child, together with its commitment
 * @param changeOutputs into how many equal outputs the rest is split
 */
public record SweepOrder(ChannelRef channel, List<OutPoint> outputs, List<FeeInput> utxos, long feeSat,
        long feeratePerKw, int changeOutputs) {

    public SweepOrder {
        outputs = List.copyOf(outputs);
        utxos = List.copyOf(utxos);
    }
}
