package lnhub.actors.tower;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.tables.TowerBacklog;
import lnhub.protocol.claims.ClaimSigner;
import lnhub.protocol.crypto.XChaCha20Poly1305;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.tower.JusticeBlob;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.MalformedMessage;

/** Signs the justice transactions of states in the backlog. It may block, and is used by one thread. */
final class JusticeSigner {
    private static final int KEPT_SIGNERS = 4_096;
    private static final long SCRIPT_WITHIN_SECONDS = 30;

    private final Watchtowers.Node node;
    /** To derive a channel's keys takes longer than to sign. */
    private final LinkedHashMap<ChannelRef, ClaimSigner> signers = new LinkedHashMap<>();
    /** A tower sees it only after a breach, so one serves all channels. */
    private Optional<Bytes> sweepScript = Optional.empty();

    JusticeSigner(Watchtowers.Node node) {
        this.node = node;
    }

    /** Empty when the fee would leave dust. */
    Optional<JusticeBlob> sign(TowerBacklog.State state, int feeratePerKw) {
        if (sweepScript.isEmpty()) {
            sweepScript = Optional.of(node.sweepScript().get().toCompletableFuture().copy()
                    .orTimeout(SCRIPT_WITHIN_SECONDS, TimeUnit.SECONDS).join());
        }
        if (signers.size() > KEPT_SIGNERS) {
            signers.pollFirstEntry();
        }
        try {
            return JusticeBlob.of(Breach.decode(state.breach()), sweepScript.get(), feeratePerKw,
                    signers.computeIfAbsent(state.channel(), node.signers()),
                    node.secrets().next().toBytes().slice(0, XChaCha20Poly1305.NONCE_SIZE));
        } catch (MalformedMessage damaged) {
            throw new IllegalStateException("a row of tower_backlog cannot be read: " + damaged.getMessage(), damaged);
        }
    }
}
