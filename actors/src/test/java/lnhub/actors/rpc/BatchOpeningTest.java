package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.SignerFailure;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.Errand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Channels 1 and 2, with one peer each. The wallet has one coin that suffices. */
@Tag("ci")
class BatchOpeningTest {
    private static final long COIN_SAT = 5_000_000;
    private static final TransactionOutput FIRST = output(1);
    private static final TransactionOutput LAST = output(2);

    @TempDir
    private Path folder;
    private TestHub hub;
    private TestProbe<Command> first;
    private TestProbe<Command> last;
    /** What a channel says of itself. Until the batch fails only the last is asked. */
    private volatile ChannelState lastState = ChannelState.NEW;
    private CompletableFuture<List<OutPoint>> answer;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        first = hub.kit.createTestProbe(Command.class);
        last = hub.kit.createTestProbe(Command.class);
        channel(1, first);
        channel(2, last);
        hub.wallet.confirmedSat = COIN_SAT;
        hub.wallet.coins = List.of(new Wallet.Coin(
                new Unspent(TestStates.funding(9), COIN_SAT, FakeSigner.SCRIPT, 590, 11), "bcrt1q", false));
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static TransactionOutput output(int n) {
        return new TransactionOutput(n * 1_000_000L, Bytes.fromHex("0020" + ("0" + n).repeat(32)));
    }

    private void channel(int n, TestProbe<Command> told) {
        hub.others.put(TestStates.ref(n), hub.kit.spawn(Behaviors.<ChannelCommand>receiveMessage(message -> {
            switch (message) {
                case ChannelCommand.Query query -> query.replyTo().tell(new ChannelCommand.Snapshot(lastState, true));
                case ChannelCommand.Tell tell -> told.ref().tell(tell.command());
                default -> throw new AssertionError(message);
            }
            return Behaviors.same();
        })));
    }

    private static OpenOrder open(int n) {
        return TestStates.order(TestStates.key(n + 1), new OpenRequest(n * 1_000_000L, 0, true));
    }

    private static FundingCalls.Batch batch(OpenOrder... channels) {
        return new FundingCalls.Batch(List.of(channels), OptionalInt.empty(), 1, "");
    }

    /** @return whom the peers' entities tell how it goes on */
    private List<ActorRef<Outcome>> begin() {
        answer = hub.fundingCalls.openBatch(batch(open(1), open(2))).toCompletableFuture();
        for (int i = 0; i < 2; i++) {
            hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(true,
                    Optional.empty(), false, Optional.of(Features.of(Features.ANCHORS)), 0, 0));
        }
        return Stream.generate(() -> hub.peer.expectMessageClass(PeerCommand.OpenUnfunded.class).open()).limit(2)
                .sorted(Comparator.comparingLong(open -> open.request().fundingSat()))
                .map(PeerCommand.Open::replyTo).toList();
    }

    private static Outcome wanted(int n) {
        return new Outcome.FundingWanted(TestStates.ref(n), output(n).scriptPubkey(), output(n).amountSat());
    }

    private OutPoint beginWithFirst(List<ActorRef<Outcome>> outcomes) {
        outcomes.getFirst().tell(wanted(1));
        outcomes.getLast().tell(wanted(2));
        Command.FundingPrepared prepared = first.expectMessageClass(Command.FundingPrepared.class);
        assertThat(prepared.transaction()).as("only the last one may publish it").isEqualTo(Bytes.EMPTY);
        return prepared.funding();
    }

    private Command.FundingPrepared beginWithLast(List<ActorRef<Outcome>> outcomes) {
        OutPoint funding = beginWithFirst(outcomes);
        outcomes.getFirst().tell(new Outcome.Agreed(funding));
        return last.expectMessageClass(Command.FundingPrepared.class);
    }

    private void assertNoneIsOpened(String why) {
        assertThatThrownBy(() -> TestHub.get(answer)).cause().isInstanceOf(Refused.class)
                .hasMessageContaining("no channel is opened").hasMessageContaining(why);
        assertThat(hub.wallet.held).isEmpty();
        assertThat(hub.wallet.leases).isEmpty();
    }

    // --- all ---

    /** Whoever published that first would leave all of the channels waiting for ever. */
    @Test
    void theCoinThatPaysForAllIsSignedForNobodyElse() throws Exception {
        beginWithFirst(begin());
        Psbt other = Psbt.of(new UnsignedTransaction(2, List.of(), List.of(FIRST), 0))
                .spending(TestStates.funding(9), -3, new TransactionOutput(COIN_SAT, FakeSigner.SCRIPT));
        assertThatThrownBy(() -> TestHub.get(hub.psbts.sign(other.encode())))
                .hasMessageContaining("input 0 spends a coin that is kept for a channel");
    }

    @Test
    void theLastChannelPublishesWhatPaysForAll() throws Exception {
        List<ActorRef<Outcome>> outcomes = begin();
        Command.FundingPrepared prepared = beginWithLast(outcomes);
        ChainTransaction transaction = ChainTransaction.parse(prepared.transaction());
        assertThat(transaction.outputs()).hasSize(3).startsWith(FIRST, LAST);
        assertThat(prepared.funding()).isEqualTo(transaction.outPoint(1));
        assertThat(hub.wallet.held).containsExactly(transaction.txid());
        assertThat(hub.chain.published).isEmpty();
        outcomes.getLast().tell(new Outcome.FundingPublished(prepared.funding()));
        assertThat(TestHub.get(answer)).containsExactly(transaction.outPoint(0), transaction.outPoint(1));
        assertThat(hub.wallet.held).hasSize(1);
    }

    /** Whoever is told of a refusal may be told of another question than that whether it is published. */
    @Test
    void whatTheLastChannelHasRecordedCounts() throws Exception {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithLast(outcomes);
        lastState = TestStates.awaitingReady(2);
        outcomes.getLast().tell(new Outcome.Refused("the channel is in state AwaitingReady"));
        assertThat(TestHub.get(answer)).hasSize(2);
    }

    /** Its last channel decides after the next start, too. */
    @Test
    void whoeverWaitsWhenTheNodeStopsIsToldToLook() {
        beginWithLast(begin());
        hub.kit.shutdownTestKit();
        assertThatThrownBy(() -> TestHub.get(answer)).cause().isInstanceOf(Refused.class)
                .hasMessageContaining("the channels may still open");
    }

    @Test
    void withAValidatingSignerItIsUnsignedAndNotOpenedBeforeItIsSeen() throws Exception {
        hub.wallet.signsAtPublication = true;
        List<ActorRef<Outcome>> outcomes = begin();
        Bytes transaction = beginWithLast(outcomes).transaction();
        assertThat(ChainTransaction.parse(transaction).isUnsigned()).isTrue();
        assertThat(hub.wallet.unseen).map(Wallet.FundedTransaction::signedTx).containsExactly(transaction);
        lastState = TestStates.awaitingReady(2);

        // The second look begins after the first has had its answer, unless that has ended the opening.
        for (int looks = hub.wallet.looks.get() + 2; hub.wallet.looks.get() < looks && !answer.isDone();) {
            outcomes.getLast().tell(new Outcome.Refused("it is asked what it has recorded"));
            last.expectNoMessage();
        }
        assertThat(answer).isNotDone();

        hub.wallet.unseen.clear();
        outcomes.getLast().tell(new Outcome.Refused("it is asked what it has recorded"));
        assertThat(TestHub.get(answer)).hasSize(2);
    }

    // --- or none ---

    @Test
    void aSignerThatRefusesTheFeeEndsAllBeforeAnyPeerIsAskedToSign() {
        hub.wallet.signsAtPublication = true;
        hub.wallet.reserves = CompletableFuture.failedFuture(
                SignerFailure.refused(new SignerAnswer.Refused(Rule.DAILY_FEE_BUDGET, "it is used up")));
        List<ActorRef<Outcome>> outcomes = begin();
        outcomes.getFirst().tell(wanted(1));
        outcomes.getLast().tell(wanted(2));

        first.expectMessageClass(Command.FundingWithdrawn.class);
        assertNoneIsOpened("the signer refuses (daily-fee-budget)");
    }

    @Test
    void onePeerThatRefusesEndsAllOthers() {
        List<ActorRef<Outcome>> outcomes = begin();
        outcomes.getFirst().tell(wanted(1));
        outcomes.getLast().tell(new Outcome.Refused("too small"));
        assertThat(first.expectMessageClass(Command.FundingWithdrawn.class).reason()).contains("too small");
        assertNoneIsOpened("too small");
    }

    @Test
    void aPeerThatDoesNotSignKeepsTheTransactionFromTheLastChannel() {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithFirst(outcomes);
        outcomes.getFirst().tell(new Outcome.Refused("the peer disconnected"));
        last.expectMessageClass(Command.FundingWithdrawn.class);
        first.expectMessageClass(Command.FundingWithdrawn.class);
        assertNoneIsOpened("the peer disconnected");
    }

    /** The message was lost between two processes, or came while the channel searched the blocks after a move. */
    @Test
    void aChannelThatIsStillPendingIsToldAgain() {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithFirst(outcomes);
        lastState = TestStates.awaitingReady(1);
        outcomes.getLast().tell(new Outcome.Refused("the peer disconnected"));
        Command lost = first.expectMessageClass(Command.FundingWithdrawn.class);
        first.expectMessage(lost);
        assertNoneIsOpened("the peer disconnected");
    }

    @Test
    void theOthersEndWhenTheLastChannelHasGivenUp() {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithLast(outcomes);
        lastState = TestStates.awaitingSignature(2).apply(new Event.FundingAbandoned("the peer refused"));
        outcomes.getLast().tell(new Outcome.Refused("the peer refused"));
        last.expectMessageClass(Command.FundingWithdrawn.class);
        first.expectMessageClass(Command.FundingWithdrawn.class);
        assertNoneIsOpened("was not agreed upon");
    }

    /** The peer has ten minutes to sign. Who has stopped waiting does not find that channel, and opens another. */
    @Test
    void theLastChannelIsGivenUpWhenNobodyWaitsForItsSignature() throws Exception {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithLast(outcomes);
        lastState = hub.show(2, TestStates.awaitingSignature(2));
        answer.cancel(true);
        assertThat(TestHub.get(hub.channelQueries.pending())).isEmpty();
        last.expectMessageClass(Command.GiveUpOpening.class);
        assertThat(hub.wallet.held).as("its peer may have signed just then").hasSize(1);
        lastState = lastState.apply(new Event.FundingAbandoned(Errand.GIVEN_UP));
        outcomes.getLast().tell(new Outcome.Refused(Errand.GIVEN_UP));
        first.expectMessageClass(Command.FundingWithdrawn.class);
        assertNoneIsOpened("was not agreed upon");
    }

    @Test
    void allOpenWhereItHasSignedJustBefore() throws Exception {
        List<ActorRef<Outcome>> outcomes = begin();
        Command.FundingPrepared prepared = beginWithLast(outcomes);
        lastState = TestStates.awaitingSignature(2);
        answer.cancel(true);
        last.expectMessageClass(Command.GiveUpOpening.class);
        outcomes.getLast().tell(new Outcome.FundingPublished(prepared.funding()));
        assertThat(TestHub.get(answer)).hasSize(2);
        first.expectNoMessage();
    }

    /** Its process is taken for dead, has the transaction, and may wake up: its journal does not keep it from that. */
    @Test
    void theOthersWaitWhenTheLastChannelHasRecordedNothing() {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithLast(outcomes);
        outcomes.getLast().tell(new Outcome.Refused("it is asked what it has recorded"));
        last.expectMessageClass(Command.FundingWithdrawn.class);
        assertThatThrownBy(() -> TestHub.get(answer)).cause().isInstanceOf(Refused.class)
                .hasMessageContaining("the channels may still open");
        first.expectNoMessage();
        assertThat(hub.wallet.held).as("what pays for all").hasSize(1);
    }

    /**
     * It woke up without its peer's signature, which the database may have lost after the transaction was published.
     * Others that were ended for it would be paid for all the same, and no backup would bring them back.
     */
    @Test
    void theOthersWaitWhenTheLastChannelMayBeFundedAfterAll() {
        List<ActorRef<Outcome>> outcomes = begin();
        beginWithLast(outcomes);
        lastState = TestStates.awaitingSignature(2)
                .apply(new Event.FundingAbandoned("restarted before funding_signed"));
        outcomes.getLast().tell(new Outcome.Refused("it is asked what it has recorded"));
        assertThatThrownBy(() -> TestHub.get(answer)).cause().isInstanceOf(Refused.class)
                .hasMessageContaining("the channels may still open");
        first.expectNoMessage();
    }

    @Test
    void nothingBeginsWithoutEnoughMoney() {
        hub.wallet.coins = List.of();
        List<ActorRef<Outcome>> outcomes = begin();
        outcomes.getFirst().tell(wanted(1));
        outcomes.getLast().tell(wanted(2));
        first.expectMessageClass(Command.FundingWithdrawn.class);
        last.expectMessageClass(Command.FundingWithdrawn.class);
        assertNoneIsOpened("insufficient funds");
    }

    /** As for a channel that is opened alone. 3,000,000 of 5,000,000 sat are asked for, and as many would be kept. */
    @Test
    void whatTheNewChannelsMayNeedStaysInTheWallet() {
        hub.wallet.feeReserve(() -> 1_500_000L * hub.channels.withAnchors());
        List<ActorRef<Outcome>> outcomes = begin();
        outcomes.getFirst().tell(wanted(1));
        outcomes.getLast().tell(wanted(2));
        first.expectMessageClass(Command.FundingWithdrawn.class);
        last.expectMessageClass(Command.FundingWithdrawn.class);
        assertNoneIsOpened("fee reserve");
        assertThat(hub.channels.withAnchors()).isZero();
    }

    @Test
    void aPeerThatIsAwayIsNamed() {
        answer = hub.fundingCalls.openBatch(batch(open(1))).toCompletableFuture();
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(false,
                Optional.empty(), false, Optional.empty(), 0, 0));
        assertNoneIsOpened("peer " + TestStates.key(2) + " is not online");
    }

    @Test
    void aBatchIsBounded() {
        FundingCalls fundings = hub.fundingCalls;
        OpenOrder[] many = new OpenOrder[51];
        Arrays.fill(many, open(1));
        assertThatThrownBy(() -> fundings.openBatch(batch(many))).isInstanceOf(Refused.class)
                .hasMessageContaining("the number of channels must be 1 to 50, got 51");
    }
}
