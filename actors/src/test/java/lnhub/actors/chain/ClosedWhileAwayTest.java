package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** A revoked commitment may be in a block since the node stopped: it must not wait for what was never in one. */
class ClosedWhileAwayTest {
    private static final int BLOCKS = 200;

    @Test
    void aCloseIsToldWithoutReadingAllBlocksSinceTheFunding() throws Exception {
        ActorTestKit kit = ActorTestKit.create("closed", ConfigFactory.parseString(
                "akka.actor.provider = local, akka.log-dead-letters = off").withFallback(ConfigFactory.load()));
        try {
            ScriptedChain chain = new ScriptedChain(BLOCKS);
            ChainTransaction funding = ScriptedChain.transaction("funding");
            int funded = chain.add(funding).height();
            for (int i = 0; i < BLOCKS; i++) {
                chain.add();
            }
            int closed = chain.add(ScriptedChain.transaction("close", funding.outPoint(0))).height();
            TestProbe<Command> told = kit.createTestProbe();
            ActorRef<ChainWatcher.Message> watcher = kit.spawn(ChainWatcher.create(chain, new ChainView(
                    chain.tip().toCompletableFuture().get(), ScriptedChain.RATES, InstantSource.system(),
                    Duration.ofHours(1)), (ref, command) -> told.ref().tell(command), failed -> { }));
            CompletableFuture<Void> answers = chain.hold();
            watch(watcher, 1, new OutPoint(ScriptedChain.hash("never"), 0), closed, Optional.empty());
            watch(watcher, 2, funding.outPoint(0), funded, Optional.of(ShortChannelId.of(funded, 0, 0)));
            watch(watcher, 3, new OutPoint(ScriptedChain.hash("nor this"), 0), closed, Optional.empty());
            answers.complete(null);
            while (!(told.receiveMessage(Duration.ofSeconds(60)) instanceof Command.OutputSpent)) {
                assertThat(chain.blocksFetched()).isLessThan(20);
            }
            assertThat(chain.blocksFetched()).isLessThan(20);
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static void watch(ActorRef<ChainWatcher.Message> watcher, int channel, OutPoint funding, int since,
            Optional<ShortChannelId> place) {
        watcher.tell(new ChainWatcher.WatchFunding(TestStates.ref(channel), new Effect.WatchFunding(funding,
                ScriptedChain.script("funding"), 1_000_000, 3, since, place, false)));
    }
}
