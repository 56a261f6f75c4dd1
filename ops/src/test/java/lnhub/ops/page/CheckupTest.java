package lnhub.ops.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.MemberLoad;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.directory.NodeMember.State;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.rpc.PendingChannel.Stage;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.tower.TowerCalls;
import lnhub.persistence.tables.TowerCounts;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.signer.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether everything is well, and what to do if not. */
class CheckupTest {
    private static final WalletBalance RICH = new WalletBalance(1_000_000, 0, 0, 10_000, 25_000, 0);

    private long nanos;
    private List<DatabaseCheck> database = List.of();
    private final Checkup checkup = new Checkup(() -> nanos, List.of(), () -> database, Optional.empty(),
            new Reputations(), InstantSource.system());

    private static NodeMember member(State state, int moving, long lagMs) {
        return new NodeMember("10.0.0.1:25520", state, true, Optional.of(new NodeMember.Hosted(64, moving, 1)),
                Optional.of(new MemberLoad(1, 0.1, 1, 2, lagMs)));
    }

    private List<Finding> findings(boolean synced, NodeMember member, List<PendingChannel> pending,
            WalletBalance wallet) {
        return checkup.findings(new Checkup.Facts(Optional.of(SampleNode.info(synced)), List.of(member),
                Optional.of(List.of(SampleNode.channel(0))), pending, Optional.of(wallet), List.of(),
                Optional.empty()));
    }

    @Test
    void nothingIsFoundWhereAllIsWell() {
        assertThat(findings(true, member(State.UP, 0, 3), List.of(), RICH)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void aClaimThatWaitsForLowerFeesAsksForNoDeposit(boolean overBudget, int found) {
        PendingClaim claim = new PendingClaim(SampleNode.FUNDING, 6_000, 100, Optional.of(270), Optional.empty(),
                overBudget, Optional.empty());
        PendingChannel closing = SampleNode.pending(Stage.FORCE_CLOSING, List.of(claim));

        assertThat(findings(true, member(State.UP, 0, 3), List.of(closing), RICH)).hasSize(found);
    }

    @Test
    void aReserveInSmallUtxosAsksForMergingThem() {
        WalletBalance small = new WalletBalance(50_000, 0, 0, 10_000, 0, 44_000);
        assertThat(findings(true, member(State.UP, 0, 3), List.of(), small))
                .singleElement().extracting(Finding::todo).asString().contains("hub wallet consolidate", "4,000 sat");
    }

    @Test
    void whatMustBeDoneComesFirst() {
        List<Finding> found = findings(true, member(State.UNREACHABLE, 7, 5_000), SampleNode.PENDING,
                new WalletBalance(4_000, 1_000, 0, 10_000, 0, 0));
        assertThat(found).extracting(Finding::needed).containsExactly(true, true, true, true, false);
        assertThat(found).extracting(Finding::what).satisfiesExactly(
                what -> assertThat(what).contains("10.0.0.1:25520 does not answer"),
                what -> assertThat(what).contains("waits for its database"),
                what -> assertThat(what).startsWith("18,000 sat on chain"),
                what -> assertThat(what).contains("below the anchor reserve"),
                what -> assertThat(what).contains("move away"));
        assertThat(found.get(2).todo()).contains("From block 270 on");
        assertThat(found.get(3).todo()).contains("Send 5,000 sat");
    }

    @Test
    void anUnsafeDatabaseIsTheFirstFindingForAsLongAsItLasts() {
        database = SampleNode.DATABASE;
        assertThat(findings(true, member(State.UNREACHABLE, 0, 3), List.of(), RICH)).hasSize(2).first()
                .isEqualTo(new Finding(true, "The database is unsafe: A standby is asynchronous.", "Wait for it.")
                        .headed());
        database = List.of(SampleNode.DATABASE.getFirst());
        assertThat(findings(true, member(State.UP, 0, 3), List.of(), RICH)).isEmpty();
    }

    @Test
    void aMomentBehindTheChainIsNothing() {
        assertThat(findings(false, member(State.UP, 0, 3), List.of(), RICH)).isEmpty();
        nanos += 29_000_000_000L;
        assertThat(findings(false, member(State.UP, 0, 3), List.of(), RICH)).isEmpty();
        nanos += 1_000_000_000L;
        assertThat(findings(false, member(State.UP, 0, 3), List.of(), RICH)).singleElement().satisfies(finding ->
                assertThat(finding.todo()).contains("bitcoind"));
        assertThat(findings(true, member(State.UP, 0, 3), List.of(), RICH)).isEmpty();
        assertThat(findings(false, member(State.UP, 0, 3), List.of(), RICH)).isEmpty();
    }

    @Test
    void aNodeThatTellsNothingHasOnlyWhy() {
        assertThat(checkup.findings(new Checkup.Facts(Optional.empty(), List.of(), Optional.empty(), List.of(),
                Optional.empty(), List.of("no", "no"), Optional.empty()))).singleElement().satisfies(finding ->
                        assertThat(finding.what()).isEqualTo("Not everything can be shown: no."));
    }

    @Test
    void aNodeWithoutChannelsIsToldToOpenOne() {
        assertThat(checkup.findings(new Checkup.Facts(Optional.of(SampleNode.info(true)), List.of(),
                Optional.of(List.of()), List.of(), Optional.of(RICH), List.of(), Optional.empty()))).singleElement()
                .satisfies(finding -> assertThat(finding.todo()).contains("hub openchannel"));
    }

    @ParameterizedTest
    @CsvSource({"9, , ''", "10, , 'The watchtower backlog is 1,200, and its oldest state has waited for 10 minutes.'",
        "0, 23, 'Revoked states were dropped in the last 24 hours, and no watchtower has them.'", "0, 24, ''"})
    void aBacklogThatGrowsAndDroppedStatesNeedTheOperator(int waitedMinutes, Integer droppedHoursAgo, String what) {
        Instant now = SampleNode.TIME;
        var stats = new TowerCalls.Stats(new TowerCounts.Totals(5, 1_200,
                now.minus(waitedMinutes, ChronoUnit.MINUTES).toEpochMilli(), 3,
                droppedHoursAgo == null ? 0 : now.minus(droppedHoursAgo, ChronoUnit.HOURS).toEpochMilli(), 1, 0),
                now.toEpochMilli());

        List<Finding> found = checkup.findings(new Checkup.Facts(Optional.empty(), List.of(), Optional.empty(),
                List.of(), Optional.empty(), List.of(), Optional.of(stats)));

        assertThat(found.stream().filter(Finding::needed).map(Finding::what).collect(Collectors.joining()))
                .isEqualTo(what);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            800 | 80 | 8000 |      |              | 0    | ''
            801 | 0  | 0    |      |              | 0    | The signer has used 801 of 1,000 sat of daily-budget-sat.
            0   | 81 | 0    |      |              | 0    | The signer has used 81 of 100 sat of daily-fee-budget-sat.
            0   | 0  | 8001 |      |              | 0    | The signer has used 8,001 of 10,000 sat of max-in-flight-sat.
            0   | 0  | 0    | loss |              | 0    | The signer has stopped: loss.
            0   | 0  | 0    |      | DAILY_BUDGET | 59   | The signer refused a request (daily-budget): too much.
            0   | 0  | 0    |      | DAILY_BUDGET | 60   | ''
            0   | 0  | 0    |      | COVER        | 1439 | The signer refused a request (cover): too much.
            0   | 0  | 0    |      | COVER        | 1440 | ''
            """)
    void aSignerNeedsTheOperator(long budgetSat, long feesSat, long inFlightSat, String stopped, Rule refused,
            int minutesAgo, String what) {
        assertThat(needed(SampleSigner.of(budgetSat, feesSat, inFlightSat, Optional.ofNullable(stopped),
                Optional.ofNullable(refused)), minutesAgo)).isEqualTo(what);
    }

    @Test
    void aSignerThatIsAwayNeedsTheOperator() {
        assertThat(needed(SampleSigner.AWAY, 0)).isEqualTo("The signer is away.");
    }

    private static String needed(RemoteSigner signer, int minutesLater) {
        return new Checkup(() -> 0, List.of(), List::of, Optional.of(signer), new Reputations(),
                () -> SampleNode.TIME.plus(minutesLater, ChronoUnit.MINUTES)).findings(new Checkup.Facts(
                        Optional.empty(), List.of(), Optional.empty(), List.of(), Optional.empty(), List.of(),
                        Optional.empty())).stream().filter(Finding::needed).map(Finding::what)
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({"800000000, 29, 0", "800000000, 30, 1", "400000000, 30, 0"})
    void aChannelIsNamedWhoseCommonPartStaysFull(long heldMsat, int seconds, int found) {
        Reputations reputations = new Reputations();
        reputations.settled(TestStates.PEER, TestStates.PEER, 1_000, Duration.ZERO);
        JammingCheckup jamming = new JammingCheckup(reputations, () -> nanos);
        List<ChannelView> channels = List.of(ChannelView.of(new ShownChannel(TestStates.ref(1),
                TestStates.withOutgoing(TestStates.normal(1), heldMsat), true, 1, 0, 0), Map.of()));
        jamming.finding(channels);
        nanos += Duration.ofSeconds(seconds).toNanos();

        assertThat(jamming.finding(channels).stream()).hasSize(found)
                .allMatch(finding -> finding.what().endsWith("channel 500x1x0."));
    }
}
