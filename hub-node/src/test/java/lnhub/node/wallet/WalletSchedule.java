package lnhub.node.wallet;

import static lnhub.node.wallet.SeedWalletFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Script;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.SteppedChain;
import lnhub.node.wallet.WalletModel.Payment;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;

/** One seeded life of a {@link SeedWallet}, with all that its users, strangers and miners may do. */
final class WalletSchedule {
    private static final int STEPS = 60;
    /** Strangers have a mature reward for each step. */
    private static final int BIRTH = 110 + STEPS;
    private static final int DAY = 150;
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000));

    final List<String> trace = new ArrayList<>();
    private final Random random;
    private final WalletTransactions table;
    private final RegtestChain regtest = RegtestChain.inMemory(CLOCK);
    private final SteppedChain chain = new SteppedChain(regtest);
    private final MemoryWalletStore kept = new MemoryWalletStore();
    private final WalletModel model = new WalletModel();
    private final List<Transaction> rewardsSpent = new ArrayList<>();
    private final List<ChainTransaction> fundings = new ArrayList<>();
    private SeedWallet wallet;
    private Bytes address;
    private long minimumSatPerKvb;
    private int replacements;

    WalletSchedule(long seed, WalletTransactions table) {
        this.random = new Random(new Random(seed).nextLong());
        this.table = table;
    }

    void run() throws Exception {
        regtest.generate(BIRTH + 5, TestMoney.SCRIPT);
        open();
        address = get(wallet.closingScript());
        for (int i = 0; i < STEPS; i++) {
            step();
            check();
        }
        minimum(0);
        for (int blocks : new int[] {DAY, DAY, 12}) {
            fundings.forEach(this::publish);
            mine(blocks);
            check();
        }
        trace.add("nothing may be locked any more");
        get(wallet.keepForFees(List.of()));
        model.feeCoins.clear();
        model.steadyFeeCoins.clear();
        model.open.clear();
        check();
        model.checkSettled(rows(), truth());
    }

    private void step() throws Exception {
        switch (random.nextInt(24)) {
            case 0, 1, 2, 3 -> deposit();
            case 4, 5, 6, 7 -> pay();
            case 8 -> payAgain();
            case 9 -> fund();
            case 10 -> fees();
            case 11 -> restart();
            case 12 -> mine(DAY);
            case 13, 14, 15 -> mine(1);
            default -> others();
        }
    }

    /** What needs no wallet. */
    private void others() {
        switch (random.nextInt(8)) {
            case 0 -> minimum(minimumSatPerKvb == 0 ? 20_000 : 0);
            case 1 -> replaceDeposit();
            case 2, 3 -> model.made.values().stream().filter(tx -> random.nextInt(3) > 0).forEach(this::publish);
            case 4 -> mine(1 + random.nextInt(3));
            default -> reorganise();
        }
    }

    private void check() throws Exception {
        chain.tell(random);
        get(wallet.balance());
        model.check(wallet, rows(), truth());
    }

    private ChainTruth truth() {
        return new ChainTruth(chain, BIRTH, regtest.tip().height());
    }

    private List<WalletTransactions.Row> rows() throws Exception {
        return table.page(0, Integer.MAX_VALUE, true, 0, WalletTransactions.MAX_LIMIT);
    }

    private void open() throws Exception {
        WalletStore store = kept.store();
        wallet = SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> BIRTH,
                store, TransactionLog.open(table, CLOCK, changed -> { }).whileHeld(store), ManualSweeper.NEVER);
        chain.tell(random);
        get(wallet.balance());
    }

    private void restart() throws Exception {
        trace.add("stop");
        wallet.close();
        for (int i = random.nextInt(3); i > 0; i--) {
            others();
        }
        trace.add("start");
        open();
    }

    private void publish(ChainTransaction tx) {
        model.made.putIfAbsent(tx.txid(), tx);
        if (chain.publish(tx.raw()).toCompletableFuture().join() instanceof Published.Accepted) {
            trace.add("the mempool has " + tx.txid());
        }
    }

    private void publish(Transaction tx) {
        publish(ChainTransaction.parse(TestMoney.raw(tx)));
    }

    private void minimum(long satPerKvb) {
        trace.add("mempool minimum " + satPerKvb);
        minimumSatPerKvb = satPerKvb;
        regtest.mempoolMinimum(satPerKvb);
    }

    private void mine(int blocks) {
        trace.add("mine " + blocks + " on " + regtest.tip().height());
        if (blocks == DAY) {
            ChainTruth truth = truth();
            model.open.values().stream().filter(tx -> ChainTruth.inputs(tx).stream()
                    .anyMatch(coin -> !truth.heights.containsKey(coin.txid())))
                    .forEach(tx -> model.mayBeGivenUp.add(tx.txid()));
        }
        for (int i = 0; i < blocks; i++) {
            regtest.generate(1, TestMoney.SCRIPT);
            chain.tell(random);
        }
    }

    private void reorganise() {
        int depth = 1 + random.nextInt(4);
        boolean comeBack = random.nextInt(3) == 0;
        trace.add("undo " + depth + (comeBack ? "" : ", and the mempool is lost"));
        regtest.invalidate(chain.at(regtest.tip().height() + 1 - depth).hash());
        regtest.mempoolMinimum(comeBack ? minimumSatPerKvb : Integer.MAX_VALUE);
        regtest.mempoolMinimum(minimumSatPerKvb);
        if (random.nextInt(3) == 0) {
            replaceDeposit();
        }
        regtest.generate(depth + random.nextInt(2), TestMoney.SCRIPT);
    }

    /** Of one coin or two, perhaps through a transaction that the wallet knows nothing of, and mostly mined at once. */
    private void deposit() {
        trace.add("deposit");
        Transaction from = TestMoney.of(chain.at(1 + rewardsSpent.size()).transactions().getFirst());
        rewardsSpent.add(from);
        long feeSat = random.nextBoolean() ? 500 : 8_000;
        if (random.nextInt(4) == 0) {
            from = spend(from, 0, feeSat);
            publish(from);
        }
        publish(spend(from, 1 + random.nextInt(2), feeSat));
        mine(random.nextInt(4) == 0 ? 0 : 1);
    }

    private void replaceDeposit() {
        trace.add("replace a deposit");
        pick(rewardsSpent).ifPresent(from -> publish(spend(from, random.nextInt(2), 40_000L * ++replacements)));
    }

    private Transaction spend(Transaction from, int coins, long feeSat) {
        List<TxOut> outputs = new ArrayList<>();
        random.longs(coins, 200_000, 1_000_000).forEach(sat -> outputs.add(TestMoney.pay(sat, address)));
        outputs.addFirst(TestMoney.pay(from.txOut.getFirst().amount.toLong() - feeSat
                - outputs.stream().mapToLong(output -> output.amount.toLong()).sum()));
        return TestMoney.spend(from, outputs.toArray(TxOut[]::new));
    }

    /** Mostly one of the last. */
    private <T> Optional<T> pick(List<T> all) {
        return all.isEmpty() ? Optional.empty()
                : Optional.of(all.reversed().get(random.nextInt(1 + random.nextInt(all.size()))));
    }

    private Bytes payee() {
        return TestMoney.script(Script.pay2wsh(("payee " + trace.size()).getBytes()));
    }

    private int feeratePerKw() {
        return random.nextBoolean() ? 300 : 6_000 + random.nextInt(6_000);
    }

    /** Some leave no change. */
    private void pay() throws Exception {
        Bytes32 request = random.nextBoolean() ? Wallet.UNNAMED : PaymentName.of("id " + trace.size(), "terms");
        long freeSat = get(wallet.balance()).confirmedSat();
        if (random.nextInt(4) == 0) {
            long coins = get(wallet.utxos()).stream().filter(coin -> !coin.locked() && coin.output().height() > 0)
                    .count();
            send(request, payee(), Math.max(10_000, freeSat - 200 - 82 * coins), 300);
        } else {
            send(request, payee(), 10_000 + random.nextLong(1 + freeSat), feeratePerKw());
        }
    }

    private void send(Bytes32 request, Bytes payee, long amountSat, int feeratePerKw) throws Exception {
        unlessRefused(wallet.send(request, payee, amountSat, feeratePerKw)).ifPresent(funded -> {
            ChainTransaction tx = signed("pay", funded);
            model.made.put(tx.txid(), tx);
            model.payments.add(new Payment(request, payee, amountSat, funded));
        });
    }

    /** Who has no request id looks at the list first. */
    private void payAgain() throws Exception {
        Optional<Payment> repeated = pick(model.payments);
        if (repeated.isEmpty()) {
            return;
        }
        Payment first = repeated.get();
        trace.add("ask again for " + first.funded().txid());
        if (!first.request().equals(Wallet.UNNAMED)) {
            model.checkFound(wallet.send(first.request(), first.payee(), first.amountSat(), feeratePerKw()), first,
                    truth());
        } else if (rows().stream().flatMap(row -> ChainTransaction.parse(row.raw()).outputs().stream())
                .noneMatch(output -> output.scriptPubkey().equals(first.payee()))) {
            send(Wallet.UNNAMED, first.payee(), first.amountSat(), feeratePerKw());
        }
    }

    private void fund() throws Exception {
        Optional<FundedTransaction> funded =
                unlessRefused(wallet.fund(payee(), 10_000 + random.nextInt(900_000), feeratePerKw()));
        if (funded.isEmpty()) {
            return;
        }
        ChainTransaction tx = signed("fund", funded.get());
        check();
        if (random.nextInt(3) == 0) {
            trace.add("release it");
            get(wallet.release(tx.txid()));
            model.open.remove(tx.txid());
        } else {
            fundings.add(tx);
            publish(tx);
        }
    }

    private ChainTransaction signed(String what, FundedTransaction funded) {
        ChainTransaction tx = ChainTransaction.parse(funded.signedTx());
        trace.add(what + " " + tx.txid() + " with " + ChainTruth.inputs(tx) + " to " + tx.outputs().size());
        model.open.put(tx.txid(), tx);
        return tx;
    }

    /** A claim gets coins, perhaps spends one, and perhaps gives them back. */
    private void fees() throws Exception {
        List<FeeInput> coins = get(wallet.feeUtxos()).stream().sorted(Comparator.comparing(FeeInput::outPoint))
                .limit(1 + random.nextInt(2)).toList();
        assertThat(get(wallet.keepForFees(coins))).as("offered, and taken by a payment").isEmpty();
        List<OutPoint> outPoints = coins.stream().map(FeeInput::outPoint).toList();
        trace.add("keep for fees " + outPoints);
        model.feeCoins.retainAll(outPoints);
        model.steadyFeeCoins.retainAll(outPoints);
        outPoints.stream().filter(model.feeCoins::add).forEach(model.steadyFeeCoins::add);
        if (!coins.isEmpty() && random.nextBoolean()) {
            Transaction bare = new Transaction(2, List.of(TestMoney.input(outPoints.getFirst())),
                    List.of(TestMoney.pay(coins.getFirst().amountSat() - 500 - random.nextInt(4_000), address)), 0);
            publish(ChainTransaction.parse(get(wallet.signFeeInputs(TestMoney.raw(bare), Optional.empty()))));
        }
        if (random.nextBoolean()) {
            trace.add("give them back");
            get(wallet.keepForFees(List.of()));
            model.feeCoins.clear();
            model.steadyFeeCoins.clear();
        }
    }

    private <T> Optional<T> unlessRefused(CompletionStage<T> asked) throws Exception {
        try {
            return Optional.of(get(asked));
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof InsufficientFunds || failed.getMessage().contains("network refuses"))) {
                throw failed;
            }
            trace.add(failed.getCause().getMessage());
            return Optional.empty();
        }
    }
}
