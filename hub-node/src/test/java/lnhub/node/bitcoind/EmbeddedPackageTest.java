package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.node.sandbox.chain.MempoolPolicy;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of packages, held by the embedded chain. */
@ParameterizedClass
@EnumSource(MempoolPolicy.class)
class EmbeddedPackageTest extends ZeroFeeContract {
    @Parameter
    private MempoolPolicy policy;
    private RegtestServer server;
    private RegtestChain regtest;
    private int nextCoin = 1;

    @Override
    BitcoindConfig node() throws IOException {
        regtest = RegtestChain.inMemory(InstantSource.system());
        regtest.generate(110, TestMoney.SCRIPT);
        regtest.mempoolMinimum(4_000);
        regtest.mempoolPolicy(policy);
        server = RegtestServer.start(regtest, 0, "user", "secret");
        return EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret"));
    }

    @Override
    MempoolPolicy policy() {
        return policy;
    }

    @Override
    Transaction coin() throws Exception {
        return TestMoney.of(get(chain.block(nextCoin++)).orElseThrow().transactions().getFirst());
    }

    /** What a full mempool throws out is lost until it is published again; a package is weighed as one. */
    @Test
    void aRisingMinimumThrowsOutWhatPaysLess() throws Exception {
        Transaction poor = TestMoney.spend(coin(), TestMoney.pay(4_999_999_000L));
        Transaction poorCoin = coin();
        Transaction saved = TestMoney.spend(poorCoin, TestMoney.pay(4_999_999_000L));
        Transaction savesIt = TestMoney.spend(saved, TestMoney.pay(4_999_900_000L));
        for (Transaction tx : List.of(poor, saved, savesIt)) {
            assertThat(get(chain.publish(TestMoney.raw(tx)))).isInstanceOf(Published.Accepted.class);
        }
        regtest.mempoolMinimum(50_000);
        assertThat(get(chain.feeRates()).minimumPerKw()).isEqualTo(12_500);
        assertThat(get(chain.spendableOutput(TestMoney.outPoint(poor, 0)))).isEmpty();
        assertThat(get(chain.spendableOutput(TestMoney.outPoint(savesIt, 0)))).isPresent();
        assertThat(get(chain.publish(TestMoney.raw(poor)))).isInstanceOf(Published.Rejected.class);
        regtest.mempoolMinimum(0);
        assertThat(get(chain.publish(TestMoney.raw(poor)))).isInstanceOf(Published.Accepted.class);
    }

    /** Neither would be taken alone any more, and both were taken together. */
    @Test
    void aPackageStaysOverAReorganisationAndARestart(@TempDir Path directory) {
        Path file = directory.resolve("chain");
        List<TxId> both;
        try (RegtestChain kept = RegtestChain.open(file, InstantSource.system())) {
            kept.generate(102, TestMoney.SCRIPT);
            kept.mempoolMinimum(4_000);
            Transaction parent = TestMoney.spend(reward(kept, 1), TestMoney.pay(4_999_999_850L));
            Transaction child = TestMoney.spend(parent, TestMoney.pay(4_999_990_000L));
            kept.submitPackage(parent, child);
            both = List.of(parent.txid, child.txid);
            kept.generate(1, TestMoney.SCRIPT);
            assertThat(kept.unconfirmed()).isEmpty();
            kept.invalidate(kept.tip().hash());
            assertThat(kept.unconfirmed()).extracting(entry -> entry.tx().txid).isEqualTo(both);
        }
        try (RegtestChain again = RegtestChain.open(file, InstantSource.system())) {
            assertThat(again.unconfirmed()).extracting(entry -> entry.tx().txid).isEqualTo(both);
        }
    }

    /** The commitment is unconfirmed again with two generations of descendants; the log replays the eviction. */
    @Test
    void aZeroFeePackageStaysOverAReorganisationAndARestart(@TempDir Path directory) {
        Path file = directory.resolve("chain");
        List<TxId> expected;
        try (RegtestChain kept = RegtestChain.open(file, InstantSource.system())) {
            kept.generate(102, TestMoney.SCRIPT);
            Transaction parent = TestMoney.withAnchor(reward(kept, 1), 240, 0);
            Transaction onAnchor = new Transaction(3, List.of(TestMoney.input(TestMoney.outPoint(parent, 1)),
                    TestMoney.input(reward(kept, 2))), List.of(TestMoney.pay(4_999_999_000L)), 0);
            kept.submitPackage(parent, TestMoney.sign(onAnchor, 1, reward(kept, 2)));
            Transaction sibling =
                    TestMoney.sign(TestMoney.unsigned(3, 0, 0, parent, TestMoney.pay(4_999_990_000L)), parent);
            kept.submit(sibling);
            kept.generate(1, TestMoney.SCRIPT);
            Transaction later = TestMoney.spend(sibling, TestMoney.pay(4_999_980_000L));
            kept.submit(later);
            kept.invalidate(kept.tip().hash());
            expected = List.of(parent.txid, sibling.txid, later.txid);
            assertThat(kept.unconfirmed()).extracting(entry -> entry.tx().txid).isEqualTo(expected);
        }
        try (RegtestChain again = RegtestChain.open(file, InstantSource.system())) {
            assertThat(again.unconfirmed()).extracting(entry -> entry.tx().txid).isEqualTo(expected);
        }
    }

    private static Transaction reward(RegtestChain of, int height) {
        return of.nodeAt(height).orElseThrow().block().tx.getFirst();
    }

    @Test
    void estimatesAreWhatATestSaysByTarget() throws Exception {
        regtest.estimateFeerates(Map.of(2, 80_000L, 6, 40_000L, 144, 8_000L));
        FeeRates rates = get(chain.feeRates());
        assertThat(List.of(rates.within(1), rates.within(2), rates.within(7), rates.within(12), rates.within(2_000)))
                .containsExactly(20_000, 20_000, 10_000, 10_000, 2_000);
    }

    @AfterEach
    void stop() {
        server.close();
    }
}
