package lnhub.actors.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.ScriptedChain;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer wakes his own channels first, and has HTLCs taken on in each of them while the others are not counted. */
class WalletWhileChannelsWakeTest {
    private static final int CHANNELS = 120;
    private static final long WALLET_SAT = 1_200_000;
    private static final long RESERVE_SAT = 50_000;

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
    private final ChainView view = new ChainView(new Tip(800_000, Bytes32.ZEROES),
            new FeeRates(new TreeMap<>(Map.of(1, 1_000)), 1_000), InstantSource.system(), Duration.ofHours(1));
    private boolean counted;
    private Runnable look;

    @BeforeEach
    void followAWalletThatAnswers() {
        for (int i = 0; i < CHANNELS; i++) {
            channels.funding(TestStates.ref(i), true);
        }
        Map<String, Object> answers = Map.of("balance", new Wallet.Balance(WALLET_SAT, 0, 0, 0), "utxos", List.of());
        Wallet wallet = (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Wallet.class},
                (proxy, method, none) -> CompletableFuture.completedFuture(answers.get(method.getName())));
        look = new WalletShare(channels, RESERVE_SAT, false).follow(view, wallet, () -> counted);
    }

    /** As SmallHtlcs reckons. */
    private long promisedToAll() {
        return CHANNELS * (view.claimSat(0) == 0 ? RESERVE_SAT : view.claimSat(0));
    }

    @Test
    void afterAStartNoMoreIsPromisedThanThereIs() {
        look.run();

        assertThat(promisedToAll()).isLessThanOrEqualTo(WALLET_SAT);
    }

    @Test
    void norAfterABlockWhileThoseOfADeadProcessWaitForTheirTurn() {
        counted = true;
        look.run();
        assertThat(promisedToAll()).isEqualTo(WALLET_SAT);

        counted = false;
        ScriptedChain.nextBlock(view);

        assertThat(promisedToAll()).isLessThanOrEqualTo(WALLET_SAT);
    }
}
