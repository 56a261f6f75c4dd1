package lnhub.load.flood;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.regex.Pattern;
import lnhub.node.config.Networks;
import lnhub.node.sandbox.tower.SimulatedTower;
import lnhub.ops.command.NodeClient;
import lnhub.ops.wtclientrpc.AddTowerRequest;
import lnhub.ops.wtclientrpc.RemoveTowerRequest;
import lnhub.ops.wtclientrpc.StatsRequest;

/** The watchtower that a flooded hub sends its revoked states to. */
final class FloodTower implements AutoCloseable {
    static final Pattern SETTING = Pattern.compile("none|accepting|stalled|[0-9a-fA-F]{66}@.+");

    private final NodeClient hub;
    private final Optional<SimulatedTower> simulated;
    private final Optional<ByteString> key;
    private final long addedNanos = System.nanoTime();

    /** Adds it to the hub. @param setting {@code tower} of flood.conf */
    FloodTower(String setting, NodeClient hub) {
        this.hub = hub;
        this.simulated = Optional.ofNullable(switch (setting) {
            case "accepting" -> SimulatedTower.Behaviour.ACCEPTS;
            case "stalled" -> SimulatedTower.Behaviour.STOPS_READING;
            default -> null;
        }).map(behaviour -> new SimulatedTower(Networks.REGTEST.chainHash(), behaviour));
        String[] uri = simulated.map(SimulatedTower::uri).orElse(setting).split("@", 2);
        this.key = uri.length == 2 ? Optional.of(ByteString.fromHex(uri[0])) : Optional.empty();
        key.ifPresent(id ->
                hub.watchtowers().addTower(AddTowerRequest.newBuilder().setPubkey(id).setAddress(uri[1]).build()));
    }

    /** What has become of the states; empty without a tower. */
    Optional<String> summary() {
        return key.map(_ -> hub.watchtowers().stats(StatsRequest.getDefaultInstance())).map(stats ->
                "the tower took %d states, %.0f a second; %d wait, %d were dropped".formatted(stats.getNumBackups(),
                        stats.getNumBackups() * 1e9 / (System.nanoTime() - addedNanos), stats.getNumPendingBackups(),
                        stats.getNumFailedBackups()));
    }

    /** A hub that stays is not left with a simulated tower that is gone. */
    @Override
    public void close() {
        simulated.ifPresent(tower -> {
            try (tower) {
                hub.watchtowers().removeTower(RemoveTowerRequest.newBuilder().setPubkey(key.orElseThrow()).build());
            }
        });
    }
}
