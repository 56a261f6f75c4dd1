package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Wallet.Coin;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A block that the wallet has read and could not store may be gone from the chain before it is told again. */
@Tag("ci")
class UnstoredBlockTest extends SeedWalletFixture {
    private static final long COIN_SAT = 50_000_000;
    private static final long HTLC_SAT = 100_000;
    private static final long FEE_SAT = 1_000;
    private static final long LATER_SAT = 7_000;

    private OutPoint coin;
    private Transaction htlc;

    private Transaction paying(int rewardHeight, long amountSat, boolean toWallet) throws Exception {
        Transaction reward = regtest.nodeAt(rewardHeight).orElseThrow().block().tx.getFirst();
        return TestMoney.spend(reward,
                TestMoney.pay(amountSat, toWallet ? get(wallet.closingScript()) : TestMoney.SCRIPT),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - amountSat - FEE_SAT));
    }

    /** The next block is one with which the wallet stores what it has read. */
    @BeforeEach
    void aClaimWaitsWithTheOnlyCoin() throws Exception {
        deposit(COIN_SAT);
        coin = get(wallet.utxos()).getFirst().output().outPoint();
        htlc = paying(2, HTLC_SAT, false);
        regtest.submit(htlc);
        regtest.generate(5, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).getFirst().output().confirmations() == 6);
        Transaction claim = new Transaction(2, List.of(TestMoney.input(htlc), TestMoney.input(coin)),
                List.of(TestMoney.pay(HTLC_SAT + COIN_SAT - FEE_SAT, get(wallet.closingScript()))), 0);
        regtest.submit(get(wallet.signFeeInputs(TestMoney.raw(TestMoney.sign(claim, 0, htlc)), Optional.empty())));
    }

    private void itsBlockGivesWayToOneWithThePeersClaim() throws Exception {
        Bytes32 block = regtest.generate(1, TestMoney.SCRIPT).getFirst();
        balance(HTLC_SAT + COIN_SAT - FEE_SAT, 0, 0);
        regtest.invalidate(block);
        regtest.submit(TestMoney.spend(htlc, TestMoney.pay(HTLC_SAT - 10 * FEE_SAT)));
        regtest.generate(2, TestMoney.SCRIPT);
    }

    /** A later deposit shows how far it has read. */
    private void hasItsCoinAfterADayAndAStart() throws Exception {
        regtest.submit(paying(3, LATER_SAT, true));
        regtest.generate(144, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).stream().map(Coin::output)
                .anyMatch(later -> later.amountSat() == LATER_SAT && later.confirmations() == 144));
        restart();

        assertThat(get(wallet.utxos())).extracting(each -> each.output().amountSat())
                .containsExactlyInAnyOrder(COIN_SAT, LATER_SAT);
        assertThat(inputs(get(wallet.fund(FUNDING, COIN_SAT / 2, 253)))).containsExactly(coin);
    }

    @Test
    void aCoinIsWholeAgainWhenItsClaimLosesInAReorganisation() throws Exception {
        itsBlockGivesWayToOneWithThePeersClaim();

        hasItsCoinAfterADayAndAStart();
    }

    @Test
    void alsoWhenTheDatabaseIsAwayMeanwhile() throws Exception {
        kept.refuse(true);
        itsBlockGivesWayToOneWithThePeersClaim();
        kept.refuse(false);

        hasItsCoinAfterADayAndAStart();
    }
}
