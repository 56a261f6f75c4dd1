package lnhub.actors.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.ScriptedChain;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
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
    private static final Bytes P2WPKH = Bytes.fromHex("0014" + "33".repeat(20));

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));
    private final WalletShare share = new WalletShare(channels, 50_000, false);
    private ChainView view = view(FEERATE_PER_KW);
    /** Of the wallet, by method. */
    private final Map<String, Object> answers = new HashMap<>(
            Map.of("unseen", List.of(), "leases", List.of(), "utxos", List.of()));

    private static ChainView view(int feeratePerKw) {
        return view(HEIGHT, feeratePerKw);
    }

    private static ChainView view(int height, int feeratePerKw) {
        return new ChainView(new Tip(height, Bytes32.ZEROES),
                new FeeRates(new TreeMap<>(Map.of(1, feeratePerKw)), FEERATE_PER_KW), InstantSource.system(),
                Duration.ofHours(1));
    }

    private void open(int count) {
        for (int i = 0; i < count; i++) {
            channels.funding(new ChannelRef(Hashes.sha256(new byte[] {(byte) i, (byte) (i >> 8)})), true);
        }
    }

    @Test
    void theSweeperIsToldWhatAllChannelsHaveAdmitted() {
        share.follow(view, null, () -> false);
        assertThat(view.admittedWeight()).isZero();
        channels.remote().claimWeight("another", 4_000);
        assertThat(view.admittedWeight()).isEqualTo(4_000);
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
                (proxy, method, none) -> CompletableFuture.completedFuture(answers.get(method.getName())));
        answers.put("balance", new Wallet.Balance(WALLET_SAT, 0, 0, 0));
        Runnable look = share.follow(view, wallet, counted::get);

        look.run();
        assertThat(view.claimSat(0)).isZero();
        counted.set(true);
        look.run();
        assertThat(view.claimSat(0)).isEqualTo(WALLET_SAT);
    }

    /** It was left behind in another bitcoind, or lacks pruned blocks. Then no claim gets a coin. */
    @Test
    void nothingIsAssumedOfAWalletThatHasNotAnsweredForSomeBlocks() {
        open(1);
        AtomicBoolean away = new AtomicBoolean(true);
        answers.put("balance", new Wallet.Balance(WALLET_SAT, 0, 0, 0));
        Wallet wallet = (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Wallet.class},
                (proxy, method, none) -> away.get() ? CompletableFuture.failedFuture(new IllegalStateException("away"))
                        : CompletableFuture.completedFuture(answers.get(method.getName())));
        share.follow(view, wallet, () -> true).run();
        assertThat(view.claimSat(0)).as("it may be moving to another process: the reserve is assumed").isZero();

        view = view(HEIGHT + 3, FEERATE_PER_KW);
        Runnable look = share.follow(view, wallet, () -> true);
        look.run();
        assertThat(view.claimSat(0)).as("as of an empty one").isEqualTo(1);

        away.set(false);
        look.run();
        assertThat(view.claimSat(0)).isEqualTo(WALLET_SAT);
        away.set(true);
        look.run();
        assertThat(view.claimSat(0)).as("blocks are counted anew").isZero();
    }

    /** Where nothing is known, which is 0, each channel takes on HTLCs for a whole reserve. */
    @Test
    void anEmptyWalletGetsNoRicherByNotAnswering() {
        open(1);
        List<CompletableFuture<Wallet.Balance>> asked = new ArrayList<>();
        Runnable look = share.follow(view, slowWallet(asked), () -> true);
        look.run();
        asked.getLast().complete(new Wallet.Balance(0, 0, 0, 0));
        assertThat(view.claimSat(0)).isEqualTo(1);

        look.run();
        asked.getLast().completeExceptionally(new IllegalStateException("away"));

        assertThat(view.claimSat(0)).as("still as of an empty one").isEqualTo(1);
    }

    /** After an outage blocks come faster than the wallet answers, and claims wait behind every question. */
    @Test
    void forBlocksThatComeWhileTheWalletIsAskedItIsAskedOnceMore() {
        open(1);
        List<CompletableFuture<Wallet.Balance>> asked = new ArrayList<>();
        share.follow(view, slowWallet(asked), () -> true);
        IntStream.range(0, 144).forEach(block -> ScriptedChain.nextBlock(view));
        assertThat(asked.size()).isEqualTo(1);

        asked.getFirst().completeExceptionally(new IllegalStateException("away"));
        asked.get(1).complete(new Wallet.Balance(WALLET_SAT, 0, 0, 0));
        assertThat(view.claimSat(0)).isEqualTo(WALLET_SAT);
        assertThat(asked.size()).isEqualTo(2);
        ScriptedChain.nextBlock(view);
        assertThat(asked.size()).isEqualTo(3);
    }

    /** A stranger's crumbs make each answer hundreds of calls: questions must not pile up before a slow bitcoind. */
    @Test
    void betweenBlocksItIsNotAskedAgainBeforeItHasAnswered() {
        open(1);
        List<CompletableFuture<Wallet.Balance>> asked = new ArrayList<>();
        Runnable look = share.follow(view, slowWallet(asked), () -> true);
        IntStream.range(0, 10).forEach(time -> look.run());
        assertThat(asked.size()).isEqualTo(1);

        asked.getFirst().completeExceptionally(new IllegalStateException("away"));
        look.run();
        assertThat(asked.size()).isEqualTo(2);
    }

    private Wallet slowWallet(List<CompletableFuture<Wallet.Balance>> asked) {
        return (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Wallet.class},
                (proxy, method, none) -> method.getName().equals("balance") && asked.add(new CompletableFuture<>())
                        ? asked.getLast() : CompletableFuture.completedFuture(answers.get(method.getName())));
    }

    /** Every peer sees the payment in its mempool, and the next block may be an hour away. */
    @Test
    void whatWasSpentSinceTheLastBlockIsNotPromised() {
        Runnable look = following(new Wallet.Balance(10_000_000, 0, 0, 300_000));
        answers.put("balance", new Wallet.Balance(0, 300_000, 0, 300_000));
        look.run();
        assertThat(view.claimSat(0)).isEqualTo(300_000);
    }

    /** Its peer chooses when it signs, and has HTLCs paid on over another channel until then. */
    @Test
    void norWhatIsAboutToFundAChannel() {
        Bytes funding = Bytes.fromHex("02000000" + "01" + "11".repeat(36) + "00" + "fdffffff" + "02"
                + "b8fa930000000000" + "220020" + "22".repeat(32)
                + "e093040000000000" + "160014" + "33".repeat(20) + "00000000");
        answers.put("unseen", List.of(new Wallet.FundedTransaction(funding, Bytes32.ZEROES, 0, 2_024)));
        assertThat(promisedOfLocked(10_000_000)).as("its change").isEqualTo(300_000);
    }

    /** No claim gets it, and whoever has it may spend it at any moment. What is kept for fees comes back. */
    @Test
    void norWhatIsLeased() {
        OutPoint leased = new OutPoint(Bytes32.ZEROES, 1);
        answers.put("leases", List.of(new Wallet.Lease(Bytes32.ZEROES, leased, Long.MAX_VALUE)));
        answers.put("utxos", List.of(locked(leased, 9_700_000), locked(new OutPoint(Bytes32.ZEROES, 2), 300_000)));
        assertThat(promisedOfLocked(10_000_000)).isEqualTo(300_000);
    }

    /** Any peer knows an address of ours. For each 8,000 sat that seem to be there he has an HTLC more paid on. */
    @Test
    void norCrumbsThatCostMoreToSpendThanTheyAre() {
        view = view(6_250);
        List<Wallet.Coin> coins = new ArrayList<>(List.of(free(0, 300_000, P2WPKH)));
        IntStream.rangeClosed(1, 1_000).forEach(i -> coins.add(free(i, 330, P2WPKH)));
        answers.put("utxos", coins);
        following(new Wallet.Balance(630_000, 0, 0, 300_000));
        assertThat(view.claimSat(0)).isEqualTo(300_000);
    }

    /** At 4 sat/vB each is worth 727 sat. */
    @Test
    void norMoreSmallUtxosThanAClaimHasRoomFor() {
        answers.put("utxos", IntStream.range(0, 19_600).mapToObj(i -> free(i, 1_000, P2WPKH)).toList());
        following(new Wallet.Balance(19_600_000, 0, 0, 300_000));
        assertThat(view.claimSat(0)).isEqualTo(1_000 + 99 * 727);
    }

    /** A wallet of bitcoind's that is older than the hub may have them. */
    @Test
    void norCoinsOfAKindThatNoClaimSpends() {
        answers.put("utxos", List.of(free(0, 20_000, P2WPKH),
                free(1, 5_000_000, Bytes.fromHex("0020" + "44".repeat(32)))));
        following(new Wallet.Balance(5_020_000, 0, 0, 300_000));
        assertThat(view.claimSat(0)).isEqualTo(20_000);
    }

    private static Wallet.Coin free(int index, long sat, Bytes script) {
        return new Wallet.Coin(new Unspent(new OutPoint(Bytes32.ZEROES, index), sat, script, HEIGHT, 1), "", false);
    }

    private static Wallet.Coin locked(OutPoint coin, long sat) {
        return new Wallet.Coin(new Unspent(coin, sat, P2WPKH, HEIGHT, 1), "", true);
    }

    private long promisedOfLocked(long sat) {
        following(new Wallet.Balance(0, 0, sat, 300_000));
        return view.claimSat(0);
    }

    private Runnable following(Wallet.Balance balance) {
        open(1);
        answers.put("balance", balance);
        Wallet wallet = (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Wallet.class},
                (proxy, method, none) -> CompletableFuture.completedFuture(answers.get(method.getName())));
        Runnable look = share.follow(view, wallet, () -> true);
        look.run();
        return look;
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

    /** He lets it wait at a fee that no block takes, until the operator pays somebody. */
    @Test
    void norOneThatWaitedBefore() {
        open(1);
        share.has(HEIGHT, new Wallet.Balance(10_000_000, 0, 0, 0));
        share.has(HEIGHT, new Wallet.Balance(10_000_000, 9_700_000, 0, 0));
        for (int height = HEIGHT; height < HEIGHT + 3; height++) {
            share.has(height, new Wallet.Balance(0, 9_700_000 + 300_000, 0, 0));
            assertThat(share.of(0, FEERATE_PER_KW)).as("our change").isEqualTo(300_000);
        }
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

    /** The first look is before any channel is read, and the next one ten seconds later. */
    @Test
    void channelsThatWakeUpAfterTheFirstLookGetNoWholeReserveEach() {
        List<CompletableFuture<Wallet.Balance>> asked = new ArrayList<>();
        share.follow(view, slowWallet(asked), () -> false).run();
        asked.getLast().complete(new Wallet.Balance(WALLET_SAT, 0, 0, 0));

        IntStream.rangeClosed(1, CHANNELS).forEach(i ->
                channels.update(TestStates.ref(i), TestStates.normal(i), true, 1));
        channels.remote().claimWeight("another", WALLET_SAT * 1_000 / FEERATE_PER_KW);

        assertThat(view.claimSat(0)).as("all is promised; 0 is a whole reserve").isBetween(1L, WALLET_SAT / CHANNELS);
    }

    @Test
    void whatAStrangerCanTakeBackDoesNotBeginToCountWhenChannelsMove() {
        open(CHANNELS);
        AtomicBoolean counted = new AtomicBoolean(true);
        List<CompletableFuture<Wallet.Balance>> asked = new ArrayList<>();
        Wallet.Balance baited = new Wallet.Balance(WALLET_SAT, 10 * WALLET_SAT, 0, 0);
        share.has(HEIGHT, new Wallet.Balance(WALLET_SAT, 0, 0, 0));
        share.follow(view, slowWallet(asked), counted::get).run();
        asked.getLast().complete(baited);
        assertThat(view.claimSat(0)).isEqualTo(WALLET_SAT / CHANNELS);

        counted.set(false);
        ScriptedChain.nextBlock(view);
        asked.getLast().complete(baited);

        assertThat(view.claimSat(0)).as("0 is a whole reserve").isEqualTo(WALLET_SAT / CHANNELS);
    }
}
