package lnhub.actors.wallet;

import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two are stopped soon after each other: the wallet comes to one that may not take it any more. */
class OwnerThatStopsTest {
    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
            akka.coordinated-shutdown.terminate-actor-system = off
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            """));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void itIsNotFoundSoThatRequestsWaitForTheNext() {
        CoordinatedShutdown.get(kit.system()).runAll(CoordinatedShutdown.unknownReason());
        Exception ending = new IllegalStateException("this process is ending");
        ActorRef<OwnerMessage> owner = kit.spawn(WalletOwner.create(taken -> {
            throw ending;
        }, why -> { }, WalletTimes.STANDARD));
        TestProbe<AskerMessage> asker = kit.createTestProbe();
        owner.tell(new OwnerMessage.OpenFailed(ending)); // its own may come later

        owner.tell(new OwnerMessage.Find(asker.ref()));

        // This is always answered, and after the other.
        owner.tell(new OwnerMessage.Ask(1, new WalletRequest.GetBalance(), asker.ref()));
        asker.expectMessageClass(AskerMessage.Reply.class, Duration.ofSeconds(60));
    }
}
