package lnhub.node.bitcoind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainException.Kind;
import lnhub.actors.chain.FeeRates;
import lnhub.protocol.claims.FullBlocks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** bitcoind's estimates, and no less than what the last blocks have asked for; each is read once. For all threads. */
final class FeeEstimates {
    private static final Logger LOG = LoggerFactory.getLogger(FeeEstimates.class);
    private static final List<Integer> TARGETS = List.of(2, 6, 12, 144, 1008);
    /** Estimates have caught up with what has lasted for longer. */
    private static final int MOST = 12;
    /** For so many questions, one for each block, that a busy bitcoind does not answer. */
    private static final int STILL_TRUE = 3;
    /** Miners leave a little of the 4,000,000 for their own transaction. */
    private static final long FULL_WEIGHT = 3_900_000;
    /** A miner who has not checked the last block yet mines an empty one, whatever waits: it says nothing. */
    private static final int EMPTY = -1;
    private static final int PER_KW_OF_SAT_PER_VB = 250;
    private static final int TWO_ESTIMATORS_VERSION = 320_000;

    private final BitcoindConfig config;
    private final BitcoindRpc rpc;
    private volatile Map<String, Integer> known = Map.of();
    private volatile FullBlocks said = new FullBlocks(List.of());
    private final AtomicInteger unsaidInARow = new AtomicInteger();

    FeeEstimates(BitcoindConfig config, BitcoindRpc rpc) {
        this.config = config;
        this.rpc = rpc;
    }

    /** @param info of its mempool @param version bitcoind's, in its own numbering */
    FeeRates feeRates(JsonNode info, int version) throws InterruptedException {
        int minimum = Math.max(perKw(info.path("mempoolminfee")), perKw(info.path("minrelaytxfee")));
        NavigableMap<Integer, Integer> byTarget = new TreeMap<>();
        for (int target : TARGETS) {
            JsonNode feerate = estimateSmartFee(target, version).path("feerate");
            Optional<Integer> estimate = feerate.isNumber() ? Optional.of(perKw(feerate))
                    : config.fees().fallback().map(guess -> guess.perKw(info.path("bytes").asLong()));
            estimate.ifPresent(perKw -> byTarget.put(target, perKw));
        }
        if (byTarget.isEmpty()) {
            throw new ChainException(Kind.BUSY, "bitcoind has no fee estimates yet (it needs to see some blocks)");
        }
        FullBlocks last = lastBlocks();
        byTarget.replaceAll((target, perKw) -> config.fees().bounded(Math.max(perKw, last.leastWithin(target))));
        return new FeeRates(byTarget, minimum);
    }

    /**
     * From version 32 on the default is the lower of two estimators. The one that reads the mempool ignores the target,
     * and falls at once when that empties; a commitment must keep its feerate for longer. Older ones refuse the option.
     */
    private JsonNode estimateSmartFee(int target, int version) throws InterruptedException {
        return version < TWO_ESTIMATORS_VERSION ? rpc.call("estimatesmartfee", target)
                : rpc.call("estimatesmartfee", target, "economical",
                        JsonNodeFactory.instance.objectNode().put("fee_rate_estimator", "block_policy"));
    }

    /** From bitcoin per 1000 virtual bytes to satoshi per 1000 weight units, rounded up. */
    private static int perKw(JsonNode bitcoinPerKvb) {
        return Math.toIntExact(Math.ceilDiv(BitcoindNode.sat(bitcoinPerKvb), 4L));
    }

    /** Where bitcoind does not say, what it said last, and after a while none: its estimates are better than that. */
    private FullBlocks lastBlocks() throws InterruptedException {
        try {
            said = read();
            unsaidInARow.set(0);
            return said;
        } catch (RpcError | ChainException unsaid) {
            int before = unsaidInARow.getAndIncrement();
            // The chain that comes with the hub has no such call, and no block of it is full.
            boolean expected = before > 0
                    || unsaid instanceof RpcError error && error.code() == RpcError.METHOD_NOT_FOUND;
            LOG.atLevel(expected ? Level.DEBUG : Level.WARN).log("bitcoind does not say"
                    + " what the last blocks have paid (getblockstats): when fees rise, claims go by estimates that"
                    + " may be too low: {}", unsaid.getMessage());
            return before < STILL_TRUE ? said : new FullBlocks(List.of());
        }
    }

    private FullBlocks read() throws InterruptedException {
        Map<String, Integer> seen = new HashMap<>();
        List<Integer> asked = new ArrayList<>();
        int tip = rpc.call("getblockcount").asInt();
        int lowest = Math.max(1, tip - 2 * MOST);
        for (int height = tip; height >= lowest && asked.size() < MOST && !asked.contains(0); height--) {
            String hash = rpc.call("getblockhash", height).asText();
            Integer before = known.get(hash);
            int perKw = before != null ? before : askedPerKw(hash);
            seen.put(hash, perKw);
            if (perKw != EMPTY) {
                asked.add(perKw);
            }
        }
        known = Map.copyOf(seen);
        return new FullBlocks(asked);
    }

    /** What its cheapest tenth has paid: the least of all is that of a parent, or of a friend of the miner's. */
    private int askedPerKw(String hash) throws InterruptedException {
        JsonNode stats = rpc.call("getblockstats", hash,
                JsonNodeFactory.instance.arrayNode().add("total_weight").add("feerate_percentiles"));
        long weight = stats.path("total_weight").asLong();
        return weight == 0 ? EMPTY : weight < FULL_WEIGHT ? 0 : Math.clamp(
                stats.path("feerate_percentiles").path(0).asLong() * PER_KW_OF_SAT_PER_VB, 0, Integer.MAX_VALUE);
    }
}
