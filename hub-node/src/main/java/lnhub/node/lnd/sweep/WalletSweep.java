package lnhub.node.lnd.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.SpendingLimits;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RpcError;
import lnhub.protocol.crypto.LndRootKey;

/**
 * Sends all confirmed UTXOs of lnd's wallet to the hub's. It keeps no state: what is spent, also in the mempool, is
 * left alone, so it can be repeated at any time. It replaces only its own transactions, at a higher feerate.
 */
public final class WalletSweep {
    private static final int COINBASE_MATURITY = 100;

    private final BitcoindRpc bitcoind;
    private final HubWallet hub;
    private final LndRootKey root;

    /**
     * @param txid   empty in a dry run
     * @param inputs each as txid:index
     */
    public record Sent(Optional<String> txid, List<String> inputs, int outputs, long amountSat, long feeSat) {
    }

    /** A UTXO that stays in lnd's wallet. */
    public record Left(String outpoint, long amountSat, Reason reason) {
    }

    public enum Reason { IMMATURE, UNECONOMICAL, ALREADY_SPENT }

    /** @param replaced the txids of earlier sweeps */
    public record Result(List<Sent> sent, List<Left> left, List<String> replaced) {
    }

    public WalletSweep(BitcoindRpc bitcoind, HubWallet hub, LndRootKey root) {
        this.bitcoind = bitcoind;
        this.hub = hub;
        this.root = root;
    }

    /**
     * @param addresses how many of each branch are looked for
     * @param dryRun    takes no address and signs nothing
     */
    public Result run(int addresses, int feeratePerKw, boolean dryRun) throws IOException, InterruptedException {
        List<Sent> sent = new ArrayList<>();
        List<Left> left = new ArrayList<>();
        try {
            List<LndUtxo> spendable = new ArrayList<>();
            List<LndUtxo> found = UtxoScan.find(bitcoind, root, hub.network().isMainnet(), addresses);
            EarlierSweeps earlier = new EarlierSweeps(bitcoind, hub.utxos(), feeratePerKw);
            for (LndUtxo utxo : found) {
                obstacle(utxo, earlier).ifPresentOrElse(reason -> left.add(left(utxo, reason)),
                        () -> spendable.add(utxo));
            }
            spendable.sort(Comparator.comparingLong(LndUtxo::amountSat).reversed());
            requireFeeBelowAmount(spendable, feeratePerKw);
            spendable.stream().filter(utxo -> !SweepTransaction.isWorthSpending(utxo, feeratePerKw))
                    .forEach(utxo -> left.add(left(utxo, Reason.UNECONOMICAL)));
            spendable.removeIf(utxo -> !SweepTransaction.isWorthSpending(utxo, feeratePerKw));
            List<Long> walletSat = new ArrayList<>(earlier.otherUtxosSat());
            long reserveSat = hub.reserveSat();
            for (List<LndUtxo> inputs : SweepTransaction.batches(spendable)) {
                Optional<SweepTransaction> planned = SweepTransaction.plan(inputs, feeratePerKw, walletSat, reserveSat);
                if (planned.isPresent()) {
                    sent.add(send(planned.get(), dryRun));
                    walletSat.addAll(planned.get().outputsSat());
                } else {
                    inputs.forEach(utxo -> left.add(left(utxo, Reason.UNECONOMICAL)));
                }
            }
            return new Result(sent, left, sent.isEmpty() ? List.of() : earlier.found());
        } catch (IOException | ChainException | RpcError failed) {
            List<String> published = sent.stream().flatMap(each -> each.txid().stream()).toList();
            throw new IOException(failed.getMessage() + (published.isEmpty() ? ""
                    : ". Published before that: " + String.join(", ", published)), failed);
        }
    }

    /** What no feerate is low enough for is only listed as left, so that the command can be repeated. */
    private static void requireFeeBelowAmount(List<LndUtxo> utxos, int feeratePerKw) throws IOException {
        IntPredicate wouldDo = perKw -> SweepTransaction.batches(utxos.stream()
                        .filter(utxo -> SweepTransaction.isWorthSpending(utxo, perKw)).toList()).stream()
                .flatMap(inputs -> SweepTransaction.plan(inputs, perKw, List.of(), 0).stream())
                .mapToLong(planned -> planned.amountSat() - planned.feeSat()).sum() > 0;
        if (!wouldDo.test(feeratePerKw) && wouldDo.test(FeeRates.FLOOR_PER_KW)) {
            throw new IOException("nothing was swept: " + SpendingLimits.feeTakesAll(feeratePerKw, wouldDo));
        }
    }

    /** The scan knows nothing of the mempool, nor of blocks that came while it ran. */
    private Optional<Reason> obstacle(LndUtxo utxo, EarlierSweeps earlier) throws InterruptedException {
        JsonNode now = bitcoind.call("gettxout", utxo.txid(), utxo.index(), true);
        if (now.isNull()) {
            return earlier.spend(utxo) ? Optional.empty() : Optional.of(Reason.ALREADY_SPENT);
        }
        if (now.path("coinbase").asBoolean() && now.path("confirmations").asInt() < COINBASE_MATURITY) {
            return Optional.of(Reason.IMMATURE);
        }
        return Optional.empty();
    }

    private static Left left(LndUtxo utxo, Reason reason) {
        return new Left(utxo.name(), utxo.amountSat(), reason);
    }

    private Sent send(SweepTransaction planned, boolean dryRun) throws IOException, InterruptedException {
        int outputs = planned.outputsSat().size();
        return new Sent(dryRun ? Optional.empty() : Optional.of(publish(planned)),
                planned.inputs().stream().map(LndUtxo::name).toList(), outputs, planned.amountSat(), planned.feeSat());
    }

    private String publish(SweepTransaction planned) throws IOException, InterruptedException {
        Transaction tx = planned.signed(hub.newScripts(planned.outputsSat().size()));
        hub.markImport(tx.txid.toString(), planned.feeSat());
        try {
            return bitcoind.call("sendrawtransaction", HexFormat.of().formatHex(Transaction.write(tx))).asText();
        } catch (RpcError refused) {
            throw new IOException("bitcoind refuses the sweep (" + refused.getMessage() + "): repeat the command, with"
                    + " a higher --sat_per_vbyte if the fee is too low", refused);
        }
    }
}
