package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.DeleteMessagesFailure;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.sql.SQLException;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A journal whose old events cannot be deleted grows with each payment: the log says why. */
@Isolated("it reads the log, which all tests share")
class FailedDeletionInTheLogTest extends ChannelEntityFixture {
    private static final String WHY = "permission denied for table event_journal";

    @Test
    void itIsTold() {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        awaitAnswer(channel);
        Logger log = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        try {
            Adapter.toClassic(channel).tell(new DeleteMessagesFailure(new SQLException(WHY), 100),
                    Adapter.toClassic(kit.createTestProbe().ref()));
            awaitAnswer(channel);
        } finally {
            log.detachAppender(lines);
        }
        assertThat(List.copyOf(lines.list)).anyMatch(line -> line.getFormattedMessage().contains(WHY));
    }

    private void awaitAnswer(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(SOON);
    }
}
