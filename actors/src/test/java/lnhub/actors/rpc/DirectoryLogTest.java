package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.directory.DirectoryLog;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentNumber;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class DirectoryLogTest {
    @TempDir
    Path folder;

    private static TestProbe<ChannelClosings.Closing> closingListeners(TestHub hub) {
        TestProbe<ChannelClosings.Closing> probe = hub.kit.createTestProbe(ChannelClosings.Closing.class);
        hub.closingListeners.listen(probe.ref()::tell);
        return probe;
    }

    private static ChainTransaction spend(int n, int lockTime, int sequence) {
        return new ChainTransaction(TestStates.bytes32(60 + n), 2,
                List.of(new ChainTransaction.Input(TestStates.funding(n), sequence, List.of())),
                List.of(new TransactionOutput(123_000, TestStates.CLOSE_SCRIPT)), lockTime, Bytes.EMPTY);
    }

    private static ChainTransaction commitment(int n, long number) {
        ChannelParams params = TestStates.params(n);
        long obscured = CommitmentNumber.obscure(number, params.local().basepoints().payment(),
                params.remote().basepoints().payment());
        return spend(n, 0x20 << 24 | (int) obscured & 0xFFFFFF, 0x80 << 24 | (int) (obscured >>> 24));
    }

    private static void close(TestHub hub, int n, ChannelState state, ChainTransaction spender) {
        hub.chain.with(FakeChain.HEIGHT, spender);
        ChannelState spent = hub.show(n, state.apply(TestStates.spent(spender, FakeChain.HEIGHT,
                new FundingSpend.PeersFuture(1))));
        hub.show(n, spent.apply(new Event.ChannelClosed(FakeChain.HEIGHT)));
    }

    @Test
    void theTransactionTellsHowAChannelEnded() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.startLog();
            ChannelState revokedOnce = TestStates.outgoingFulfilled(
                    TestStates.withOutgoing(TestStates.normal(1), 5_000_000), 1);
            close(hub, 1, hub.show(1, revokedOnce), commitment(1, 1));
            assertKind(closingListeners, CloseKind.BREACH, 0);
            close(hub, 2, hub.show(2, TestStates.normal(2)), commitment(2, 0));
            assertKind(closingListeners, CloseKind.REMOTE_FORCE, 0);
            close(hub, 3, hub.show(3, TestStates.normal(3)), spend(3, 0, 0xFFFFFFFF));
            assertKind(closingListeners, CloseKind.COOPERATIVE, 123_000);
            hub.show(4, TestStates.awaitingSignature(4));
            hub.show(4, TestStates.awaitingSignature(4).apply(new Event.FundingAbandoned("no")));
            assertKind(closingListeners, CloseKind.FUNDING_CANCELED, 0);
            assertThat(TestHub.get(hub.channelQueries.closed())).hasSize(4);
            closingListeners.expectNoMessage();
        }
    }

    /** Strangers can have many of them: two weeks of blocks are not read for each. */
    @Test
    void whatEndedAChannelThatWasNeverFundedIsNotLookedFor() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.startLog();
            hub.chain.reachable = false;
            ChannelState closing = hub.show(1, TestStates.accepted(1).apply(new Event.NegotiationStarted()));
            hub.show(1, closing.apply(new Event.FundingAbandoned("it never came")));
            assertKind(closingListeners, CloseKind.FUNDING_CANCELED, 0);
        }
    }

    /** What is in the table stays what it is, however states are called in the code. */
    @Test
    void aRowOfAnyReleaseTellsThatItsChannelNeverOpened() throws Exception {
        for (int n = 1; n <= 2; n++) {
            try (TestHub hub = new TestHub(folder)) {
                ChannelParams params = TestStates.params(n);
                hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(n).toHex(), 1,
                        params.channelId(), params.remoteNodeId(), Optional.empty(), TestStates.CAPACITY_SAT,
                        n == 1 ? "AwaitingSignature" : "AwaitingReady", false));
                TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
                hub.nanos.set(100);
                hub.startLog();
                // As it is read from a snapshot of then.
                hub.show(n, new Closed(params, TestStates.output(n), ((Live) TestStates.normal(n)).funded().debts(),
                        "no", false, false,
                        Optional.empty()));
                assertKind(closingListeners, CloseKind.FUNDING_CANCELED, 0);
                assertThat(hub.tables.directory().get(TestStates.ref(n).toHex()).orElseThrow().state())
                        .isEqualTo("Closed");
            }
        }
        assertThat(CloseKind.values()).extracting(CloseKind::name).containsExactly(
                "COOPERATIVE", "LOCAL_FORCE", "REMOTE_FORCE", "BREACH", "FUNDING_CANCELED");
    }

    private static void assertKind(TestProbe<ChannelClosings.Closing> closingListeners, CloseKind kind,
            long settledSat) {
        ChannelClosings.Closing closing = closingListeners.receiveMessage();
        assertThat(closing.kind()).isEqualTo(kind.name());
        assertThat(closing.settledSat()).isEqualTo(settledSat);
    }

    @Test
    void anEndIsListedOnlyWhenAllOfItIsKnownAndSurvivesARestart() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.startLog();
            hub.chain.reachable = false;
            close(hub, 1, hub.show(1, TestStates.normal(1)), commitment(1, 0));
            hub.awaitLogged(1, 2);
            closingListeners.expectNoMessage();
            assertThat(TestHub.get(hub.channelQueries.closed())).isEmpty();
        }
        // The node stopped before the chain could be asked: the channel is woken, and says that it is closed.
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.nanos.set(100);
            hub.chain.with(FakeChain.HEIGHT, commitment(1, 0));
            hub.startLog();
            assertThat(hub.woken.receiveMessage()).isEqualTo(TestStates.ref(1));
            hub.show(1, TestStates.normal(1).apply(TestStates.spent(TestStates.bytes32(61), 600))
                    .apply(new Event.ChannelClosed(600)));
            assertKind(closingListeners, CloseKind.REMOTE_FORCE, 0);
        }
        try (TestHub hub = new TestHub(folder)) {
            hub.startLog();
            hub.woken.expectNoMessage();
            List<ChannelClosings.Closing> closed = TestHub.get(hub.channelQueries.closed());
            assertThat(closed).singleElement().satisfies(channel -> {
                assertThat(channel.funding()).isEqualTo(TestStates.funding(1));
                assertThat(channel.txid()).isEqualTo(TestStates.bytes32(61));
                assertThat(channel.height()).isEqualTo(FakeChain.HEIGHT);
                assertThat(channel.peer()).isEqualTo(TestStates.PEER);
            });
        }
    }

    /**
     * A failover has lost a close by force and the records before it, and the log has written that close to the new
     * database. The channel goes on from lower numbers, and ends before it is at that one again.
     */
    @Test
    void aChannelEndsThoughItsRowIsOfARecordThatWasLost() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.startLog();
            hub.nanos.set(1_200);
            hub.show(1, TestStates.normal(1).apply(new Event.ForceCloseStarted("asked", Signed
                    .localCommitment(((Live) TestStates.normal(1)).funded().commitments(),
                            TestStates.signer(TestStates.ref(1))))));
            hub.awaitLogged(1, 1_201);
            hub.channels.left(TestStates.ref(1));
            hub.nanos.set(1_000);

            close(hub, 1, hub.show(1, TestStates.normal(1)), commitment(1, 0));
            closingListeners.receiveMessage();
            hub.channels.left(TestStates.ref(1));

            hub.awake = false;
            assertThat(hub.backups.backups()).succeedsWithin(Duration.ofSeconds(60));
            assertThat(DirectoryLog.open(hub.tables.directory())).isEmpty();
            assertThat(TestHub.get(hub.channelQueries.closed())).hasSize(1);
        }
    }

    /** At a start thousands do, and a write takes ten times as long as a look. */
    @Test
    void whoWakesUpAsItWasIsNotWrittenDownAgain() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.startLog();
            hub.show(1, TestStates.normal(1));
            hub.awaitLogged(1, 1);
            hub.channels.left(TestStates.ref(1));
            hub.show(1, TestStates.normal(1));
            hub.show(2, TestStates.normal(2));
            hub.awaitLogged(2, 3);
            hub.awaitLogged(1, 1);
        }
    }

    @Test
    void whenTheChainComesBackTheEndIsWritten() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.startLog();
            hub.chain.reachable = false;
            close(hub, 1, hub.show(1, TestStates.normal(1)), commitment(1, 0));
            closingListeners.expectNoMessage();
            hub.chain.reachable = true;
            assertKind(closingListeners, CloseKind.REMOTE_FORCE, 0);
        }
    }

    /** Its process has died between its last record and the row. @return what it wakes up as */
    private static ChannelState endsUnwritten(TestHub hub) {
        ChannelState spent = hub.show(1, TestStates.normal(1).apply(
                TestStates.spent(TestStates.spender(1), FakeChain.HEIGHT - 20, new FundingSpend.PeersFuture(1))));
        hub.channels.left(TestStates.ref(1));
        return spent.apply(new Event.ChannelClosed(FakeChain.HEIGHT));
    }

    /** To read weeks of blocks takes minutes, and until its row is written each process wakes it once a minute. */
    @Test
    void whatEndedAChannelIsLookedForOnceAtATime() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            CompletableFuture<Void> fetched = new CompletableFuture<>();
            hub.chain.with(FakeChain.HEIGHT - 20, TestStates.spender(1)).fetched = fetched;
            hub.startLog();
            ChannelState closed = endsUnwritten(hub);
            for (int woken = 0; woken < 3; woken++) {
                hub.show(1, closed);
            }
            hub.show(2, TestStates.normal(2));
            hub.awaitLogged(2, 5);

            assertThat(hub.chain.read).containsExactly(FakeChain.HEIGHT);
            fetched.complete(null);
            assertKind(closingListeners, CloseKind.REMOTE_FORCE, 0);
        }
    }

    /** Our balance may have waited two weeks behind a close by force. */
    @Test
    void aChannelEndsThoughTheBlockOfItsCloseIsPruned() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.chain.prunedBelow = FakeChain.HEIGHT - 10;
            hub.startLog();
            hub.show(1, endsUnwritten(hub));

            assertThat(closingListeners.receiveMessage().txid()).isEqualTo(TestStates.spender(1).txid());
            assertThat(DirectoryLog.open(hub.tables.directory())).isEmpty();
        }
    }

    @Test
    void anEndIsToldOnceWhenTheFirstOfItsWritesIsNotAnswered() throws Exception {
        endWithUnansweredCommit(1);
    }

    @Test
    void anEndIsToldOnceWhenTheLastOfItsWritesIsNotAnswered() throws Exception {
        endWithUnansweredCommit(2);
    }

    private void endWithUnansweredCommit(int which) throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            ChannelState opening = hub.show(1, TestStates.awaitingSignature(1));
            ActorRef<DirectoryLog.Message> log = hub.kit.spawn(DirectoryLog.create(
                    UnansweredCommit.tables(hub.database, which), hub.chain, hub.view, hub.closingListeners,
                    TestStates::signer, hub.woken.ref()::tell, Duration.ofMillis(20), ClusterVersion.latest()));
            hub.channels.stateChanges().listen(change -> log.tell(new DirectoryLog.StateChanged(change)));
            ChannelState ended = hub.show(1, opening.apply(new Event.FundingAbandoned("no")));
            assertKind(closingListeners, CloseKind.FUNDING_CANCELED, 0);
            hub.show(1, ended);
            closingListeners.expectNoMessage();
        }
    }

    /** The append of its end was done and not answered, or the process died just then. */
    @Test
    void whatAChannelHasBroughtInIsListedThoughItWakesUpClosed() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.startLog();
            Live open = (Live) hub.show(1, TestStates.normal(1));
            ChainTransaction spender = ChainTransaction.parse(Signed.localCommitment(
                    open.funded().commitments(), TestStates.signer(TestStates.ref(1))));
            hub.chain.with(FakeChain.HEIGHT, spender);
            OnChain spent = (OnChain) hub.show(1, open.apply(TestStates.spent(spender, FakeChain.HEIGHT,
                    new FundingSpend.Ours(0, FundingSpend.Age.CURRENT))));
            OutPoint ours = new OutPoint(spender.txid(), spender.outputs().size() - 1);
            ChannelState claimed = hub.show(1, spent.apply(new Event.OutputTaken(ours, new ChainFacts.Taken(
                    TestStates.bytes32(70), FakeChain.HEIGHT, Bytes32.ZEROES, false, Optional.empty()))));
            long broughtSat = spender.outputs().getLast().amountSat();
            assertThat(OnChainBalances.of((OnChain) claimed, TestStates.signer(TestStates.ref(1))).orElseThrow()
                    .recoveredSat()).isEqualTo(broughtSat);
            hub.channels.left(TestStates.ref(1));
            hub.show(1, claimed.apply(new Event.ChannelClosed(FakeChain.HEIGHT)));
            assertKind(closingListeners, CloseKind.LOCAL_FORCE, broughtSat);
            assertThat(TestHub.get(hub.channelQueries.closed()).getFirst().resolutions()).containsExactly(
                    new Resolution(
                    Resolution.Type.COMMIT, Resolution.Outcome.CLAIMED, ours, broughtSat,
                    Optional.of(TestStates.bytes32(70))));
        }
    }

    @Test
    void aChannelForcedByUsKeepsThatOverARestart() throws Exception {
        ChannelState forced = TestStates.normal(1).apply(new Event.ForceCloseStarted("asked",
                Bytes.fromHex("02000000" + "01" + TestStates.funding(1).txid().toHex() + "01000000" + "00" + "00000080"
                        + "01" + "e803000000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + "00000020")));
        Bytes32 txid = ClosingTransactions.known(forced).orElseThrow();
        try (TestHub hub = new TestHub(folder)) {
            hub.startLog();
            hub.show(1, forced);
            hub.show(1, forced.apply(TestStates.spent(txid, FakeChain.HEIGHT)));
            hub.awaitLogged(1, 2);
        }
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.nanos.set(100);
            hub.chain.with(FakeChain.HEIGHT, commitment(1, 0));
            hub.startLog();
            hub.show(1, forced.apply(TestStates.spent(txid, FakeChain.HEIGHT))
                    .apply(new Event.ChannelClosed(FakeChain.HEIGHT)));
            assertKind(closingListeners, CloseKind.LOCAL_FORCE, 0);
        }
    }

    /** Its process was killed between its last record and the row. */
    @Test
    void aChannelThatWakesUpAbandonedWasNeverFunded() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            TestProbe<ChannelClosings.Closing> closingListeners = closingListeners(hub);
            hub.chain.prunedBelow = FakeChain.HEIGHT - 10;
            hub.startLog();
            ChannelState closing = hub.show(1, TestStates.accepted(1).apply(new Event.NegotiationStarted()));
            hub.awaitLogged(1, 1);
            hub.channels.left(TestStates.ref(1));
            hub.show(1, closing.apply(new Event.FundingAbandoned("it never came")));

            assertKind(closingListeners, CloseKind.FUNDING_CANCELED, 0);
            assertThat(hub.chain.read).isEmpty();
        }
    }
}
