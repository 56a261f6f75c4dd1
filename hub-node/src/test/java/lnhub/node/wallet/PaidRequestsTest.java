package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.wallet.WalletState.Funded;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Test;

/** What a request id says once it has stood for two transactions. */
class PaidRequestsTest {
    private static final Bytes32 RENT = PaymentName.of("rent", "the same payment");

    private final RegtestChain chain = RegtestChain.inMemory(InstantSource.system());

    private Funded payment(Bytes32 name, int coinOfBlock) {
        Transaction coin = chain.nodeAt(coinOfBlock).orElseThrow().block().tx.getFirst();
        ChainTransaction tx = ChainTransaction.parse(TestMoney.raw(TestMoney.spend(coin, TestMoney.pay(250_000))));
        return new Funded(new FundedTransaction(tx.raw(), tx.txid(), 0, 1_000), tx, Optional.of(name));
    }

    /** The first waits so long that its id is forgotten. Who is told that the second is beaten pays once more. */
    @Test
    void aPaymentIsNotBeatenWithAnEarlierOneOfItsId() {
        chain.generate(3, TestMoney.SCRIPT);
        PaidRequests paid = new PaidRequests(List.of());
        Funded first = payment(RENT, 1);
        paid.add(first);
        for (int other = 0; paid.has(RENT); other++) {
            paid.add(payment(PaymentName.of("other " + other, ""), 2));
            paid.forgetOldest();
        }
        Funded second = payment(RENT, 3);
        paid.add(second);
        paid.beaten(first);

        assertThat(paid.find(RENT, second.tx().outputs().getFirst().scriptPubkey(),
                new Addresses(BitcoinNetwork.REGTEST))).map(FundedTransaction::txid).contains(second.tx().txid());
    }
}
