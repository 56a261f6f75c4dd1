package lnhub.node.signer.chain;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.node.signer.core.Decisions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.rules.SignerContext;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.signer.rules.SignerState;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.WalletAccounts;
import lnhub.protocol.wallet.WatchedScripts;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The follower, poll by poll, on the embedded chain and the real rules. */
@Tag("ci")
class ChainFollowerTest {

    private static final int DEPTH = 3;
    private static final NodeKeys KEYS = new NodeKeys(NodeSeed.of(Bytes.wrap(new SecureRandom().generateSeed(32))),
            Optional.empty(), false);
    private static final WalletAccounts ACCOUNTS = WalletAccounts.of(KEYS.seed(), false);
    /** Shared as in a process. Only one test moves it. */
    private static final WalletWindows WINDOWS = new WalletWindows(ACCOUNTS);
    private static final Bytes OTHER_MINER = Bytes.fromHex("0014" + "07".repeat(20));

    private final RegtestChain chain = RegtestChain.inMemory(Clock.systemUTC());
    private final SignerState state = new SignerState();
    private final String password = Long.toString(new SecureRandom().nextLong());
    private RegtestServer server;
    private Instant now = Instant.now();

    /** Without channels the rules ask only for the policy and the time. */
    private final Rules rules = new Rules(state, (SignerContext) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {SignerContext.class}, (_, method, _) -> method.getName().equals("policy")
                    ? SignerPolicy.defaults(Bytes32.ZEROES) : (Object) 0L));

    private final Decisions decisions = new Decisions() {
        @Override
        public CompletableFuture<Outcome> decide(Function<Rules, Outcome> decision) {
            Outcome outcome = decision.apply(rules);
            state.apply(outcome.rows());
            return CompletableFuture.completedFuture(outcome);
        }

        @Override
        public <T> CompletableFuture<T> read(BiFunction<Rules, SignerState, T> query) {
            return CompletableFuture.completedFuture(query.apply(rules, state));
        }
    };

    @BeforeEach
    void serve() throws IOException {
        server = RegtestServer.start(chain, 0, "signer", password);
        chain.generate(10, TestMoney.SCRIPT);
    }

    @AfterEach
    void stop() {
        server.close();
        chain.close();
    }

    private ChainFollower follower(BitcoinNetwork network, WalletWindows windows) throws InterruptedException {
        ChainFollower follower = new ChainFollower(new ChainFollower.Setup(new SignerBitcoind(BitcoindConfig.of(
                server.uri(), BitcoindConfig.Credentials.of("signer", password), network)), windows, KEYS, DEPTH,
                () -> now), decisions);
        follower.poll();
        return follower;
    }

    private ChainFollower follower() throws InterruptedException {
        return follower(BitcoinNetwork.REGTEST, WINDOWS);
    }

    private int height() {
        return state.tip().orElseThrow().height();
    }

    @Test
    void aNewSignerBeginsAtTheLastBuriedBlockAndAnOldOneWhereItWas() throws InterruptedException {
        assertThat(follower().caughtUp()).isDone();
        assertThat(height()).isEqualTo(8);

        List<Bytes32> hashes = chain.generate(5, TestMoney.SCRIPT);
        follower();

        assertThat(state.tip()).contains(new Row.Tip(13, hashes.get(2)));
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true", "5, true"})
    void onlyAReorganisationOfBuriedBlocksStopsTheSigner(int undone, boolean stops) throws InterruptedException {
        ChainFollower follower = follower();
        List<Bytes32> first = chain.generate(undone, TestMoney.SCRIPT);
        follower.poll();

        chain.invalidate(first.getFirst());
        follower.poll();
        List<Bytes32> second = chain.generate(undone + DEPTH, OTHER_MINER);
        follower.poll();

        assertThat(state.tip()).contains(new Row.Tip(11 + undone, second.get(undone)));
        assertThat(state.stopped().filter(why -> why.contains("block 11")).isPresent()).isEqualTo(stops);
    }

    @Test
    void aBranchThatBitcoindHasNeverSeenStopsTheSigner() throws InterruptedException {
        state.apply(List.of(new Row.Tip(7, Bytes32.fromHex("01".repeat(32)))));

        assertThat(follower().isCurrent()).isTrue();

        assertThat(state.stopped()).isPresent();
        assertThat(height()).isEqualTo(8);
    }

    @Test
    void aBitcoindThatIsBehindTheSignerIsWaitedFor() throws InterruptedException {
        state.apply(List.of(new Row.Tip(11, Bytes32.ZEROES)));

        ChainFollower follower = follower();

        assertThat(follower.caughtUp()).as("force closes are signed").isDone();
        assertThat(follower.isCurrent()).isFalse();
        assertThat(state.stopped()).isEmpty();
    }

    @Test
    void onAnotherNetworkANewSignerNeverServes() throws InterruptedException {
        assertThat(follower(BitcoinNetwork.SIGNET, WINDOWS).caughtUp()).isNotDone();
        assertThat(state.tip()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"59, true", "60, false"})
    void withoutBitcoindItIsCurrentForAnHour(int minutes, boolean current) throws InterruptedException {
        ChainFollower follower = follower();
        server.close();

        now = now.plus(Duration.ofMinutes(minutes));
        follower.poll();

        assertThat(follower.isCurrent()).isEqualTo(current);
    }

    @Test
    void aBuriedPaymentMovesTheWalletsWindowForGood() throws InterruptedException {
        Bytes last = ACCOUNTS.script(Branch.INTERNAL.path(WatchedScripts.GAP - 1));
        Bytes beyond = ACCOUNTS.script(Branch.INTERNAL.path(WatchedScripts.GAP));
        ChainFollower follower = follower();
        chain.generate(DEPTH - 1, last);
        follower.poll();
        assertThat(follower.isWallet(beyond)).isFalse();

        chain.generate(1, OTHER_MINER);
        follower.poll();

        assertThat(follower.isWallet(beyond)).isTrue();
        assertThat(follower(BitcoinNetwork.REGTEST, new WalletWindows(ACCOUNTS)).isWallet(beyond)).isTrue();
    }

    @Test
    void theFeerateIsThatOfTheLatestBlockOrZero() throws InterruptedException {
        ChainFollower follower = follower();
        assertThat(follower.feeratePerKw()).isZero();

        chain.estimateFeerate(10_000);
        chain.generate(1, OTHER_MINER);
        follower.poll();

        assertThat(follower.feeratePerKw()).isEqualTo(2_500);
    }

    @Test
    void outputsThatOnlyTheMempoolHasSpentAreFound() throws InterruptedException {
        chain.generate(100, OTHER_MINER);
        Transaction reward = chain.nodeAt(1).orElseThrow().block().tx.getFirst();
        Transaction parent = TestMoney.spend(reward, TestMoney.pay(4_999_990_000L));
        chain.submit(parent);
        chain.submit(TestMoney.spend(parent, TestMoney.pay(4_999_980_000L)));
        ChainTransaction confirmed = ChainTransaction.parse(Bytes.wrap(Transaction.write(reward)));
        ChainTransaction unconfirmed = ChainTransaction.parse(Bytes.wrap(Transaction.write(parent)));

        assertThat(follower().outputs(List.of(confirmed.outPoint(0), unconfirmed.outPoint(0), unconfirmed.outPoint(1),
                unconfirmed.outPoint(-1), new OutPoint(Bytes32.ZEROES, 0)))).isEqualTo(Map.of(
                        confirmed.outPoint(0), confirmed.outputs().getFirst(),
                        unconfirmed.outPoint(0), unconfirmed.outputs().getFirst()));
    }
}
