package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Alice has published a revoked commitment while the hub, Bob, was off. He is back within her delay, with an estimate
 * of 4 satoshi per virtual byte that is as old as the outage. She takes her balance as soon as she may.
 */
class BackJustBeforeTheDelayEndsTest {
    private static final long HER_FEE_SAT = 100_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;

    @ParameterizedTest
    @CsvSource({"ANCHORS, 1, 900", "ANCHORS, 3, 1500", "ANCHORS, 2, 1500", "ANCHORS, 1, 1500",
        "STATIC_REMOTE_KEY, 1, 1500"})
    void herBalanceGoesNeitherToHerNorToMiners(CommitmentFormat format, int blocksLeft, int blocksAsk) {
        OutPoint hers = breach(format);
        chained.mine(TestNode.SHORT_DELAY - 1 - blocksLeft);
        ledger.fullBelowPerKw = blocksAsk;
        chained.bob.startAfterOutage();
        chained.mine(blocksLeft);
        if (chained.book.spends(Set.of(hers)).isEmpty()) {
            Bytes rival = chained.rival(chained.alice, List.of(hers), 2 * HER_FEE_SAT, HER_FEE_SAT);
            assertThat(ledger.publish(List.of(rival))).isEmpty();
            chained.bob.tell(new Command.OutputSpentUnconfirmed(hers, rival));
            chained.mine(1);
        }

        ChainTransaction taker = chained.book.spends(Set.of(hers)).get(hers).transaction();
        assertThat(chained.book.isMadeBy(taker.txid(), chained.bob.end.node))
                .as("the hub has her %d sat", chained.book.paidSat(hers)).isTrue();
        assertThat(chained.book.feeSat(taker)).as("the penalty's fee").isLessThan(50_000);
    }

    /** @return her balance, in the last block */
    private OutPoint breach(CommitmentFormat format) {
        chained = ChainedPair.open(format, ledger);
        End alice = chained.alice.end;
        Rogue rogue = new Rogue(alice.node, alice.ref);
        rogue.keep(alice.ref, alice.state());
        Rogue.Kept revoked = rogue.kept().getFirst();
        chained.pair.pay(alice, 1, 4_000_000_000L, TestNode.HEIGHT + 100);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.bob.asleepUntil = Integer.MAX_VALUE;
        assertThat(ledger.publish(List.of(revoked.transaction()))).isEmpty();
        chained.mine(1);
        return new OutPoint(revoked.commitment().txid(), revoked.commitment().toHolderOutput().orElseThrow());
    }
}
