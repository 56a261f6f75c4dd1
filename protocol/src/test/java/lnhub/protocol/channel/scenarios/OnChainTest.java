package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A channel ends on chain (BOLT 5): each test is one way to get there. Alice is the funder. */
class OnChainTest {
    private static final int HEIGHT = 1_000;
    private static final long HALF_SAT = ChainedPair.CAPACITY_SAT / 2;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    private ChainedPair open(CommitmentFormat format) {
        return ChainedPair.open(format, ledger);
    }

    @ParameterizedTest
    @EachFormat
    void ourBalanceComesBackAfterTheDelayThePeersAtOnce(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(3);
        long feesSat = chained.commitmentFeeSat();
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(HALF_SAT);
        assertThat(chained.gainedSat(chained.alice)).isZero();
        chained.mineUntilClosed(chained.alice, 40);
        chained.mineUntilClosed(chained.bob, 40);
        assertThat(chained.gainedSat(chained.alice)).isEqualTo(HALF_SAT - feesSat);
        assertThat(chained.book.refused()).as("only a zero-fee commitment, until it has its child")
                .isEqualTo(format.funderPaysFee() ? Set.of() : Set.of("A: mempool min fee not met"));
    }

    /** An HTLC each way that is never fulfilled comes back, and its origin is told once that is buried. */
    @ParameterizedTest
    @EachFormat
    void htlcsTimeOut(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.pay(chained.pair.bob, 2, 200_000_000, HEIGHT + 35);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(28);
        assertThat(chained.alice.outcomes).isEmpty();
        chained.mineUntilClosed(chained.alice, 60);
        chained.mineUntilClosed(chained.bob, 60);
        assertThat(chained.alice.outcomes.values()).allMatch(Settlement.Rejected.class::isInstance).hasSize(1);
        assertThat(chained.bob.outcomes.values()).allMatch(Settlement.Rejected.class::isInstance).hasSize(1);
        assertThat(chained.gainedSat(chained.alice) + chained.gainedSat(chained.bob))
                .isEqualTo(ChainedPair.CAPACITY_SAT - chained.commitmentFeeSat());
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(HALF_SAT);
    }

    /** Preimages are used on chain, on either commitment, and travel upstream from there. */
    @ParameterizedTest
    @EachFormat
    void preimagesAreUsedAndLearned(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 60);
        chained.pair.pay(chained.pair.bob, 2, 200_000_000, HEIGHT + 60);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(2);
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.alice.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        chained.mine(1);
        assertThat(chained.alice.outcomes).containsValue(new Settlement.Fulfilled(Onions.preimage(1)));
        assertThat(chained.bob.outcomes).containsValue(new Settlement.Fulfilled(Onions.preimage(2)));
        chained.mineUntilClosed(chained.alice, 60);
        chained.mineUntilClosed(chained.bob, 60);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(HALF_SAT + 100_000 - 200_000);
        assertThat(chained.gainedSat(chained.alice))
                .isEqualTo(HALF_SAT - 100_000 + 200_000 - chained.commitmentFeeSat());
    }

    /** The chain is congested: upstream cannot wait for it, and is told a failure for each that is asked for. */
    @ParameterizedTest
    @EachFormat
    void whatHangsOnChainIsGivenUpWhenUpstreamExpires(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        Origin origin = chained.pair.alice.commitments().offered().htlcs().getFirst().origin();
        chained.alice.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        assertThat(chained.alice.outcomes).as("off chain the peer may still answer").isEmpty();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        chained.mine(50);
        chained.alice.end.crash();
        chained.alice.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        assertThat(chained.alice.outcomes).as("a block that was missed may have the preimage").isEmpty();
        chained.alice.restart();
        assertThat(chained.alice.outcomes).isEmpty();
        chained.alice.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        assertThat(chained.alice.outcomes.get(origin)).isInstanceOf(Settlement.Rejected.class);
        assertThat(chained.alice.end.journal.replay()).isEqualTo(chained.alice.end.state());
        chained.alice.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        assertThat(chained.alice.outcomes).hasSize(1);
    }

    /** What the mempool had of the peer's never gets into a block: it is no reason not to try ours. */
    @Test
    void aCommitmentOfThePeersThatIsStuckDoesNotHoldUpOurs() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        Bytes theirs = Signed.localCommitment(chained.bob.end.commitments(),
                chained.pair.bob.node.signer(chained.pair.bob.ref));
        byte[] invalid = theirs.toArray();
        invalid[invalid.length - 100] ^= 1;
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, Bytes.wrap(invalid)));
        ledger.spike(3_000);
        chained.alice.end.node.feeratePerKw = 12_000;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(3);
        assertThat(chained.spender()).as("while only the peer's is paid for").isEmpty();
        chained.mine(1);
        assertThat(chained.spender()).hasValueSatisfying(spender ->
                assertThat(spender.txid()).isNotEqualTo(ChainTransaction.parse(theirs).txid()));
        assertThat(chained.alice.keptForFees()).as("of the other one").isEmpty();
        chained.mineUntilClosed(chained.alice, 40);
    }

    /** Nobody ever pays for taking so little: two weeks after it has expired the channel ends without it. */
    @Test
    void htlcsThatCannotPayForThemselvesDoNotKeepTheChannelForEver() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 400_000, HEIGHT + 30);
        chained.pair.pay(chained.pair.bob, 2, 400_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.ends().forEach(end -> end.tell(new Command.Settle(
                0, new Settlement.Fulfilled(Onions.preimage(end == chained.alice ? 2 : 1)), Optional.empty())));
        chained.mine(40);
        assertThat(chained.ends()).allMatch(end -> end.end.state() instanceof OnChain);
        int late = HEIGHT + 30 + 2_016;
        chained.ends().forEach(end -> end.block(late, ledger.hash(ledger.height()), List.of()));
        assertThat(chained.ends()).allMatch(end -> end.end.state() instanceof Closed)
                .allMatch(end -> end.outcomes.size() == 1 && end.keptForFees().isEmpty());
    }

    /** The channel closes to somebody else's address: a coin of the wallet's pays a fee, and does not go there. */
    @Test
    void whatIsLeftOfTheWalletsCoinsStaysInTheWallet() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        TestNode alice = chained.pair.alice.node;
        alice.walletScript = Optional.of(alice.coinScript());
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        long beforeSat = chained.book.grossSat(alice, Set.of());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mineUntilClosed(chained.alice, 90);
        assertThat(chained.alice.outcomes).hasSize(1);
        assertThat(chained.book.grossSat(alice, Set.of())).isGreaterThanOrEqualTo(beforeSat);
    }

    // --- reorganisations ---

    /** A reorganisation takes a mutual close away, and no mempool takes it again: it is ended by force. */
    @Test
    void aCloseThatWasUndoneCanBeForced() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.alice.tell(new Command.Close());
        chained.pair.exchange();
        chained.ends().forEach(ChainEnd::react);
        chained.mine(1);
        Bytes32 close = chained.spender().orElseThrow().txid();
        assertThat(((OnChain) chained.alice.end.state()).isMutual()).isTrue();
        chained.undo(1);
        ledger.crash();
        ledger.spike(3_000);
        chained.mine(2);
        assertThat(chained.spender()).isEmpty();
        chained.alice.end.node.feeratePerKw = 12_000;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).hasValueSatisfying(spender -> assertThat(spender.txid()).isNotEqualTo(close));
        chained.mineUntilClosed(chained.alice, 40);
    }

    /** The connection was lost before we had the peer's last closing_signed: we know the close from the chain alone. */
    @Test
    void aMutualCloseThatWasUndoneIsNotEndedByForce() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.alice.tell(new Command.Close());
        while (!(chained.bob.end.state() instanceof Closing) && chained.pair.step()) {
            assertThat(chained.alice.end.state()).isNotInstanceOf(Closing.class);
        }
        chained.pair.disconnect();
        chained.bob.react();
        chained.mine(1);
        assertThat(((OnChain) chained.alice.end.state()).isMutual()).isTrue();
        Bytes32 close = chained.spender().orElseThrow().txid();
        chained.undo(1);
        assertThat(((OnChain) chained.alice.end.state()).transaction()).hasValueSatisfying(transaction ->
                assertThat(ChainTransaction.parse(transaction).txid()).isEqualTo(close));
    }

    /** The peer's commitment is published again after a reorganisation, and the only coin of the wallet pays for it. */
    @Test
    void whoEndsAnUndoneCloseByForceHasTheCoinsForIt() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, 200_000, true),
                TestNode.shortDelay());
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        ledger.pin(Set.of(chained.spender().orElseThrow().txid()));
        chained.undo(1);
        chained.alice.end.node.feeratePerKw = 3_000;
        chained.mine(1);
        assertThat(((OnChain) chained.alice.end.state()).claims()).as("what pays for the peer's").hasSize(1);
        // No wallet gives a coin that the mempool spends.
        ledger.forget(((OnChain) chained.alice.end.state()).claims().getFirst().txid());
        chained.alice.tell(new Command.ForceClose("test"));
        assertThat(((OnChain) chained.alice.end.state()).claims()).as("what pays for ours").hasSize(1);
    }

    // --- also on real chains ---

    @Test
    void anAnchorPaysForACommitmentThatPaysTooLittle() {
        new OnChainCases(ledger).anAnchorPaysForACommitmentThatPaysTooLittle();
    }

    @Test
    void anAnchorPaysForThePeersCommitmentWhenThatIsInTheMempool() {
        new OnChainCases(ledger).anAnchorPaysForThePeersCommitmentWhenThatIsInTheMempool();
    }

    @ParameterizedTest
    @EachFormat
    void aReorganisationSwapsTheCommitments(CommitmentFormat format) {
        new OnChainCases(ledger).aReorganisationSwapsTheCommitments(format);
    }

    @ParameterizedTest
    @EachFormat
    void aReorganisationBringsACheatersCommitment(CommitmentFormat format) {
        new OnChainCases(ledger).aReorganisationBringsACheatersCommitment(format);
    }

    @ParameterizedTest
    @EachFormat
    void aCheatersCommitmentHasHtlcsThatAreInTheStore(CommitmentFormat format) {
        new OnChainCases(ledger).aCheatersCommitmentHasHtlcsThatAreInTheStore(format);
    }

    @ParameterizedTest
    @EachFormat
    void aChainThatForgetsWhatWasPublishedIsToldAgain(CommitmentFormat format) {
        new OnChainCases(ledger).aChainThatForgetsWhatWasPublishedIsToldAgain(format);
    }

    // --- restarts, and news that come late ---

    /** Both processes die after every block, and what was reorganised while they were dead is found out. */
    @ParameterizedTest
    @EachFormat
    void aRestartAtAnyPointResumes(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, HEIGHT + 30);
        chained.pair.pay(chained.pair.bob, 2, 200_000_000, HEIGHT + 30);
        chained.pair.exchange();
        chained.bob.payee = deliver -> Optional.of(new Settlement.Fulfilled(Onions.preimage(1)));
        chained.alice.tell(new Command.ForceClose("test"));
        for (int i = 0; i < 60; i++) {
            chained.ends().forEach(ChainEnd::restart);
            chained.mine(1);
        }
        assertThat(chained.ends()).allMatch(end -> end.end.state() instanceof Closed);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(HALF_SAT + 100_000);
        assertThat(chained.gainedSat(chained.alice)).isEqualTo(HALF_SAT - 100_000 - chained.commitmentFeeSat());
        assertThat(chained.alice.end.journal.replay()).isEqualTo(chained.alice.end.state());
    }

    /** Their store was slow, or the process stopped before it had answered. */
    @Test
    void aChannelEndsThatHearsLateOfItsRevokedHtlcs() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        for (int i = 1; i <= RevokedQueue.CHUNK; i++) {
            chained.pair.pay(chained.pair.alice, i, 1_000_000);
            chained.pair.exchange();
        }
        chained.pair.alice.tell(new Command.Close());
        chained.pair.exchange();
        for (ChainEnd end : chained.ends()) {
            end.end.effects.removeIf(Effect.StoreRevoked.class::isInstance);
            end.react();
        }
        chained.mine(2);
        for (ChainEnd end : chained.ends()) {
            end.tell(new Command.PayDebts());
            chained.mineUntilClosed(end, 10);
            end.end.crash();
            assertThat(end.end.state()).isInstanceOf(Closed.class);
        }
    }

    /** A node that slept hears of hundreds of blocks at once, and its claim was in none of them: that is no haste. */
    @ParameterizedTest
    @EachFormat
    void whatNobodyElseCanTakeNeverPaysMoreThanTheNextBlockCosts(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        for (int block = 0; block < 200; block++) {
            ledger.crash();
            chained.mine(1);
        }
        List<PublishedClaim> claims = new ArrayList<>(((OnChain) chained.bob.end.state()).claims());
        claims.addAll(((OnChain) chained.alice.end.state()).claims());
        assertThat(claims).isNotEmpty().allSatisfy(claim -> assertThat(claim.feeratePerKw())
                .as("with its size rounded up to whole virtual bytes")
                .isLessThanOrEqualTo(chained.alice.end.node.feeratePerKw * 101L / 100));
    }
}
