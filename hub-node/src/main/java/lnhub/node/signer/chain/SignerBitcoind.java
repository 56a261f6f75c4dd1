package lnhub.node.signer.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import lnhub.actors.chain.ChainException;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RpcError;
import lnhub.protocol.claims.ChainBlock;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What the signer asks its bitcoind. It needs no index, no wallet and no old blocks. Hashes are in internal byte order.
 * Each call may throw {@link ChainException} or {@link RpcError}.
 */
public final class SignerBitcoind implements AutoCloseable {

    private static final int MOST_BLOCKS_BEHIND = 6;
    /** The median of the last 11 blocks is about an hour old. So long a gap means that it has no honest peer. */
    private static final Duration OLDEST_MEDIAN_TIME = Duration.ofHours(6);
    private static final int TWO_ESTIMATORS_VERSION = 320_000;

    private final BitcoindConfig config;
    private final BitcoindRpc rpc;

    /**
     * @param synced whether it has about all blocks that there are
     * @param pruneHeight of the first block that it keeps
     */
    public record Best(int height, Bytes32 hash, boolean synced, int pruneHeight) {

        /** The highest block with so many confirmations. */
        public int buriedHeight(int depth) {
            return Math.max(0, height - depth + 1);
        }
    }

    public SignerBitcoind(BitcoindConfig config) {
        this.config = config;
        this.rpc = new BitcoindRpc(config);
    }

    /** @throws ChainException of kind WRONG_CHAIN if it is on another network */
    public Best best() throws InterruptedException {
        JsonNode info = rpc.call("getblockchaininfo");
        String chain = info.path("chain").asText();
        if (!chain.equals(config.chain().name())) {
            throw new ChainException(ChainException.Kind.WRONG_CHAIN, "bitcoind at " + config.uri() + " is on chain \""
                    + chain + "\", and signer.network needs \"" + config.chain().name() + "\"");
        }
        int height = info.path("blocks").asInt();
        long ageSeconds = Instant.now().getEpochSecond() - info.path("mediantime").asLong();
        // Test networks have long gaps, and regtest counts as in its initial download after a day without a block.
        boolean behind = info.path("headers").asInt() - height > MOST_BLOCKS_BEHIND
                || !chain.equals("regtest") && info.path("initialblockdownload").asBoolean()
                || chain.equals("main") && ageSeconds > OLDEST_MEDIAN_TIME.toSeconds();
        return new Best(height, hash(info.path("bestblockhash")), !behind, info.path("pruneheight").asInt());
    }

    public Row.Tip at(int height) throws InterruptedException {
        return new Row.Tip(height, hash(rpc.call("getblockhash", height)));
    }

    public ChainBlock block(int height) throws InterruptedException {
        return ChainBlock.parse(Bytes.fromHex(rpc.call("getblock", hex(at(height).hash()), 0).asText()));
    }

    /** Also of a block that is not in its best chain. @return empty if it has never heard of the block */
    Optional<Row.Tip> parent(Row.Tip block) throws InterruptedException {
        return ifKnown("getblockheader", hex(block.hash()))
                .map(header -> new Row.Tip(block.height() - 1, hash(header.path("previousblockhash"))));
    }

    /** From the UTXO set of the best block, whatever the mempool spends. */
    public Optional<TransactionOutput> unspent(OutPoint outPoint) throws InterruptedException {
        return ifKnown("gettxout", hex(outPoint.txid()), outPoint.index(), false).map(utxo -> new TransactionOutput(
                sat(utxo.path("value")), Bytes.fromHex(utxo.path("scriptPubKey").path("hex").asText())));
    }

    /** A replacement spends outputs that the mempool has spent already, so gettxout with the mempool would not do. */
    Optional<TransactionOutput> output(OutPoint outPoint) throws InterruptedException {
        if (outPoint.index() < 0) {
            return Optional.empty();
        }
        Optional<TransactionOutput> confirmed = unspent(outPoint);
        return confirmed.isPresent() ? confirmed : ifKnown("getrawtransaction", hex(outPoint.txid()))
                .flatMap(raw -> ChainTransaction.parse(Bytes.fromHex(raw.asText())).outputs().stream()
                        .skip(outPoint.index()).findFirst());
    }

    /** For the next block, by the estimator that the hub uses; 0 if there is no estimate. */
    int feeratePerKw() throws InterruptedException {
        JsonNode estimate;
        try {
            estimate = rpc.call("getnetworkinfo").path("version").asInt() < TWO_ESTIMATORS_VERSION
                    ? rpc.call("estimatesmartfee", 2) : rpc.call("estimatesmartfee", 2, "economical",
                            JsonNodeFactory.instance.objectNode().put("fee_rate_estimator", "block_policy"));
        } catch (RpcError estimationDisabled) {
            return 0;
        }
        return Math.clamp(Math.ceilDiv(sat(estimate.path("feerate")), 4), 0, Integer.MAX_VALUE);
    }

    /** Without a limit on its feerate: a penalty may pay all of its output rather than leave it to the peer. */
    public void publish(Bytes transaction) throws InterruptedException {
        rpc.call("sendrawtransaction", transaction.toHex(), 0);
    }

    private Optional<JsonNode> ifKnown(String method, Object... params) throws InterruptedException {
        try {
            return Optional.of(rpc.call(method, params)).filter(result -> !result.isNull());
        } catch (RpcError error) {
            if (error.code() != RpcError.INVALID_ADDRESS_OR_KEY) {
                throw error;
            }
            return Optional.empty();
        }
    }

    private static long sat(JsonNode bitcoin) {
        return bitcoin.decimalValue().movePointRight(8).longValueExact();
    }

    private static Bytes32 hash(JsonNode hex) {
        return Bytes32.fromHex(hex.asText()).reversed();
    }

    private static String hex(Bytes32 hash) {
        return hash.reversed().toHex();
    }

    @Override
    public void close() {
        rpc.close();
    }
}
