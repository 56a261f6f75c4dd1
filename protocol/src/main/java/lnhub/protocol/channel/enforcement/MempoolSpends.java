package lnhub.protocol.channel.enforcement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * What in the mempool spends the outputs of closing channels. A channel records a transaction before it is published,
 * and keeps that record when the mempool refuses or replaces it. So only the mempool can tell what waits for a block.
 *
 * @param known whether the mempool has answered
 */
public record MempoolSpends(boolean known, Map<OutPoint, ChainTransaction> byInput) {
    public static final MempoolSpends UNKNOWN = new MempoolSpends(false, Map.of());

    /** @param spends of the outputs {@link #toAskFor} */
    public static MempoolSpends of(List<ChainTransaction> spends) {
        return new MempoolSpends(true, spends.stream()
                .flatMap(spend -> spend.inputs().stream().map(input -> Map.entry(input.outPoint(), spend)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (_, later) -> later)));
    }

    /** The funding output, and an input of each recorded claim. */
    public static Stream<OutPoint> toAskFor(Live state) {
        Stream<OutPoint> claimed = state instanceof OnChain onChain
                ? onChain.claims().stream().map(claim -> claim.outputs().getFirst()) : Stream.empty();
        return Stream.concat(funding(state).stream(), claimed);
    }

    /** A stranger can name anybody's output as his funding. */
    private static Optional<OutPoint> funding(Live state) {
        boolean spent = state instanceof OnChain onChain && onChain.spend().isPresent();
        boolean peersWord = state.funded().awaitsFunding() && !state.funded().params().funder();
        return spent || peersWord ? Optional.empty() : Optional.of(state.funded().funding().outPoint());
    }

    /** The commitment or mutual close of a channel whose funding output no block has spent. */
    public Optional<ChainTransaction> close(Live state) {
        return funding(state).map(byInput::get);
    }

    /** Whether it is known not to have the transaction with this input. */
    boolean lacks(Bytes32 txid, OutPoint input) {
        return known && !(byInput.containsKey(input) && byInput.get(input).txid().equals(txid));
    }
}
