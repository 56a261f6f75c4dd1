package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On a cheap day the peer fills his slots, and keeps that commitment. On a dearer one he has an HTLC paid on, and puts
 * the revoked commitment into the mempools with two children, so that no other takes its place. Half of the HTLC does
 * not bring it into a block; but the wallet does, and the penalty is worth many times that. The hub is Bob.
 */
@Tag("proof")
class HeavyRevokedCommitmentTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    /** hub.channel.max-accepted-htlcs and hub.chain.fee-reserve-least-sat of reference.conf. */
    private static final int SLOTS = 240;
    private static final long RESERVE_SAT = 300_000;
    private static final int CHEAP_PER_KW = 253;
    /** 20 sat/vB. */
    private static final int DEARER_PER_KW = 5_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(ledger, new TestWallet(1, RESERVE_SAT, true),
            ChannelPolicy.DEFAULT, pair -> {
                pair.alice.node.feeratePerKw = CHEAP_PER_KW;
                pair.bob.node.feeratePerKw = CHEAP_PER_KW;
                pair.opened(CommitmentFormat.ANCHORS, ChainedPair.CAPACITY_SAT, 0);
            });

    @ParameterizedTest
    @ValueSource(longs = {60_000, 280_000, 4_000_000})
    void isPaidForBeforeTheHtlcExpires(long htlcSat) {
        Rogue.Kept revoked = heavyAndRevoked();
        chained.ends().forEach(end -> end.end.node.feeratePerKw = DEARER_PER_KW);
        chained.payAndPart(1, htlcSat * 1000, EXPIRY);
        chained.alice.mute = true;
        ledger.pin(Set.of(chained.burden(chained.alice, revoked, 20_000, 2)));
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = DEARER_PER_KW * 3 / 4;
        chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, revoked.transaction()));
        chained.bob.tell(new Command.Settle(SLOTS, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());

        assertThat(chained.spender().map(ChainTransaction::txid)).as("what a block has when %d sat expire", htlcSat)
                .hasValue(revoked.commitment().txid());
        chained.mineUntilClosed(chained.bob, 20);
        assertThat(chained.gainedSat(chained.bob)).isGreaterThan(ChainedPair.CAPACITY_SAT * 99 / 100);
    }

    private Rogue.Kept heavyAndRevoked() {
        Pair pair = chained.pair;
        pair.hold = true;
        for (int id = 0; id < SLOTS; id++) {
            pair.pay(pair.alice, 2 + id, 3_000_000, EXPIRY + 100);
        }
        pair.exchange();
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        alice.keep(pair.alice.ref, pair.alice.state());
        for (int id = 0; id < SLOTS; id++) {
            pair.bob.tell(new Command.Settle(id, new Settlement.Rejected(new FailureMessage.PermanentChannelFailure()
                    .encode()), Optional.empty()));
        }
        pair.exchange();
        assertThat(alice.kept().getFirst().commitment().htlcTransactions()).hasSize(SLOTS);
        return alice.kept().getFirst();
    }
}
