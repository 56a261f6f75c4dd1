package lnhub.node.lnd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which database a folder stands for. A row has the lines of lnd.conf, the files, the flag and the result. A file is
 * written as data folder, network and kind.
 */
class LndFolderTest {
    @TempDir
    Path lnddir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                     | data/signet/bolt                     |         | data/signet/bolt
            ''                                     | data/signet/sqlite                   |         | data/signet/sqlite
            ''                                     | data/signet/migrated data/signet/sqlite |      | data/signet/sqlite
            ''                                     | data/signet/bolt data/testnet4/bolt  | signet  | data/signet/bolt
            [Bitcoin], bitcoin.signet = true       | data/signet/bolt data/mainnet/bolt   |         | data/signet/bolt
            bitcoin.signet=,bitcoin.mainnet=false  | data/signet/bolt data/mainnet/bolt   | signet  | data/signet/bolt
            ; bitcoin.mainnet=1,# db.backend=etcd  | data/signet/bolt                     |         | data/signet/bolt
            db.backend=bolt,db.backend="sqlite"    | data/signet/bolt data/signet/sqlite  |         | data/signet/sqlite
            datadir=DIR/disk                       | disk/signet/bolt                     |         | disk/signet/bolt
            datadir=DIR/data/                      | data/signet/bolt                     |         | data/signet/bolt
            datadir=~/.lnd/data                    | data/signet/bolt                     |         | data/signet/bolt
            """)
    void aFileIsFound(String conf, String files, String network, String expected) throws IOException {
        LndFolder folder = folder(conf, files, network, null);
        assertThat(folder.network()).isEqualTo("signet");
        assertThat(folder.describe()).isEqualTo(file(expected).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db.backend=postgres,db.postgres.dsn=postgres://u:;#@h/d | data/signet/bolt     |
            db.postgres.dsn=host=h user=u dbname=d                  | data/signet/migrated |
            db.backend=postgres,db.postgres.dsn=postgres://u@h/old  | data/signet/bolt     | postgres://u@h/d
            bitcoin.mainnet=1                                       | ''                   | postgres://u@h/d
            """)
    void aServerIsFound(String conf, String files, String dsn) throws IOException {
        assertThat(folder(conf, files, null, dsn).describe()).isEqualTo("PostgreSQL database d at h:5432");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                     | ''                                  |         |   | has no data of lnd
            ''                     | data/signet/bolt data/mainnet/bolt  |         |   | for mainnet and signet
            ''                     | data/signet/bolt data/signet/sqlite |         |   | for bolt and sqlite
            db.postgres.dsn=host=h | data/signet/bolt                    |         |   | for bolt and postgres
            ''                     | data/signet/bolt                    | mainnet |   | has no channel.db
            ''                     | data/signet/bolt                    | simnet  |   | is not one of
            bitcoin.mainnet=1      | data/signet/bolt                    | signet  |   | name mainnet and signet
            db.backend=etcd        | data/signet/bolt                    |         |   | etcd, which cannot
            db.backend=mysql       | data/signet/bolt                    |         |   | unknown backend mysql
            db.backend=postgres    | data/signet/bolt                    |         |   | give --postgres-dsn
            db.backend=bolt        | data/signet/bolt                    |         | x | --postgres-dsn is given
            db.backend=sqlite      | data/signet/bolt                    |         |   | channel.sqlite is missing
            datadir=DIR/disk       | data/signet/bolt disk/signet/bolt   |         |   | has data too
            datadir=DIR/unmounted  | data/signet/bolt                    |         |   | has data too
            lnddir=DIR/other       | data/signet/bolt                    |         |   | has data too
            """)
    void nothingIsGuessed(String conf, String files, String network, String dsn, String cause) {
        assertThatIOException().isThrownBy(() -> LndDatabase.read(folder(conf, files, network, dsn)))
                .withMessageContaining(cause);
    }

    @Test
    void aMissingFolderIsNamed() {
        assertThatIOException()
                .isThrownBy(() -> LndFolder.of(lnddir.resolve("typo"), Optional.empty(), Optional.empty()))
                .withMessageContaining("typo is not a folder");
    }

    private LndFolder folder(String conf, String files, String network, String dsn) throws IOException {
        if (!conf.isEmpty()) {
            Files.writeString(lnddir.resolve("lnd.conf"), conf.replace(",", "\r\n").replace("DIR", lnddir.toString()));
        }
        for (String name : files.isEmpty() ? new String[0] : files.split(" ")) {
            Sample.write(file(name), Sample.bolt(name.endsWith("migrated") ? "migrated.db" : "sample.db"));
        }
        return LndFolder.of(lnddir, Optional.ofNullable(network), Optional.ofNullable(dsn));
    }

    private Path file(String name) {
        String[] parts = name.split("/");
        return lnddir.resolve(parts[0], "graph", parts[1], parts[2].equals("sqlite") ? "channel.sqlite" : "channel.db");
    }
}
