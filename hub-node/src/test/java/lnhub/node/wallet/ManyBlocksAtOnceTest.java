package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After an outage blocks come faster than bitcoind's wallet is looked at, and claims wait behind every look. */
@Tag("ci")
class ManyBlocksAtOnceTest extends RealBitcoindFixture {
    private static final Block BLOCK = new Block(1, Bytes32.ZEROES, Bytes32.ZEROES, 0, List.of());

    private final CompletableFuture<BlockListener> follower = new CompletableFuture<>();
    private final CompletableFuture<Void> looking = new CompletableFuture<>();
    private final CompletableFuture<Tip> slowTip = new CompletableFuture<>();
    /** Each asks for the tip once. */
    private final AtomicInteger looks = new AtomicInteger();
    private volatile boolean slow;

    @Test
    void blocksThatComeDuringALookShareTheNextOne() throws Exception {
        try (Wallet busy = BitcoindWallet.open(watched(), bitcoind.config(), "busy", new MemoryWalletStore().store())) {
            slow = true;
            get(follower).connected(BLOCK);
            get(looking);
            for (int block = 0; block < 144; block++) {
                get(follower).connected(BLOCK);
            }
            slowTip.complete(get(chain.tip()));
            get(busy.leases());
            assertThat(looks).hasValue(2);

            get(follower).connected(BLOCK);
            get(busy.leases());
            assertThat(looks).hasValue(3);
        }
    }

    private Chain watched() {
        return (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("resume")) {
                        follower.complete((BlockListener) arguments[1]);
                    } else if (slow && method.getName().equals("tip")) {
                        looks.incrementAndGet();
                        looking.complete(null);
                        return slowTip;
                    }
                    return method.invoke(chain, arguments);
                });
    }
}
