package lnhub.actors.rpc;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A hub for each test, with nothing in it yet. */
public abstract class HubFixture {
    public TestHub hub;
    @TempDir
    private Path folder;

    @BeforeEach
    void startHub() throws SQLException {
        hub = new TestHub(folder);
    }

    @AfterEach
    void stopHub() {
        hub.close();
    }
}
