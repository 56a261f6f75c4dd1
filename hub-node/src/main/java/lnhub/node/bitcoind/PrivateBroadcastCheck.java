package lnhub.node.bitcoind;

import com.fasterxml.jackson.databind.JsonNode;
import lnhub.actors.chain.ChainException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether bitcoind runs with {@code -privatebroadcast}. It then keeps what we publish out of its own mempool, so CPFP
 * children lack their parents, and the sweeper does not see its own claims.
 */
final class PrivateBroadcastCheck {
    static final String PROBLEM = "runs with -privatebroadcast, which keeps published transactions out of its mempool,"
            + " so their fees cannot be raised: remove that option and restart bitcoind";
    private static final Logger LOG = LoggerFactory.getLogger(PrivateBroadcastCheck.class);
    private static final String METHOD = "getprivatebroadcastinfo";
    private static final int FIRST_VERSION = 310_000;
    /** From here on the call fails without the option. Version 31 shows it only by a transaction in its queue. */
    private static final int ONLY_WITH_THE_OPTION_VERSION = 320_000;

    private PrivateBroadcastCheck() {
    }

    /** @param version bitcoind's, in its own numbering */
    static boolean isOn(BitcoindRpc rpc, int version) throws InterruptedException {
        if (version < FIRST_VERSION) {
            return false;
        }
        try {
            JsonNode queued = rpc.call(METHOD).path("transactions");
            return version >= ONLY_WITH_THE_OPTION_VERSION || !queued.isEmpty();
        } catch (RpcError notEnabled) {
            return false;
        } catch (ChainException failed) {
            if (failed.kind() != ChainException.Kind.UNAUTHORIZED) {
                throw failed;
            }
            LOG.warn("cannot check that bitcoind runs without -privatebroadcast: add {} to its rpcwhitelist", METHOD);
            return false;
        }
    }
}
