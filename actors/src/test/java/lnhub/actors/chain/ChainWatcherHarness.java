package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;

/** A watcher of a chain that does what the test wants, and one channel that is told of it. */
abstract class ChainWatcherHarness {
    static final ChannelRef REF = new ChannelRef(ScriptedChain.hash("channel"));
    static final ChannelRef STRANGER = TestStates.ref(9);
    static final int DEPTH = 3;
    static final int START = 10;

    final ActorTestKit kit = ActorTestKit.create("watcher", ConfigFactory.parseString(
            "akka.actor.provider = local, akka.log-dead-letters = off").withFallback(ConfigFactory.load()));
    final ScriptedChain chain = new ScriptedChain(START);
    final TestProbe<Command> told = kit.createTestProbe(Command.class);
    final TestProbe<Throwable> blind = kit.createTestProbe(Throwable.class);
    final ChainTransaction funding = ScriptedChain.transaction("funding");
    final ChainTransaction close = ScriptedChain.transaction("close", funding.outPoint(0));
    final ChainTransaction claim = ScriptedChain.transaction("claim", close.outPoint(0));
    ActorRef<ChainWatcher.Message> watcher;
    ChainView view;
    InstantSource clock = InstantSource.system();

    /** The process starts when the chain is as it is now. */
    void start() throws Exception {
        view = new ChainView(chain.tip().toCompletableFuture().get(), ScriptedChain.RATES,
                clock, Duration.ofHours(1));
        watcher = kit.spawn(ChainWatcher.create(chain, view, (ref, command) -> {
            if (ref.equals(STRANGER)) {
                return;
            }
            if (!ref.equals(REF)) {
                throw new IllegalStateException("channel " + ref + " cannot be told");
            }
            told.ref().tell(command);
        }, blind.ref()::tell));
        watcher.tell(new ChainWatcher.Blocks(REF));
        // Whatever a test does next, the watcher has begun to follow the chain.
        told.awaitAssert(Duration.ofSeconds(60), () -> assertThat(chain.isFollowed()).isTrue());
    }

    void watchFunding() {
        watcher.tell(new ChainWatcher.WatchFunding(REF, new Effect.WatchFunding(funding.outPoint(0),
                ScriptedChain.script("funding"), 1_000_000, DEPTH, 0, Optional.empty(), false)));
    }

    void watchOutputs(OutPoint output, int fromHeight, Map<Integer, Bytes32> seen) {
        watcher.tell(new ChainWatcher.WatchOutputs(REF, new Effect.WatchOutputs(funding.outPoint(0),
                Set.of(output), fromHeight, seen, Set.of())));
    }

    /** As a channel asks that has seen its funding spent in this block. */
    void watchSpent(Block seen, OutPoint output) {
        OutPoint spent = funding.outPoint(0);
        watcher.tell(new ChainWatcher.WatchOutputs(REF, new Effect.WatchOutputs(spent, Set.of(spent, output),
                seen.height(), Map.of(seen.height(), seen.hash()), Set.of(spent))));
    }

    /** The next thing the channel is told that is not a block, nor that there is no funding yet. */
    Command next() {
        while (true) {
            Command command = told.receiveMessage(Duration.ofSeconds(60));
            if (!(command instanceof Command.NewBlock || command instanceof Command.FundingUnconfirmed)) {
                return command;
            }
        }
    }

    void expectSpent(ChainTransaction by, int height) {
        assertThat(next()).isInstanceOfSatisfying(Command.OutputSpent.class, spent -> {
            assertThat(spent.output()).isEqualTo(by.inputs().getFirst().outPoint());
            assertThat(spent.transaction()).isEqualTo(by.raw());
            assertThat(spent.height()).isEqualTo(height);
        });
    }

    void expectCaughtUp() {
        assertThat(next()).isEqualTo(new Command.CaughtUp(chain.tip().toCompletableFuture().join().height()));
    }

    /** Until this block nothing more was told than blocks. */
    void expectNothingBut(Command... expected) {
        chain.mine();
        List<Command> all = new ArrayList<>();
        int tip = chain.tip().toCompletableFuture().join().height();
        while (true) {
            Command command = told.receiveMessage(Duration.ofSeconds(60));
            if (command instanceof Command.NewBlock block && block.height() == tip) {
                assertThat(all).containsExactly(expected);
                return;
            }
            if (!(command instanceof Command.NewBlock)) {
                all.add(command);
            }
        }
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }
}
