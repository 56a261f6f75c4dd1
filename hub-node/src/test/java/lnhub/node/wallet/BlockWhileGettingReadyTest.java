package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.wallet.Branch;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import lnhub.actors.chain.Block;
import lnhub.actors.wallet.Sweeper;
import lnhub.node.bitcoind.TestMoney;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The wallet is declared ready in another thread, and that one is late: the next block comes first. */
@Tag("proof")
class BlockWhileGettingReadyTest extends SeedWalletFixture {
    private static final long COIN_SAT = 1_000_000;
    private static final int ADDRESSES = 300;

    private final List<Runnable> late = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> atTheTip = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>() {
        @Override
        public Executor defaultExecutor() {
            return task -> {
                late.add(task);
                atTheTip.complete(null);
            };
        }
    };
    private SeedCoins coins;
    private SeedFollower follower;

    @BeforeEach
    void itStartsAndHandsOutAddresses() throws Exception {
        regtest.generate(110, TestMoney.SCRIPT);
        deposit(COIN_SAT);
        get(wallet.newAddress());
        wallet.close();
        coins = new SeedCoins(TestKeys.ACCOUNTS, kept.store(), new LedgerListener() {
            @Override
            public void reading(Block block) {
                late.forEach(Runnable::run);
            }
        });
        follower = new SeedFollower(chain, coins, new SeedMempool(chain, coins),
                new Sweeper(chain, wallet, InstantSource.system(), ManualSweeper.NEVER), ready);
        follower.start(() -> 0);
        get(atTheTip);
        regtest.generate(1, TestMoney.SCRIPT);
        get(ready);
        for (int customer = 0; customer < ADDRESSES; customer++) {
            coins.takeScript(Branch.EXTERNAL);
        }
    }

    @Test
    void theNextStartFindsItsCoin() throws Exception {
        follower.close();
        wallet = open();

        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(COIN_SAT);
    }

    /** Claims wait for that, and a bitcoind that prunes does not have them. */
    @Test
    void aMuchLaterStartReadsNoOldBlocks() throws Exception {
        regtest.generate(300, TestMoney.SCRIPT);
        int tip = regtest.tip().height();
        until(() -> coins.lastRead().orElseThrow().height() == tip);
        follower.close();
        SeedCoins next = new SeedCoins(TestKeys.ACCOUNTS, kept.store(), LedgerListener.NOBODY);
        for (int height = next.lastRead().orElseThrow().height() + 1; height <= tip; height++) {
            next.connect(get(chain.block(height)).orElseThrow(), false);
        }

        assertThat(next.caughtUp()).as("from where it reads again, at height %d", tip).isEmpty();
    }
}
