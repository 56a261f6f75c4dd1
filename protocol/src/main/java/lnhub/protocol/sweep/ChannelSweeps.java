package lnhub.protocol.sweep;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * @param version of its transactions; mempools take smaller ones only of version 3
 * @param admittedWeight what the wallet would have to pay for if all channels of the node closed now
 * @param attempts the channel's recorded transactions, whether or not a mempool has them
 */
public record ChannelSweeps(ChannelRef channel, int height, Estimates estimates, Bytes script, boolean needsUtxos,
        int version, long admittedWeight, List<SweepRequest> requests, List<Attempt> attempts) {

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

    /** Our anchor on a commitment of the peer's that was seen in the mempool. */
    Optional<OutPoint> seenAnchor() {
        return requests.stream().filter(request -> request.isAnchor(SweepRequest.SEEN_ANCHOR))
                .map(SweepRequest::output).findFirst();
    }

    /** The attempts that can still confirm, as a mempool would show them. Fees are reckoned from their feerates. */
    public List<MempoolTx> presumedMempool() {
        Map<OutPoint, SweepRequest> open = requests.stream()
                .collect(Collectors.toMap(SweepRequest::output, request -> request));
        return attempts.stream().filter(attempt -> open.keySet().containsAll(attempt.outputs)).map(attempt -> {
            Batch batch = new Batch(this, attempt.outputs.stream().map(open::get).toList(), Optional.empty(), true,
                    Optional.empty());
            long weight = Sweep.weight(batch, attempt.utxos, 1);
            return new MempoolTx(attempt.txid, Stream.concat(attempt.outputs.stream(),
                    attempt.utxos.stream().map(FeeInput::outPoint)).toList(),
                    Math.ceilDiv(attempt.feeratePerKw * (weight + batch.parent().weight()), 1000)
                            - batch.parent().feeSat(), weight);
        }).toList();
    }
}
