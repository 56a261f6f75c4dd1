package lnhub.actors.fees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GraphView;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.FeeHistory;
import lnhub.persistence.tables.FeeRounds;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.FeeSettings.Mode;
import lnhub.routing.fees.PeerSignals.Control;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rounds and the operator's calls over real tables. One channel, with 888,000 sat of ours above the reserve. */
class RoundsTest {
    private static final RelayPolicy DEFAULTS = new RelayPolicy(1_000, 400, 80, 1, Long.MAX_VALUE);
    private static final RelayPolicy BY_HAND =
            new RelayPolicy(0, 2_400, 40, 2_000, 5_000_000, new InboundFee(-7, -300));
    private static final KryoCodec CODEC = new KryoCodec(NodeRegistry.create());
    private static final ChannelRef REF = TestStates.ref(1);
    private static final ShortChannelId ID = TestStates.id(1);

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private Instant now = Instant.parse("2030-01-03T00:00:00Z");
    private long forwards;

    /** A process that has just started. */
    private final class Process {
        private final NodeChannels channels;
        private final Tables tables = Tables.of(database, Runnable::run);
        private final Rounds rounds;
        private final FeeCalls api;
        /** A round waits for it after it has read its revision. */
        private CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

        Process(Mode mode) throws SQLException {
            this(mode, DEFAULTS);
        }

        Process(Mode mode, RelayPolicy defaults) throws SQLException {
            this(mode, defaults, Rounds.GRAPH_AWAITED_FOR);
        }

        /** Its graph is never synced. */
        Process(Mode mode, RelayPolicy defaults, Duration uptime) throws SQLException {
            channels = new NodeChannels(defaults);
            channels.feeEngineApplies(mode == Mode.AUTO);
            tables.followPolicies(channels);
            channels.update(REF, TestStates.normal(1), true, 1);
            FeeServices services = new FeeServices(FeeSettings.DEFAULT.with(mode), () -> now, tables, CODEC, channels,
                    () -> gate.thenApply(_ -> channels.seen().stream().map(seen -> ShownChannel.of(seen, channels))
                            .toList()), new GraphView());
            rounds = new Rounds(services, new Rebalancer(services, null, null, null));
            api = new FeeCalls(services);
            now = now.plus(uptime);
        }

        void roundAfter(Duration time) {
            now = now.plus(time);
            get(rounds.step(true));
        }

        /** Two rounds with a flow that would empty the channel in two days. */
        Process raiseFee() throws SQLException {
            roundAfter(Duration.ZERO);
            long atMs = System.currentTimeMillis();
            tables.history().insert(List.of(new ForwardingHistory.Forward(TestStates.bytes32(9), forwards++,
                    REF.value(), 444_178_600, 444_000_000, atMs)));
            // A round reads the history up to the millisecond before its own.
            while (System.currentTimeMillis() <= atMs) {
                Thread.onSpinWait();
            }
            roundAfter(Duration.ofHours(12));
            return this;
        }

        List<FeeCalls.Decided> decisions() {
            return get(api.explain(ID)).decisions();
        }

        List<Long> acceptedPpm() {
            return channels.accepted(channels.get(REF).orElseThrow()).stream()
                    .map(RelayPolicy::feeProportionalMillionths).toList();
        }
    }

    Dialect dialect() {
        return Dialect.H2;
    }

    @BeforeEach
    void open() throws SQLException {
        database = TestDatabase.fresh(dialect(), folder).dataSource();
        Schema.migrate(database);
    }

    @AfterEach
    void close() {
        database.close();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Test
    void decisionsResultsAndFormerFeesOutliveTheProcess() throws SQLException {
        new Process(Mode.AUTO).raiseFee();

        Process next = new Process(Mode.AUTO, DEFAULTS, Duration.ZERO);
        assertThat(next.acceptedPpm()).containsExactly(520L, 400L);
        assertThat(next.decisions()).extracting(FeeCalls.Decided::result).containsExactly(
                Optional.of(new FeeCalls.Result(now.toEpochMilli(), 1, 444_000_000, 178_600)), Optional.empty());
        assertThat(get(next.api.samples(ID))).extracting(FeeHistory.Sample::ppm).containsExactly(400L, 520L);

        next.roundAfter(Duration.ofDays(5));
        assertThat(next.decisions().getLast().decision().inputs().lasting().outMsat())
                .isBetween(20_000_000L, 24_000_000L);
        assertThat(next.acceptedPpm()).startsWith(400L);
    }

    @Test
    void aSuggestionIsStoredAndChangesNothing() throws SQLException {
        Process process = new Process(Mode.SUGGEST).raiseFee();

        assertThat(process.acceptedPpm()).containsExactly(400L);
        assertThat(process.decisions()).extracting(FeeCalls.Decided::applied).containsExactly(false, false);
        assertThat(get(process.api.overview()).channels().getFirst().last().orElseThrow().decision().premiumPpm())
                .isEqualTo(120);
        assertThatThrownBy(() -> get(process.api.undo(ID))).hasMessageContaining("has not changed");
    }

    @Test
    void ofTwoProcessesThatRunOneRoundOneStoresItAndTheOtherFollows() throws SQLException {
        Process slow = new Process(Mode.AUTO);
        slow.gate = new CompletableFuture<>();
        CompletionStage<Void> late = slow.rounds.step(true);
        new Process(Mode.AUTO).roundAfter(Duration.ZERO);
        now = now.plusSeconds(1);
        slow.gate.complete(null);
        get(late);

        assertThat(slow.decisions()).hasSize(1);
        assertThat(slow.channels.stored(REF)).isEmpty();
        get(slow.rounds.step(false));
        assertThat(slow.channels.stored(REF)).hasValueSatisfying(stored -> assertThat(stored.isByEngine()).isTrue());
    }

    @Test
    void aPolicySetByHandDuringARoundPinsItsChannel() throws SQLException {
        Process engine = new Process(Mode.AUTO);
        engine.gate = new CompletableFuture<>();
        CompletionStage<Void> round = engine.rounds.step(true);
        Process other = new Process(Mode.AUTO);
        other.tables.storePolicies(other.channels, Map.of(REF, BY_HAND));
        engine.gate.complete(null);
        get(round);
        engine.raiseFee();

        assertThat(engine.decisions()).isEmpty();
        assertThat(engine.channels.policy(REF)).isEqualTo(BY_HAND);

        get(engine.api.pin(Optional.empty(), false));
        engine.roundAfter(Duration.ofHours(1));
        assertThat(engine.channels.policy(REF))
                .isEqualTo(new RelayPolicy(0, 3_120, 80, 2_000, 900_000_000, new InboundFee(0, -720)));
    }

    @ParameterizedTest
    @CsvSource({"SUGGEST, unpin", "SUGGEST, unpin pin", "SUGGEST, round", "SUGGEST, unpin round pin",
        "SUGGEST, unpin restart round", "OFF, unpin restart pin", "AUTO, unpin restart pin", "AUTO, unpin round undo"})
    void theOperatorsPolicyStaysWholeUntilAutoReplacesIt(Mode mode, String steps) throws SQLException {
        Process process = new Process(mode);
        process.tables.storePolicies(process.channels, Map.of(REF, BY_HAND));

        for (String step : steps.split(" ")) {
            switch (step) {
                case "round" -> process.roundAfter(Duration.ofHours(12));
                case "restart" -> process = new Process(mode);
                case "undo" -> get(process.api.undo(ID));
                default -> get(process.api.pin(Optional.of(ID), step.equals("pin")));
            }
        }

        // Undo returns to the fees alone: the delta stays at the default to which the engine has raised it.
        assertThat(process.channels.policy(REF)).isEqualTo(!steps.endsWith("undo") ? BY_HAND
                : new RelayPolicy(0, 2_400, 80, 2_000, 5_000_000, BY_HAND.inbound()));
        assertThat(process.decisions()).extracting(decided -> decided.decision().marginPpm())
                .isEqualTo(steps.contains("round") ? List.of(2_400L) : List.of());
    }

    @Test
    void aFeeSetAndUnpinnedBetweenTwoRoundsIsTheNewMargin() throws SQLException {
        Process process = new Process(Mode.AUTO);
        process.roundAfter(Duration.ZERO);
        process.tables.storePolicies(process.channels, Map.of(REF, BY_HAND));
        get(process.api.pin(Optional.of(ID), false));

        new Process(Mode.AUTO).roundAfter(Duration.ofHours(1));

        assertThat(process.decisions()).extracting(decided -> decided.decision().after().feeProportionalMillionths())
                .containsExactly(400L, 2_400L);
    }

    @ParameterizedTest
    @CsvSource({"false, 4, false", "false, 5, true", "true, 0, true"})
    void aChannelWithoutItsOwnFeeWaitsAWhileForTheGraph(boolean ownFee, int minutes, boolean runs) throws SQLException {
        Process process = new Process(Mode.SUGGEST, DEFAULTS, Duration.ZERO);
        process.tables.storePolicies(process.channels, ownFee ? Map.of(REF, BY_HAND) : Map.of());

        process.roundAfter(Duration.ofMinutes(minutes));

        assertThat(get(process.api.overview()).lastRoundMs() > 0).isEqualTo(runs);
    }

    @Test
    void pinningKeepsTheFeeAndEndsDiscountAndFormerFees() throws SQLException {
        FeeCalls.ChannelFees pinned = get(new Process(Mode.AUTO).raiseFee().api.pin(Optional.of(ID), true)).getFirst();

        assertThat(pinned.now().control()).isEqualTo(Control.PINNED);
        assertThat(pinned.now().policy().inbound()).isEqualTo(InboundFee.NONE);
        assertThat(new Process(Mode.AUTO).acceptedPpm()).containsExactly(520L);
    }

    @Test
    void undoReturnsToTheFeeBeforeOnceAndPinsIt() throws SQLException {
        Process process = new Process(Mode.AUTO).raiseFee();

        FeeCalls.ChannelFees undone = get(process.api.undo(ID));

        assertThat(undone.now().policy()).isEqualTo(process.decisions().getLast().decision().before());
        assertThat(undone.now().control()).isEqualTo(Control.PINNED);
        assertThatThrownBy(() -> get(process.api.undo(ID))).hasMessageContaining("pinned or changed since");
        assertThatThrownBy(() -> get(process.api.undo(TestStates.id(2)))).hasMessageContaining("no open channel");
    }

    @Test
    void whenTheEngineIsSwitchedOffItsFeeStaysWithoutTheDiscount() throws SQLException {
        new Process(Mode.AUTO).raiseFee();

        Process off = new Process(Mode.OFF);

        assertThat(off.channels.policy(REF)).isEqualTo(new RelayPolicy(1_000, 520, 80, 2_000, Long.MAX_VALUE));
        assertThat(get(off.api.samples(ID))).isEmpty();
    }

    @Test
    void theEnginesChannelsFollowAHigherDefaultDelta() throws SQLException {
        new Process(Mode.AUTO).raiseFee();

        NodeChannels channels = new Process(Mode.AUTO, new RelayPolicy(1_000, 400, 144, 1, Long.MAX_VALUE)).channels;

        assertThat(channels.accepted(channels.get(REF).orElseThrow())).extracting(RelayPolicy::cltvExpiryDelta)
                .containsExactly(144, 144);
    }

    @Test
    void htlcsThatAreHeldUpDoNotLowerTheBalance() throws SQLException {
        Process process = new Process(Mode.AUTO);
        process.channels.update(REF, TestStates.withOutgoing(TestStates.normal(1), 800_000_000), true, 2);

        assertThat(get(process.api.explain(ID)).channel().now().balanceMsat()).isEqualTo(888_000_000);
    }

    @Test
    void historyIsKeptForThirtyDays() throws SQLException {
        Process process = new Process(Mode.AUTO).raiseFee();

        process.roundAfter(FeeRounds.KEPT_FOR);

        assertThat(process.decisions()).extracting(decided -> Instant.ofEpochMilli(decided.atMs()))
                .containsExactly(now.minus(FeeRounds.KEPT_FOR), now);
        assertThat(get(process.api.samples(ID))).hasSize(2);
    }
}
