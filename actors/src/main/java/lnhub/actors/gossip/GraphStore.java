package lnhub.actors.gossip;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.sql.DataSource;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.StoredFormatException;
import lnhub.persistence.tables.GraphRecords;
import lnhub.persistence.tables.GraphRecords.Kind;
import lnhub.persistence.tables.GraphRecords.Row;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the stored graph, in the form in which members tell each other of it. Every method blocks.
 *
 * <p>Our own updates and announcement are left out. The network may have later ones than were stored, so after a start
 * we sign new ones.
 */
public final class GraphStore {
    private static final Logger LOG = LoggerFactory.getLogger(GraphStore.class);
    /**
     * How the SQL states begin that speak of the table itself: it or a column is missing, or its file is corrupt
     * (PostgreSQL, H2). Any other failure, such as a shutdown or a full disk, says nothing of what is stored.
     */
    private static final List<String> DAMAGE = List.of("42", "XX", "90030");

    private final GraphRecords records;
    private final KryoCodec codec;
    private final PublicKey nodeId;

    /** Where reading goes on. */
    record Position(Kind kind, Optional<Bytes> after) {
        static final Position START = new Position(Kind.CHANNEL, Optional.empty());

        private Optional<Position> nextKind() {
            return Stream.of(Kind.values()).skip(kind.ordinal() + 1L).findFirst()
                    .map(next -> new Position(next, Optional.empty()));
        }
    }

    /** Some of the graph. There is no next position behind the last page. */
    record Page(SharedGossip gossip, Optional<Position> next) {
        static final Page NONE = new Page(List.of(), List.of(), Optional.empty());

        private Page(List<SharedGossip.Funded> channels, List<NodeAnnouncement> nodes, Optional<Position> next) {
            this(new SharedGossip(0, channels, nodes, List.of(), List.of()), next);
        }
    }

    public GraphStore(DataSource database, KryoCodec codec, PublicKey nodeId) {
        this.records = new GraphRecords(database);
        this.codec = codec;
        this.nodeId = nodeId;
    }

    /** A row that cannot be read is deleted, and a table that cannot be read is made anew. */
    Page read(Position at) throws SQLException {
        List<Row> rows;
        try {
            rows = records.page(at.kind(), at.after());
        } catch (SQLException failed) {
            if (DAMAGE.stream().noneMatch(String.valueOf(failed.getSQLState())::startsWith)) {
                throw failed;
            }
            LOG.warn("the stored graph cannot be read, and is rebuilt from peers: {}", failed.getMessage());
            records.recreate();
            return Page.NONE;
        }
        Optional<Position> next = rows.isEmpty() ? at.nextKind()
                : Optional.of(new Position(at.kind(), Optional.of(rows.getLast().id())));
        return at.kind() == Kind.NODE ? new Page(List.of(), decoded(at.kind(), rows, NodeAnnouncement.class), next)
                : new Page(decoded(at.kind(), rows, SharedGossip.Funded.class), List.of(), next);
    }

    private <T> List<T> decoded(Kind kind, List<Row> rows, Class<T> type) throws SQLException {
        List<T> values = new ArrayList<>();
        List<Bytes> damaged = new ArrayList<>();
        for (Row row : rows) {
            decoded(row, type).ifPresentOrElse(values::add, () -> damaged.add(row.id()));
        }
        if (!damaged.isEmpty()) {
            LOG.warn("{} rows of the stored graph cannot be read, and are fetched from peers", damaged.size());
            records.delete(kind, damaged);
        }
        return values;
    }

    private <T> Optional<T> decoded(Row row, Class<T> type) {
        try {
            return row.isIntact() ? Optional.of(codec.decode(row.record().unsafeArray(), type)) : Optional.empty();
        } catch (StoredFormatException unreadable) {
            return Optional.empty();
        }
    }

    /** Makes the store equal to this graph, without the channels that are spent. */
    public void write(Graph graph, FundingOutputs fundings) throws SQLException {
        records.replace(Kind.CHANNEL, channels(graph, fundings, true).filter(channel -> channel.funding().isPresent())
                .map(this::row).iterator());
        records.replace(Kind.UNCHECKED, channels(graph, fundings, false).map(this::row).iterator());
        records.replace(Kind.NODE, StreamSupport.stream(graph.nodes().spliterator(), false)
                .filter(node -> !node.nodeId().equals(nodeId)).flatMap(node -> node.announcement().stream())
                .map(m -> Row.of(Bytes.wrap(m.nodeId().toArray()), Bytes.wrap(codec.encode(m)))).iterator());
    }

    private Stream<SharedGossip.Funded> channels(Graph graph, FundingOutputs fundings, boolean checked) {
        return StreamSupport.stream(graph.channels().spliterator(), false)
                .filter(channel -> channel.isChecked() == checked && !channel.isSpent())
                .map(channel -> SharedGossip.Funded.of(channel, fundings.funding(channel.shortChannelId()),
                        update -> !channel.nodeId(Direction.of(update)).equals(nodeId)));
    }

    private Row row(SharedGossip.Funded channel) {
        byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(channel.shortChannelId().value()).array();
        return Row.of(Bytes.wrap(id), Bytes.wrap(codec.encode(channel)));
    }
}
