package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.rpc.PendingChannel.Stage;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Balances.InFlight;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ChannelQueriesTest extends HubFixture {
    private ChannelView only() throws Exception {
        List<ChannelView> channels = TestHub.get(hub.channelQueries.open());
        assertThat(channels).hasSize(1);
        return channels.getFirst();
    }

    private static void assertConserved(Balances balances) {
        assertThat(balances.localMsat() + balances.remoteMsat() + balances.htlcs().stream()
                .mapToLong(InFlight::amountMsat).sum()).isEqualTo(TestStates.CAPACITY_SAT * 1000);
    }

    /** Tools take for closed what is not in the list. */
    @Test
    void theListWaitsForThoseThatStillWakeUp() throws Exception {
        hub.startLog();
        hub.show(1, TestStates.normal(1));
        hub.show(2, TestStates.normal(2));
        hub.awaitLogged(2, 2);
        hub.channels.left(TestStates.ref(2));
        hub.awake = false;
        CompletionStage<List<ChannelView>> list = hub.channelQueries.open();
        hub.show(2, TestStates.normal(2));
        assertThat(TestHub.get(list)).hasSize(2);
    }

    @Test
    void anHtlcIsTakenOffItsOffererUntilItIsSettled() throws Exception {
        hub.show(1, TestStates.withIncoming(TestStates.normal(1), 20_000_000));
        Balances incoming = only().balances();
        assertThat(incoming.htlcs()).containsExactly(new InFlight(true, 0, 20_000_000, TestStates.HASH, 700, false,
                Optional.empty()));
        assertThat(incoming.remoteMsat()).isEqualTo(80_000_000);
        assertThat(incoming.commitWeight()).isEqualTo(1124 + 172);
        assertThat(incoming.commitmentNumber()).isEqualTo(1);
        assertConserved(incoming);

        ChannelState offered = TestStates.withOutgoing(TestStates.normal(1), 30_000_000);
        hub.show(1, offered);
        Balances outgoing = only().balances();
        assertThat(outgoing.htlcs()).containsExactly(new InFlight(false, 0, 30_000_000, TestStates.HASH, 700, true,
                Optional.empty()));
        assertThat(outgoing.localMsat()).isEqualTo(870_000_000);
        assertThat(outgoing.sentMsat()).isZero();
        assertConserved(outgoing);

        hub.show(1, TestStates.outgoingFulfilled(offered, 1));
        Balances settled = only().balances();
        assertThat(settled.htlcs()).isEmpty();
        assertThat(settled.localMsat()).isEqualTo(870_000_000);
        assertThat(settled.sentMsat()).isEqualTo(30_000_000);
        assertThat(settled.receivedMsat()).isZero();
        assertThat(settled.pushedMsat()).isEqualTo(TestStates.PUSHED_MSAT);
        assertConserved(settled);
    }

    @Test
    void timeSeenAndTimeConnectedAreCounted() throws Exception {
        hub.nanos.set(0);
        hub.channels.update(TestStates.ref(1), TestStates.normal(1), false, 1);
        hub.nanos.set(5_000_000_000L);
        hub.channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        hub.nanos.set(12_000_000_000L);
        hub.channels.update(TestStates.ref(1), TestStates.normal(1), false, 1);
        hub.nanos.set(20_000_000_000L);
        ChannelView channel = only();
        assertThat(channel.shown().seenFor()).isEqualTo(Duration.ofSeconds(20));
        assertThat(channel.shown().connectedFor()).isEqualTo(Duration.ofSeconds(7));
        assertThat(channel.active()).isFalse();
    }

    /** This is when a coin is wanted most, and the page and the metrics know of nothing but these claims. */
    @Test
    void aCommitmentThatWaitsSaysUntilWhenItsHtlcsHaveTime() throws Exception {
        hub.show(1, TestStates.withOutgoing(TestStates.normal(1), 30_000_000,
                        new Origin.Forwarded(TestStates.ref(2), 0))
                .apply(new Event.ForceCloseStarted("an HTLC has expired", TestStates.spender(1).raw())));
        assertThat(find(TestHub.get(hub.channelQueries.pending()), 1).claims())
                .anyMatch(claim -> claim.deadline().isPresent());
    }

    @Test
    void everyStateButNormalIsPendingOnceThePeerHasSigned() throws Exception {
        ChannelState normal = TestStates.normal(3);
        hub.show(1, TestStates.awaitingSignature(1));
        hub.answerAsShown(1);
        hub.show(2, TestStates.awaitingReady(2));
        hub.show(3, normal.apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        hub.show(4, TestStates.normal(4).apply(TestStates.spent(TestStates.spender(4), 599,
                new FundingSpend.Unknown("none that we know"))));
        hub.show(5, TestStates.normal(5));
        List<PendingChannel> pending = TestHub.get(hub.channelQueries.pending());
        assertThat(pending).hasSize(3);
        assertThat(find(pending, 2).stage()).isEqualTo(Stage.OPENING);
        assertThat(find(pending, 2).confirmationsNeeded()).isEqualTo(3);
        assertThat(find(pending, 2).funds().limboSat()).isZero();
        assertThat(find(pending, 3).stage()).isEqualTo(Stage.WAITING_CLOSE);
        assertThat(find(pending, 4).stage()).isEqualTo(Stage.FORCE_CLOSING);
        assertThat(find(pending, 4).closingTxid()).contains(TestStates.spender(4).txid());
        assertThat(find(pending, 4).funds().limboSat()).as("none of its outputs is ours").isZero();
        assertThat(only().channelPoint()).isEqualTo(TestStates.funding(5));
        hub.chain.with(FakeChain.HEIGHT);
        NodeInfo info = TestHub.get(hub.nodeQueries.info());
        assertThat(info.channels()).hasSize(5).filteredOn(ChannelSummary::open).extracting(ChannelSummary::connected)
                .containsExactly(true);
        assertThat(info.blockTime().getEpochSecond()).isEqualTo(1_700_000_600L);
        assertThat(info.syncedToChain()).isTrue();
        assertThat(info.facts().networkName()).isEqualTo("regtest");
    }

    /** Whoever wants it confirmed sooner, or published elsewhere, needs all of it. */
    @Test
    void aCloseThatWaitsIsToldWithItsTransaction() throws Exception {
        hub.show(1, TestStates.normal(1).apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        Bytes raw = Bytes.fromHex("02000000" + "01" + TestStates.funding(2).txid().toHex() + "01000000" + "00"
                + "00000080" + "01" + "e803000000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + "00000020");
        hub.show(2, TestStates.normal(2).apply(new Event.ForceCloseStarted("asked", raw)));
        List<PendingChannel> pending = TestHub.get(hub.channelQueries.pending());
        assertThat(find(pending, 1).closingTransaction()).isEmpty();
        assertThat(find(pending, 2).closingTransaction()).contains(raw);
        assertThat(find(pending, 2).closingTxid()).contains(ChainTransaction.parse(raw).txid());
    }

    @Test
    void theNodeAnswersWhileTheWalletScansTheChain() throws Exception {
        CompletableFuture<Void> first = new CompletableFuture<>();
        hub.wallet.listsLeases = first;
        NodeQueries node = new NodeQueries(hub.services);
        assertThat(TestHub.get(node.info()).walletCaughtUp()).isFalse();
        hub.wallet.listsLeases = CompletableFuture.completedFuture(null);
        first.completeExceptionally(new TimeoutException());
        hub.channel.awaitAssert(Duration.ofSeconds(60), () ->
                assertThat(node.info().toCompletableFuture().join().walletCaughtUp()).isTrue());
    }

    @Test
    void theNodeAnswersWhenTheChainDoesNot() throws Exception {
        hub.chain.reachable = false;
        NodeInfo info = TestHub.get(hub.nodeQueries.info());
        assertThat(info.syncedToChain()).isFalse();
        assertThat(info.blockHeight()).isEqualTo(FakeChain.HEIGHT);
    }

    @Test
    void aPeerIsListedWhileItIsConnected() throws Exception {
        TestConnection connection = TestConnection.of(TestStates.PEER, 9, true, 900).openIn(hub.connections);
        hub.know(TestStates.PEER, Optional.of(connection));
        assertThat(TestHub.get(hub.peerCalls.peers())).singleElement().satisfies(peer -> {
            assertThat(peer.connection().remote().port()).isEqualTo(9);
            assertThat(peer.connection().bytesReceived()).isEqualTo(901);
        });
        assertThat(TestHub.get(hub.nodeQueries.info()).peers()).isEqualTo(1);
        connection.closeIn(hub.connections);
        assertThat(TestHub.get(hub.peerCalls.peers())).isEmpty();
        assertThat(TestHub.get(hub.nodeQueries.info()).peers()).isZero();
    }

    private static PendingChannel find(List<PendingChannel> channels, int n) {
        Optional<PendingChannel> found = channels.stream()
                .filter(channel -> channel.channelPoint().equals(TestStates.funding(n))).findFirst();
        assertThat(found).isPresent();
        return found.get();
    }
}
