package lnhub.node.lnd.records;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import lnhub.node.config.FeeReserve;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.VisibleText;

/** What the operator is told about an lnd node before an import, as text or as JSON. */
public final class CheckReport {
    private final LndNode node;

    public CheckReport(LndNode node) {
        this.node = node;
    }

    /** What the hub's wallet should hold for the force closes of the movable channels, with default settings. */
    public long reserveSat() {
        List<LndChannel> anchored = node.channels().stream().filter(c -> c.movable() && c.anchors()).toList();
        return FeeReserve.defaultSat(anchored.size(),
                anchored.stream().mapToInt(channel -> channel.remote().maxAcceptedHtlcs()).max().orElse(0));
    }

    public void print(PrintWriter out) {
        out.println("Node " + named(node.nodeId(), node.alias()));
        out.println(node.lastBlock().map(block -> "lnd last ran at block " + block.height() + ", mined " + block.time())
                .orElse("When lnd last ran is unknown: its wallet is not in this folder, or has never synced"));
        for (LndChannel channel : node.channels()) {
            out.println();
            out.println(channel.channelPoint() + (channel.movable() ? " is movable" : " cannot move"));
            out.println("  with " + named(channel.peer(), channel.peerAlias()));
            out.println("  capacity " + sat(channel.capacitySat()) + ", local balance "
                    + sat(channel.localCommit().localBalanceMsat() / 1000));
            channel.obstacles().forEach(obstacle -> print(out, "  ", obstacle));
            policyChanges(channel).forEach(change -> out.println("  policy: " + change));
        }
        for (Obstacle obstacle : node.obstacles()) {
            out.println();
            print(out, "", obstacle);
        }
        out.println();
        if (reserveSat() > 0) {
            out.println("The hub's wallet needs a reserve of " + sat(reserveSat())
                    + " for the fees of force closes, with the default settings.");
        }
        out.println("Movable channels: " + node.channels().stream().filter(LndChannel::movable).count() + " of "
                + node.channels().size() + (node.canMove() ? ". The node can move."
                        : ". The node cannot move yet: all its channels move together."));
        out.flush();
    }

    /** Keys that lncli has too have its values, and 64-bit numbers are strings as there. */
    public String json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("identity_pubkey", node.nodeId().toHex())
                .put("alias", node.alias()).put("movable", node.canMove())
                .put("reserve_sat", Long.toString(reserveSat()));
        node.lastBlock().ifPresent(block -> json.put("block_height", block.height())
                .put("best_header_timestamp", Long.toString(block.time().getEpochSecond())));
        put(json, node.obstacles());
        ArrayNode channels = json.putArray("channels");
        for (LndChannel channel : node.channels()) {
            ObjectNode item = channels.addObject().put("channel_point", channel.channelPoint())
                    .put("remote_pubkey", channel.peer().toHex())
                    .put("capacity", Long.toString(channel.capacitySat()))
                    .put("local_balance", Long.toString(channel.localCommit().localBalanceMsat() / 1000))
                    .put("remote_balance", Long.toString(channel.localCommit().remoteBalanceMsat() / 1000))
                    .put("movable", channel.movable());
            put(item, channel.obstacles());
            policyChanges(channel).forEach(item.putArray("policy_changes")::add);
        }
        return json.toPrettyString().lines().map(VisibleText::escape).collect(Collectors.joining("\n"));
    }

    private static List<String> policyChanges(LndChannel channel) {
        return !channel.movable() ? List.of() : BoundedPolicy.of(channel).map(BoundedPolicy::changes)
                .orElse(List.of("lnd has none for this channel, so it gets the hub's default"));
    }

    private static void print(PrintWriter out, String indent, Obstacle obstacle) {
        out.println(indent + "obstacle: " + obstacle.cause());
        out.println(indent + "  what to do: " + obstacle.remedy());
    }

    private static void put(ObjectNode json, List<Obstacle> obstacles) {
        ArrayNode array = json.putArray("obstacles");
        obstacles.forEach(each -> array.addObject().put("cause", each.cause()).put("remedy", each.remedy()));
    }

    private static String named(PublicKey id, String alias) {
        return id.toHex() + (alias.isEmpty() ? "" : " (" + VisibleText.escape(alias) + ")");
    }

    private static String sat(long amount) {
        return String.format(Locale.ROOT, "%,d sat", amount);
    }
}
