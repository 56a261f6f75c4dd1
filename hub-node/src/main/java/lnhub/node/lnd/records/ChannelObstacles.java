package lnhub.node.lnd.records;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import lnhub.node.lnd.records.ChannelInfo.Type;
import lnhub.node.lnd.records.LndChannel.Close;
import lnhub.node.lnd.records.LndChannel.ClosedBy;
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

    /** A reorganisation could bring another commitment, and lnd has not kept all that the hub would need for that. */
    static final int BURIED_DEPTH = 6;

    private static final String CLOSE = "close the channel in lnd, and wait until \"lncli pendingchannels\" no longer"
            + " lists it";
    private static final String WAIT_FOR_SWEEP = "run lnd until \"lncli pendingchannels\" no longer lists the channel";
    private static final String TOGETHER = "an hour if the peer agrees";
    private static final int LAST_CHANNEL_KEY_FAMILY = 4;
    private static final int KEY_INDEXES = 1 << 24;
    /** What lnd's sweep of one output pays at its lowest feerate. */
    private static final long LEAST_SWEEP_FEE_SAT = 330;

    List<Obstacle> all() {
        // What remains to be done for a channel that ends is only to wait.
        return ending().map(List::of).orElseGet(() -> Stream.of(
                        unsupported().map(cause -> obstacle(cause, CLOSE, TOGETHER + ", else " + afterForceClose())),
                        opening(), updates(), log()).flatMap(Optional::stream).toList());
    }

    /** @param balanceSat ours in the commitment that has confirmed */
    List<Obstacle> ofClosed(Close close, long balanceSat, OptionalInt lastBlock) {
        long amountSat = balanceSat + close.htlcs().stream().mapToLong(LndHtlc::amountMsat).sum() / 1000;
        Optional<String> unsupported = unsupported().or(() -> Optional.of(close.by()).filter(ClosedBy.UNKNOWN::equals)
                .map(_ -> "lnd is sweeping a breach, or a close of which it had lost data"));
        if (unsupported.isPresent()) {
            // Of the peer's commitment that lnd does not know, it does not know the amounts either.
            boolean worthless = close.by() != ClosedBy.UNKNOWN && amountSat < LEAST_SWEEP_FEE_SAT;
            return List.of(new Obstacle(unsupported.get(), WAIT_FOR_SWEEP + (!worthless ? ""
                    : "; this is worth less than its fee, and \"lncli abandonchannel\" gives it up"), amountSat,
                    "until about block " + (close.htlcs().stream().mapToLong(LndHtlc::cltvExpiry)
                            .reduce(close.height(), Math::max) + (close.by() == ClosedBy.OURS ? delay() : 1))));
        }
        int buriedAt = close.height() + BURIED_DEPTH - 1;
        return lastBlock.orElse(buriedAt) >= buriedAt ? List.of() : List.of(new Obstacle("its force close has fewer"
                + " than " + BURIED_DEPTH + " confirmations", "run lnd until then", amountSat,
                "until block " + buriedAt));
    }

    private int delay() {
        return info.local().csvDelay();
    }

    private String afterForceClose() {
        return delay() + " blocks after a force close";
    }

    private Optional<Obstacle> ending() {
        if (info.restored() || (info.status() & ChannelInfo.DATA_LOSS) != 0) {
            return Optional.of(obstacle(info.restored() ? "it was restored from a backup, and has no commitments"
                    : "lnd has lost data of it, and waits for the peer's force close", WAIT_FOR_SWEEP,
                    "until the peer closes it"));
        }
        return info.status() != 0 || shutdownSent || info.closeSeen()
                ? Optional.of(obstacle("it is closing", "run lnd until the close has " + BURIED_DEPTH
                        + " confirmations; if no closing transaction appears, use \"lncli closechannel --force\"",
                        "an hour after the close has confirmed"))
                : Optional.empty();
    }

    private Optional<String> unsupported() {
        return kind().or(this::keys);
    }

    private Optional<String> kind() {
        if (info.is(Type.TAPSCRIPT_ROOT)) {
            return Optional.of("it is a taproot overlay channel");
        }
        if (info.is(Type.TAPROOT) || info.is(Type.TAPROOT_FINAL)) {
            return Optional.of("it is a taproot channel");
        }
        if (info.is(Type.LEASED) || info.is(Type.FROZEN)) {
            return Optional.of("it is leased or frozen, and stays so until its thaw_height");
        }
        if (info.is(Type.DUAL_FUNDED) || info.type() >>> Type.values().length != 0) {
            return Optional.of("its type, 0x" + Long.toHexString(info.type()) + " in lnd's bits, is unknown");
        }
        if (!info.is(Type.STATIC_REMOTE_KEY)) {
            return Optional.of("it is a legacy channel, without static_remotekey");
        }
        return info.is(Type.ANCHORS) == info.is(Type.ZERO_FEE_HTLCS) ? Optional.empty()
                : Optional.of("it has the early kind of anchors, without zero-fee HTLC transactions");
    }

    private Optional<String> keys() {
        Config own = info.local();
        return Stream.of(own.multiSig(), own.revocation(), own.payment(), own.delay(), own.htlc())
                .filter(key -> Integer.compareUnsigned(key.family(), LAST_CHANNEL_KEY_FAMILY) > 0
                        || Integer.compareUnsigned(key.index(), KEY_INDEXES) >= 0)
                .findFirst().map(key -> "it has a key that the hub does not derive, of family "
                        + Integer.toUnsignedString(key.family()) + " and index "
                        + Integer.toUnsignedString(key.index()));
    }

    private Optional<Obstacle> opening() {
        if (info.pending() || info.confirmedId().value() == 0) {
            // A funding of ours that is abandoned can still confirm, and its funds would be lost.
            return Optional.of(obstacle("it is pending: its funding transaction has not confirmed",
                    "run lnd until it has" + (info.initiator() ? "; \"lncli wallet bumpfee\" speeds that up"
                            : local.localBalanceMsat() / 1000 >= LEAST_SWEEP_FEE_SAT ? ""
                            : "; nothing in it is yours, so \"lncli abandonchannel\" loses nothing"),
                    info.initiator() ? "until it confirms" : "until it confirms, at most 2,016 blocks"));
        }
        return readySent && readyReceived ? Optional.empty() : Optional.of(obstacle("channel_ready has not been"
                + " exchanged", "run lnd until the channel is active, or close it in lnd", whileThePeerIsAway()));
    }

    private Optional<Obstacle> updates() {
        return !unrevoked && agree() ? Optional.empty() : Optional.of(obstacle("an update is not yet signed and revoked"
                + " by both sides", "run lnd with --rejecthtlc until the channel has been active for a minute; if the"
                + " peer stays away, force close it", whileThePeerIsAway()));
    }

    private static String whileThePeerIsAway() {
        return "a minute once the peer is online, or " + BURIED_DEPTH + " blocks after a force close";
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
                && local.remoteBalanceMsat() == remote.remoteBalanceMsat() && local.feePerKw() == remote.feePerKw()
                && local.htlcs().size() == remote.htlcs().size()
                && local.htlcs().stream().allMatch(htlc -> remote.htlcs().stream().anyMatch(htlc::isSame));
    }

    private Optional<Obstacle> log() {
        return oldLog ? Optional.of(obstacle("it has an old revocation log, from before lnd 0.15",
                "start lnd once with --db.prune-revocation", "minutes to hours")) : Optional.empty();
    }

    private Obstacle obstacle(String cause, String remedy, String takes) {
        return new Obstacle(cause, remedy, local.localBalanceMsat() / 1000, takes);
    }
}
