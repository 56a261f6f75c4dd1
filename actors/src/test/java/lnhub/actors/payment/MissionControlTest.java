package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.NodePairs.Row;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.path.NodePair;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes of a node with one table. */
class MissionControlTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);
    private static final PublicKey SHOP = TestStates.key(7);
    private static final NodePair PAIR = new NodePair(TestStates.PEER, SHOP);
    private static final long AMOUNT = 5_000_000;

    @TempDir
    private Path folder;
    private volatile Instant now = NOW;
    private final InstantSource clock = () -> now;
    private HikariDataSource database;
    private MissionControl one;
    private MissionControl other;

    @BeforeEach
    void start() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        one = open();
        other = open();
    }

    @AfterEach
    void stop() {
        database.close();
    }

    private MissionControl open() throws Exception {
        return MissionControl.open(database, ForkJoinPool.commonPool(), clock);
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Our peer says that its channel to the shop is empty. */
    private static PaymentView failed(Instant at) {
        PaymentOrder order = new PaymentOrder(TestStates.bytes32(1), TestStates.bytes32(2), SHOP, AMOUNT, 18,
                Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
                new PaymentOrder.Limits(10, 100, 1_000, List.of()));
        AttemptStarted start = new AttemptStarted(1, TestStates.ref(1), List.of(
                new RouteHop(TestStates.PEER, TestStates.id(1), AMOUNT + 10, 600),
                new RouteHop(SHOP, TestStates.id(2), AMOUNT, 560)), TestStates.bytes32(3), 1);
        return new PaymentView(2, order, 1, PaymentStatus.IN_FLIGHT, Optional.empty(), Optional.empty(),
                List.of(new Attempt(start, Optional.of(new AttemptFailed(1, 1, 0x1007, at.toEpochMilli())))));
    }

    @Test
    void aFailureIsKnownInEveryProcessAndAfterARestart() throws Exception {
        one.learn(failed(NOW));
        assertThat(pairs(one)).containsExactly(told(AMOUNT, NOW));
        assertThat(pairs(other)).containsExactly(told(AMOUNT, NOW));
        assertThat(open().penalties(AMOUNT)).containsOnlyKeys(PAIR);
        assertThat(one.penalties(AMOUNT / 2)).isEmpty();
        now = NOW.plus(Duration.ofHours(1));
        assertThat(other.probability(get(other.history(TestStates.PEER, SHOP)), AMOUNT)).isEqualTo(0.3);
        assertThat(other.probability(get(other.history(SHOP, TestStates.PEER)), AMOUNT)).isEqualTo(0.6);
        get(one.reset());
        assertThat(pairs(other)).isEmpty();
        assertThat(one.penalties(AMOUNT)).isEqualTo(Map.of());
    }

    private static Row told(long failMsat, Instant at) {
        return new Row(TestStates.PEER, SHOP, 0, at.toEpochMilli(), failMsat, 0, 0);
    }

    /** Without their numbers. */
    private static List<Row> pairs(MissionControl process) throws Exception {
        return get(process.pairs()).stream().map(row -> new Row(row.from(), row.to(), 0, row.failedMs(), row.failMsat(),
                row.succeededMs(), row.successMsat())).toList();
    }

    @Test
    void whatOthersHaveLearnedCountsWhenItIsNewer() throws Exception {
        one.learn(failed(NOW));
        get(one.pairs());
        get(one.importPairs(List.of(told(7, NOW.minusSeconds(5))), false));
        assertThat(pairs(one)).containsExactly(told(AMOUNT, NOW));
        get(one.importPairs(List.of(told(7, NOW.minusSeconds(5))), true));
        assertThat(pairs(one)).containsExactly(told(7, NOW.minusSeconds(5)));
        get(one.importPairs(List.of(told(6, NOW.plusSeconds(1_000_000))), false));
        assertThat(pairs(one)).as("nothing fails in the future").containsExactly(told(6, NOW));
    }
}
