package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.Props;
import akka.actor.setup.ActorSystemSetup;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.RecoveryCompleted;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

/**
 * A process that was struck off runs on until its next heartbeat. A channel of it that has failed at the journal must
 * not be read anew meanwhile: it could forward behind its successor, which has no reason to look again.
 */
@Timeout(120)
class StruckOffReadsNothingTest {
    @TempDir
    private Path folder;

    @Test
    void anEntityIsReadOnlyWhileItsProcessIsListed() throws Exception {
        Config config = ConfigFactory.parseString("akka.actor.provider = local")
                .withFallback(JournalConfig.h2(folder)).withFallback(ConfigFactory.load()).resolve();
        try (HikariDataSource tables = JournalConfig.dataSource(config, 2)) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("late", "", "", Processes.DEAD);
            try (DatabaseEpoch epoch = DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, why -> { })) {
                ActorSystem system = ActorSystem.create("hub",
                        ActorSystemSetup.create(BootstrapSetup.create(config), epoch.latest("late")));
                try {
                    assertThat(read(system)).isEqualTo("read");
                    processes.gone("late");
                    assertThat(read(system)).contains("a process that the others go on without");
                } finally {
                    system.terminate();
                    system.getWhenTerminated().toCompletableFuture().get();
                }
            }
        }
    }

    private static String read(ActorSystem system) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        system.actorOf(Props.create(Entity.class, () -> new Entity(outcome)));
        return outcome.get();
    }

    private static final class Entity extends AbstractPersistentActor {
        private final CompletableFuture<String> outcome;

        Entity(CompletableFuture<String> outcome) {
            this.outcome = outcome;
        }

        @Override
        public String persistenceId() {
            return "entity";
        }

        @Override
        public AbstractActor.Receive createReceiveRecover() {
            return receiveBuilder().match(RecoveryCompleted.class, done -> outcome.complete("read")).build();
        }

        @Override
        public void onRecoveryFailure(Throwable cause, Option<Object> event) {
            outcome.complete(cause.getMessage());
        }

        @Override
        public AbstractActor.Receive createReceive() {
            return receiveBuilder().build();
        }
    }
}
