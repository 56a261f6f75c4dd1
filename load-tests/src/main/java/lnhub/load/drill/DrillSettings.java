package lnhub.load.drill;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lnhub.load.flood.FloodSettings;
import lnhub.node.sandbox.processes.HubProcess;

/**
 * What is to happen to which hub.
 *
 * @param nodes processes that the hub has
 * @param idlePeers that only have channels, {@link #CHANNELS_EACH} each
 * @param rate payments a second
 * @param seconds that the actions share evenly; one that the hub needs longer to get over has longer
 * @param seed chooses the victims
 * @param from the bin/hub of an earlier commit's checkout, which the hub runs until it is upgraded to this build
 * @param dialable whether the hub can dial the peers that pay
 * @param signer whether the hub has a validating signer, with a standby
 */
public record DrillSettings(int nodes, int idlePeers, int rate, int seconds, List<Action> actions, long seed,
        Optional<Path> from, boolean dialable, boolean signer) {
    /** A hub lets no peer open more of them at once. */
    public static final int CHANNELS_EACH = 8;
    private static final int MOST = 9;
    private static final int MOST_A_SECOND = 1_000;
    /** A regtest chain has not the coins for many more. */
    private static final int MOST_IDLE = 1_500;

    /** @throws IllegalArgumentException that says what is allowed */
    public DrillSettings {
        if (nodes < 1 || nodes > MOST) {
            throw new IllegalArgumentException("a drill needs 1 to " + MOST + " processes, not " + nodes);
        }
        if (nodes == 1 && actions.stream().anyMatch(Action::needsOthers)) {
            throw new IllegalArgumentException("with one process nothing is possible that others must get over: "
                    + actions.stream().filter(Action::needsOthers).toList());
        }
        if (rate < 1 || rate > MOST_A_SECOND) {
            throw new IllegalArgumentException("1 to " + MOST_A_SECOND + " payments a second can leave, not " + rate);
        }
        if (idlePeers < 0 || idlePeers > MOST_IDLE) {
            throw new IllegalArgumentException("0 to " + MOST_IDLE + " peers can be idle, not " + idlePeers);
        }
        if (actions.isEmpty()) {
            throw new IllegalArgumentException("nothing is to happen");
        }
        if (Collections.frequency(actions, Action.UPGRADE) > 1) {
            throw new IllegalArgumentException("there is only one release to upgrade to");
        }
        if (!signer && actions.stream().anyMatch(Action::needsSigner)) {
            throw new IllegalArgumentException(actions.stream().filter(Action::needsSigner).toList()
                    + " needs --signer");
        }
        if (!Action.possible(true).containsAll(actions)) {
            throw new IllegalArgumentException("here only these are possible: " + Action.possible(signer));
        }
        if (from.isPresent()) {
            FormerRelease.requireCompatible(from.get());
        }
        actions = List.copyOf(actions);
    }

    /** For a hub that starts on this build. */
    public DrillSettings(int nodes, int idlePeers, int rate, int seconds, List<Action> actions, long seed) {
        this(nodes, idlePeers, rate, seconds, actions, seed, Optional.empty(), false, false);
    }

    /** The same for a hub that starts on another. */
    public DrillSettings from(Path launcher) {
        return new DrillSettings(nodes, idlePeers, rate, seconds, actions, seed, Optional.of(launcher), dialable,
                signer);
    }

    public DrillSettings dialable(boolean wanted) {
        return new DrillSettings(nodes, idlePeers, rate, seconds, actions, seed, from, wanted, signer);
    }

    /** Payments leave at their own times, whatever happens; in turn, or chance alone would leave gaps of a second. */
    FloodSettings flood() {
        boolean many = idlePeers > 0;
        return FloodSettings.read(Optional.empty(), List.of("seed=" + seed, "payments=100000000",
                "warm-up=" + (many ? 3_000 : 500), "in-flight=10", "rate=" + rate, "in-turn=true",
                "senders=" + (many ? 12 : 6), "receivers=" + (many ? 13 : 6), "idle=" + idlePeers,
                "channels-each=" + (many ? CHANNELS_EACH : 1), "hub.journal=postgres", "hub.processes=" + nodes,
                "dialable=" + dialable,
                "hub.signers=" + (signer ? 2 : 0), "hub.wired=" + actions.contains(Action.PARTITION),
                "hub.launcher=" + HubProcess.quoted(from.map(Path::toString).orElse("")),
                "hub.jvm=\"-Xmx" + (many ? 1024 : 512) + "m " + HubProcess.COLLECTOR + compiler() + "\""));
    }

    /**
     * A drill starts JVMs all the time. Where they share cores, their optimising compilers take half of those for
     * minutes, and what is measured is that.
     */
    private String compiler() {
        return Runtime.getRuntime().availableProcessors() < 2 * nodes ? " -XX:TieredStopAtLevel=1" : "";
    }
}
