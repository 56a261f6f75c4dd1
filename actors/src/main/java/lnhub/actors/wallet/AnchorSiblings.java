package lnhub.actors.wallet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes32;

/**
 * Finds the peer's child of a zero-fee commitment where it spends another output than the anchor, as it may when the
 * anchor is not dust. A version 3 parent has only one child (BIP 431), so ours must pay to evict that one. The planner
 * is therefore told that it spends the anchor too.
 */
final class AnchorSiblings {
    /** 114 HTLCs each way (BOLT 2), two balances and the anchor. */
    private static final int MAX_OUTPUTS = 2 * 114 + 3;

    private AnchorSiblings() {
    }

    /** @param spends what spends requested outputs and UTXOs of the wallet */
    static CompletionStage<List<MempoolTx>> addTo(List<MempoolTx> spends, Chain chain, List<ChannelSweeps> channels,
            List<FeeInput> wallet) {
        Set<OutPoint> spent = spends.stream().flatMap(tx -> tx.inputs().stream()).collect(Collectors.toSet());
        Set<OutPoint> utxos = wallet.stream().map(FeeInput::outPoint).collect(Collectors.toSet());
        Set<Bytes32> attempts = channels.stream().flatMap(channel -> channel.attempts().stream())
                .map(ChannelSweeps.Attempt::txid).collect(Collectors.toSet());
        List<OutPoint> anchors = channels.stream().flatMap(channel -> channel.mature().stream())
                .filter(request -> request.parent().isPresent()).map(SweepRequest::output)
                .filter(anchor -> !spent.contains(anchor)).toList();
        CompletionStage<List<MempoolTx>> all = CompletableFuture.completedFuture(spends);
        for (OutPoint anchor : anchors) {
            // The planner would take one of ours for the anchor's own claim, and batch the two.
            all = all.thenCombine(children(chain, anchor), (known, children) -> children.stream()
                    .filter(tx -> !attempts.contains(tx.txid()) && tx.inputs().stream().noneMatch(utxos::contains))
                    .findFirst().map(sibling -> withSibling(known, sibling, anchor)).orElse(known));
        }
        return all;
    }

    private static CompletionStage<List<MempoolTx>> children(Chain chain, OutPoint anchor) {
        return chain.spendableOutput(anchor).thenCompose(output -> output
                .filter(found -> found.confirmations() == 0 && found.scriptPubkey().equals(Truc.ANCHOR_SCRIPT))
                .map(_ -> MempoolConflicts.read(chain, IntStream.range(0, MAX_OUTPUTS)
                        .mapToObj(index -> new OutPoint(anchor.txid(), index)).collect(Collectors.toSet())))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of())));
    }

    private static List<MempoolTx> withSibling(List<MempoolTx> known, MempoolTx sibling, OutPoint anchor) {
        List<MempoolTx> all = new ArrayList<>(known);
        all.removeIf(tx -> tx.txid().equals(sibling.txid()));
        all.add(new MempoolTx(sibling.txid(),
                Stream.concat(sibling.inputs().stream(), Stream.of(anchor)).distinct().toList(), sibling.feeSat(),
                sibling.weight()));
        return all;
    }
}
