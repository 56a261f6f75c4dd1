package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Identity;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The address of a running process's database comes to lead to that of another node, which has the same name and
 * password. The epoch is due before the next heartbeat has ended the process, as when both wait for a connection.
 */
class ForeignDatabaseUnderAProcessTest {
    @TempDir
    private Path folder;

    @Test
    void theProcessEndsAndTheOwnerGoesOn() throws Exception {
        List<String> strayTold = new ArrayList<>();
        List<String> ownerTold = new ArrayList<>();
        try (HikariDataSource own = database("stray", "01"); HikariDataSource foreign = database("owner", "02")) {
            AtomicReference<DataSource> address = new AtomicReference<>(own);
            try (DatabaseEpoch stray = open("stray", behind(address), strayTold);
                    DatabaseEpoch owner = open("owner", foreign, ownerTold)) {
                address.set(foreign);
                stray.advance();
                owner.advance();
            }
            assertThat(strayTold).as("why the stray process ends").hasSize(1);
            assertThatCode(() -> open("owner", foreign, ownerTold).close()).as("the owner's next start")
                    .doesNotThrowAnyException();
            assertThat(ownerTold).as("why the owner ends").isEmpty();
        }
    }

    private DatabaseEpoch open(String name, DataSource tables, List<String> told) throws Exception {
        return DatabaseEpoch.open(folder.resolve(name), tables, OlderDatabase.REFUSE, told::add);
    }

    private HikariDataSource database(String name, String seed) throws Exception {
        HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(Files.createDirectory(folder.resolve(name)))
                .withFallback(ConfigFactory.load()).resolve(), 2);
        Identity.claim(tables, NodeSeed.of(Bytes.fromHex(seed.repeat(32))).nodeKey().publicKey(), Bytes32.ZEROES);
        return tables;
    }

    private static DataSource behind(AtomicReference<DataSource> address) {
        return (DataSource) Proxy.newProxyInstance(DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class},
                (_, method, arguments) -> method.invoke(address.get(), arguments));
    }
}
