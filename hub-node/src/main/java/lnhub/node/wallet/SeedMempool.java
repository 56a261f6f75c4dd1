package lnhub.node.wallet;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Asks the mempool about the coins of a {@link SeedWallet}. A claim that lost to another is gone from there without a
 * word: what was to pay for it is whole again. Nor is it told what comes into a crowded one, where coins get stuck.
 */
final class SeedMempool {
    private final Chain chain;
    private final SeedCoins coins;

    SeedMempool(Chain chain, SeedCoins coins) {
        this.chain = chain;
        this.coins = coins;
    }

    /** About all coins. Nobody waits for it. */
    void look() {
        Map<OutPoint, Bytes32> spent = coins.spentUnconfirmed();
        chain.unconfirmedSpends(Stream.concat(spent.keySet().stream(), coins.unspent().stream()
                .map(OwnOutput::outPoint)).collect(Collectors.toSet())).thenAccept(all -> all.forEach(coins::see));
        forgetGone(spent);
        coins.stranded((entry, known) -> LostCoins.anyOf(entry, chain, known).thenAccept(lost -> {
            if (lost) {
                coins.forgetStranded(entry);
            }
        }));
    }

    /** Whether coins that were given back are whole again: another claim may need them before the next block. */
    CompletionStage<Void> lookAt(List<FeeInput> released) {
        Map<OutPoint, Bytes32> spent = coins.spentUnconfirmed();
        spent.keySet().retainAll(released.stream().map(FeeInput::outPoint).collect(Collectors.toSet()));
        return forgetGone(spent);
    }

    /** Never fails: it is asked again with the next block. */
    private CompletionStage<Void> forgetGone(Map<OutPoint, Bytes32> spent) {
        return CompletableFuture.allOf(spent.entrySet().stream().map(spend -> chain.spendableOutput(spend.getKey())
                .thenAccept(there -> there.ifPresent(free -> coins.forgetUnlessConfirmed(spend.getValue())))
                .toCompletableFuture()).toArray(CompletableFuture<?>[]::new)).exceptionally(unknown -> null);
    }
}
