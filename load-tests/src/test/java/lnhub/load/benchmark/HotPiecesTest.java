package lnhub.load.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.routing.path.PathFinder;
import lnhub.routing.path.RouteResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Runs every benchmark for a moment, so that none rots. For figures: {@code -Dbenchmark.ms=1000}, on an idle machine
 * and with {@code -Dtest.jvm=--enable-native-access=ALL-UNNAMED}, since tests run without the optimising compiler.
 */
@Tag("proof")
class HotPiecesTest {
    private static final int ROUNDS = 3;

    @Test
    void allPiecesCanBeMeasured() throws RunnerException {
        TimeValue round = TimeValue.milliseconds(Integer.getInteger("benchmark.ms", 20));
        Options options = new OptionsBuilder().include(HotPieces.class.getSimpleName() + "\\.").forks(0)
                .warmupIterations(ROUNDS).warmupTime(round).measurementIterations(ROUNDS).measurementTime(round)
                .shouldFailOnError(true).build();
        Collection<RunResult> results = new Runner(options).run();
        assertThat(results).hasSize(7).allSatisfy(result ->
                assertThat(result.getPrimaryResult().getScore()).isPositive());
    }

    @Test
    void whatIsMeasuredIsRight() {
        BusyChannel channel = new BusyChannel(3);
        CommitmentSigned signed = channel.sign();
        assertThat(signed.htlcSignatures()).hasSize(3);
        assertThat(channel.isRight(signed)).isTrue();
        assertThat(new BusyChannel(2).isRight(signed)).isFalse();
        SmallNetwork network = new SmallNetwork(1);
        assertThat(PathFinder.of(network.graph()).find(network.request())).isInstanceOf(RouteResult.Found.class);
    }
}
