package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TransactionCheck;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A channel of Alice's whose funding transaction she is given. */
class OutsideFundingTest {
    private static final OutPoint FUNDING = new OutPoint(Hashes.sha256(new byte[] {2}), 3);

    private final Pair pair = new Pair();
    private final End alice = pair.alice;

    @BeforeEach
    void accept() {
        pair.connect();
        alice.tell(new Command.OpenUnfunded(new Command.Open(alice.ref, pair.bob.node.id, Hashes.sha256(new byte[] {1}),
                Pair.CAPACITY_SAT, 0, true, CommitmentFormat.ANCHORS, alice.node.closeScript(alice.ref))));
        pair.exchange();
    }

    private Outcome told() {
        return alice.last(Effect.Answer.class).orElseThrow().outcome();
    }

    /** Somebody else has the transaction, or nobody yet. */
    private void agree() {
        alice.tell(new Command.FundingPrepared(Bytes.EMPTY, FUNDING));
        pair.exchange();
        assertThat(told()).isEqualTo(new Outcome.Agreed(FUNDING));
        assertThat(alice.state()).isInstanceOf(AwaitingReady.class);
    }

    private void assertNothingIsPaid() {
        assertThat(alice.effects(Effect.PublishTx.class)).isEmpty();
        assertThat(alice.effects(Effect.PublishAgain.class)).isEmpty();
        assertThat(alice.effects(Effect.FundChannel.class)).isEmpty();
        assertThat(alice.effects(Effect.ReleaseFunding.class)).isEmpty();
    }

    @Test
    void whoeverFundsItIsToldWhatToPay() {
        assertThat(told()).isInstanceOfSatisfying(Outcome.FundingWanted.class, wanted -> {
            assertThat(wanted.ref()).isEqualTo(alice.ref);
            assertThat(wanted.amountSat()).isEqualTo(Pair.CAPACITY_SAT);
            agree();
            assertThat(wanted.script()).isEqualTo(FundingScript.scriptPubkey(
                    alice.commitments().funding().localKey(),
                    alice.commitments().funding().remoteKey()));
        });
        assertNothingIsPaid();
    }

    @Test
    void aTransactionThatItIsGivenIsPublishedWithThePeersSignature() {
        alice.tell(new Command.FundingPrepared(Pair.FUNDING_TX, FUNDING));
        assertThat(alice.effects(Effect.PublishTx.class)).isEmpty();
        pair.exchange();
        assertThat(alice.effects(Effect.PublishTx.class)).containsExactly(new Effect.PublishTx(Pair.FUNDING_TX));
        assertThat(told()).isEqualTo(new Outcome.FundingPublished(FUNDING));
        alice.tell(new Command.FundingWithdrawn("too late"));
        assertThat(alice.state()).as("its transaction may be in a block").isInstanceOf(AwaitingReady.class);
    }

    @Test
    void itOpensWhenSomebodyElseHasPublishedTheTransaction() {
        agree();
        alice.tell(new Command.NewBlock(alice.node.height + 1));
        pair.reconnect();
        assertNothingIsPaid();
        alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.exchange();
        for (End end : List.of(alice, pair.bob)) {
            assertThat(end.state()).isInstanceOf(Normal.class);
            assertThat(end.journal.replay()).isEqualTo(end.state());
        }
        alice.tell(new Command.FundingWithdrawn("too late"));
        assertThat(alice.state()).isInstanceOf(Normal.class);
    }

    @Test
    void itEndsWhenTheTransactionIsWithdrawn() {
        agree();
        alice.tell(new Command.FundingWithdrawn("another peer refuses"));
        assertThat(alice.state()).isInstanceOfSatisfying(Closed.class,
                closed -> assertThat(closed.how()).isEqualTo("another peer refuses"));
        assertThat(alice.journal.replay()).isEqualTo(alice.state());
        assertThat(alice.sent.getLast()).isInstanceOf(ErrorMessage.class);
        assertNothingIsPaid();
    }

    @Test
    void itIsNotWithdrawnWhenTheTransactionIsOnChain() {
        agree();
        alice.tell(new Command.FundingDeep(pair.scid));
        alice.tell(new Command.FundingWithdrawn("too late"));
        assertThat(alice.state()).isInstanceOf(AwaitingReady.class);
    }

    /**
     * While Alice was down the funding came into a block, and so did Bob's commitment. bitcoind has no such output
     * then, as if it had never been published: only a search through the blocks tells one from the other.
     */
    @Test
    void itIsNotWithdrawnBeforeTheBlocksThatItHasMissedAreSearched() {
        agree();
        pair.disconnect();
        pair.bob.tell(new Command.ForceClose("Alice is away"));
        Bytes commitment = pair.bob.last(Effect.PublishTx.class).orElseThrow().transaction();
        alice.crash();
        alice.tell(new Command.PayDebts());
        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));
        alice.tell(new Command.OutputSpent(FUNDING, commitment, alice.node.height, Hashes.sha256(new byte[] {3})));
        long claimedSat = alice.state() instanceof OnChain ended
                ? OnChainBalances.of(ended, alice.node.signer(alice.ref)).orElseThrow().limboSat() : 0;
        assertThat(claimedSat).isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
    }

    /** The process that is asked has all blocks; that of the channel has lost its bitcoind, or still reads them. */
    @Test
    void norIsItAbandonedWhileItIsToldOfThem() {
        agree();
        alice.tell(new Command.CaughtUp(alice.node.height));
        pair.disconnect();
        pair.bob.tell(new Command.ForceClose("Alice does not see the funding"));
        alice.node.height += 20;
        alice.tell(new Command.FundingWithdrawn(Closed.GIVEN_UP));
        assertThat(claimedSat(pair.bob.last(Effect.PublishTx.class).orElseThrow().transaction()))
                .isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
    }

    @Test
    void oneThatWasAbandonedPublishesItsCommitmentOnceItIsRestored() {
        agree();
        Commitments first = alice.commitments();
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingWithdrawn(Closed.GIVEN_UP));
        assertThat(alice.effects(Effect.PublishTx.class)).isEmpty();
        alice.crash();
        alice.tell(new Command.Restore(first.params(), first.funding().output(), Optional.empty(), 1));
        alice.crash();
        alice.tell(new Command.PayDebts());
        TransactionCheck.spendsFunding(alice.last(Effect.PublishAgain.class).orElseThrow().transaction(),
                first.funding());
    }

    /** A channel that is being closed hears its peer before the search: that it is connected says nothing then. */
    @Test
    void norIsOneWhosePeerHasBegunToCloseIt() {
        agree();
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.bob);
        assertThat(alice.state()).isInstanceOf(NegotiatingClose.class);
        pair.disconnect();
        alice.crash();
        pair.connect();
        pair.deliver(pair.bob);
        pair.bob.tell(new Command.ForceClose("a block has had this for days"));
        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));
        assertThat(claimedSat(pair.bob.last(Effect.PublishTx.class).orElseThrow().transaction()))
                .isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
    }

    @Test
    void itIsWithdrawnAfterARestartOnceTheBlocksWereSearchedInVain() {
        agree();
        alice.crash();
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));
        assertThat(alice.state()).isInstanceOf(Closed.class);
    }

    /**
     * It was published, and full mempools have thrown it out: nothing tells it from one that never was. Somebody has
     * kept it, and it gets into a block after the operator has given the channel up.
     */
    @Test
    void whatIsFundedAfterItWasAbandonedComesBackWithItsBackup() {
        agree();
        pair.disconnect();
        Command.Restore backup = new Command.Restore(alice.commitments().params(),
                alice.commitments().funding().output(), Optional.empty(), alice.node.height);
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));
        assertThat(alice.state()).isInstanceOf(Closed.class);
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.ForceClose("Alice knows nothing of it"));
        alice.tell(backup);
        assertThat(claimedSat(pair.bob.last(Effect.PublishTx.class).orElseThrow().transaction()))
                .isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
        assertThat(alice.journal.replay()).isEqualTo(alice.state());
    }

    /** Bob may have forgotten it too. */
    @Test
    void whoAbandonsItIsLeftWhatClosesItWithoutThePeer() {
        agree();
        Command.Restore backup = new Command.Restore(alice.commitments().params(),
                alice.commitments().funding().output(), Optional.empty(), alice.node.height);
        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));
        alice.tell(backup);
        assertThat(claimedSat(alice.last(Effect.PublishTx.class).orElseThrow().transaction()))
                .isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
    }

    private long claimedSat(Bytes commitment) {
        alice.tell(new Command.OutputSpent(FUNDING, commitment, alice.node.height, Hashes.sha256(new byte[] {3})));
        return alice.state() instanceof OnChain ended
                ? OnChainBalances.of(ended, alice.node.signer(alice.ref)).orElseThrow().limboSat() : 0;
    }

    /** What comes late finds nothing that it could fund. */
    @Test
    void itEndsBeforeThereIsATransaction() {
        alice.tell(new Command.FundingWithdrawn("another peer refuses"));
        assertThat(told()).isEqualTo(new Outcome.Refused("another peer refuses"));
        alice.tell(new Command.FundingPrepared(Bytes.EMPTY, FUNDING));
        assertThat(alice.state()).isInstanceOf(Unfunded.class);
        assertNothingIsPaid();
        alice.tell(new Command.FundingPrepared(Pair.FUNDING_TX, FUNDING));
        assertThat(alice.state()).isInstanceOf(Unfunded.class);
        assertThat(alice.effects(Effect.PublishTx.class)).isEmpty();
    }

    @Test
    void aLostConnectionEndsItAsLongAsThePeerHasNotSigned() {
        alice.tell(new Command.FundingPrepared(Bytes.EMPTY, FUNDING));
        assertThat(alice.state()).isInstanceOf(AwaitingSignature.class);
        pair.disconnect();
        assertThat(alice.state()).isInstanceOf(Closed.class);
        assertThat(told()).isInstanceOf(Outcome.Refused.class);
        assertNothingIsPaid();
    }

    /** The database has lost the peer's signature, and whoever was told of that publishes the transaction later. */
    @Test
    void itIsNotForgottenWhileSomebodyElseMayStillPublishTheTransaction() {
        agree();
        pair.disconnect();
        alice.journal.forgetLast();
        alice.crash();
        alice.tell(new Command.PayDebts());
        alice.tell(new Command.FundingFound(false));
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingFound(false));
        assertThat(alice.state()).isInstanceOf(AwaitingSignature.class);
        alice.tell(new Command.FundingFound(true));
        assertThat(alice.state()).isInstanceOf(DataLost.class);
    }

    /** lnd starts a channel's link, which reads our request, for our channel_ready or for a new connection. */
    @Test
    void aPeerThatWasAskedToCloseWhilePendingGetsOneNewConnection() {
        agree();
        pair.disconnect();
        alice.journal.forgetLast();
        alice.crash();
        alice.tell(new Command.FundingFound(true));
        var ready = Readiness.channelReady(pair.bob.commitments().params(), Link.DOWN,
                pair.bob.node.signer(pair.bob.ref));

        for (boolean first : List.of(true, false)) {
            alice.wantsDisconnect = false;
            pair.connect();
            alice.receive(ready);
            alice.tell(new Command.PayDebts());
            assertThat(alice.wantsDisconnect).isEqualTo(first);
            pair.disconnect();
        }
        assertThat(alice.state()).isInstanceOf(DataLost.class);
    }

    /** Meanwhile blocks have taken the funding and Bob's commitment: bitcoind has no such output. */
    @Test
    void norIsItWithdrawnThenBeforeTheBlocksAreSearched() {
        agree();
        pair.disconnect();
        pair.bob.tell(new Command.ForceClose("Alice is away"));
        alice.journal.forgetLast();
        alice.crash();
        alice.tell(new Command.PayDebts());
        alice.tell(new Command.FundingFound(false));

        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));

        assertThat(claimedSat(pair.bob.last(Effect.PublishTx.class).orElseThrow().transaction()))
                .isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
    }

    /** The process that is asked has all blocks; that of the channel still reads them, or has lost its bitcoind. */
    @ParameterizedTest
    @CsvSource({"false, 20, 0", "false, 0, 20", "true, 20, 0", "true, 0, 20"})
    void norWhileItLacksBlocksThatHaveComeSince(boolean signatureIsLost, int untoldBlocks, int silentBlocks) {
        agree();
        pair.disconnect();
        if (signatureIsLost) {
            alice.journal.forgetLast();
        }
        alice.crash();
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingFound(false));
        pair.bob.tell(new Command.ForceClose("Alice does not see the funding"));
        alice.node.height += untoldBlocks;
        alice.node.silentBlocks = silentBlocks;

        alice.tell(new Command.FundingWithdrawn(Closed.GIVEN_UP));

        assertThat(claimedSat(pair.bob.last(Effect.PublishTx.class).orElseThrow().transaction()))
                .isGreaterThan(Pair.CAPACITY_SAT * 9 / 10);
    }

    /** LDK ends the connection, which is its other channels' too, every two minutes while it gets no answer. */
    @Test
    void aPeerWhoseSignatureWasLostInACrashIsAnswered() {
        alice.tell(new Command.FundingPrepared(Bytes.EMPTY, FUNDING));
        pair.deliver(alice);
        alice.crash();
        pair.disconnect();
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingFound(false));
        pair.connect();
        pair.exchange();
        alice.tell(new Command.PayDebts());
        alice.tell(new Command.FundingFound(false));

        assertThat(alice.sent).filteredOn(ChannelReestablish.class::isInstance).hasSize(1);
        assertThat(pair.bob.state()).isInstanceOf(AwaitingReady.class);
        pair.disconnect();
        assertThat(alice.state()).as("it may be funded yet").isInstanceOf(AwaitingSignature.class);
        assertNothingIsPaid();
    }

    /** Nobody looks for the funding while blocks are missing, so they may be the first to tell of it. */
    @Test
    void aConnectedPeerIsAskedToCloseWhenBlocksShowThatItsSignatureWasLost() {
        agree();
        pair.disconnect();
        alice.journal.forgetLast();
        alice.crash();
        alice.tell(new Command.CaughtUp(alice.node.height));
        pair.connect();
        pair.exchange();

        alice.tell(new Command.FundingDeep(ShortChannelId.of(alice.node.height, 1, 3)));
        alice.tell(new Command.FundingFound(true));
        alice.tell(new Command.PayDebts());

        assertThat(alice.state()).isInstanceOf(DataLost.class);
        assertThat(alice.wantsDisconnect || !alice.sent(ErrorMessage.class).isEmpty()).isTrue();
    }

    /** For an error Core Lightning deletes the only commitment, and somebody may still have the transaction. */
    @Test
    void aPeerWhoseSignatureIsLostHearsNoErrorWhenTheOperatorGivesUp() {
        agree();
        pair.disconnect();
        alice.journal.forgetLast();
        alice.crash();
        alice.tell(new Command.CaughtUp(alice.node.height));
        pair.connect();
        pair.exchange();

        alice.tell(new Command.FundingWithdrawn(Closed.GIVEN_UP));

        assertThat(((Closed) alice.state()).mayBeFunded()).isTrue();
        assertThat(alice.sent(ErrorMessage.class)).isEmpty();
        assertThat(alice.wantsDisconnect).isTrue();
    }

    @Test
    void itIsForgottenAfterARestartWhenTheTransactionIsWithdrawn() {
        alice.tell(new Command.FundingPrepared(Bytes.EMPTY, FUNDING));
        alice.crash();
        alice.tell(new Command.FundingFound(false));
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingWithdrawn("the operator has given it up"));
        assertThat(alice.state()).isInstanceOf(Closed.class);
    }
}
