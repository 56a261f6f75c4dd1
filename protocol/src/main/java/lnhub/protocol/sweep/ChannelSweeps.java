package lnhub.protocol.sweep;

import java.util.List;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Everything that one channel wants taken, either with UTXOs of the wallet or without. It replaces the list before it.
 *
 * @param height of the tip as the channel knows it, like the estimates
 * @param script where the change goes
 * @param needsUtxos whether the wallet pays the fees
 * @param admittedWeight what the wallet would have to pay for if all channels of the node closed now
 * @param attempts the channel's recorded transactions, whether or not a mempool has them
 */
public record ChannelSweeps(ChannelRef channel, int height, Estimates estimates, Bytes script, boolean needsUtxos,
        long admittedWeight, List<SweepRequest> requests, List<Attempt> attempts) {

    /** @param waited how many blocks have passed over it */
    public record Attempt(Bytes32 txid, List<OutPoint> outputs, List<FeeInput> utxos, long feeratePerKw, int waited) {
    }

    public ChannelSweeps {
        requests = List.copyOf(requests);
        attempts = List.copyOf(attempts);
    }

    /** Those that the next block may contain. */
    public List<SweepRequest> mature() {
        return requests.stream().filter(request -> request.fromHeight() <= height + 1).toList();
    }
}
