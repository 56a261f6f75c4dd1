package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.remote.UniqueAddress;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process hears that another one does not talk to it any more. */
@Timeout(120)
class ShunnedTest extends ProcessesFixture {

    private static void shun(ActorSystem<?> whom, Address by) {
        whom.classicSystem().eventStream().publish(new ThisActorSystemQuarantinedEvent(
                new UniqueAddress(address(whom), 1), new UniqueAddress(by, 2)));
    }

    /** One that was struck off while it was frozen would take the healthy ones with it. */
    @Test
    void onlyAMemberEndsAnother() {
        ActorSystem<Void> healthy = process(ConfigFactory.empty());
        join(healthy, address(healthy)).join();
        CompletableFuture<Object> ended = end(healthy, "the healthy one");
        shun(healthy, new Address("akka", "hub", "127.0.0.1", 1));
        ActorSystem<Void> second = process(ConfigFactory.empty());
        assertThat(CompletableFuture.anyOf(ended, join(second, address(healthy))).join()).isEqualTo("goes on");

        CompletableFuture<Object> secondEnded = end(second, "the second one");
        shun(second, address(healthy));
        assertThat(CompletableFuture.anyOf(ended, secondEnded).join()).isEqualTo("the second one has ended");
    }
}
