package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.FundingChain;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A splice's way through the chain: the lock, the burial, and closes that meet it. */
class SpliceOnChainTest {
    private static final long AMOUNT_MSAT = 200_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final SplicedPair channel = new SplicedPair();
    private final SplicedPair.Side alice = channel.alice;
    private final SplicedPair.Side bob = channel.bob;

    private void pay(long payment, boolean held) {
        channel.pair.hold = held;
        channel.pair.pay(alice.end, payment, AMOUNT_MSAT, EXPIRY + payment);
        channel.exchange();
    }

    private void splice() {
        alice.spliceIn(1_000_000);
        channel.exchange();
    }

    @Test
    void theBurialDeletesTheRevokedHtlcsThatNoCommitmentOnTheSpliceHas() {
        pay(1, false);
        pay(2, true);
        splice();
        bob.chain.tell(new Command.Settle(1, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        pay(3, false);

        channel.mine(5);
        assertThat(alice.end.debts().revoked().pending()).hasSize(3);
        channel.mine(1);

        assertThat(alice.end.debts().revoked().pending()).extracting(RevokedHtlc::cltvExpiry)
                .containsExactlyInAnyOrder(EXPIRY + 2, EXPIRY + 3);
    }

    @Test
    void theFormerIdForwardsFor72BlocksAfterTheAnnouncement() {
        splice();
        channel.mine(3);

        int announcedAt = alice.funded().shortChannelId().orElseThrow().blockHeight() + 5;
        assertThat(alice.funded().splices().former())
                .containsExactly(new FormerFunding(channel.pair.funding, channel.pair.scid, announcedAt + 72));
    }

    @Test
    void aShutdownOfThePeersIsAnsweredAfterTheLock() {
        splice();
        Shutdown shutdown = new Shutdown(bob.funded().params().channelId(), ChainedPair.closeScript(alice.chain),
                TlvStream.EMPTY);
        bob.end.receive(shutdown);
        channel.mine(2);
        assertThat(bob.end.sent(Shutdown.class)).isEmpty();

        channel.mine(1);

        assertThat(bob.end.sent(Shutdown.class)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSpliceThatNoBlockTakesDoesNotKeepAnHtlcFromTimingOut(boolean zeroFee) {
        SplicedPair stuck = new SplicedPair(zeroFee ? CommitmentFormat.ZERO_FEE : CommitmentFormat.ANCHORS);
        int expiry = stuck.ledger.height() + 25;
        stuck.pair.hold = true;
        stuck.pair.forward(stuck.alice.end, 1, AMOUNT_MSAT, expiry, expiry + 40);
        stuck.exchange();
        stuck.bob.ask(false, 20_000, stuck.bob.in(1_000_000, 20_000));
        stuck.exchange();
        stuck.ledger.keptOut = transaction -> stuck.isFunding(transaction.txid());
        stuck.pair.disconnect();
        stuck.bob.chain.mute = true;

        while (stuck.ledger.height() < expiry + 40 && stuck.alice.chain.outcomes.isEmpty()) {
            stuck.chain.mine(1);
            stuck.alice.chain.tell(new Command.PayDebts());
        }

        assertThat(stuck.chain.spender()).as("the commitment; refused: %s", stuck.book().refused()).isPresent();
        assertThat(stuck.book().spentSat(stuck.alice.end.node, stuck.chain.spender().orElseThrow(), AMOUNT_MSAT / 1000))
                .as("the HTLC, before it expires upstream").isPositive();
        assertThat(stuck.alice.chain.outcomes.values()).singleElement().matches(outcome -> !outcome.isFulfilled());
    }

    /** What the peer hangs on its splice. */
    enum Pin {
        CHILD_OF_ITS_CHANGE, CHILD_OF_A_REPLACED_CANDIDATE, ITS_COMMITMENT
    }

    @ParameterizedTest
    @EnumSource
    void aSpliceThatCannotBeOutbidDoesNotKeepAnHtlcFromTimingOut(Pin pin) {
        int expiry = channel.ledger.height() + 25;
        channel.pair.hold = true;
        channel.pair.forward(alice.end, 1, AMOUNT_MSAT, expiry, expiry + 40);
        channel.exchange();
        bob.spliceIn(1_000_000);
        channel.exchange();
        OutPoint candidate = channel.fundings.getLast();
        ChainTransaction splice = ChainTransaction.parse(channel.published.get(candidate.txid()));
        pin(pin, splice);
        if (pin == Pin.CHILD_OF_A_REPLACED_CANDIDATE) {
            bob.bump();
            channel.exchange();
            assertThat(alice.funded().splices().attempts()).hasSize(2);
            alice.chain.tell(new Command.OutputSpentUnconfirmed(channel.pair.funding, splice.raw()));
        }
        channel.ledger.keptOut = transaction -> transaction.equals(splice) && packagePerKw(candidate) < 20_000;
        channel.pair.disconnect();
        bob.chain.mute = true;

        while (channel.ledger.height() < expiry + 40 && alice.chain.outcomes.isEmpty()) {
            channel.chain.mine(1);
            alice.chain.tell(new Command.PayDebts());
        }

        assertThat(channel.book().spends(Set.of(candidate)).values()).singleElement().satisfies(commitment -> {
            assertThat(channel.book().isMadeBy(commitment.transaction().txid(), alice.end.node))
                    .isEqualTo(pin != Pin.ITS_COMMITMENT);
            assertThat(channel.book().spentSat(alice.end.node, commitment.transaction(), AMOUNT_MSAT / 1000))
                    .as("the HTLC, before it expires upstream").isPositive();
        });
        assertThat(alice.chain.outcomes.values()).singleElement().matches(outcome -> !outcome.isFulfilled());
    }

    /** It pays more than our budget, and is too heavy for any miner to want it. */
    private void pin(Pin pin, ChainTransaction splice) {
        Bytes script = bob.end.node.coinScript();
        OutPoint coin = channel.ledger.pay(script, 1_000_000, 1).getFirst();
        channel.book().paid(coin, 1_000_000, script);
        FeeInput utxo = new FeeInput(coin, 1_000_000, FeeInput.P2WPKH_WITNESS_SIZE);
        Bytes unsigned;
        if (pin == Pin.ITS_COMMITMENT) {
            Commitments onSplice = bob.funded().commitments().on(bob.funded().commitments().fundings().getLast());
            Bytes commitment = Signed.localCommitment(onSplice, bob.end.node.signer(bob.end.ref));
            assertThat(channel.ledger.publish(List.of(commitment))).isEmpty();
            Claim anchor = AnchorClaim.of(ChainClaims.channel(onSplice), ChainTransaction.parse(commitment))
                    .orElseThrow();
            unsigned = ((ClaimTransaction) ClaimTransaction.paying(List.of(anchor), List.of(utxo), script, 500_000, 1))
                    .signed(bob.end.node.signer(bob.end.ref));
        } else {
            int change = splice.outputs().stream().map(TransactionOutput::scriptPubkey).toList().indexOf(script);
            channel.book().paid(splice.outPoint(change), splice.outputs().get(change).amountSat(), script);
            unsigned = CoinSpend.unsigned(List.of(splice.outPoint(change), coin),
                    List.of(CoinSpend.toStranger(500_000)));
        }
        Bytes signed = TestChain.signCoins(unsigned, bob.end.node.key, channel.book()::paidSat);
        assertThat(channel.ledger.publish(List.of(signed))).isEmpty();
        channel.ledger.pin(Set.of(ChainTransaction.parse(signed).txid()));
    }

    /** The best that a miner gets for the splice, the commitment on it and one child of that. */
    private long packagePerKw(OutPoint candidate) {
        MempoolTx splice = channel.ledger.mempool(Set.of(channel.pair.funding)).getFirst();
        return channel.ledger.mempool(Set.of(candidate)).stream().flatMapToLong(commitment -> channel.ledger
                .mempool(Set.of(new OutPoint(commitment.txid(), 0), new OutPoint(commitment.txid(), 1))).stream()
                .mapToLong(child -> 1000 * (splice.feeSat() + commitment.feeSat() + child.feeSat())
                        / (splice.weight() + commitment.weight() + child.weight()))).max().orElse(0);
    }

    private Command.Restore backup() {
        Funded known = alice.funded();
        Funding root = new FundingChain(known).root();
        return new Command.Restore(known.params(), root.output(), root.shortChannelId(), known.openedAtHeight(),
                known.splices().attempts().stream().map(attempt -> attempt.funding().output()).toList());
    }

    /** Alice's database keeps so many events. */
    private void loseAllBut(long events) {
        while (alice.end.journal.size() > events) {
            alice.end.journal.forgetLast();
        }
        alice.restart();
    }

    /** What is left of Alice's channel. */
    enum Copy {
        BACKUP, BACKUP_WITH_ANOTHER_KEY_OF_THE_PEER, BACKUP_OF_THE_UNCONFIRMED_CHANNEL, DUMP
    }

    @ParameterizedTest(name = "{0}, then {1}")
    @CsvSource({"BACKUP, in", "BACKUP, out", "BACKUP, in out ours pay", "BACKUP_WITH_ANOTHER_KEY_OF_THE_PEER, in",
        "BACKUP_OF_THE_UNCONFIRMED_CHANNEL, in", "DUMP, in", "DUMP, out pay in", "DUMP, ours"})
    void aCopyFromBeforeSplicesFollowsThemToTheClose(Copy copy, String since) {
        Command.Restore saved = backup();
        FundingOutput output = saved.funding();
        long dumped = alice.end.journal.size();
        for (String step : since.split(" ")) {
            switch (step) {
                case "in" -> bob.spliceIn(1_000_000);
                case "out" -> bob.spliceOut(1_000_000);
                case "ours" -> alice.spliceOut(4_000_000);
                default -> pay(1, false);
            }
            channel.exchange();
            channel.mine(6);
        }
        long owedSat = alice.funded().commitments().localMsat() / 1000;

        loseAllBut(copy == Copy.DUMP ? dumped : 0);
        if (copy != Copy.DUMP) {
            alice.chain.tell(new Command.Restore(saved.params(), new FundingOutput(output.outPoint(),
                    output.capacitySat(), output.localKey(), copy == Copy.BACKUP_WITH_ANOTHER_KEY_OF_THE_PEER
                            ? saved.params().remoteNodeId() : output.remoteKey()),
                    saved.place().filter(_ -> copy != Copy.BACKUP_OF_THE_UNCONFIRMED_CHANNEL), saved.openedAtHeight()));
        }
        channel.chain.mine(20);
        alice.restart();
        assertThat(alice.end.state()).isInstanceOfSatisfying(OnChain.class, waiting -> assertThat(waiting.spend())
                .as("a close").isEmpty());

        channel.reconnect();

        assertThat(bob.end.state()).as("the peer, asked to close").isInstanceOf(OnChain.class);
        requireSwept(owedSat);
    }

    private void requireSwept(long owedSat) {
        channel.chain.mineUntilClosed(alice.chain, 50);
        assertThat(channel.book().unspentSat(ChainedPair.closeScript(alice.chain)).values()).singleElement()
                .satisfies(sat -> assertThat(sat).isCloseTo(owedSat, within(5_000L)));
    }

    @Test
    void aForgottenSpliceIsFollowedAgainWhenAReorganisationReplacesIt() {
        Command.Restore saved = backup();
        bob.spliceIn(1_000_000);
        channel.exchange();
        Bytes32 first = channel.fundings.getLast().txid();
        bob.bump();
        channel.exchange();
        loseAllBut(0);
        alice.chain.tell(saved);
        channel.chain.mine(1);
        bob.chain.tell(new Command.ForceClose("the peer has lost its data"));
        channel.chain.mine(1);
        assertThat(((OnChain) alice.end.state()).spend()).isPresent();

        channel.chain.undo(2);
        channel.prefer(first);

        requireSwept(5_000_000);
        assertThat(((Closed) alice.end.state()).funding().outPoint().txid()).isEqualTo(first);
    }

    @ParameterizedTest(name = "an old dump: {0}; the splice was seen: {1}")
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aLaterBackupReplacesAnEarlierCopy(boolean dump, boolean seen) {
        Command.Restore earlier = backup();
        long dumped = alice.end.journal.size();
        bob.spliceIn(1_000_000);
        channel.exchange();
        channel.mine(6);
        bob.spliceOut(100_000);
        channel.exchange();
        Command.Restore later = backup();
        while (alice.end.journal.size() > (dump ? dumped : 0)) {
            alice.end.journal.forgetLast();
        }
        alice.end.crash();
        alice.end.tell(dump ? new Command.DeclareLost("an older database") : earlier);
        if (seen) {
            alice.restart();
        }
        alice.end.effects.clear();

        alice.end.tell(later);
        ChannelState replaced = alice.end.state();
        alice.end.tell(earlier);
        alice.end.tell(later);

        assertThat(alice.end.state()).isEqualTo(replaced);
        assertThat(backup()).isEqualTo(later);
        assertThat(((Live) replaced).isWithoutCommitments()).isEqualTo(!dump);
        alice.restart();
        channel.reconnect();
        requireSwept(5_000_000);
    }

    @ParameterizedTest(name = "the splice confirms: {0}")
    @ValueSource(booleans = {false, true})
    void aBackupFromBeforeTheSignaturesFindsTheClose(boolean confirms) {
        splice();
        Command.Restore backup = backup();
        loseAllBut(0);
        alice.chain.tell(backup);
        if (confirms) {
            channel.chain.mine(3);
        } else {
            channel.ledger.crash();
        }

        bob.chain.tell(new Command.ForceClose("the peer has lost its data"));

        requireSwept(confirms ? 6_000_000 : 5_000_000);
    }
}
