package lnhub.node.bitcoind;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainException.Kind;
import org.bitcoinj.base.BitcoinNetwork;

/** Whether the bitcoind that answers is one that a hub can rely on. Asked at first, and whenever it was away. */
public final class BitcoindCheck {
    /** Version 26.0, in bitcoind's own numbering: before it no child brings a cheap commitment into a full mempool. */
    public static final int MIN_VERSION = 260_000;

    /**
     * The chain has not waited so long for a block since its first years. Within it no HTLC expires that looks safe to
     * pay on.
     */
    private static final Duration OLDEST_TIP = Duration.ofHours(3);
    /**
     * bitcoind refuses blocks two hours ahead of its clock: where the last one nearly is, others follow it. On testnet
     * many are dated so on purpose, since they then need no work.
     */
    private static final Duration FURTHEST_AHEAD = Duration.ofMinutes(90);

    private final BitcoindConfig config;
    private final BitcoindRpc rpc;

    BitcoindCheck(BitcoindConfig config, BitcoindRpc rpc) {
        this.config = config;
        this.rpc = rpc;
    }

    /**
     * @return bitcoind's version, in its own numbering
     * @throws ChainException WRONG_CHAIN; REFUSED when it is too old; BUSY when it has not caught up with its chain, so
     *                        that its tip, and what it holds for unspent, is long out of date
     */
    int verify() throws InterruptedException {
        JsonNode info = rpc.call("getblockchaininfo");
        checkChain(info.path("chain").asText());
        JsonNode network = rpc.call("getnetworkinfo");
        int version = network.path("version").asInt();
        if (version < MIN_VERSION) {
            throw new ChainException(Kind.REFUSED, "bitcoind at " + config.uri() + " is too old: "
                    + network.path("subversion").asText() + " has version number " + version + ", at least "
                    + MIN_VERSION + " (" + MIN_VERSION / 10_000 + ".0) is needed");
        }
        checkSynced(info);
        return version;
    }

    private void checkChain(String name) throws InterruptedException {
        String genesis = rpc.call("getblockhash", 0).asText();
        String expected = config.chain().genesis();
        if (!name.equals(config.chain().name()) || !genesis.equals(expected)) {
            throw new ChainException(Kind.WRONG_CHAIN, "bitcoind at " + config.uri() + " is on the chain " + name
                    + " that begins with " + genesis + "; we are configured for " + config.chain().name()
                    + " that begins with " + expected);
        }
    }

    /**
     * Whether a block of this time may be the chain's last one. bitcoind itself calls it an initial block download only
     * when its last block is a day old. On regtest blocks come when somebody wants one: an old one means nothing.
     */
    static boolean isCurrent(BitcoinNetwork network, Instant block) {
        Duration age = Duration.between(block, Instant.now());
        return network == BitcoinNetwork.REGTEST
                || age.compareTo(OLDEST_TIP) < 0
                        && (network == BitcoinNetwork.TESTNET || age.plus(FURTHEST_AHEAD).isPositive());
    }

    private void checkSynced(JsonNode info) {
        if (info.path("initialblockdownload").asBoolean() && config.network() != BitcoinNetwork.REGTEST) {
            throw new ChainException(Kind.BUSY, String.format(Locale.ROOT,
                    "bitcoind at %s is still catching up with the chain: block %d of at least %d, about %.2f %%",
                    config.uri(), info.path("blocks").asInt(), info.path("headers").asInt(),
                    100 * info.path("verificationprogress").asDouble()));
        }
    }
}
