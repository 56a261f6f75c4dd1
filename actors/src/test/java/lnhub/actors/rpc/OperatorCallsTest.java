package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.discovery.PermanentPeers;
import lnhub.actors.rpc.HistoryQueries.Forward;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class OperatorCallsTest {
    @TempDir
    Path folder;

    private static void assertRefused(Supplier<CompletionStage<?>> call, Code code, String part) {
        assertThatThrownBy(() -> TestHub.get(TestHub.asked(call))).isInstanceOf(ExecutionException.class)
                .cause().isInstanceOfSatisfying(Refused.class, refused -> {
                    assertThat(refused.code()).isEqualTo(code);
                    assertThat(refused).hasMessageContaining(part);
                });
    }

    // --- policies ---

    private static PolicyUpdate policy(int delta, Optional<Long> minimum, Optional<Long> maximum) {
        return new PolicyUpdate(7, 8, delta, minimum, maximum, Optional.empty());
    }

    @Test
    void aPolicySurvivesARestart() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            hub.show(2, TestStates.normal(2));
            assertThat(TestHub.get(hub.policies.update(Optional.of(TestStates.funding(1)),
                    policy(40, Optional.of(5_000L), Optional.empty())))).isEmpty();
        }
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            hub.show(2, TestStates.normal(2));
            assertThat(hub.channels.get(TestStates.ref(1)).orElseThrow().policy())
                    .isEqualTo(new RelayPolicy(7, 8, 40, 5_000, 900_000_000));
            assertThat(hub.channels.get(TestStates.ref(2)).orElseThrow().policy())
                    .isEqualTo(new RelayPolicy(1_000, 100, 80, 2_000, 900_000_000));
        }
    }

    @ParameterizedTest(name = "the operator has set {0}")
    @CsvSource({", 9223372036854775807", "900000000, 900000000"})
    void aChangeOfFeesLeavesTheLargestHtlcFreeToFollowTheCapacity(Long set, long stored) throws Exception {
        Optional<OutPoint> channel = Optional.of(TestStates.funding(1));
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            TestHub.get(hub.policies.update(channel, policy(40, Optional.empty(), Optional.ofNullable(set))));
            TestHub.get(hub.policies.update(channel, policy(41, Optional.empty(), Optional.empty())));

            assertThat(hub.channels.policy(TestStates.ref(1)).htlcMaximumMsat()).isEqualTo(stored);
        }
    }

    /** Fees are changed all the time, by tools that may not know of it. */
    @Test
    void aDiscountStaysUntilItIsChanged() throws Exception {
        Optional<OutPoint> channel = Optional.of(TestStates.funding(1));
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            TestHub.get(hub.policies.update(channel, new PolicyUpdate(7, 8, 40, Optional.empty(), Optional.empty(),
                    Optional.of(new InboundFee(-9, -10)))));
            assertRefused(() -> hub.policies.update(channel, new PolicyUpdate(7, 8, 40, Optional.empty(),
                    Optional.empty(),
                    Optional.of(new InboundFee(0, 1)))), Code.INVALID_ARGUMENT, "positive values");
        }
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            TestHub.get(hub.policies.update(channel, policy(41, Optional.empty(), Optional.empty())));
            assertThat(hub.channels.get(TestStates.ref(1)).orElseThrow().policy().inbound())
                    .isEqualTo(new InboundFee(-9, -10));
            assertThat(TestHub.get(hub.policies.report()).channels().getFirst().policy().inbound())
                    .isEqualTo(new InboundFee(-9, -10));
        }
    }

    @Test
    void aPolicyIsCheckedBeforeItIsTaken() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            hub.show(2, TestStates.awaitingReady(2));
            assertRefused(() -> hub.policies.update(Optional.empty(), policy(33, Optional.empty(), Optional.empty())),
                    Code.INVALID_ARGUMENT, "must be 34 to 2016, got 33");
            assertThat(reason(hub, 1, Optional.of(1_999L), Optional.empty())).contains("no HTLC below 2000 msat");
            assertThat(reason(hub, 1, Optional.empty(), Optional.of(900_000_001L)))
                    .contains("at most 900000000 msat");
            assertThat(reason(hub, 1, Optional.of(9_000L), Optional.of(8_000L))).contains("above the largest");
            assertThat(reason(hub, 2, Optional.empty(), Optional.empty())).contains("no open channel");
            assertThat(hub.tables.policies().page("", 10)).isEmpty();
            assertThat(hub.channels.get(TestStates.ref(1)).orElseThrow().policy().feeBaseMsat()).isEqualTo(1_000);
        }
    }

    private static String reason(TestHub hub, int n, Optional<Long> minimum, Optional<Long> maximum) throws Exception {
        Map<OutPoint, String> failures = TestHub.get(hub.policies.update(Optional.of(TestStates.funding(n)),
                policy(40, minimum, maximum)));
        assertThat(failures).hasSize(1);
        return failures.get(TestStates.funding(n));
    }

    // --- history ---

    @Test
    void theHistoryIsPagedAndNamesChannelsThatAreClosedToo() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.show(1, TestStates.normal(1));
            hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(2).toHex(), 1,
                    TestStates.bytes32(3), TestStates.PEER, Optional.of(TestStates.id(2)), 5, "Closed", true));
            long now = TestHub.NOW.toEpochMilli();
            long day = Duration.ofDays(1).toMillis();
            hub.tables.history().insert(LongStream.range(0, 25).mapToObj(n -> new ForwardingHistory.Forward(
                    TestStates.ref(1).value(), n, TestStates.ref(n == 24 ? 9 : 2).value(), 1_100, 1_000,
                    now - n * day / 2)).toList());
            assertThat(page(hub, 20, 3)).containsExactly(forward(4), forward(3), forward(2));
            assertThat(page(hub, 0, 1).getFirst().outgoing()).isEqualTo(new ShortChannelId(0));
            assertThatThrownBy(() -> page(hub, 1L << 31, 1)).hasMessageStartingWith("offset must be 0 to 2147483647");
            assertThat(TestHub.get(hub.history.latest(2))).containsExactly(forward(0), forward(1));
            var report = TestHub.get(hub.policies.report());
            assertThat(List.of(report.dayFeesMsat(), report.weekFeesMsat(), report.monthFeesMsat()))
                    .containsExactly(300L, 1_500L, 2_500L);
            assertThat(report.channels()).singleElement()
                    .satisfies(channel -> assertThat(channel.policy().feeBaseMsat()).isEqualTo(1_000));
        }
    }

    private static List<Forward> page(TestHub hub, long offset, int limit) throws Exception {
        return TestHub.get(hub.history.page(new HistoryQueries.Query(0, TestHub.NOW.toEpochMilli(), offset, limit,
                Set.of(), Set.of(), false))).forwards();
    }

    private static Forward forward(int n) {
        return new Forward(new ForwardingHistory.Forward(TestStates.ref(1).value(), n, TestStates.ref(2).value(), 1_100,
                1_000, TestHub.NOW.minus(Duration.ofHours(12L * n)).toEpochMilli()), TestStates.id(1),
                TestStates.id(2));
    }

    // --- wallet ---

    /** @param amountSat 0: all */
    private static SendCoins pay(String address, long amountSat, OptionalInt feeratePerKw) {
        return new SendCoins(address, amountSat, amountSat == 0, feeratePerKw, "", CoinChoice.ANY);
    }

    @Test
    void allCoinsAreSentWithoutTheFee() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            String address = TestHub.get(hub.walletQueries.newAddress(false));
            assertThat(TestHub.get(hub.walletQueries.balance()))
                    .isEqualTo(new WalletBalance(50_000, 7, 9, 0, 25_000, 0));
            Bytes32 txid = TestHub.get(hub.transactions.sendCoins(pay(address, 0, OptionalInt.empty())));
            assertThat(txid).isEqualTo(TestStates.bytes32(5));
            assertThat(hub.wallet.lastSentSat).isEqualTo(50_000 - FakeWallet.FEE_SAT);
            assertRefused(() -> hub.transactions.sendCoins(pay(address, 50_000, OptionalInt.empty())),
                    Code.FAILED_PRECONDITION, "needs 50153 sat with the fee, 50000 sat can be spent now");
            assertRefused(() -> hub.transactions.sendCoins(pay("x", 1, OptionalInt.empty())),
                    Code.INVALID_ARGUMENT, "address: \"x\" is no regtest address");
            assertRefused(() -> hub.transactions.sendCoins(pay(address, 1, OptionalInt.of(252))),
                    Code.INVALID_ARGUMENT, "must be 253 to 1000000, got 252");
            CoinChoice chosen = new CoinChoice(List.of(TestStates.funding(1)), 1);
            TestHub.get(hub.transactions.sendCoins(new SendCoins(address, 0, true, OptionalInt.empty(), "", chosen)));
            assertThat(hub.wallet.lastChoice).isEqualTo(chosen);
            hub.wallet.confirmedSat = 100;
            assertRefused(() -> hub.transactions.sendCoins(pay(address, 0, OptionalInt.empty())),
                    Code.FAILED_PRECONDITION, "100 sat to spend");
        }
    }

    // --- peers ---

    @Test
    void connectingAnswersAsThePeerDoes() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            var already = hub.peerCalls.connect(TestStates.PEER, "127.0.0.1", 9735, Duration.ofSeconds(10), false);
            PeerCommand.Connect connect = hub.peer.expectMessageClass(PeerCommand.Connect.class);
            assertThat(connect.address()).isEqualTo(new PeerCommand.Address("127.0.0.1", 9735));
            connect.replyTo().tell(new PeerCommand.Answer.AlreadyConnected());
            assertRefused(() -> already, Code.ALREADY_EXISTS, "already connected");
            var failing = hub.peerCalls.connect(TestStates.PEER, "127.0.0.1", 9735, Duration.ofSeconds(10), false);
            hub.peer.expectMessageClass(PeerCommand.Connect.class).replyTo()
                    .tell(new PeerCommand.Answer.Failure("connection refused"));
            assertRefused(() -> failing, Code.UNAVAILABLE, "connection refused");
            assertRefused(() -> hub.peerCalls.connect(TestStates.PEER, "127.0.0.1", 9735, Duration.ofMillis(20), false),
                    Code.DEADLINE_EXCEEDED, "no connection to");
            assertRefused(() -> hub.peerCalls.connect(TestStates.NODE, "127.0.0.1", 9735, Duration.ofSeconds(1), false),
                    Code.INVALID_ARGUMENT, "own id");
        }
    }

    @Test
    void aPeerIsPermanentThoughItIsAwayUntilItIsDisconnected() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            var failing = hub.peerCalls.connect(TestStates.PEER, "127.0.0.1", 9735, Duration.ofSeconds(10), true);
            hub.peer.expectMessageClass(PeerCommand.Connect.class).replyTo()
                    .tell(new PeerCommand.Answer.Failure("connection refused"));
            assertRefused(() -> failing, Code.UNAVAILABLE, "connection refused; it is a permanent peer");
            PermanentPeers permanent = new PermanentPeers(TestStates.NODE, hub.tables.permanentPeers());
            List<PeerAddress> listed = List.of(new PeerAddress(TestStates.NODE, "127.0.0.1", 1));
            assertThat(permanent.load(listed)).as("never the node itself").containsExactly(TestStates.PEER);
            assertThat(permanent.addresses(TestStates.PEER))
                    .containsExactly(new PeerCommand.Address("127.0.0.1", 9735));

            var ended = hub.peerCalls.disconnect(TestStates.PEER);
            hub.peer.expectMessageClass(PeerCommand.Disconnect.class).replyTo()
                    .tell(new PeerCommand.Answer.Failure("it is not connected"));
            TestHub.get(ended);
            assertThat(permanent.load(listed)).isEmpty();
        }
    }

    @Test
    void aNameFromAStrangerIsMadeShowable() {
        byte[] alias = new byte[32];
        byte[] name = " a\u001b[31m\u202eb\u20bf\u0000".getBytes(java.nio.charset.StandardCharsets.UTF_8);
        System.arraycopy(name, 0, alias, 0, name.length);
        assertThat(VisibleText.alias(Bytes32.wrap(alias))).isEqualTo("a[31mb\u20bf");
    }
}
