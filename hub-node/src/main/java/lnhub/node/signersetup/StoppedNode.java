package lnhub.node.signersetup;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.messages.Entities;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.DatabaseStartup;
import lnhub.node.config.NodeConfig;
import lnhub.node.membership.DatabaseEpoch;
import lnhub.node.wallet.StoredIndexes;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.ClusterVersions;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.JournalReader;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wallet.WalletAccounts;

/** The database of a node of which no process runs, and which has the latest state of each channel. */
final class StoppedNode implements AutoCloseable {

    private static final Duration DATABASE_WITHIN = Duration.ofSeconds(10);
    /** The first that has the channel states which ask a signer. */
    private static final int CLUSTER_VERSION = 3;
    private static final int CHUNKS_PER_PAGE = 256;

    private final Path folder;
    private final HikariDataSource tables;
    private long epoch;

    /** @param ended those whose keys must never be used again */
    record Channels(List<Live> live, List<ChannelRef> ended) {
    }

    interface RowSink {
        void accept(List<Row> rows) throws SQLException;
    }

    StoppedNode(NodeConfig config, Config raw) throws InterruptedException {
        this.folder = config.dataFolder();
        this.tables = DatabaseStartup.open(DatabaseStartup.settings(config, raw), 1, DATABASE_WITHIN);
    }

    /** @throws IOException unless a signer may trust this database */
    void check(PublicKey nodeId, Bytes32 chainHash) throws IOException, SQLException {
        if (!Identity.owner(tables).equals(Optional.of(new Identity.Owner(nodeId, chainHash)))) {
            throw new IOException("the hub's database is not that of node " + nodeId + ": check hub.journal");
        }
        if (new ClusterVersions(tables).status().committed() < CLUSTER_VERSION) {
            throw new IOException("the hub's database is of an older release: start the node with this one first, and"
                    + " in a cluster commit cluster version " + CLUSTER_VERSION);
        }
        epoch = Epoch.current(tables);
        Processes processes = new Processes(tables);
        List<Processes.Row> listed = processes.all();
        if (listed.stream().anyMatch(process -> process.silent().compareTo(Processes.DEAD) < 0)) {
            throw new IOException("a process of the node runs, or did within the last " + Processes.DEAD.toSeconds()
                    + " s: stop all of them");
        }
        if (!DatabaseEpoch.vouchesFor(folder, tables)) {
            throw new IOException("the hub's database lacks what this node had written to it, and its commitments may"
                    + " be revoked: bring the latest one, and see that the node starts on it");
        }
        // One that is only frozen ends when it finds its row gone.
        for (Processes.Row dead : listed) {
            processes.gone(dead.id());
        }
    }

    /** @throws IOException if a process has started since {@link #check} */
    void requireUnchanged() throws IOException, SQLException {
        if (Epoch.current(tables) != epoch) {
            throw new IOException("a process of the node has run meanwhile: stop it, and repeat this with a new folder"
                    + " and an empty database for the signer");
        }
    }

    /** @throws IOException naming the channels that cannot be adopted now */
    Channels channels() throws IOException, SQLException {
        JournalReader journal = new JournalReader(tables, new KryoCodec(NodeRegistry.create()));
        Set<String> lost = Epoch.lost(tables);
        Channels found = new Channels(new ArrayList<>(), new ArrayList<>());
        List<String> obstacles = new ArrayList<>();
        for (String id : journal.ids(Entities.CHANNEL.name() + "|")) {
            ChannelState state = journal.replay(id, ChannelState.class, ChannelState.NEW, Event.Recorded.class,
                    ChannelState::apply);
            if (state instanceof Live live) {
                found.live.add(live);
                obstacle(live, lost.contains(id)).ifPresent(why -> obstacles.add(name(live) + ": " + why));
            } else if (state instanceof Closed closed) {
                found.ended.add(closed.params().ref());
            }
        }
        if (!obstacles.isEmpty()) {
            throw new IOException("the signer cannot adopt these channels yet; start the node, and repeat this"
                    + " later:\n  " + String.join("\n  ", obstacles));
        }
        return found;
    }

    private static Optional<String> obstacle(Live channel, boolean inOlderDatabase) {
        if (!channel.isLost() && inOlderDatabase && channel.maySignLater()) {
            return Optional.of("its state is from an older database");
        }
        if (!channel.isLost() && !(channel instanceof OnChain) && channel.funded().untrustedImport()) {
            return Optional.of("its peer has not confirmed the state that was imported from lnd");
        }
        return Rules.obstacle(channel);
    }

    static String name(Live channel) {
        OutPoint funding = channel.funded().funding().outPoint();
        return "channel " + funding.txid().reversed() + ":" + funding.index();
    }

    Row.WalletIndexes walletIndexes(NodeKeys keys) {
        StoredIndexes used = StoredIndexes.read(tables, folder, WalletAccounts.of(keys.seed(), keys.mainnet()));
        return new Row.WalletIndexes(used.external(), used.change());
    }

    /** In pages: a channel may have millions. */
    void revokedHtlcs(Live channel, RowSink sink) throws SQLException {
        ChannelRef ref = channel.funded().params().ref();
        RevokedHtlcs table = new RevokedHtlcs(tables);
        for (List<RevokedHtlcs.Chunk> page = table.page(ref.value(), 0, CHUNKS_PER_PAGE); !page.isEmpty();
                page = table.page(ref.value(), page.getLast().firstIndex() + 1, CHUNKS_PER_PAGE)) {
            sink.accept(page.stream().<Row>map(chunk -> new Row.RevokedHtlcs(ref, chunk.records())).toList());
        }
        List<RevokedHtlc> pending = channel.funded().debts().revoked().pending();
        if (!pending.isEmpty()) {
            sink.accept(List.of(new Row.RevokedHtlcs(ref, pending)));
        }
    }

    @Override
    public void close() {
        tables.close();
    }
}
