package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorIdentity;
import akka.actor.ActorSystem;
import akka.actor.Address;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.Option;

class EchoesTest {
    private static final Address ONE = new Address("akka", "hub", "127.0.0.1", 1);
    private static final Address TWO = new Address("akka", "hub", "127.0.0.1", 2);
    private static final ActorSystem SYSTEM = ActorSystem.create("echoes",
            ConfigFactory.parseString("akka.actor.provider = local"));

    private final Echoes echoes = new Echoes(SYSTEM, SYSTEM.deadLetters());

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Test
    void whoDoesNotAnswerForHalfAMinuteIsSilentUntilHeDoes() {
        echoes.call(Set.of(ONE), any -> true, Duration.ofSeconds(29));
        assertThat(echoes.isSilent(ONE)).isFalse();
        echoes.call(Set.of(ONE), any -> true, Duration.ofSeconds(1));
        echoes.heard(new ActorIdentity(ONE + " PT30S", Option.empty()));
        assertThat(echoes.isSilent(ONE)).isTrue();
        echoes.heard(new ActorIdentity(ONE + " PT30S", Option.apply(SYSTEM.deadLetters())));
        assertThat(echoes.isSilent(ONE)).isFalse();
    }

    @Test
    void whoMissesTwoLetsThemAskFirstThoughSomeHeartbeatsWereLostToo() {
        echoes.call(Set.of(ONE, TWO), any -> true, Duration.ofSeconds(25));
        echoes.call(Set.of(ONE, TWO), TWO::equals, Duration.ofSeconds(1));
        echoes.call(Set.of(ONE, TWO), any -> true, Duration.ofSeconds(6));
        assertThat(echoes.isSilent(TWO)).isFalse();
        echoes.call(Set.of(ONE, TWO), any -> true, Duration.ofSeconds(28));
        assertThat(echoes.isSilent(TWO)).isTrue();
    }
}
