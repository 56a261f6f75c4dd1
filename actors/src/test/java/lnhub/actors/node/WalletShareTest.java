package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.api.TestStates;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

/** All channels may end at once, on purpose. */
class WalletShareTest {
    private static final int FEERATE_PER_KW = 1_000;
    private static final int HEIGHT = 800_000;
    private static final int CHANNELS = 120;
    private static final long WALLET_SAT = 1_200_000;

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
    private final WalletShare share = new WalletShare(channels, 50_000, false);

    private void open(int count) {
        for (int i = 0; i < count; i++) {
            channels.funding(new ChannelRef(Hashes.sha256(new byte[] {(byte) i, (byte) (i >> 8)})));
        }
    }

    @Test
    void aChannelHasWhatTheOthersLeaveAndItsPartAtLeast() {
        assertThat(share.of(0, FEERATE_PER_KW)).as("before the wallet has answered").isZero();
        open(CHANNELS);
        share.has(HEIGHT, new Wallet.Balance(WALLET_SAT, 0, 0, WALLET_SAT));
        assertThat(share.of(0, FEERATE_PER_KW)).isEqualTo(WALLET_SAT / CHANNELS);
        // This process has all of them now.
        channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        share.count();
        assertThat(channels.claimWeight()).as("nothing is in flight").isZero();
    }

    /** The next block may be an hour away, and until then few large HTLCs would be taken on. */
    @Test
    void afterAStartTheWalletIsAskedOnceAllChannelsAreCounted() {
        open(1);
        AtomicBoolean counted = new AtomicBoolean();
        Wallet wallet = (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Wallet.class},
                (proxy, balance, none) -> CompletableFuture.completedFuture(new Wallet.Balance(WALLET_SAT, 0, 0, 0)));
        ChainView view = new ChainView(new Tip(HEIGHT, Bytes32.ZEROES),
                new FeeRates(new TreeMap<>(Map.of(1, FEERATE_PER_KW)), FEERATE_PER_KW), InstantSource.system(),
                Duration.ofHours(1));
        Runnable look = share.follow(view, wallet, counted::get);

        look.run();
        assertThat(view.claimSat(0)).isZero();
        counted.set(true);
        look.run();
        assertThat(view.claimSat(0)).isEqualTo(WALLET_SAT);
    }

    /** Any peer knows an address of ours: it pays to it, has large HTLCs paid on, and replaces the payment. */
    @Test
    void whatNoBlockHasCountsOnlyAsFarAsItWasThere() {
        open(1);
        share.has(HEIGHT, new Wallet.Balance(300_000, 0, 0, 300_000));
        share.has(HEIGHT, new Wallet.Balance(300_000, 100_000_000, 0, 300_000));
        assertThat(share.of(0, FEERATE_PER_KW)).as("a stranger's payment").isEqualTo(300_000);
        share.has(HEIGHT, new Wallet.Balance(0, 299_000, 0, 300_000));
        assertThat(share.of(0, FEERATE_PER_KW)).as("our change").isEqualTo(299_000);
        share.has(HEIGHT, new Wallet.Balance(100_299_000, 0, 0, 300_000));
        assertThat(share.of(0, FEERATE_PER_KW)).as("in a block").isEqualTo(100_299_000);
    }

    /** The operator has paid little for a channel, and fees have risen: no claim can spend that change. */
    @Test
    void changeThatDoesNotConfirmCountsNoMoreThanWhatIsThere() {
        open(1);
        share.has(HEIGHT, new Wallet.Balance(1_000_000, 0, 0, 0));
        Wallet.Balance stuck = new Wallet.Balance(20_000, 900_000, 0, 0);
        for (int height = HEIGHT + 1; height <= HEIGHT + 18; height++) {
            share.has(height, stuck);
            assertThat(share.of(0, FEERATE_PER_KW)).as("it may confirm soon").isEqualTo(920_000);
        }
        share.has(HEIGHT + 19, stuck);
        assertThat(share.of(0, FEERATE_PER_KW)).as("it has waited for hours").isEqualTo(20_000);
        share.has(HEIGHT + 20, new Wallet.Balance(20_000, 100_000_000, 0, 0));
        assertThat(share.of(0, FEERATE_PER_KW)).as("with a stranger's payment").isEqualTo(20_000);
        share.has(HEIGHT + 21, new Wallet.Balance(920_000, 0, 0, 0));
        assertThat(share.of(0, FEERATE_PER_KW)).as("in a block").isEqualTo(920_000);
        share.has(HEIGHT + 22, new Wallet.Balance(0, 910_000, 0, 0));
        assertThat(share.of(0, FEERATE_PER_KW)).as("spent again, and new").isEqualTo(910_000);
    }

    /** So does what is assumed after a start. */
    @Test
    void changeOfBeforeAStartCountsForAsLong() {
        open(1);
        Wallet.Balance stuck = new Wallet.Balance(0, 900_000, 0, 0);
        share.has(HEIGHT, stuck);
        assertThat(share.of(0, FEERATE_PER_KW)).isEqualTo(50_000);
        share.has(HEIGHT + 19, stuck);
        assertThat(share.of(0, FEERATE_PER_KW)).isEqualTo(1);
    }

    @Test
    void aStrangersPaymentDoesNotStandForWhatWasSpent() {
        open(1);
        share.has(HEIGHT, new Wallet.Balance(1_000_000, 0, 0, 0));
        share.has(HEIGHT + 1, new Wallet.Balance(300_000, 0, 0, 0));
        share.has(HEIGHT + 2, new Wallet.Balance(300_000, 700_000, 0, 0));
        assertThat(share.of(0, FEERATE_PER_KW)).isEqualTo(300_000);
    }

    /** All coins may be in the change of a channel that was opened just before a restart. */
    @Test
    void afterARestartUnconfirmedChangeCountsAsFarAsIsAssumedOfAnyWallet() {
        open(2);
        share.has(HEIGHT, new Wallet.Balance(0, 10_000_000, 0, 100_000));
        assertThat(share.of(0, FEERATE_PER_KW)).isEqualTo(50_000);
    }

    @Test
    void anEmptyWalletHasNothingButOnAPrivateChain() {
        open(3);
        share.has(HEIGHT, new Wallet.Balance(0, 0, 0, 0));
        assertThat(share.of(0, FEERATE_PER_KW)).isEqualTo(1);
        WalletShare assumed = new WalletShare(channels, 300_000, true);
        assumed.has(HEIGHT, new Wallet.Balance(0, 0, 0, 0));
        assertThat(assumed.of(5_000, FEERATE_PER_KW)).isEqualTo(300_000);
    }
}
