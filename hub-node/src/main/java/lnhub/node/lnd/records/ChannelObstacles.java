package lnhub.node.lnd.records;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.lnd.records.ChannelInfo.Type;
import lnhub.node.lnd.records.LndChannel.Commit;
import lnhub.node.lnd.records.LndChannel.Config;

/**
 * Decides what keeps a channel from being imported.
 *
 * @param readySent lnd has sent its channel_ready
 * @param shutdownSent lnd has sent a shutdown
 * @param unrevoked lnd has signed a commitment whose predecessor the peer has not revoked
 * @param oldLog the channel has a revocation log in the format from before lnd 0.15
 */
record ChannelObstacles(ChannelInfo info, Commit local, Commit remote, boolean readySent, boolean readyReceived,
        boolean shutdownSent, boolean unrevoked, boolean oldLog) {

    private static final String CLOSE = "close the channel in lnd, and wait until its outputs are swept";
    static final String WAIT_FOR_CLOSE = "run lnd until \"lncli pendingchannels\" no longer lists the channel";
    private static final int LAST_CHANNEL_KEY_FAMILY = 4;
    private static final int KEY_INDEXES = 1 << 24;

    List<Obstacle> all() {
        // What remains to be done for a channel that ends is only to wait.
        return ending().map(List::of).orElseGet(() -> Stream.of(kind(), keys(), opening(), updates(), log())
                .flatMap(Optional::stream).toList());
    }

    private Optional<Obstacle> ending() {
        if (info.restored()) {
            return obstacle("it was restored from a backup, and has no commitments", WAIT_FOR_CLOSE);
        }
        if ((info.status() & ChannelInfo.DATA_LOSS) != 0) {
            return obstacle("lnd has lost data of it, and waits for the peer's force close", WAIT_FOR_CLOSE);
        }
        return info.status() != 0 || shutdownSent || info.closeSeen()
                ? obstacle("it is closing", WAIT_FOR_CLOSE + "; if no closing transaction appears, use \"lncli"
                        + " closechannel --force\"")
                : Optional.empty();
    }

    private Optional<Obstacle> kind() {
        if (info.is(Type.TAPSCRIPT_ROOT)) {
            return obstacle("it is a taproot overlay channel", CLOSE);
        }
        if (info.is(Type.TAPROOT) || info.is(Type.TAPROOT_FINAL)) {
            return obstacle("it is a taproot channel", CLOSE);
        }
        if (info.is(Type.LEASED) || info.is(Type.FROZEN)) {
            return obstacle("it is leased or frozen", "once it has reached its thaw height, " + CLOSE);
        }
        if (info.is(Type.DUAL_FUNDED) || info.type() >>> Type.values().length != 0) {
            return obstacle("its type, 0x" + Long.toHexString(info.type()) + " in lnd's bits, is unknown", CLOSE);
        }
        if (!info.is(Type.STATIC_REMOTE_KEY)) {
            return obstacle("it is a legacy channel, without static_remotekey", CLOSE);
        }
        return info.is(Type.ANCHORS) == info.is(Type.ZERO_FEE_HTLCS) ? Optional.empty()
                : obstacle("it has the early kind of anchors, without zero-fee HTLC transactions", CLOSE);
    }

    private Optional<Obstacle> keys() {
        Config own = info.local();
        return Stream.of(own.multiSig(), own.revocation(), own.payment(), own.delay(), own.htlc())
                .filter(key -> Integer.compareUnsigned(key.family(), LAST_CHANNEL_KEY_FAMILY) > 0
                        || Integer.compareUnsigned(key.index(), KEY_INDEXES) >= 0)
                .findFirst().map(key -> new Obstacle("it has a key that the hub does not derive, of family "
                        + Integer.toUnsignedString(key.family()) + " and index "
                        + Integer.toUnsignedString(key.index()), CLOSE));
    }

    private Optional<Obstacle> opening() {
        if (info.pending() || info.confirmedId().value() == 0) {
            return obstacle("it is pending: its funding transaction has not confirmed", "run lnd until it has; only if"
                    + " it can never confirm, use \"lncli abandonchannel\"");
        }
        return readySent && readyReceived ? Optional.empty() : obstacle("channel_ready has not been exchanged",
                "run lnd until the channel is active, or " + CLOSE);
    }

    private Optional<Obstacle> updates() {
        int htlcs = Math.max(local.htlcs(), remote.htlcs());
        if (htlcs > 0) {
            return obstacle("it has " + htlcs + (htlcs == 1 ? " HTLC" : " HTLCs") + " in flight",
                    "run lnd with --rejecthtlc until \"lncli listchannels\" shows no pending_htlcs");
        }
        return !unrevoked && agree() ? Optional.empty() : obstacle("an update is not yet signed and revoked by both"
                + " sides", "run lnd with --rejecthtlc until the channel has been active for a minute, or " + CLOSE);
    }

    /**
     * The log indexes also cover lnd's lists of unsigned updates ({@code unsigned-acked-updates-key} and {@code
     * remote-unsigned-local-updates-key}): an entry of them counts only while one commitment includes it and the other
     * does not.
     */
    private boolean agree() {
        return local.localLogIndex() == remote.localLogIndex() && local.remoteLogIndex() == remote.remoteLogIndex()
                && local.localHtlcIndex() == remote.localHtlcIndex()
                && local.remoteHtlcIndex() == remote.remoteHtlcIndex()
                && local.localBalanceMsat() == remote.localBalanceMsat()
                && local.remoteBalanceMsat() == remote.remoteBalanceMsat() && local.feePerKw() == remote.feePerKw();
    }

    private Optional<Obstacle> log() {
        return oldLog ? obstacle("it has an old revocation log, from before lnd 0.15",
                "start lnd once with --db.prune-revocation") : Optional.empty();
    }

    private static Optional<Obstacle> obstacle(String cause, String remedy) {
        return Optional.of(new Obstacle(cause, remedy));
    }
}
