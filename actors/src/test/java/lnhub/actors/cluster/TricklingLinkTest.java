package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorIdentity;
import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The connection for offers and preimages carries less than is put into it: all arrives in order, and ever later. The
 * system stands in for the other member, and the probe's queue for the link.
 */
class TricklingLinkTest {
    private static final Duration LOOK = Duration.ofMillis(500);

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("akka.actor.provider = local"));
    private final Address other = kit.system().address();
    private final TestProbe<ActorIdentity> link = kit.createTestProbe();
    private final Echoes echoes = new Echoes(Adapter.toClassic(kit.system()), Adapter.toClassic(link.ref()));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whoAnswersAtOnceIsNeverSilent() {
        assertThat(isSilentAfterAnHour(1)).isFalse();
    }

    @Test
    void whoseAnswersComeEverLaterIsSilent() {
        assertThat(isSilentAfterAnHour(10)).as("the last answer was to a call of 54 minutes ago").isTrue();
    }

    private boolean isSilentAfterAnHour(int callsPerAnswer) {
        for (int call = 1; call <= Duration.ofHours(1).dividedBy(LOOK); call++) {
            echoes.call(Set.of(other), any -> true, LOOK);
            if (call % callsPerAnswer == 0) {
                echoes.heard(link.receiveMessage(Duration.ofSeconds(30)));
            }
        }
        return echoes.isSilent(other);
    }
}
