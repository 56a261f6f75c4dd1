package lnhub.node.lnd.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.ops.lnrpc.Utxo;

/** Finds the sweeps in the mempool that one at a higher feerate replaces. */
final class EarlierSweeps {
    /** bitcoind's least step for a replacement, by default. */
    private static final int STEP_PER_KW = 250;

    private final BitcoindRpc bitcoind;
    private final List<Utxo> wallet;
    private final int feeratePerKw;
    private final Map<String, Boolean> replaced = new HashMap<>();

    /** @param wallet the hub's UTXOs */
    EarlierSweeps(BitcoindRpc bitcoind, List<Utxo> wallet, int feeratePerKw) {
        this.bitcoind = bitcoind;
        this.wallet = wallet;
        this.feeratePerKw = feeratePerKw;
    }

    /** Whether one of them spends it. */
    boolean spend(LndUtxo utxo) throws InterruptedException {
        ArrayNode outputs = JsonNodeFactory.instance.arrayNode();
        outputs.addObject().put("txid", utxo.txid()).put("vout", utxo.index());
        String txid = bitcoind.call("gettxspendingprevout", outputs).path(0).path("spendingtxid").asText();
        if (!replaced.containsKey(txid)) {
            replaced.put(txid, isReplaced(txid));
        }
        return replaced.get(txid);
    }

    /** Only one whose outputs are all the hub's, and unspent: lnd may have published a payment or a funding. */
    private boolean isReplaced(String txid) throws InterruptedException {
        long ours = wallet.stream().filter(utxo -> utxo.getOutpoint().getTxidStr().equals(txid)).count();
        if (ours == 0 || bitcoind.call("getrawtransaction", txid, true).path("vout").size() != ours) {
            return false;
        }
        JsonNode entry = bitcoind.call("getmempoolentry", txid);
        long feeSat = entry.path("fees").path("base").decimalValue().movePointRight(8).longValueExact();
        return entry.path("descendantcount").asInt() == 1
                && feeSat * 1000 / (4 * entry.path("vsize").asLong()) / STEP_PER_KW < feeratePerKw / STEP_PER_KW;
    }

    /** The txids of those that {@link #spend} has found. */
    List<String> found() {
        return replaced.keySet().stream().filter(replaced::get).sorted().toList();
    }

    /** What the hub's wallet has without them. */
    List<Long> otherUtxosSat() {
        return wallet.stream().filter(utxo -> !replaced.getOrDefault(utxo.getOutpoint().getTxidStr(), false))
                .map(Utxo::getAmountSat).toList();
    }
}
