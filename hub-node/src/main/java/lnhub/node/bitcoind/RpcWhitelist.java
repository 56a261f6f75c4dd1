package lnhub.node.bitcoind;

import java.util.List;
import java.util.function.IntSupplier;
import lnhub.actors.chain.ChainException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether bitcoind lets us make the calls that enforce a channel. With an {@code rpcwhitelist} that lacks one of them
 * blocks come as ever, and it would show only when an HTLC is about to be lost. So it is after a restart with
 * {@code -privatebroadcast}. Any thread may ask.
 */
final class RpcWhitelist {
    private static final Logger LOG = LoggerFactory.getLogger(RpcWhitelist.class);
    private static final List<String> NEEDED = List.of("sendrawtransaction", "submitpackage", "gettxout",
            "gettxspendingprevout", "getrawtransaction", "getblock", "getmempoolinfo", "getmempoolentry",
            "estimatesmartfee");

    private final BitcoindRpc rpc;
    private final IntSupplier version;
    private volatile boolean doubted = true;
    private volatile boolean forbids;
    private String said = "";

    /** @param version bitcoind's, in its own numbering */
    RpcWhitelist(BitcoindRpc rpc, IntSupplier version) {
        this.rpc = rpc;
        this.version = version;
    }

    /** A call has failed: bitcoind may have been started with other settings. */
    void doubt() {
        doubted = true;
    }

    /** As it was when it was looked last. */
    boolean forbidsClaims() {
        return forbids;
    }

    /** Asks bitcoind only where there is a reason to. */
    synchronized void look() throws InterruptedException {
        if (doubted || forbids) {
            doubted = false;
            for (String method : NEEDED) {
                if (isForbidden(method)) {
                    forbids = true;
                    return;
                }
            }
            forbids = broadcastsPrivately();
            said = forbids ? PrivateBroadcastCheck.PROBLEM : "";
        }
    }

    private boolean broadcastsPrivately() throws InterruptedException {
        try {
            boolean on = PrivateBroadcastCheck.isOn(rpc, version.getAsInt());
            if (on && !said.equals(PrivateBroadcastCheck.PROBLEM)) {
                LOG.error("bitcoind {}. Until then this process forwards nothing new", PrivateBroadcastCheck.PROBLEM);
            }
            return on;
        } catch (ChainException unanswered) {
            doubt();
            throw unanswered;
        }
    }

    /** Without its parameters a call does nothing, and is answered with how to use it. */
    private boolean isForbidden(String method) throws InterruptedException {
        try {
            rpc.call(method);
            return false;
        } catch (RpcError usage) {
            return false;
        } catch (ChainException failed) {
            if (failed.kind() == ChainException.Kind.UNREACHABLE || failed.kind() == ChainException.Kind.BUSY) {
                doubt();
                throw failed;
            }
            if (!method.equals(said)) {
                LOG.error("bitcoind forbids {}, without which no channel can be enforced: this process forwards "
                        + "nothing new until that is allowed: {}", method, failed.getMessage());
            }
            said = method;
            return true;
        }
    }
}
