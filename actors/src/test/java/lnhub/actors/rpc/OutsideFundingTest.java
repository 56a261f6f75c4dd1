package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.FundingCalls;
import lnhub.actors.funding.FundingCalls.Outside;
import lnhub.actors.funding.FundingStep;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program pays for channel 1 with a coin of its own. */
@Tag("ci")
class OutsideFundingTest {
    private static final Bytes32 ID = TestStates.bytes32(80);
    private static final TransactionOutput CHANNEL = new TransactionOutput(1_000_000,
            Bytes.fromHex("0020" + "01".repeat(32)));
    private static final TransactionOutput OTHER_CHANNEL = new TransactionOutput(2_000_000,
            Bytes.fromHex("0020" + "02".repeat(32)));

    @TempDir
    private Path folder;
    private TestHub hub;
    private FundingCalls fundings;
    private TestProbe<Command> channel;
    private final RecordedUpdates<OpenUpdate> updates = new RecordedUpdates<>();

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        fundings = hub.fundingCalls;
        channel = hub.kit.createTestProbe(Command.class);
        hub.others.put(TestStates.ref(1), hub.kit.spawn(Behaviors.<ChannelCommand>receiveMessage(message -> {
            channel.ref().tell(((ChannelCommand.Tell) message).command());
            return Behaviors.same();
        })));
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static OpenOrder open() {
        return TestStates.order(TestStates.PEER, new OpenRequest(CHANNEL.amountSat(), 0, true));
    }

    /** Until the peer has accepted. */
    private ActorRef<Outcome> begin(boolean publish) throws Exception {
        fundings.openUnfunded(open(), new Outside(ID, Optional.empty(), publish), updates);
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(true,
                Optional.empty(), false, Optional.of(Features.of(Features.ANCHORS)), 0, 0));
        ActorRef<Outcome> outcomes = hub.peer.expectMessageClass(PeerCommand.OpenUnfunded.class).open().replyTo();
        outcomes.tell(new Outcome.FundingWanted(TestStates.ref(1), CHANNEL.scriptPubkey(), CHANNEL.amountSat()));
        OpenUpdate.FundingWanted wanted = updates.next(OpenUpdate.FundingWanted.class);
        assertThat(wanted.address()).startsWith("bcrt1q").hasSize(64);
        assertThat(wanted.amountSat()).isEqualTo(CHANNEL.amountSat());
        assertThat(Psbt.parse(wanted.psbt()).transaction().outputs()).containsExactly(CHANNEL);
        return outcomes;
    }

    private static Psbt paying(TransactionOutput... outputs) {
        return Psbt.of(new UnsignedTransaction(2, List.of(), List.of(outputs), 0)).spending(TestStates.funding(9), -3,
                new TransactionOutput(9_000_000, FakeSigner.SCRIPT));
    }

    private static Bytes signed(Psbt psbt) {
        return FakeSigner.sign(psbt.toSign(List.of(0)));
    }

    private void verify(Psbt psbt, boolean last) throws Exception {
        TestHub.get(fundings.step(ID, new FundingStep.Verify(psbt.encode(), last)));
    }

    private void finalise(Bytes transaction) throws Exception {
        TestHub.get(fundings.step(ID, new FundingStep.Finalise(Optional.empty(), Optional.of(transaction))));
    }

    private void assertRefused(Code code, String text, FundingStep step) {
        assertThatThrownBy(() -> TestHub.get(fundings.step(ID, step))).cause().isInstanceOfSatisfying(Refused.class,
                refused -> {
                    assertThat(refused).hasMessageContaining(text);
                    assertThat(refused.code()).isEqualTo(code);
                });
    }

    // --- the node publishes ---

    @Test
    void theChannelGetsTheSignedTransaction() throws Exception {
        ActorRef<Outcome> outcomes = begin(true);
        Psbt psbt = paying(new TransactionOutput(5_000, TestStates.CLOSE_SCRIPT), CHANNEL);
        verify(psbt, false);
        finalise(signed(psbt));
        Command.FundingPrepared prepared = channel.expectMessageClass(Command.FundingPrepared.class);
        assertThat(prepared.transaction()).isEqualTo(signed(psbt));
        assertThat(prepared.funding()).isEqualTo(new OutPoint(psbt.transaction().txid(), 1));
        assertThat(hub.chain.published).as("that is left to the channel").isEmpty();
        assertRefused(Code.FAILED_PRECONDITION, "has its funding transaction already", new FundingStep.Cancel());
        outcomes.tell(new Outcome.FundingPublished(prepared.funding()));
        updates.expect(new OpenUpdate.Pending(prepared.funding()));
    }

    /** A channel of ours that waits for a transaction, whose peer has signed or not. */
    private ChannelState show(OutPoint funding, boolean signed) {
        return show(funding, signed, Bytes.EMPTY);
    }

    private ChannelState show(OutPoint funding, boolean signed, Bytes transaction) {
        Event.FundingCreatedSent sent = (Event.FundingCreatedSent) TestStates.normalEvents(2).getFirst();
        ChannelParams p = sent.params();
        ChannelState asked = ChannelState.NEW.apply(new Event.FundingCreatedSent(new ChannelParams(p.ref(),
                ChannelParams.channelId(funding), p.localNodeId(), p.remoteNodeId(), true, p.announced(), p.format(),
                p.local(), p.remote(), p.minimumDepth(), p.anySegwit(),
                p.closeScript()), TestStates.output(funding, OTHER_CHANNEL.amountSat()), sent.opened(), transaction));
        return hub.show(2, signed ? asked.apply(TestStates.normalEvents(2).get(1)) : asked);
    }

    @Test
    void thePeersOfAllChannelsThatItPaysForMustHaveSigned() throws Exception {
        begin(true);
        Psbt psbt = paying(CHANNEL, OTHER_CHANNEL);
        OutPoint other = new OutPoint(psbt.transaction().txid(), 1);
        show(other, false);
        verify(psbt, false);
        finalise(signed(psbt));
        assertRefused(Code.FAILED_PRECONDITION, "has its funding transaction already",
                new FundingStep.Verify(psbt.encode(), false));
        show(other, true);
        assertThat(channel.expectMessageClass(Command.FundingPrepared.class).transaction()).isEqualTo(signed(psbt));
    }

    @Test
    void whatTheMempoolRefusesIsNotGivenToTheChannel() throws Exception {
        begin(true);
        hub.chain.verdict = new Published.Rejected(Published.Cause.INVALID, "missing inputs");
        verify(paying(CHANNEL), false);
        finalise(signed(paying(CHANNEL)));
        updates.expectRefused(Code.FAILED_PRECONDITION, "missing inputs");
        channel.expectMessageClass(Command.GiveUpOpening.class);
    }

    private Psbt leaveUnsigned(boolean publish) throws Exception {
        begin(publish);
        Psbt psbt = paying(CHANNEL);
        verify(psbt, false);
        TestHub.get(fundings.step(ID, new FundingStep.Finalise(Optional.of(psbt.encode()), Optional.empty())));
        return psbt;
    }

    @Test
    void withAValidatingSignerTheWalletsOwnPsbtIsSignedAtPublication() throws Exception {
        hub.wallet.signsAtPublication = true;
        hub.wallet.coins = List.of(new Wallet.Coin(
                new Unspent(TestStates.funding(9), 9_000_000, FakeSigner.SCRIPT, 590, 11), "bcrt1q", false));
        hub.wallet.lease(ID, List.of(TestStates.funding(9)), Wallet.NO_EXPIRY);

        UnsignedTransaction tx = leaveUnsigned(true).transaction();

        channel.expectMessage(new Command.FundingPrepared(tx.encode(), new OutPoint(tx.txid(), 0)));
        assertThat(hub.wallet.unseen)
                .containsExactly(new Wallet.FundedTransaction(tx.encode(), tx.txid(), 0, 8_000_000));
        assertThat(hub.wallet.leases).isEmpty();
    }

    @Test
    void anUnsignedPsbtOfAnotherWalletIsNotGivenToTheChannel() throws Exception {
        hub.wallet.signsAtPublication = true;

        leaveUnsigned(true);

        updates.expectRefused(Code.FAILED_PRECONDITION, "not all its inputs are leased UTXOs of the wallet");
        channel.expectMessageClass(Command.GiveUpOpening.class);
    }

    @Test
    void withoutAValidatingSignerThePsbtMustBeSigned() {
        assertThatThrownBy(() -> leaveUnsigned(true)).hasMessageContaining("input 0 is not signed");
    }

    // --- somebody else publishes ---

    @Test
    void withAValidatingSignerItMayBeSignedOnceTheChannelIsPending() throws Exception {
        hub.wallet.signsAtPublication = true;

        Bytes32 txid = leaveUnsigned(false).transaction().txid();

        channel.expectMessage(new Command.FundingPrepared(Bytes.EMPTY, new OutPoint(txid, 0)));
    }

    @Test
    void theChannelIsPendingOnceThePeerHasSigned() throws Exception {
        ActorRef<Outcome> outcomes = begin(false);
        verify(paying(CHANNEL), true);
        OutPoint funding = new OutPoint(paying(CHANNEL).transaction().txid(), 0);
        channel.expectMessage(new Command.FundingPrepared(Bytes.EMPTY, funding));
        outcomes.tell(new Outcome.Agreed(funding));
        updates.expect(new OpenUpdate.Pending(funding));
    }

    private List<OutPoint> listed() throws Exception {
        return TestHub.get(hub.channelQueries.pending()).stream().map(PendingChannel::channelPoint).toList();
    }

    @Test
    void itIsListedWhenThePeerHasSigned() throws Exception {
        show(TestStates.funding(7), true);
        assertThat(listed()).containsExactly(TestStates.funding(7));
    }

    /** Whoever has the transaction publishes it when the channel is pending: only the peer could free the money. */
    @Test
    void itIsNotListedBeforeThePeerHasSigned() throws Exception {
        show(TestStates.funding(7), false);
        assertThat(listed()).isEmpty();
    }

    @Test
    void norIsItListedWhenItsDataWasLostBeforeThat() throws Exception {
        hub.show(2, show(TestStates.funding(7), false).apply(new Event.DataLost("restored")));
        assertThat(listed()).isEmpty();
    }

    /** Whoever has handed the signed transaction over still has it. */
    @Test
    void norIsItListedWhereTheNodeIsToPublishIt() throws Exception {
        Psbt psbt = paying(OTHER_CHANNEL);
        ChannelState asked = show(new OutPoint(psbt.transaction().txid(), 0), false, signed(psbt));
        hub.answerAsShown(2);
        assertThat(listed()).isEmpty();
        hub.show(2, asked.apply(new Event.DataLost("restored")));
        assertThat(listed()).isEmpty();
    }

    @Test
    void whatWasHandedOverIsNotPublishedWhenTheDataOfItsUnsignedChannelWasLost() throws Exception {
        Psbt psbt = paying(OTHER_CHANNEL);
        hub.show(2, show(new OutPoint(psbt.transaction().txid(), 0), false, signed(psbt))
                .apply(new Event.DataLost("restored")));
        assertNotPublished(psbt);
    }

    /** Programs hand the transaction over and publish it at once: psbt_finalize does not wait for the peer. */
    @Test
    void aProgramCannotPublishItThroughTheNodeBeforeThePeerHasSigned() throws Exception {
        Psbt psbt = paying(OTHER_CHANNEL);
        show(new OutPoint(psbt.transaction().txid(), 0), false);
        assertThatThrownBy(() -> TestHub.get(hub.transactions.publish(signed(psbt), ""))).cause()
                .isInstanceOf(Refused.class).hasMessageContaining("has not signed");
        assertThat(hub.chain.published).isEmpty();
    }

    @Test
    void norWhenThePeerHasRefusedToSign() throws Exception {
        hub.startLog();
        Psbt psbt = paying(OTHER_CHANNEL);
        ChannelState asked = show(new OutPoint(psbt.transaction().txid(), 0), false);
        hub.show(2, asked.apply(new Event.FundingAbandoned("the peer refused: never mind")));
        hub.awaitLogged(2, 2);
        assertThatThrownBy(() -> TestHub.get(hub.transactions.publish(signed(psbt), ""))).cause()
                .isInstanceOf(Refused.class).hasMessageContaining("was given up");
        assertThat(hub.chain.published).isEmpty();
    }

    /** The node has died while the peer was asked, and its database was restored: the peer has still not signed. */
    @Test
    void norWhenTheDataOfThatChannelWasLostSince() throws Exception {
        Psbt psbt = paying(OTHER_CHANNEL);
        hub.show(2, show(new OutPoint(psbt.transaction().txid(), 0), false).apply(new Event.DataLost("restored")));
        assertThatThrownBy(() -> TestHub.get(hub.transactions.publish(signed(psbt), ""))).cause()
                .isInstanceOf(Refused.class).hasMessageContaining("has not signed");
        assertThat(hub.chain.published).isEmpty();
    }

    /** Its change goes to a multisig wallet: the node takes that for another channel, and never asks the peer. */
    @Test
    void norWhenTheNodeHoldsItBackFromTheChannel() throws Exception {
        begin(true);
        Psbt psbt = paying(CHANNEL, new TransactionOutput(5_000_000, Bytes.fromHex("0020" + "03".repeat(32))));
        verify(psbt, false);
        finalise(signed(psbt));
        assertNotPublished(psbt);
    }

    @Test
    void norWhenThePeerHasLeftBeforeItWasAsked() throws Exception {
        ActorRef<Outcome> outcomes = begin(false);
        verify(paying(CHANNEL), false);
        outcomes.tell(new Outcome.Refused("the peer disconnected"));
        updates.expectRefused(Code.FAILED_PRECONDITION, "the peer disconnected");
        assertNotPublished(paying(CHANNEL));
    }

    /** The program has the address, and takes the refusal of its PSBT for no reason to stop. */
    @Test
    void norWhenItWasNeverVerified() throws Exception {
        begin(false);
        assertRefused(Code.INVALID_ARGUMENT, "more than once",
                new FundingStep.Verify(paying(CHANNEL, CHANNEL).encode(), false));
        assertNotPublished(paying(CHANNEL, CHANNEL));
    }

    /** Segwit inside P2SH: the input's script comes with the signature, and gives the transaction another id. */
    @Test
    void norWhenItsCoinIsNestedSegwit() throws Exception {
        begin(true);
        Psbt psbt = paying(CHANNEL, new TransactionOutput(5_000_000, Bytes.fromHex("0020" + "03".repeat(32))));
        int scriptAt = 2 * (4 + 2 + 1 + 36);
        Bytes nested = Bytes.fromHex(new StringBuilder(signed(psbt).toHex())
                .replace(scriptAt, scriptAt + 2, "17160014" + "04".repeat(20)).toString());
        verify(psbt, false);
        finalise(nested);
        assertNotPublished(nested);
    }

    /** The channel is pending, but its commitment spends the transaction that paid a lower fee. */
    @Test
    void norAnotherTransactionThanThePeerHasSignedFor() throws Exception {
        begin(false);
        Psbt first = paying(CHANNEL, new TransactionOutput(7_999_000, TestStates.CLOSE_SCRIPT));
        verify(first, true);
        show(new OutPoint(first.transaction().txid(), 0), true);
        assertNotPublished(paying(CHANNEL, new TransactionOutput(7_990_000, TestStates.CLOSE_SCRIPT)));
    }

    /** As after a restart: nothing was shown to this process. */
    @Test
    void norAnotherOneForAChannelFromBefore() {
        assertNotPublished(paying(new TransactionOutput(
                ((Live) show(TestStates.funding(7), true)).funded().funding().capacitySat(), FundingScript.scriptPubkey(
                        ((Live) show(TestStates.funding(7), true)).funded().funding().localKey(),
                ((Live) show(TestStates.funding(7), true)).funded().funding().remoteKey()))));
    }

    private void assertNotPublished(Psbt psbt) {
        assertNotPublished(signed(psbt));
    }

    private void assertNotPublished(Bytes transaction) {
        assertThatThrownBy(() -> TestHub.get(hub.transactions.publish(transaction, ""))).cause()
                .isInstanceOf(Refused.class).hasMessageContaining("has not signed");
        assertThat(hub.chain.published).isEmpty();
    }

    @Test
    void whatWasVerifiedIsPublishedWhenThePeerHasSigned() throws Exception {
        begin(false);
        verify(paying(CHANNEL), true);
        show(new OutPoint(paying(CHANNEL).transaction().txid(), 0), true);
        TestHub.get(hub.transactions.publish(signed(paying(CHANNEL)), ""));
        assertThat(hub.chain.published).hasSize(1);
    }

    @Test
    void aProgramPublishesItThroughTheNodeWhenThePeerHasSigned() throws Exception {
        Psbt psbt = paying(OTHER_CHANNEL);
        show(new OutPoint(psbt.transaction().txid(), 0), true);
        TestHub.get(hub.transactions.publish(signed(psbt), ""));
        assertThat(hub.chain.published).hasSize(1);
    }

    @Test
    void aSignedTransactionThatOthersPublishIsNotKept() throws Exception {
        begin(false);
        verify(paying(CHANNEL), false);
        finalise(signed(paying(CHANNEL)));
        assertThat(channel.expectMessageClass(Command.FundingPrepared.class).transaction()).isEqualTo(Bytes.EMPTY);
    }

    // --- what does not fit ---

    /** The PSBT to begin with pays it already. No commitment spends a second output: only the peer could free that. */
    @Test
    void theChannelIsNotPaidTwice() throws Exception {
        begin(true);
        for (TransactionOutput again : List.of(CHANNEL, new TransactionOutput(400_000, CHANNEL.scriptPubkey()))) {
            assertRefused(Code.INVALID_ARGUMENT, "more than once",
                    new FundingStep.Verify(paying(CHANNEL, again).encode(), false));
        }
    }

    @Test
    void nothingButTheVerifiedTransactionFundsIt() throws Exception {
        begin(true);
        Bytes transaction = signed(paying(CHANNEL));
        FundingStep finalise = new FundingStep.Finalise(Optional.empty(), Optional.of(transaction));
        assertRefused(Code.FAILED_PRECONDITION, "must be verified before", finalise);
        assertRefused(Code.INVALID_ARGUMENT, "does not pay 1000000 sat",
                new FundingStep.Verify(paying(OTHER_CHANNEL).encode(), false));
        assertRefused(Code.INVALID_ARGUMENT, "cannot set skip_finalize",
                new FundingStep.Verify(paying(CHANNEL).encode(), true));
        verify(paying(CHANNEL, OTHER_CHANNEL), false);
        assertRefused(Code.INVALID_ARGUMENT, "is not the one that was verified", finalise);
        verify(paying(CHANNEL), false);
        assertRefused(Code.INVALID_ARGUMENT, "input 0 is not signed",
                new FundingStep.Finalise(Optional.of(paying(CHANNEL).encode()), Optional.empty()));
        assertThat(ChainTransaction.parse(transaction).outputs()).containsExactly(CHANNEL);
    }

    @Test
    void aProgramCanGiveItUp() throws Exception {
        begin(true);
        assertThatThrownBy(() -> fundings.openUnfunded(open(), new Outside(ID, Optional.empty(), true), updates))
                .isInstanceOf(Refused.class).hasMessageContaining("another channel with this pending_chan_id");
        TestHub.get(fundings.step(ID, new FundingStep.Cancel()));
        channel.expectMessageClass(Command.GiveUpOpening.class);
    }

    @Test
    void anUnknownChannelIsNotFound() {
        assertRefused(Code.NOT_FOUND, "no channel with this pending_chan_id", new FundingStep.Cancel());
    }
}
