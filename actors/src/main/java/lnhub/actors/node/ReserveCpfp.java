package lnhub.actors.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.Reconciler;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.FeeBumps;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims spend only confirmed UTXOs, and a payment of the wallet may have turned the reserve into unconfirmed change.
 * While a force close needs the reserve, such payments are bumped by CPFP, as {@code hub wallet bumpfee} would.
 */
public record ReserveCpfp(ApiServices services, FeeBumps bumps) {
    private static final Logger LOG = LoggerFactory.getLogger(ReserveCpfp.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(15);
    private static final int TARGET_BLOCKS = 2;

    public void start() {
        Reconciler.every(services.system(), CHECK_EVERY, "bump the payments that hold the reserve", this::run);
    }

    private CompletionStage<?> run() {
        if (services.channels().all().seen().stream().noneMatch(ReserveCpfp::needsUtxos)) {
            return CompletableFuture.completedStage(null);
        }
        Wallet wallet = services.chain().wallet();
        return wallet.balance().thenCompose(balance ->
                balance.confirmedSat() + balance.lockedSat() >= balance.feeReserveSat()
                        ? CompletableFuture.completedStage(null)
                        : wallet.utxos().thenCompose(all -> services.tables().ask(() -> change(all)))
                                .thenCompose(this::bumpAll));
    }

    private static boolean needsUtxos(NodeChannels.Seen channel) {
        return channel.state() instanceof OnChain closing && closing.funded().params().format().allowsCpfp()
                && (closing.spentBy().isEmpty() || closing.funded().commitments().hasHtlcs());
    }

    /** The largest output of each unconfirmed payment of ours. We do not pay for the transactions of others. */
    private List<OutPoint> change(List<Wallet.Coin> utxos) throws SQLException {
        List<OutPoint> change = new ArrayList<>();
        Set<Bytes32> seen = new HashSet<>();
        for (Unspent utxo : utxos.stream().filter(each -> !each.locked()).map(Wallet.Coin::output)
                .filter(output -> output.confirmations() == 0)
                .sorted(Comparator.comparingLong(Unspent::amountSat).reversed()).toList()) {
            Bytes32 txid = utxo.outPoint().txid();
            if (seen.add(txid) && services.tables().transactions().find(txid)
                    .filter(row -> !row.ourInputs().isEmpty() && !row.claim()).isPresent()) {
                change.add(utxo.outPoint());
            }
        }
        return change;
    }

    /** A payment that pays the estimate, by itself or with a child, is refused: so this may repeat on any process. */
    private CompletionStage<Void> bumpAll(List<OutPoint> change) {
        ChainView view = services.chain().view();
        OptionalInt feerate = view.lacksFeeRates() ? OptionalInt.empty()
                : OptionalInt.of(view.feerateWithin(TARGET_BLOCKS));
        return CompletableFuture.allOf(change.stream().map(utxo -> bumps.bumpFee(utxo, feerate, OptionalLong.empty())
                .handle((child, refused) -> {
                    if (refused == null) {
                        LOG.warn("a force close needs the reserve: payment {} is bumped by {}", utxo.txid().reversed(),
                                child.reversed());
                    } else {
                        LOG.debug("payment {} is not bumped: {}", utxo.txid().reversed(),
                                StageFailure.cause(refused).getMessage());
                    }
                    return null;
                }).toCompletableFuture()).toArray(CompletableFuture<?>[]::new));
    }
}
