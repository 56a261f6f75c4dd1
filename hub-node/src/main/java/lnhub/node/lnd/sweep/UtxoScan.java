package lnhub.node.lnd.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RpcError;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.LndRootKey.WalletAccount;

/** Finds lnd's UTXOs with {@code scantxoutset}, which works on a pruned node. bitcoind gets public keys only. */
final class UtxoScan {
    /** Minutes on mainnet with an SSD. bitcoind is silent meanwhile. */
    private static final Duration LONGEST = Duration.ofHours(3);
    /** The end of the key's origin in the descriptor of a result, as in wpkh([d34db33f/1/17]02...). */
    private static final Pattern BRANCH_AND_INDEX = Pattern.compile("/([01])/(\\d{1,9})]");

    private UtxoScan() {
    }

    /** @param addresses how many of each branch are looked for */
    static List<LndUtxo> find(BitcoindRpc bitcoind, LndRootKey root, boolean mainnet, int addresses)
            throws IOException, InterruptedException {
        ArrayNode descriptors = JsonNodeFactory.instance.arrayNode();
        for (WalletAccount account : WalletAccount.values()) {
            for (int branch = 0; branch <= 1; branch++) {
                String keys = root.walletXpub(mainnet, account) + "/" + branch + "/*";
                descriptors.addObject().put("desc", AddressType.of(account, branch).descriptor(keys))
                        .put("range", addresses - 1);
            }
        }
        List<LndUtxo> found = new ArrayList<>();
        for (JsonNode unspent : scan(bitcoind, descriptors).path("unspents")) {
            found.add(withKey(root, unspent));
        }
        return found;
    }

    private static JsonNode scan(BitcoindRpc bitcoind, ArrayNode descriptors) throws IOException, InterruptedException {
        JsonNode result;
        try {
            result = bitcoind.call(LONGEST, "scantxoutset", "start", descriptors);
        } catch (RpcError refused) {
            // A scan goes on when its client has gone.
            throw new IOException(refused.getMessage().contains("already in progress")
                    ? "bitcoind is busy with another scan: wait, or end it with \"bitcoin-cli scantxoutset abort\""
                    : "bitcoind did not scan for lnd's UTXOs (scantxoutset): " + refused.getMessage(), refused);
        }
        if (!result.path("success").asBoolean()) {
            throw new IOException("bitcoind's scan was aborted, and nothing was sent: repeat the command");
        }
        return result;
    }

    private static LndUtxo withKey(LndRootKey root, JsonNode unspent) throws IOException {
        String txid = unspent.path("txid").asText();
        int index = unspent.path("vout").asInt();
        long amountSat = unspent.path("amount").decimalValue().movePointRight(8).longValueExact();
        Matcher path = BRANCH_AND_INDEX.matcher(unspent.path("desc").asText());
        if (path.find()) {
            int branch = Integer.parseInt(path.group(1));
            for (WalletAccount account : WalletAccount.values()) {
                LndUtxo utxo = new LndUtxo(txid, index, amountSat, AddressType.of(account, branch),
                        root.walletKey(account, branch, Integer.parseInt(path.group(2))));
                if (utxo.output().publicKeyScript.toHex().equals(unspent.path("scriptPubKey").asText())) {
                    return utxo;
                }
            }
        }
        throw new IOException("bitcoind's scan has found " + txid + ":" + index + ", but its descriptor "
                + unspent.path("desc") + " names no key of lnd's wallet");
    }
}
