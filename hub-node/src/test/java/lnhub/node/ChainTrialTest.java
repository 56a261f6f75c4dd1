package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Tip;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** bitcoind is at the tip and says so, but a proxy cuts long answers. */
class ChainTrialTest {
    private final Deque<CompletableFuture<Optional<Block>>> asked = new ArrayDeque<>();
    private boolean forbids;
    private final Chain chain = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(),
            new Class<?>[] {Chain.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("forbidsClaims")) {
                    return forbids;
                }
                asked.add(new CompletableFuture<>());
                return asked.getLast();
            });

    @Test
    void itIsPassedOnlyOnceABlockWasRead() {
        ChainTrial trial = new ChainTrial(chain,
                new ChainView(new Tip(7, Bytes32.ZEROES), null, InstantSource.system(), Duration.ofHours(1)));
        assertThat(trial.isPassed()).isFalse();
        assertThat(asked).as("one question at a time").hasSize(1);

        asked.remove().completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "502"));
        assertThat(trial.isPassed()).isFalse();

        asked.remove().complete(Optional.of(new Block(7, Bytes32.ZEROES, Bytes32.ZEROES, 0, List.of())));
        assertThat(trial.isPassed()).isTrue();

        forbids = true;
        assertThat(trial.isPassed()).as("where claims are forbidden").isFalse();
    }
}
