package lnhub.node.wallet;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.stream.LongStream;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeded schedules of the seed's wallet. A seed that fails is replayed with {@code -Dsimulation.seed=S}. */
class WalletSimulationTest {
    /** Coins locked for ever, a list that is stale after a start, a payment missing from it. */
    private static final long[] FOUND_FAULTS = {7, 11, 18, 24};

    private static long[] seeds() {
        String seed = System.getProperty("simulation.seed", "");
        LongStream more = LongStream.range(0, Long.getLong("simulation.schedules", 200) / 100);
        return seed.isEmpty() ? LongStream.concat(LongStream.of(FOUND_FAULTS), more).distinct().toArray()
                : new long[] {Long.parseLong(seed)};
    }

    @Test
    void showsWhatTheChainGivesItAndPaysNobodyTwice(@TempDir Path folder) throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            WalletTransactions table = new WalletTransactions(database);
            for (long seed : seeds()) {
                run(seed, table);
                for (WalletTransactions.Row row : table.page(0, Integer.MAX_VALUE, true, 0, 1_000)) {
                    table.remove(row.txid());
                }
            }
        }
    }

    private static void run(long seed, WalletTransactions table) {
        WalletSchedule schedule = new WalletSchedule(seed, table);
        try {
            schedule.run();
        } catch (Exception | AssertionError broken) {
            throw new AssertionError(String.join("\n", schedule.trace)
                    + "\nreplay: mvn -pl hub-node -am test -Dtest=WalletSimulationTest"
                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed=" + seed, broken);
        }
    }
}
