package lnhub.node.bitcoind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainException.Kind;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Published.Cause;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.bitcoinj.base.BitcoinNetwork;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the hub asks bitcoind, in the hub's types; each call waits for the answer. Before the first, and again after it
 * could not be reached, bitcoind must pass {@link BitcoindCheck}.
 */
final class BitcoindNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BitcoindNode.class);
    /** A mempool with more transactions is not watched: asking for each of them would be all that we do. */
    private static final int MAX_WATCHED_MEMPOOL = 5_000;
    private static final int SPEND_ROUNDS = 3;
    private static final int ANY_FEERATE = 0;
    /** Since 26 there is submitpackage, since 27 it can be told to mind no fee rate. */
    private static final int PACKAGE_FEERATE_VERSION = 270_000;
    /** Since 31 gettxspendingprevout also asks -txospenderindex, for mined spends, and fails while that is built. */
    private static final int SPENDER_INDEX_VERSION = 310_000;

    private final BitcoindConfig config;
    private final BitcoindRpc rpc;
    private final FeeEstimates estimates;
    private final RpcWhitelist whitelist;
    private volatile boolean verified;
    private volatile Tip lastBest;
    private volatile int version;
    private volatile boolean lacksPeers;

    /**
     * A block's header as the active chain has it.
     *
     * @param active whether the block is on the active chain
     * @param next   the hash of the block after it, if there is one on the active chain
     * @param time   as its miner has it
     */
    record Header(Tip tip, boolean active, Optional<Bytes32> next, Instant time) {
    }

    BitcoindNode(BitcoindConfig config) {
        this.config = config;
        this.rpc = new BitcoindRpc(config);
        this.estimates = new FeeEstimates(config, rpc);
        this.whitelist = new RpcWhitelist(rpc, () -> version);
    }

    JsonNode ask(String method, Object... params) throws InterruptedException {
        return ask(Duration.ZERO, method, params);
    }

    private JsonNode ask(Duration longer, String method, Object... params) throws InterruptedException {
        try {
            if (!verified) {
                verify();
            }
            return rpc.call(longer, method, params);
        } catch (ChainException failed) {
            verified = false;
            whitelist.doubt();
            throw failed;
        }
    }

    /** A running hub goes on with -privatebroadcast, as with a forbidden call: it still has channels to enforce. */
    private void verify() throws InterruptedException {
        int found = new BitcoindCheck(config, rpc).verify();
        boolean first = version == 0;
        if (first && PrivateBroadcastCheck.isOn(rpc, found)) {
            throw new ChainException(Kind.REFUSED, "bitcoind at " + config.uri() + " " + PrivateBroadcastCheck.PROBLEM);
        }
        version = found;
        verified = true;
    }

    /** Empty when bitcoind answers with the error by which this method says that there is no such thing. */
    private Optional<JsonNode> find(int notThere, String method, Object... params) throws InterruptedException {
        try {
            return Optional.of(ask(method, params));
        } catch (RpcError error) {
            if (error.code() == notThere) {
                return Optional.empty();
            }
            throw error;
        }
    }

    /**
     * Whether its last block is of these hours, and it knows of none after that but perhaps the next. After an outage
     * of its own it has all headers at once, and then one block after the other.
     */
    boolean isCurrent(Header header) throws InterruptedException {
        if (!BitcoindCheck.isCurrent(config.network(), header.time())) {
            return false;
        }
        JsonNode info = ask("getblockchaininfo");
        return info.path("headers").asInt() <= info.path("blocks").asInt() + 1;
    }

    /** Without peers it hears of no block and relays no claim, however recent its last block is. */
    boolean checkPeers() throws InterruptedException {
        boolean none = config.network() != BitcoinNetwork.REGTEST
                && ask("getnetworkinfo").path("connections").asInt(1) == 0;
        if (none && !lacksPeers) {
            LOG.error("bitcoind at {} has no peers: it gets no blocks and relays no claims, which counts as an outage",
                    config.uri());
        } else if (!none && lacksPeers) {
            LOG.info("bitcoind has peers again");
        }
        lacksPeers = none;
        return !none;
    }

    /** At the last {@link #checkPeers}. */
    boolean lacksPeers() {
        return lacksPeers;
    }

    RpcWhitelist whitelist() {
        return whitelist;
    }

    /** The height of the best block of which it knows, whether or not it has it yet. */
    int headers() throws InterruptedException {
        return ask("getblockchaininfo").path("headers").asInt();
    }

    Tip tip() throws InterruptedException {
        JsonNode info = ask("getblockchaininfo");
        return new Tip(info.path("blocks").asInt(), hash(info.path("bestblockhash")));
    }

    /** The hash of the active chain's block at a height; empty above the tip. */
    Optional<Bytes32> blockHash(int height) throws InterruptedException {
        return find(RpcError.INVALID_PARAMETER, "getblockhash", height).map(BitcoindNode::hash);
    }

    Header header(Bytes32 hash) throws InterruptedException {
        JsonNode header = known(hash, "getblockheader", true);
        return new Header(new Tip(header.path("height").asInt(), hash), header.path("confirmations").asInt() > 0,
                Optional.of(header.path("nextblockhash")).filter(JsonNode::isTextual).map(BitcoindNode::hash),
                Instant.ofEpochSecond(header.path("time").asLong()));
    }

    Block block(Tip tip) throws InterruptedException {
        Block block = Block.parse(tip.height(), Bytes.fromHex(known(tip.hash(), "getblock", 0).asText()));
        if (!block.hash().equals(tip.hash())) {
            throw new ChainException(Kind.REFUSED, "bitcoind answered with block " + block.hash().reversed()
                    + " when asked for " + tip.hash().reversed());
        }
        return block;
    }

    Bytes rawBlock(Bytes32 hash, boolean headerOnly) throws InterruptedException {
        return Bytes.fromHex((headerOnly ? known(hash, "getblockheader", false) : known(hash, "getblock", 0)).asText());
    }

    private JsonNode known(Bytes32 hash, String method, Object parameter) throws InterruptedException {
        try {
            return ask(method, hash.reversed().toHex(), parameter);
        } catch (RpcError error) {
            if (error.code() == RpcError.MISC && error.getMessage().contains("pruned")) {
                throw pruned(hash, error);
            }
            if (error.code() == RpcError.INVALID_ADDRESS_OR_KEY || error.code() == RpcError.MISC) {
                throw new ChainException(Kind.UNKNOWN_BLOCK, "bitcoind does not have block "
                        + hash.reversed() + " that we saw (" + error.getMessage()
                        + "): is its data directory another one, or pruned?", error);
            }
            throw error;
        }
    }

    private ChainException pruned(Bytes32 hash, RpcError error) throws InterruptedException {
        JsonNode info = ask("getblockchaininfo");
        int height = ask("getblockheader", hash.reversed().toHex()).path("height").asInt();
        return new ChainException(Kind.UNKNOWN_BLOCK, "bitcoind at " + config.uri()
                + " is pruned and no longer has block " + height + " (" + hash.reversed()
                + "), which is needed: its blocks begin at "
                + info.path("pruneheight").asInt() + ". It must keep more (-prune with a larger size, or 0) and fetch"
                + " them again (-reindex)", error);
    }

    Duration pollInterval() {
        return config.pollInterval();
    }

    /** Waits until the chain is at least so high, or for the poll interval. */
    void awaitHeight(int height) throws InterruptedException {
        Duration interval = config.pollInterval();
        try {
            ask(interval, "waitforblockheight", height, (int) interval.toMillis());
        } catch (RpcError unsupported) {
            if (unsupported.code() != RpcError.METHOD_NOT_FOUND) {
                throw unsupported;
            }
            Thread.sleep(interval);
        }
    }

    /** The mempool's transaction ids; none when there are too many to watch. */
    List<Bytes32> mempool() throws InterruptedException {
        List<Bytes32> txids = new ArrayList<>();
        if (ask("getmempoolinfo").path("size").asInt() <= MAX_WATCHED_MEMPOOL) {
            ask("getrawmempool").forEach(txid -> txids.add(hash(txid)));
        }
        return txids;
    }

    /** A transaction of the mempool, if it is still there. */
    Optional<ChainTransaction> unconfirmed(Bytes32 txid) throws InterruptedException {
        return find(RpcError.INVALID_ADDRESS_OR_KEY, "getrawtransaction", txid.reversed().toHex())
                .map(hex -> ChainTransaction.parse(Bytes.fromHex(hex.asText())));
    }

    Published publish(Bytes rawTransaction) throws InterruptedException {
        try {
            // What to pay is decided before: against a cheat it may be nearly all there is, and must go out.
            ask("sendrawtransaction", rawTransaction.toHex(), ANY_FEERATE);
            return new Published.Accepted();
        } catch (RpcError error) {
            return PublishError.outcome(error);
        }
    }

    Optional<Unmined> unmined(Bytes32 txid) throws InterruptedException {
        return find(RpcError.INVALID_ADDRESS_OR_KEY, "getmempoolentry", txid.reversed().toHex()).map(entry -> {
            JsonNode fees = entry.path("fees");
            return new Unmined(unconfirmed(entry.path("weight").asLong(), fees.path("base")),
                    unconfirmed(4 * entry.path("ancestorsize").asLong(), fees.path("ancestor")),
                    Math.max(0, sat(fees.path("descendant")) - sat(fees.path("base"))));
        });
    }

    /** Verbosity 2 adds the fee, from the block's undo data. */
    Optional<Long> minedFeeSat(Bytes32 txid, Bytes32 blockHash) throws InterruptedException {
        try {
            return Optional.ofNullable(ask("getrawtransaction", txid.reversed().toHex(), 2,
                    blockHash.reversed().toHex()).get("fee")).map(BitcoindNode::sat);
        } catch (RpcError prunedOrUnknown) {
            return Optional.empty();
        }
    }

    /** Ancestors may weigh a little more than a transaction may. Knots' -subdustfeepenalty makes their fee negative. */
    private static Unconfirmed unconfirmed(long weight, JsonNode fee) {
        return new Unconfirmed(Math.min(weight, ClaimTransaction.MAX_STANDARD_WEIGHT), Math.max(0, sat(fee)));
    }

    /** What is gone when it is fetched may have been replaced: asked anew, though not as often as a peer likes. */
    List<ChainTransaction> unconfirmedSpends(Set<OutPoint> outputs) throws InterruptedException {
        if (outputs.isEmpty()) {
            return List.of();
        }
        loadedMempool();
        List<ChainTransaction> found = new ArrayList<>();
        boolean complete = false;
        for (int round = 0; round < SPEND_ROUNDS && !complete; round++) {
            complete = fetchSpends(outputs, found);
        }
        return found;
    }

    /** @param found is added to @return whether it has all that bitcoind has named */
    private boolean fetchSpends(Set<OutPoint> outputs, List<ChainTransaction> found) throws InterruptedException {
        ArrayNode wanted = JsonNodeFactory.instance.arrayNode();
        outputs.forEach(output -> wanted.addObject().put("txid", output.txid().reversed().toHex())
                .put("vout", Integer.toUnsignedLong(output.index())));
        Set<Bytes32> spenders = new LinkedHashSet<>();
        JsonNode spends = knowsVersion() < SPENDER_INDEX_VERSION ? ask("gettxspendingprevout", wanted)
                : ask("gettxspendingprevout", wanted, JsonNodeFactory.instance.objectNode().put("mempool_only", true));
        spends.forEach(spend -> Optional.of(spend.path("spendingtxid"))
                .filter(JsonNode::isTextual).ifPresent(txid -> spenders.add(hash(txid))));
        found.forEach(known -> spenders.remove(known.txid()));
        int all = found.size() + spenders.size();
        for (Bytes32 spender : spenders) {
            unconfirmed(spender).ifPresent(found::add);
        }
        return found.size() == all;
    }

    /** Asks only. What is in the mempool, or in a block, is not refused. */
    Optional<Published.Rejected> refusal(Bytes rawTransaction) throws InterruptedException {
        ArrayNode one = JsonNodeFactory.instance.arrayNode().add(rawTransaction.toHex());
        try {
            JsonNode answer = ask("testmempoolaccept", one, ANY_FEERATE).path(0);
            return answer.path("allowed").asBoolean() ? Optional.empty()
                    : PublishError.refusal(answer.path("reject-reason").asText());
        } catch (RpcError error) {
            return PublishError.outcome(error) instanceof Published.Rejected rejected ? Optional.of(rejected)
                    : Optional.empty();
        }
    }

    /**
     * When bitcoind refuses the package, its parts go out one by one: what is acceptable alone is then in the mempool,
     * as after submitpackage, and the reasons are those of {@link #publish}. Where both are refused the parent's is
     * told, unless bitcoind had looked at the child and found what no fee can mend, or that both together pay too
     * little: a zero-fee parent alone always does. Up to version 30, only so does a child get in beside a peer's that
     * has all the descendants allowed: submitpackage has no CPFP carve-out.
     */
    Published publishPackage(Bytes parent, Bytes child) throws InterruptedException {
        Published together = submitPackage(parent, child);
        if (!(together instanceof Published.Rejected both)) {
            return together;
        }
        Published first = publish(parent);
        Published second = publish(child);
        if (!(first instanceof Published.Rejected parentAlone) || !(second instanceof Published.Rejected)) {
            return second;
        }
        boolean aboutThePackage = both.cause() == Cause.FEE_TOO_LOW
                ? PublishError.isAboutTheFee(both.reason()) && parentAlone.cause() == Cause.FEE_TOO_LOW
                : both.cause() != Cause.INPUTS_MISSING_OR_SPENT;
        return aboutThePackage ? both : parentAlone;
    }

    /** What became of the child; as if it paid too little where bitcoind did not look at it or has no such method. */
    private Published submitPackage(Bytes parent, Bytes child) throws InterruptedException {
        ArrayNode both = JsonNodeFactory.instance.arrayNode().add(parent.toHex()).add(child.toHex());
        try {
            JsonNode answer = knowsVersion() < PACKAGE_FEERATE_VERSION ? ask("submitpackage", both)
                    : ask("submitpackage", both, ANY_FEERATE);
            String wtxid = Hashes.doubleSha256(child.unsafeArray()).reversed().toHex();
            JsonNode result = answer.path("tx-results").path(wtxid);
            return result.isObject()
                    ? PublishError.ofPackage(answer.path("package_msg").asText(), result.path("error").asText())
                    : notTaken(answer.toString());
        } catch (RpcError refusedOrUnknown) {
            return notTaken(refusedOrUnknown.getMessage());
        }
    }

    private static Published notTaken(String reason) {
        LOG.debug("bitcoind did not take a package: {}", reason);
        return new Published.Rejected(Cause.FEE_TOO_LOW, reason);
    }

    /** @return bitcoind's version, in its own numbering */
    private int knowsVersion() throws InterruptedException {
        if (version == 0) {
            ask("getblockcount");
        }
        return version;
    }

    /** Until it is loaded it asks for no more than an empty one, and what it seems not to have may be still to come. */
    private JsonNode loadedMempool() throws InterruptedException {
        JsonNode info = ask("getmempoolinfo");
        if (!info.path("loaded").asBoolean(true)) {
            throw new ChainException(Kind.BUSY, "bitcoind still loads its mempool");
        }
        return info;
    }

    FeeRates feeRates() throws InterruptedException {
        return estimates.feeRates(loadedMempool(), knowsVersion());
    }

    static long sat(JsonNode bitcoin) {
        return bitcoin.decimalValue().movePointRight(8).longValueExact();
    }

    Optional<Unspent> unspent(OutPoint outPoint, boolean withMempool) throws InterruptedException {
        if (withMempool) {
            loadedMempool();
        }
        JsonNode txOut = ask("gettxout", outPoint.txid().reversed().toHex(),
                Integer.toUnsignedLong(outPoint.index()), withMempool);
        if (txOut.isNull()) {
            return Optional.empty();
        }
        int confirmations = txOut.path("confirmations").asInt();
        int height = confirmations == 0 ? 0
                : heightOf(hash(txOut.path("bestblock"))) - confirmations + 1;
        return Optional.of(new Unspent(outPoint, sat(txOut.path("value")),
                Bytes.fromHex(txOut.path("scriptPubKey").path("hex").asText()), height, confirmations));
    }

    /** At a start thousands of outputs are looked up at the same tip. */
    private int heightOf(Bytes32 best) throws InterruptedException {
        Tip last = lastBest;
        if (last == null || !last.hash().equals(best)) {
            last = header(best).tip();
            lastBest = last;
        }
        return last.height();
    }

    Optional<Unspent> unspent(ShortChannelId place) throws InterruptedException {
        Optional<Bytes32> hash = blockHash(place.blockHeight());
        if (hash.isEmpty()) {
            return Optional.empty();
        }
        JsonNode txid = known(hash.get(), "getblock", 1).path("tx").path(place.txIndex());
        if (!txid.isTextual()) {
            return Optional.empty();
        }
        return unspent(new OutPoint(hash(txid), place.outputIndex()), false)
                .filter(unspent -> unspent.height() == place.blockHeight());
    }

    private static Bytes32 hash(JsonNode hex) {
        try {
            return Bytes32.fromHex(hex.asText()).reversed();
        } catch (IllegalArgumentException notAHash) {
            throw new ChainException(Kind.REFUSED, "bitcoind answered with something that is not a hash", notAHash);
        }
    }

    @Override
    public void close() {
        rpc.close();
    }
}
