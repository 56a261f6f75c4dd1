package lnhub.node.lnd.records;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** lnd's graph in its native SQL tables, where {@code db.use-native-sql} puts it since lnd 0.20. */
record SqlGraph(NativeSql sql) implements LndGraph {
    /** Versions in lnd's table {@code migration_tracker}. */
    private static final int GRAPH_MIGRATED = 10;
    private static final int NEWEST_VERSION = 21;

    /** Version 1 is the gossip of BOLT 7. */
    private static final String NODE = "SELECT n.id, n.pub_key, n.alias, n.color FROM graph_nodes n"
            + " WHERE n.version = 1 AND ";
    /** IPv4, IPv6, Tor v3 and host names. */
    private static final String ADDRESSES = "SELECT address FROM graph_node_addresses"
            + " WHERE node_id = ? AND type IN (1, 2, 4, 5) ORDER BY type, position";
    private static final String EDGE = """
            SELECT c.node_id_1 = n.id AS we_are_first, c.node_1_signature, c.node_2_signature, c.bitcoin_1_signature,
                c.bitcoin_2_signature, p.timelock, p.base_fee_msat, p.fee_ppm, p.min_htlc_msat, p.max_htlc_msat,
                p.inbound_base_fee_msat, p.inbound_fee_rate_milli_msat
            FROM graph_channels c
            JOIN graph_nodes n ON n.id IN (c.node_id_1, c.node_id_2)
            LEFT JOIN graph_channel_policies p ON p.channel_id = c.id AND p.node_id = n.id AND p.version = 1
            WHERE c.version = 1 AND c.scid = ? AND n.pub_key = ?""";

    /**
     * @return empty if the graph is not in native SQL
     * @throws IOException for a later schema, in which the channels themselves may have left the key-value table
     */
    static Optional<LndGraph> of(Optional<NativeSql> nativeSql) throws IOException {
        if (nativeSql.isEmpty() || !nativeSql.get().hasTable(Optional.empty(), "migration_tracker")) {
            return Optional.empty();
        }
        SqlGraph graph = new SqlGraph(nativeSql.get());
        int version = graph.sql.query("migration_tracker", "SELECT MAX(version) FROM migration_tracker",
                row -> row.getInt(1)).getFirst();
        if (version > NEWEST_VERSION) {
            throw new IOException("lnd's native SQL tables (db.use-native-sql) have version " + version
                    + ", and the hub reads up to " + NEWEST_VERSION + " (lnd 0.22): a later hub is needed");
        }
        return version < GRAPH_MIGRATED ? Optional.empty() : Optional.of(graph);
    }

    @Override
    public Node source() throws IOException {
        String name = "in graph_source_nodes";
        return sql.query(name, NODE + "n.id IN (SELECT node_id FROM graph_source_nodes)", this::node).stream()
                .findFirst().orElseThrow(() -> Fields.damaged(name, "it is missing"));
    }

    @Override
    public Optional<Node> node(PublicKey id) throws IOException {
        return sql.query("in graph_nodes of node " + id, NODE + "n.pub_key = ?", this::node, id.toArray()).stream()
                .findFirst();
    }

    private Node node(ResultSet row) throws SQLException, IOException {
        PublicKey id = PublicKey.wrap(row.getBytes("pub_key"));
        String color = Objects.requireNonNullElse(row.getString("color"), "");
        return new Node(id, Objects.requireNonNullElse(row.getString("alias"), ""),
                color.isEmpty() ? 0 : Integer.decode(color), LndAddresses.usable(sql.query(
                        "in graph_node_addresses of node " + id, ADDRESSES, each -> each.getString(1),
                        row.getLong("id"))));
    }

    @Override
    public Optional<Edge> edge(ShortChannelId id, PublicKey self, String channel) throws IOException {
        return sql.query("in graph_channels of " + channel, EDGE, row -> {
            int peer = row.getBoolean("we_are_first") ? 2 : 1;
            return new Edge(row.getObject("timelock") == null ? Optional.empty() : Optional.of(policy(row)),
                    LndGraph.announcement(bytes(row, "node_" + peer + "_signature"),
                            bytes(row, "bitcoin_" + peer + "_signature")));
        }, Fields.key(id).toArray(), self.toArray()).stream().findFirst();
    }

    private static RelayPolicy policy(ResultSet row) throws SQLException {
        return LndGraph.policy(row.getLong("base_fee_msat"), row.getLong("fee_ppm"), row.getInt("timelock"),
                row.getLong("min_htlc_msat"), row.getObject("max_htlc_msat") == null ? OptionalLong.empty()
                        : OptionalLong.of(row.getLong("max_htlc_msat")),
                new InboundFee(row.getInt("inbound_base_fee_msat"), row.getInt("inbound_fee_rate_milli_msat")));
    }

    private static Bytes bytes(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getBytes(column)).map(Bytes::wrap).orElse(Bytes.EMPTY);
    }
}
