package lnhub.ops;

import akka.actor.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.WalletApi;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What a {@link FakeNode} has on chain: one coin in a block and one in none, and the transaction that made them. */
record FakeCoins(FakeNode node) implements WalletApi {
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "ab".repeat(20));

    @Override
    public CompletionStage<List<Coin>> unspent() {
        return CompletableFuture.completedFuture(List.of(new Coin(FakeNode.FUNDING, 700, SCRIPT, "bcrt1q", 6),
                new Coin(FakeNode.FUNDING, 50, SCRIPT, "bcrt1q", 0)));
    }

    @Override
    public CompletionStage<String> newTaprootAddress() {
        return CompletableFuture.completedFuture("bcrt1pfake");
    }

    @Override
    public CompletionStage<List<Address>> addresses() {
        throw new UnsupportedOperationException("addresses are tested with a real node");
    }

    @Override
    public CompletionStage<Transaction> find(Bytes32 txid) {
        throw new UnsupportedOperationException("single transactions are tested with a real node");
    }

    @Override
    public FeeEstimate feeWithin(int blocks) {
        return new FeeEstimate(2_500 / blocks, node.mempoolMinimum);
    }

    @Override
    public boolean lacksEstimates() {
        return node.lacksEstimates;
    }

    @Override
    public CompletionStage<Cost> costOf(Map<String, Long> amountsSat, int blocks, int leastConfirmations) {
        node.asked.add(amountsSat + " " + blocks + " " + leastConfirmations);
        return CompletableFuture.completedFuture(new Cost(141, 250, List.of(FakeNode.FUNDING)));
    }

    @Override
    public CompletionStage<List<Transaction>> transactions(Span span) {
        node.asked.add(span);
        Transaction old = new Transaction(FakeNode.FUNDING.txid(), 100, 11, Optional.of(FakeNode.HASH), FakeNode.TIME,
                -750, 50, List.of(new Input(FakeNode.FUNDING, true)),
                List.of(new Output(700, SCRIPT, Optional.of("bcrt1q"), false)), Bytes.fromHex("0200"), "rent");
        Transaction fresh = new Transaction(FakeNode.HASH, 0, 0, Optional.empty(), FakeNode.TIME, 5, 0, List.of(),
                List.of(new Output(0, Bytes.fromHex("6a00"), Optional.empty(), false)), Bytes.EMPTY, "");
        return CompletableFuture.completedFuture(List.of(old, fresh));
    }

    @Override
    public CompletionStage<Long> count(int from, int to, boolean unconfirmed) {
        return CompletableFuture.completedFuture(2L);
    }
}
