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
import lnhub.actors.api.FeeApi;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GraphView;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Dialect;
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

/** Rounds and the operator's calls over real tables. One channel, with 888,000 sat of ours above the reserve. */
class RoundsTest {
    private static final RelayPolicy DEFAULTS = new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE);
    private static final RelayPolicy BY_HAND = new RelayPolicy(0, 77, 144, 2_000, 5_000_000);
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
        private final FeeApi api;
        /** A round waits for it after it has read its revision. */
        private CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

        Process(Mode mode) throws SQLException {
            this(mode, DEFAULTS);
        }

        Process(Mode mode, RelayPolicy defaults) throws SQLException {
            channels = new NodeChannels(defaults);
            channels.feeEngineApplies(mode == Mode.AUTO);
            tables.followPolicies(channels);
            channels.update(REF, TestStates.normal(1), true, 1);
            FeeServices services = new FeeServices(FeeSettings.DEFAULT.with(mode), () -> now, tables, CODEC, channels,
                    () -> gate.thenApply(_ -> channels.seen().stream().map(seen -> ShownChannel.of(seen, channels))
                            .toList()), new GraphView());
            rounds = new Rounds(services, new Rebalancer(services, null, null));
            api = new FeeCalls(services);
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

        List<FeeApi.Decided> decisions() {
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

        Process next = new Process(Mode.AUTO);
        assertThat(next.acceptedPpm()).containsExactly(520L, 100L);
        assertThat(next.decisions()).extracting(FeeApi.Decided::result).containsExactly(
                Optional.of(new FeeApi.Result(now, 1, 444_000_000, 178_600)), Optional.empty());
        assertThat(get(next.api.samples(ID))).extracting(FeeApi.Sample::ppm).containsExactly(400L, 520L);

        next.roundAfter(Duration.ofDays(5));
        assertThat(next.decisions().getLast().decision().inputs().lasting().outMsat())
                .isBetween(20_000_000L, 24_000_000L);
        assertThat(next.acceptedPpm()).startsWith(400L);
    }

    @Test
    void aSuggestionIsStoredAndChangesNothing() throws SQLException {
        Process process = new Process(Mode.SUGGEST).raiseFee();

        assertThat(process.acceptedPpm()).containsExactly(100L);
        assertThat(process.decisions()).extracting(FeeApi.Decided::applied).containsExactly(false, false);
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
        assertThat(slow.acceptedPpm()).containsExactly(100L);
        get(slow.rounds.step(false));
        assertThat(slow.acceptedPpm()).startsWith(400L);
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
                .isEqualTo(new RelayPolicy(0, 520, 144, 2_000, 900_000_000, new InboundFee(0, -120)));
    }

    @Test
    void pinningKeepsTheFeeAndEndsDiscountAndFormerFees() throws SQLException {
        FeeApi.ChannelFees pinned = get(new Process(Mode.AUTO).raiseFee().api.pin(Optional.of(ID), true)).getFirst();

        assertThat(pinned.now().control()).isEqualTo(Control.PINNED);
        assertThat(pinned.now().policy().inbound()).isEqualTo(InboundFee.NONE);
        assertThat(new Process(Mode.AUTO).acceptedPpm()).containsExactly(520L);
    }

    @Test
    void undoReturnsToTheFeeBeforeOnceAndPinsIt() throws SQLException {
        Process process = new Process(Mode.AUTO).raiseFee();

        FeeApi.ChannelFees undone = get(process.api.undo(ID));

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

        NodeChannels channels = new Process(Mode.AUTO, new RelayPolicy(1_000, 100, 144, 1, Long.MAX_VALUE)).channels;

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
    void refusalsAreBoundedAndCountedOnce() throws SQLException {
        Process process = new Process(Mode.AUTO);
        process.roundAfter(Duration.ZERO);
        for (int i = 0; i < 2; i++) {
            process.tables.feeRounds().addRefused(
                    Map.of(TestStates.PEER, FeeRounds.MAX_REFUSED_MSAT, TestStates.NODE, 1L));
        }
        assertThat(process.tables.feeRounds().peers()).extracting(FeeRounds.Peer::refusedMsat)
                .containsExactly(FeeRounds.MAX_REFUSED_MSAT);

        process.roundAfter(Duration.ofHours(12));

        assertThat(process.tables.feeRounds().peers()).extracting(FeeRounds.Peer::refusedMsat).containsExactly(0L);
        assertThat(process.acceptedPpm()).startsWith(400L);
    }

    @Test
    void historyIsKeptForThirtyDays() throws SQLException {
        Process process = new Process(Mode.AUTO).raiseFee();

        process.roundAfter(FeeRounds.KEPT_FOR);

        assertThat(process.decisions()).extracting(FeeApi.Decided::at)
                .containsExactly(now.minus(FeeRounds.KEPT_FOR), now);
        assertThat(get(process.api.samples(ID))).hasSize(2);
    }
}
