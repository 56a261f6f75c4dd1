package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

    @ParameterizedTest(name = "the splice confirms: {0}")
    @ValueSource(booleans = {false, true})
    void aBackupFromBeforeTheSignaturesFindsTheClose(boolean confirms) {
        splice();
        Funded known = alice.funded();
        Command.Restore backup = new Command.Restore(known.params(), known.funding().output(), known.shortChannelId(),
                known.openedAtHeight(), List.of(known.splices().attempts().getFirst().funding().output()));
        while (alice.end.journal.size() > 0) {
            alice.end.journal.forgetLast();
        }
        alice.restart();
        alice.chain.tell(backup);
        if (confirms) {
            channel.chain.mine(3);
        } else {
            channel.ledger.crash();
        }

        bob.chain.tell(new Command.ForceClose("the peer has lost its data"));
        channel.chain.mineUntilClosed(alice.chain, 50);

        assertThat(channel.book().unspentSat(ChainedPair.closeScript(alice.chain)).values()).singleElement()
                .satisfies(sat -> assertThat(sat).isCloseTo(confirms ? 6_000_000 : 5_000_000, within(5_000L)));
    }
}
