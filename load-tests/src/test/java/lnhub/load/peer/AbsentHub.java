package lnhub.load.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.JournalWriter;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.TlvStream;
import org.h2.jdbcx.JdbcDataSource;

/**
 * Peers with a channel each to a hub that does not run: a test says what that has written and published. In each
 * channel the hub has revoked its first commitment.
 */
public final class AbsentHub implements AutoCloseable {
    public static final PublicKey ID = TwoEnds.open().fundeeKeys().basepoints().payment();
    private static final long NEVER_MS = 3_600_000;
    private static final KryoCodec CODEC = new KryoCodec(NodeRegistry.create());

    private final Crowd crowd;
    private final List<JsonNode> chain = new ArrayList<>();
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DATABASE_TO_LOWER=TRUE";
    private Connection database;

    public AbsentHub(int peers, SyntheticChannel.Payments payments) {
        crowd = new Crowd(ID, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), peers, 1, NEVER_MS, 1,
                payments);
        for (int i = 0; i < peers; i++) {
            TwoEnds ends = TwoEnds.open(i);
            LocalChannelSigner hub = ends.fundeeKeys();
            Normal open = Crowd.normal(ends.funder().commitmentSent(List.of())
                    .revocationReceived(hub.commitmentSecret(0), hub.commitmentPoint(2)), place(i));
            SyntheticPeer peer = crowd.peers().get(i);
            peer.opened(new PureChannel(open, null, null, peer::send), open, ends.funderKeys(), place(i));
            peer.remember(new ChannelUpdate(ends.funder().funding().signature(), crowd.chainHash(), place(i), 0, 1, 0,
                    80, 1, 1_000, 1, TwoEnds.CAPACITY_SAT * 1000, Bytes.EMPTY));
        }
    }

    private static ShortChannelId place(int channel) {
        return ShortChannelId.of(1, 1, channel);
    }

    public List<SyntheticPeer> peers() {
        return crowd.peers();
    }

    public List<SyntheticChannel> channels() {
        return peers().stream().map(peer -> peer.channels().getFirst()).toList();
    }

    public void disconnect(int channel) {
        channels().get(channel).disconnected();
    }

    public void reestablish(int channel) {
        SyntheticChannel theirs = channels().get(channel);
        LocalChannelSigner keys = TwoEnds.open(channel).funderKeys();
        theirs.message(new ChannelReestablish(theirs.channelId(), 2, 0, keys.commitmentSecret(0),
                keys.commitmentPoint(0), TlvStream.EMPTY));
    }

    /** The hub's side when the channel was opened. */
    public static Commitments first(int channel) {
        return TwoEnds.open(channel).fundee();
    }

    /** What has led from there to what the peer has. */
    public static Event.CommitmentReceived round() {
        return new Event.CommitmentReceived(List.of(), first(0).funding().signature(), List.of(), 0);
    }

    private JournalRows journal() throws SQLException {
        if (database == null) {
            JdbcDataSource source = new JdbcDataSource();
            source.setURL(url);
            database = source.getConnection();
            Schema.migrate(source);
        }
        return new JournalRows(new LocalCluster.Database(url, "", ""));
    }

    /** @param number of the last event that is in it */
    public void snapshot(int channel, long number, Commitments state) throws SQLException {
        journal();
        try (PreparedStatement insert = database.prepareStatement("INSERT INTO snapshot (persistence_id, "
                + "sequence_number, created, snapshot_ser_id, snapshot_ser_manifest, snapshot_payload) "
                + "VALUES (?, ?, 0, 0, '', ?)")) {
            insert.setString(1, "channel|" + channel);
            insert.setLong(2, number);
            insert.setBytes(3, CODEC.encode(Crowd.normal(state, place(channel))));
            insert.executeUpdate();
        }
    }

    public void write(int channel, long number, Event event) throws SQLException {
        journal().write(List.of(new JournalWriter.Row("channel|" + channel, number,
                new Event.Recorded(List.of(event)))));
    }

    public Journaled journaled() throws SQLException {
        return Journaled.of(journal().channels(), channels());
    }

    public void publish(int channel, Commitments state) {
        chain.add(published(state, TwoEnds.open(channel).fundeeKeys()));
    }

    public Closures closures() {
        return Closures.in(chain, channels());
    }

    /** As bitcoind shows it. */
    static JsonNode published(Commitments hub, LocalChannelSigner keys) {
        Unsigned.LocalCommitment ours = CommitmentTransactions.toPublish(hub, keys);
        ChainTransaction commitment = ChainTransaction.parse(ours.signed(keys.answer(ours.requests())));
        ChainTransaction.Input input = commitment.inputs().getFirst();
        ObjectNode shown = JsonNodeFactory.instance.objectNode()
                .put("locktime", Integer.toUnsignedLong(commitment.lockTime()));
        shown.putArray("vin").addObject().put("txid", input.outPoint().txid().reversed().toHex())
                .put("vout", input.outPoint().index()).put("sequence", Integer.toUnsignedLong(input.sequence()));
        return shown;
    }

    @Override
    public void close() throws SQLException {
        crowd.close();
        if (database != null) {
            database.close();
        }
    }
}
