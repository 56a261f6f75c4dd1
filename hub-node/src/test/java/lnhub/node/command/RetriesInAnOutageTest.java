package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.DirectoryTiming;
import lnhub.actors.directory.SharedDirectory;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.actors.forward.NodeChannels;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Who tries again and again says nothing of a database that is away, and of other failures one line each time. */
@Isolated("it counts lines of the log, which all tests share")
class RetriesInAnOutageTest {
    private static final String AWAY = "08006";
    private static final String DISK_FULL = "53100";
    private static final int TRIES = 5;
    private static final Duration SOON = Duration.ofMillis(20);

    private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final OutageFilter filter = new OutageFilter();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            akka.actor.provider = local
            akka.actor.testkit.typed { default-timeout = 60 s, system-shutdown-default = 60 s }
            """));
    private final AtomicInteger answers = new AtomicInteger(1);
    private final Semaphore failures = new Semaphore(0);
    private HikariDataSource database;

    @BeforeEach
    void start(@TempDir Path folder) throws SQLException {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 2);
        Schema.migrate(database);
        logs.addTurboFilter(filter);
        lines.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(lines);
        logs.getTurboFilterList().remove(filter);
        database.close();
    }

    /** It answers the question with which its user starts. */
    private DataSource failing(String state) {
        return (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> connection(state));
    }

    private Connection connection(String state) throws SQLException {
        if (answers.getAndDecrement() > 0) {
            return database.getConnection();
        }
        failures.release();
        throw new SQLException("deliberate", state);
    }

    private void assertTold(Class<?> by, String state) throws InterruptedException {
        assertThat(failures.tryAcquire(TRIES, 30, TimeUnit.SECONDS)).isTrue();
        List<ILoggingEvent> told;
        synchronized (lines) {
            told = lines.list.stream().filter(line -> line.getLoggerName().equals(by.getName())).toList();
        }
        if (state.equals(AWAY)) {
            assertThat(told).isEmpty();
        } else {
            assertThat(told).isNotEmpty().allMatch(line -> line.getThrowableProxy() == null
                    && line.getFormattedMessage().endsWith("deliberate"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {AWAY, DISK_FULL})
    void aChannelThatIsToBeWrittenDown(String state) throws InterruptedException {
        ActorRef<DirectoryLog.Message> log = kit.spawn(DirectoryLog.create(Tables.of(failing(state), Runnable::run),
                null, null, null, null, ref -> { }, SOON, ClusterVersion.latest()));
        ChannelParams fundee = new ChannelParams(null, null, null, null, false, false, null, null, null, 0,
                false, null);
        log.tell(new DirectoryLog.StateChanged(new ChannelStateChanges.Change(new ChannelRef(Bytes32.ZEROES),
                Optional.empty(), new Closed(fundee, new FundingOutput(null, 0, null, null), null, Closed.GIVEN_UP,
                        false, true, Optional.empty()), 1)));
        assertTold(DirectoryLog.class, state);
    }

    @ParameterizedTest
    @ValueSource(strings = {AWAY, DISK_FULL})
    void policiesThatAreToBeRead(String state) throws Exception {
        NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
        answers.set(3); // the policies, the disabled channels, and rejecthtlc
        Tables.of(failing(state), Runnable::run).followPolicies(channels);
        channels.policiesInDoubt().set(true);
        kit.spawn(SharedDirectory.create(channels, new DirectoryTiming(SOON, SOON, SOON)));
        assertTold(SharedDirectory.class, state);
    }
}
