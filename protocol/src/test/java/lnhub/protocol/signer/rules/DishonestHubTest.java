package lnhub.protocol.signer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import lnhub.protocol.channel.simulation.Seeds;
import lnhub.protocol.signer.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The signer's promise, against {@link DishonestHub}. A failing seed prints the command that replays it. */
@Tag("ci")
class DishonestHubTest {
    /** So many are tried from the known seed on, where a change of the attacks has made it miss. */
    private static final int SEARCHED = 400;

    @Test
    void losesNoMoreThanPromised() {
        String seed = System.getProperty("simulation.seed", "");
        if (seed.isBlank()) {
            play(30);
        } else {
            System.out.println(run(Long.parseLong(seed.strip()), EnumSet.allOf(Rule.class), System.out::println));
        }
    }

    @Test
    @Tag("proof")
    void twoThousandSeedsLoseNoMoreThanPromised() {
        play(2_000);
    }

    private static void play(int seeds) {
        List<Long> percents = Seeds.run(0, seeds, seed -> {
            try {
                DishonestHub.Result result = run(seed, EnumSet.allOf(Rule.class), _ -> { });
                return 100 * result.lossSat() / result.boundSat();
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError(broken.getMessage() + "\nreplay: mvn -pl protocol test -Pproofs"
                        + " -Dtest=DishonestHubTest#losesNoMoreThanPromised -Dsimulation.seed=" + seed, broken);
            }
        });
        long near = percents.stream().filter(percent -> percent >= 90).count();
        System.out.println(seeds + " seeds: " + near + " lose 90 % of their bound or more, the worst "
                + Collections.max(percents) + " %");
        // Else the attacker is too weak, or the bound too loose, for a small hole to show.
        assertThat(near).as("seeds that come near their bound").isGreaterThanOrEqualTo(seeds / 10);
    }

    private static DishonestHub.Result run(long seed, Set<Rule> enforced, Consumer<String> trace) {
        DishonestHub.Result result = new DishonestHub(seed, enforced, trace).run();
        assertThat(result.lossSat()).as("the loss in sat after %s", result.story())
                .isLessThanOrEqualTo(result.boundSat());
        return result;
    }

    private static long knownSeed(Rule rule) {
        return switch (rule) {
            case PENALTY, MAX_IN_FLIGHT, DAILY_FEE_BUDGET -> 0;
            case REVOKED_OR_PUBLISHED -> 1;
            case FINAL_CLOSE -> 3;
            case FRESH_KEYS -> 5;
            case PEER_SIGNATURE -> 7;
            case DAILY_BUDGET -> 8;
            case CHANNEL_LIMITS, NEXT_COMMITMENT -> 12;
            case SIGNED_SUCCESSOR, ONE_FUNDING, REVOKED_DUST -> 13;
            case KNOWN_INPUTS -> 17;
            case BURIED_FUNDING, COVER, COMMITMENT_FIRST -> 22;
            case STOPPED -> 25;
            case PEER_SECRET -> 30;
            case KNOWN_CHANNEL -> 39;
            case FEERATE -> 85;
        };
    }

    @ParameterizedTest
    @EnumSource
    void losesMoreWithout(Rule rule) {
        Set<Rule> others = EnumSet.complementOf(EnumSet.of(rule));
        Optional<DishonestHub.Result> theft = LongStream.range(knownSeed(rule), knownSeed(rule) + SEARCHED)
                .mapToObj(seed -> new DishonestHub(seed, others, _ -> { }).run())
                .filter(result -> result.lossSat() > result.boundSat()).findFirst();
        assertThat(theft).as("a loss beyond the promise without " + rule).isPresent();
        System.out.println("without " + rule + ": " + theft.get());
    }
}
