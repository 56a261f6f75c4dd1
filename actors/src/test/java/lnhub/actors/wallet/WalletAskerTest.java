package lnhub.actors.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WalletAskerTest {
    private static final WalletRequest PAYMENT =
            new WalletRequest.Send(Bytes32.fromHex("a1".repeat(32)), Bytes.EMPTY, 5, 253);

    private final ActorTestKit kit = ActorTestKit.create("asker", ManualTime.config().withFallback(
            ConfigFactory.parseString("akka.actor.provider = local")).withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    /** Whoever was told that nothing has been done would pay again. */
    @Test
    void whatAnOwnerWasAskedForBeforeItDiedMayHaveHappened() throws Exception {
        TestProbe<OwnerMessage> proxy = kit.createTestProbe(OwnerMessage.class);
        TestProbe<OwnerMessage> owner = kit.createTestProbe(OwnerMessage.class);
        ActorRef<AskerMessage> asker = kit.spawn(WalletAsker.create(proxy.ref(), WalletTimes.STANDARD));
        CompletableFuture<List<WalletAnswer>> answer = new CompletableFuture<>();
        asker.tell(new AskerMessage.Request(PAYMENT, answer));
        proxy.expectMessageClass(OwnerMessage.Find.class);
        asker.tell(new AskerMessage.Owner(owner.ref()));
        owner.expectMessageClass(OwnerMessage.Ask.class);
        ManualTime time = ManualTime.get(kit.system());
        time.timePasses(WalletTimes.STANDARD.seek());
        owner.stop();
        proxy.expectMessageClass(OwnerMessage.Find.class);
        time.timePasses(WalletTimes.STANDARD.answer());
        assertThat(answer.handle((parts, failure) -> failure.getMessage()).get(60, TimeUnit.SECONDS))
                .contains("may have happened or not");
    }
}
