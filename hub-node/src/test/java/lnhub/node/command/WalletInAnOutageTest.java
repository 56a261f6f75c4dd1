package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import lnhub.actors.wallet.SharedWallet;
import lnhub.actors.wallet.WalletTimes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A wallet that is opened again and again says nothing of a database that is away. */
@Tag("ci")
@Isolated("it counts lines of the log, which all tests share")
class WalletInAnOutageTest {
    private static final int TRIES = 5;
    private static final Duration SOON = Duration.ofMillis(20);

    private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final OutageFilter filter = new OutageFilter();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            akka.actor.provider = cluster
            akka.actor.testkit.typed { default-timeout = 60 s, system-shutdown-default = 60 s }
            akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
            akka.cluster.jmx.enabled = off
            """));

    @BeforeEach
    void start() {
        logs.addTurboFilter(filter);
        lines.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(lines);
        logs.getTurboFilterList().remove(filter);
    }

    private List<String> toldOf(String state) throws InterruptedException {
        Semaphore failures = new Semaphore(0);
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        SharedWallet.start(kit.system(), new SharedWallet.Setup("wallet", takenOver -> {
            failures.release();
            throw new SQLException("deliberate", state);
        }, address -> null, why -> { }, new WalletTimes(SOON, SOON, SOON, SOON, SOON)));
        assertThat(failures.tryAcquire(TRIES, 30, TimeUnit.SECONDS)).isTrue();
        synchronized (lines) {
            return lines.list.stream().map(ILoggingEvent::getFormattedMessage)
                    .filter(line -> line.contains("deliberate")).toList();
        }
    }

    @Test
    void aDatabaseThatIsAwayIsOneLine() throws InterruptedException {
        assertThat(toldOf("08006")).hasSize(1);
    }

    @Test
    void aFullDiskIsToldOfEachTime() throws InterruptedException {
        assertThat(toldOf("53100")).hasSizeGreaterThan(1).allMatch(line -> line.contains("cannot be opened"));
    }
}
