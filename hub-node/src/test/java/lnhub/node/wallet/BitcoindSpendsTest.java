package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** bitcoind takes the coin of a lost claim for spent for ever, unless the wallet remembers that it has signed that. */
@Tag("proof")
class BitcoindSpendsTest extends RealBitcoindFixture {
    private static final long COIN_SAT = 500_000;

    /** What is asked of the wallet after this was told of a block comes after its look at that. */
    private BlockListener follower;
    private Transaction funding;
    private Transaction commitment;

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        Chain followed = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("resume")) {
                        follower = (BlockListener) arguments[1];
                    }
                    return method.invoke(on, arguments);
                });
        return super.open(followed, kept);
    }

    @BeforeEach
    void fill() throws Exception {
        mine(20, TestMoney.ADDRESS);
        deposit(COIN_SAT);
        funding = TestMoney.of(get(chain.block(1)).orElseThrow().transactions().getFirst());
        commitment = commitment(200);
    }

    private Transaction commitment(long feeSat) throws Exception {
        Transaction tx = TestMoney.spend(funding, TestMoney.pay(funding.txOut.getFirst().amount.toLong() - feeSat));
        assertThat(get(chain.publish(TestMoney.raw(tx)))).isInstanceOf(Published.Accepted.class);
        return tx;
    }

    private Bytes child(FeeInput coin, long feeSat) throws Exception {
        long allSat = commitment.txOut.getFirst().amount.toLong() + coin.amountSat();
        return get(wallet.signFeeInputs(TestMoney.raw(TestMoney.sign(new Transaction(2,
                List.of(TestMoney.input(commitment), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(allSat - feeSat)), 0), 0, commitment)), Optional.empty()));
    }

    private FeeInput reserve() throws Exception {
        return keepOnly(fees(), COIN_SAT).getFirst();
    }

    private void thePeersCommitmentWinsWhileTheHubIsDown() throws Exception {
        wallet.close();
        commitment(50_000);
        mine(1, TestMoney.ADDRESS);
        wallet = open(chain, kept);
        keepOnly(fees());
    }

    @Test
    void aClaimThatWasSignedWhileTheStoreWasAwayGivesItsCoinBack() throws Exception {
        FeeInput coin = reserve();
        kept.refuse(true);
        assertThat(get(chain.publish(child(coin, 1_000)))).isInstanceOf(Published.Accepted.class);
        kept.refuse(false);
        follower.connected(get(chain.block(1)).orElseThrow());
        // With each block it is signed anew, and published again.
        child(coin, 1_000);
        thePeersCommitmentWinsWhileTheHubIsDown();
        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(COIN_SAT);
    }

    /** It has fallen behind in a full mempool. Meanwhile others are made anew and refused, for days. */
    @Test
    void oneThatWaitsIsNotForgottenForThoseThatNoMempoolHasTaken() throws Exception {
        FeeInput coin = reserve();
        assertThat(get(chain.publish(child(coin, 10_000)))).isInstanceOf(Published.Accepted.class);
        wallet.close();
        try (BitcoindWalletRpc own = new BitcoindWalletRpc(bitcoind.config(), WALLET_NAME)) {
            WalletState state = own.state(kept.store());
            BitcoindSpends spends = new BitcoindSpends(own,
                    new ReservedCoins(state, state.take(), () -> WalletState.Own.NEW));
            for (int i = 0; i <= 5_000; i++) {
                if (i % 4_900 == 0) {
                    rpc.call("generateblock", TestMoney.ELSEWHERE, JsonNodeFactory.instance.arrayNode());
                    spends.abandonLostClaims(get(chain.tip()));
                }
                spends.signed(TestMoney.raw(TestMoney.unsigned(2, i, 0, commitment, TestMoney.pay(1_000))));
            }
        }
        thePeersCommitmentWinsWhileTheHubIsDown();
        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(COIN_SAT);
    }

    /** Pinned claims take turns with a coin every few seconds, and what is due waits behind them for the wallet. */
    @Test
    void aRefusedClaimCostsNoMoreCallsForThoseThatWereRefusedBefore() throws Exception {
        assertThat(get(chain.publish(TestMoney.raw(TestMoney.spend(commitment,
                TestMoney.pay(commitment.txOut.getFirst().amount.toLong() - 90_000))))))
                .isInstanceOf(Published.Accepted.class);
        int claims = 100;
        rpc.call("logging", JsonNodeFactory.instance.arrayNode().add("rpc"));
        for (int i = 0; i < claims; i++) {
            assertThat(get(chain.publish(child(reserve(), 1_000 + i)))).isInstanceOf(Published.Rejected.class);
            keepOnly(fees());
        }
        assertThat(bitcoind.calls("gettransaction")).isBetween(1L, 5L * claims);
    }
}
