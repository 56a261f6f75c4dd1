package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.load.report.DrillReport;
import lnhub.load.sweep.OtherBuild;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A short drill with each action once. */
@Tag("cluster")
@Tag("proof")
@Timeout(1_800)
@Isolated("a process that starves beside another test is taken for dead")
class DrillIT {
    private static final String LATEST_RELEASE = "0c7e4c73";
    private static final long SEED = Long.getLong("proof.seed", System.nanoTime());
    /** 15 s without a database, up to 30 s until a connection finds that a channel does not know it, and some more. */
    private static final double BACK_WITHIN_MS = 60_000;
    /** Payments a second: more would leave a slow machine no time to start processes again. */
    private static final int RATE = 10;

    /** It builds that commit, so the clone must have the history. */
    @Test
    void theLatestReleaseUpgradesWithoutAPause() throws Exception {
        Path checkout = Path.of(System.getProperty("hub.checkout"));
        DrillSettings settings = new DrillSettings(3, 0, RATE, 0, List.of(Action.UPGRADE), SEED)
                .from(OtherBuild.of(LATEST_RELEASE, checkout, checkout.resolve("load-tests/target/against")));
        DrillReport report = new Drill(settings, System.out::println).run();
        assertThat(report.held()).as(report.text()).isTrue();
        assertThat(report.actions()).singleElement().satisfies(act -> assertThat(act.failed()).isZero());
    }

    @Test
    void aKillDisconnectsNoDialablePeerOfAnotherHost() throws Exception {
        DrillSettings settings = new DrillSettings(3, 0, RATE, 0, List.of(Action.KILL), SEED).dialable(true);

        DrillReport report = new Drill(settings, System.out::println).run();

        System.out.println(report.text());
        assertThat(report.held()).as(report.text()).isTrue();
        DrillReport.OtherHosts others = report.actions().getFirst().otherHosts();
        assertThat(others.channels()).as(report.text()).isPositive();
        assertThat(others.disconnected()).as(report.text()).isZero();
    }

    @Test
    void nothingIsLostWhateverHappens() throws Exception {
        System.out.println("proof.seed=" + SEED);
        List<Action> actions = Action.possible(false);
        DrillReport report = new Drill(new DrillSettings(3, 0, RATE, 0, actions, SEED), System.out::println).run();
        System.out.println(report.text());
        assertThat(report.held()).as(report.text()).isTrue();
        assertThat(report.actions()).extracting(DrillReport.Act::action)
                .isEqualTo(actions.stream().map(Action::toString).toList());
        assertThat(report.actions()).allSatisfy(act -> assertThat(act.gapMaxMs()).isBetween(1.0, BACK_WITHIN_MS));
        assertThat(report.actions()).flatExtracting(DrillReport.Act::timeline).map(step -> step.what().split(":")[0])
                .contains("detection", "decision", "shards", "recovery", "reconnection", "reestablish");
        assertThat(report.actions()).filteredOn(act -> Action.of(act.action()).isPlanned()).isNotEmpty()
                .allSatisfy(act -> {
                    assertThat(act.failed()).as("payments that failed beyond retries in " + act.action()).isZero();
                    assertThat(act.gapElsewhere().channels()).as("channels that were elsewhere").isPositive();
                });
    }

    @Test
    void nothingIsLostOrRefusedWithASigner() throws Exception {
        System.out.println("proof.seed=" + SEED);
        DrillReport report = new Drill(new DrillSettings(3, 0, RATE, 0, Action.usual(true), SEED, Optional.empty(),
                false, true), System.out::println).run();
        System.out.println(report.text());

        assertThat(report.held()).as(report.text()).isTrue();
        assertThat(report.signer().gapsMs()).hasSize(2)
                .allSatisfy(gapMs -> assertThat(gapMs).isBetween(1.0, BACK_WITHIN_MS));
    }
}
