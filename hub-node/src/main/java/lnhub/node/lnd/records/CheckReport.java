package lnhub.node.lnd.records;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.node.config.FeeReserve;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.VisibleText;

/** What the operator is told about an lnd node before an import, as text or as JSON. */
public final class CheckReport {
    private final LndNode node;
    private final List<String> unmatched;

    /** @param settings the names of those in lnd.conf */
    public CheckReport(LndNode node, Set<String> settings) {
        this.node = node;
        this.unmatched = LndSettings.withoutEquivalent(settings);
    }

    /** What the hub's wallet should hold for the force closes of the movable channels, with default settings. */
    public long reserveSat() {
        List<LndChannel> anchored = node.channels().stream().filter(c -> c.movable() && c.anchors()).toList();
        return FeeReserve.defaultSat(anchored.size(),
                anchored.stream().mapToInt(channel -> channel.remote().maxAcceptedHtlcs()).max().orElse(0));
    }

    public void print(PrintWriter out) {
        out.println("Node " + named(node.nodeId(), node.alias()));
        out.println(node.wallet().lastBlock()
                .map(block -> "lnd last ran at block " + block.height() + ", mined " + block.time())
                .orElse("When lnd last ran is unknown: its wallet is not in this folder, or has never synced"));
        node.all().forEach(channel -> print(out, channel));
        for (Obstacle obstacle : node.obstacles()) {
            out.println();
            print(out, "", obstacle);
        }
        out.println();
        notes().forEach(out::println);
        out.println("Movable channels: " + node.all().stream().filter(LndChannel::movable).count() + " of "
                + node.all().size() + (node.canMove() ? ". The node can move."
                        : ". The node cannot move yet: all its channels move together."));
        out.flush();
    }

    private static void print(PrintWriter out, LndChannel channel) {
        out.println();
        out.println(channel.channelPoint() + (channel.movable() ? " is movable" : " cannot move"));
        out.println("  with " + named(channel.peer(), channel.peerAlias()));
        out.println("  capacity " + sat(channel.capacitySat()) + ", local balance " + sat(localSat(channel)) + ", type "
                + channel.type().toLowerCase(Locale.ROOT));
        channel.close().ifPresent(close -> out.println("  force closed by " + (close.by() == LndChannel.ClosedBy.OURS
                ? "lnd" : "the peer") + " in block " + close.height() + ", and not swept yet"));
        if (!channel.htlcs().isEmpty()) {
            out.println("  " + channel.htlcs().size() + " HTLCs of "
                    + sat(channel.htlcs().stream().mapToLong(LndHtlc::amountMsat).sum() / 1000));
        }
        if (channel.movable() && !channel.anchors() && channel.close().isEmpty()) {
            out.println("  without anchors it carries only " + sat(ConfigFactory.defaultReference()
                    .getLong("hub.channel.max-dust-exposure-sat"))
                    + " at a time, and no watchtower protects it");
        }
        channel.obstacles().forEach(obstacle -> print(out, "  ", obstacle));
        policyChanges(channel).forEach(change -> out.println("  policy: " + change));
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (reserveSat() > 0) {
            notes.add("The hub's wallet needs a reserve of " + sat(reserveSat())
                    + " for the fees of force closes, with the default settings.");
        }
        node.wallet().confirmedSat().ifPresent(held -> notes.add("lnd's wallet has " + sat(held) + (held >= reserveSat()
                ? "." : ": " + sat(reserveSat() - held) + " less. Until that is added, fewer large HTLCs pass.")));
        if (!node.invoices().invoices().isEmpty() || node.invoices().left() > 0) {
            notes.add(node.invoices().invoices().size() + " open invoices move" + (node.invoices().left() == 0 ? "."
                    : "; " + node.invoices().left() + " with AMP or blinded paths cannot be paid afterwards."));
        }
        if (!unmatched.isEmpty()) {
            notes.add("These lines of lnd.conf have no equivalent: "
                    + VisibleText.escape(String.join(", ", unmatched)));
        }
        node.dueHeight().ifPresent(due -> notes.add("HTLCs are in flight: lnd or the hub must run by block " + due
                + "."));
        return notes;
    }

    /** Keys that lncli has too have its values, and 64-bit numbers are strings as there. */
    public String json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("identity_pubkey", node.nodeId().toHex())
                .put("alias", node.alias()).put("movable", node.canMove())
                .put("reserve_sat", Long.toString(reserveSat()))
                .put("num_open_invoices", node.invoices().invoices().size())
                .put("num_invoices_left", node.invoices().left());
        node.wallet().confirmedSat().ifPresent(held -> json.put("confirmed_balance", Long.toString(held)));
        node.wallet().lastBlock().ifPresent(block -> json.put("block_height", block.height())
                .put("best_header_timestamp", Long.toString(block.time().getEpochSecond())));
        node.dueHeight().ifPresent(due -> json.put("start_by_height", due));
        unmatched.forEach(json.putArray("settings_without_equivalent")::add);
        put(json, node.obstacles());
        ArrayNode channels = json.putArray("channels");
        node.channels().forEach(channel -> put(channels.addObject(), channel));
        ArrayNode closing = json.putArray("pending_force_closing_channels");
        node.closing().forEach(channel -> put(closing.addObject(), channel));
        return json.toPrettyString().lines().map(VisibleText::escape).collect(Collectors.joining("\n"));
    }

    private static void put(ObjectNode item, LndChannel channel) {
        item.put("channel_point", channel.channelPoint()).put("remote_pubkey", channel.peer().toHex())
                .put("capacity", Long.toString(channel.capacitySat()))
                .put("local_balance", Long.toString(localSat(channel)))
                .put("remote_balance", Long.toString(channel.localCommit().remoteBalanceMsat() / 1000))
                .put("commitment_type", channel.type()).put("num_htlcs", channel.htlcs().size())
                .put("movable", channel.movable());
        channel.close().ifPresent(close -> item.put("closing_txid", close.txid().reversed().toHex()));
        put(item, channel.obstacles());
        policyChanges(channel).forEach(item.putArray("policy_changes")::add);
    }

    private static long localSat(LndChannel channel) {
        return channel.localCommit().localBalanceMsat() / 1000;
    }

    private static List<String> policyChanges(LndChannel channel) {
        return !channel.movable() || channel.close().isPresent() ? List.of() : BoundedPolicy.of(channel)
                .map(BoundedPolicy::changes)
                .orElse(List.of("lnd has none for this channel, so it gets the hub's default"));
    }

    private static void print(PrintWriter out, String indent, Obstacle obstacle) {
        out.println(indent + "obstacle: " + obstacle.cause());
        out.println(indent + "  amount: " + sat(obstacle.amountSat()) + "; may take: " + obstacle.takes());
        out.println(indent + "  what to do: " + obstacle.remedy());
    }

    private static void put(ObjectNode json, List<Obstacle> obstacles) {
        ArrayNode array = json.putArray("obstacles");
        obstacles.forEach(each -> array.addObject().put("cause", each.cause()).put("remedy", each.remedy())
                .put("amount_sat", Long.toString(each.amountSat())).put("may_take", each.takes()));
    }

    private static String named(PublicKey id, String alias) {
        return id.toHex() + (alias.isEmpty() ? "" : " (" + VisibleText.escape(alias) + ")");
    }

    private static String sat(long amount) {
        return String.format(Locale.ROOT, "%,d sat", amount);
    }
}
