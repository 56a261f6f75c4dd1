package lnhub.actors.chain;

import static ch.qos.logback.classic.Level.INFO;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.rpc.FakeWallet;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** What is wrong with bitcoind is not told by each channel, nor each time that it asks. */
@Isolated("it counts lines of the log, which all tests share")
class AbsentChainInTheLogTest extends ChainWatcherHarness {
    private static final int CHANNELS = 50;

    private final Logger log = (Logger) LoggerFactory.getLogger("lnhub.actors.chain");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        log.detachAppender(lines);
        log.setLevel(null);
    }

    @Test
    void closesThatCannotBePublished() {
        Publisher publisher = new Publisher(chain, new FakeWallet());
        chain.reachable(false);
        for (int i = 0; i < CHANNELS; i++) {
            publisher.publish(Bytes.fromHex("0200000001" + ScriptedChain.hash("funding " + i).toHex()
                    + "0000000000ffffffff01e803000000000000160014" + "11".repeat(20) + "00000000"))
                    .toCompletableFuture().join();
        }
        assertThat(lines.list.size()).isOne();
    }

    /** Only a zero-fee commitment is expected to be refused, and only for its fee. */
    @ParameterizedTest
    @CsvSource({"03, 51024e73, FEE_TOO_LOW, 0", "03, 51024e73, INVALID, 1", "02, 51024e73, FEE_TOO_LOW, 1",
        "03, 51024e74, FEE_TOO_LOW, 1"})
    void commitmentsThatAreRefusedAlone(String version, String script, Published.Cause cause, int logged) {
        log.setLevel(INFO);
        chain.refuse(new Published.Rejected(cause, "deliberate"));
        new Publisher(chain, new FakeWallet()).publish(Bytes.fromHex(version + "00000001"
                + ScriptedChain.hash("funding").toHex() + "0000000000ffffffff01000000000000000004" + script
                + "00000000")).toCompletableFuture().join();
        assertThat(lines.list).hasSize(logged);
    }

    @Test
    void oneReasonHidesNoOther() {
        RareWarning trouble = new RareWarning();
        trouble.level(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));
        assertThat(trouble.level(new ChainException(ChainException.Kind.REFUSED, "locked"))).isEqualTo(Level.WARN);
    }

    @Test
    void channelsThatWakeUpWhileTheMempoolLoads() {
        MempoolLookups lookups = new MempoolLookups(chain, spend -> { });
        chain.mempoolLoads(true);
        for (int i = 0; i < CHANNELS; i++) {
            lookups.look(Set.of(ScriptedChain.transaction("funding " + i).outPoint(0)));
        }
        assertThat(lines.list.size()).isOne();
    }

    /** Its password has changed, it is back on another network, or a proxy answers 502 in its place. */
    @ParameterizedTest
    @EnumSource(names = {"UNAUTHORIZED", "WRONG_CHAIN", "REFUSED"})
    void channelsThatWakeUpWhileEverythingIsRefused(ChainException.Kind kind) {
        Subscription none = () -> { };
        Chain refusing = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("resume") ? none
                        : CompletableFuture.failedFuture(new ChainException(kind, "deliberate")));
        ChainView view = new ChainView(chain.tip().toCompletableFuture().join(), ScriptedChain.RATES, clock,
                Duration.ofHours(1));
        watcher = kit.spawn(ChainWatcher.create(refusing, view, (ref, command) -> { }, blind.ref()::tell));
        for (int i = 0; i < CHANNELS; i++) {
            String name = "funding " + i;
            watcher.tell(new ChainWatcher.WatchFunding(new ChannelRef(ScriptedChain.hash(name)),
                    new Effect.WatchFunding(ScriptedChain.transaction(name).outPoint(0), ScriptedChain.script(name),
                            1_000_000, DEPTH, 0, Optional.empty(), false)));
        }
        watcher.tell(new ChainWatcher.InTurn(() -> told.ref().tell(new Command.PayDebts())));
        next();
        assertThat(lines.list.size()).isOne();
    }
}
