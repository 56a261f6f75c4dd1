package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.actors.messages.Entities;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.config.Networks;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Passphrase;
import lnhub.node.transport.SocksServer;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.JournalWriter;
import lnhub.protocol.channel.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of a {@link ReleaseStore} hand over to a signer. */
@Tag("proof")
@Timeout(1_800)
class SignerAdoptsStoredNodeIT {

    @TempDir
    private Path folder;
    private TestNetwork network;
    private SocksServer proxy;
    private SignerOperator signer;
    private Path settings;

    /** A stored node dials the ports that its peers once had, so it gets a proxy that leads nowhere. */
    private void upgrade(String kind) throws IOException {
        ReleaseStore.unzip("0c7e4c73-" + kind + ".zip", folder);
        network = new TestNetwork(folder, RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()));
        proxy = new SocksServer();
        signer = new SignerOperator(network, "signer");
        settings = network.configure("hub", "tor.socks = \"127.0.0.1:" + proxy.address().getPort() + "\"");
        network.stop(network.start(settings));
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
        signer.close();
        proxy.close();
    }

    @Test
    void aForceCloseThatIsUnderWayEndsThroughTheSigner() throws Exception {
        upgrade("closing");
        assertThat(SignerOperator.succeed(signer.adopt(settings, ""))).contains("adopted 2 channels");
        signer.start();

        try (Operator hub = new Operator(network.start(settings).client())) {
            Await.until("the HTLC to time out and all to be swept", Duration.ofMinutes(10), () -> {
                signer.mine(20);
                return hub.pending().getWaitingCloseChannelsCount() == 0
                        && hub.pending().getTotalLimboBalance() == 0;
            });
        }
        assertThat(signer.status().path("refusals")).isEmpty();
        assertThat(signer.status().path("stopped").asBoolean()).isFalse();
    }

    @Test
    void aNodeFromLndHandsOverItsRootKeyOnceItsChannelsAreTrusted() throws Exception {
        upgrade("imported");
        Cli.Result refused = signer.adopt(settings, "");
        long channels = refused.err().lines().filter(line -> line.contains("imported from lnd")).count();
        assertThat(channels).as("%s", refused).isPositive();
        trustImportedChannels();

        SignerOperator.succeed(signer.adopt(settings, ""));

        assertThat(settings.resolveSibling(LndKeyFile.NAME)).doesNotExist();
        signer.start();
        assertThat(signer.status().path("channels").asLong()).isEqualTo(channels);
        HubNode hub = network.start(settings);
        assertThat(signer.folder().keys(Passphrase.of(Optional.empty()), Networks.REGTEST).nodeKey().publicKey())
                .isEqualTo(hub.nodeId());
    }

    /** As their peers' channel_reestablish would. */
    private void trustImportedChannels() throws SQLException {
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(settings.getParent()).resolve(), 1);
                Connection connection = tables.getConnection();
                Statement statement = connection.createStatement();
                ResultSet last = statement.executeQuery("SELECT \"persistence_id\", MAX(\"sequence_number\") FROM"
                        + " \"event_journal\" GROUP BY \"persistence_id\"")) {
            List<JournalWriter.Row> rows = new ArrayList<>();
            while (last.next()) {
                if (last.getString(1).startsWith(Entities.CHANNEL.name() + "|")) {
                    rows.add(new JournalWriter.Row(last.getString(1), last.getLong(2) + 1,
                            new Event.Recorded(List.of(new Event.ImportTrusted()))));
                }
            }
            JournalWriter.write(connection, new KryoCodec(NodeRegistry.create()), rows);
        }
    }
}
