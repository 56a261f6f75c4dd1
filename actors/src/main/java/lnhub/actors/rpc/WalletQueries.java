package lnhub.actors.rpc;

import akka.actor.Address;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.api.WalletApi;
import lnhub.actors.chain.Wallet;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.SpendingCost;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.persistence.tables.WalletTransactions.Row;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.script.Script;
import org.bitcoinj.script.ScriptException;

/** The node's money on chain as it is shown: its coins from the wallet, its transactions from a table. */
public final class WalletQueries implements WalletApi {
    private static final int MAX_TARGET = 1_008;
    private static final int MAX_OUTPUTS = 1_000;
    private static final long MAX_MONEY_SAT = 2_100_000_000_000_000L;
    /** Of the script that two keys share: a channel's funding output (BOLT 3, "Funding Transaction Output"). */
    private static final int FUNDING_SCRIPT_SIZE = 71;
    private static final byte OP_2 = 0x52;
    private static final byte OP_CHECKMULTISIG = (byte) 0xae;

    private final ApiServices services;

    public WalletQueries(ApiServices services) {
        this.services = services;
    }

    @Override
    public CompletionStage<List<Coin>> unspent() {
        return Refusals.ofWallet(services.chain().wallet().utxos()).thenApply(coins -> coins.stream()
                .filter(coin -> !coin.locked()).map(coin -> new Coin(coin.output().outPoint(),
                        coin.output().amountSat(), coin.output().scriptPubkey(), coin.address(),
                        coin.output().confirmations())).toList());
    }

    @Override
    public FeeEstimate feeWithin(int blocks) {
        Refusals.within("the number of blocks", blocks, 1, MAX_TARGET);
        return new FeeEstimate(services.chain().view().feerateWithin(blocks),
                services.chain().view().mempoolMinimum());
    }

    @Override
    public boolean lacksEstimates() {
        return services.chain().view().lacksFeeRates();
    }

    @Override
    public CompletionStage<Cost> costOf(Map<String, Long> amountsSat, int blocks, int leastConfirmations) {
        Refusals.within("the number of outputs", amountsSat.size(), 1, MAX_OUTPUTS);
        amountsSat.values().forEach(sat -> Refusals.within("the amount in satoshi", sat, 1, MAX_MONEY_SAT));
        List<Integer> scripts = amountsSat.keySet().stream().map(address ->
                Refusals.read("address", address, services.chain().wallet()::scriptOf).length()).toList();
        SpendingCost cost = new SpendingCost(scripts, amountsSat.values().stream().mapToLong(Long::longValue).sum(),
                feeWithin(blocks).perKw());
        return unspent().thenApply(coins -> cost.with(coins.stream()
                .filter(coin -> coin.confirmations() >= leastConfirmations).toList()));
    }

    @Override
    public CompletionStage<List<Transaction>> transactions(Span span) {
        Refusals.within("the number of transactions", span.limit(), 1, MAX_TRANSACTIONS);
        WalletTransactions table = services.tables().transactions();
        return requireList().thenCompose(listed -> services.tables().ask(() -> span.claims()
                ? table.claims(span.from(), span.to(), span.unconfirmed(), span.offset(), span.limit()).stream()
                        .filter(WalletQueries::isSweep).toList()
                : table.page(span.from(), span.to(), span.unconfirmed(), span.offset(), span.limit())))
                .thenCompose(this::described);
    }

    /** With their labels, and sweeps with their fees. */
    private CompletionStage<List<Transaction>> described(List<Row> rows) {
        List<Row> lackingFees = rows.stream().filter(row -> row.feeSat() == 0 && isSweep(row)).toList();
        return SweepFees.of(lackingFees, services).thenCompose(fees -> services.tables().ask(() -> {
            int tip = services.chain().view().height();
            Map<Bytes32, String> labels = services.tables().labels().of(rows.stream().map(Row::txid).toList());
            return rows.stream().map(row -> transaction(row, tip, fees.getOrDefault(row.txid(), row.feeSat()), labels))
                    .toList();
        }));
    }

    private static boolean isSweep(Row row) {
        return row.claim() && !closesAChannel(row.raw());
    }

    @Override
    public CompletionStage<Long> count(int from, int to, boolean unconfirmed) {
        return services.tables().ask(() -> services.tables().transactions().count(from, to, unconfirmed));
    }

    /** Fails where nobody writes the wallet's transactions down. */
    CompletionStage<Void> requireList() {
        return services.tables().ask(() -> {
            if (!services.tables().transactions().areListed()) {
                throw Refusals.precondition("the wallet is bitcoind's, which lists its transactions itself:"
                        + " bitcoin-cli listtransactions. A payment that no mempool has taken yet is missing there, and"
                        + " is made later: until then another one to the same address is refused");
            }
            return null;
        });
    }

    @Override
    public CompletionStage<Transaction> find(Bytes32 txid) {
        return requireList().thenCompose(_ -> transaction(txid)).thenApply(found ->
                found.orElseThrow(() -> Refusals.notFound("the wallet has no transaction " + txid.reversed())));
    }

    @Override
    public CompletionStage<String> newTaprootAddress() {
        return listed(services.chain().wallet().newTaprootAddress(), services);
    }

    /** An address is handed out also if the list cannot be written: the wallet has stored it. */
    static CompletionStage<String> listed(CompletionStage<String> fresh, ApiServices services) {
        return Refusals.ofWallet(fresh).thenCompose(address -> services.tables().ask(() -> {
            services.tables().addresses().add(address);
            return address;
        }).exceptionally(_ -> address));
    }

    @Override
    public CompletionStage<List<Address>> addresses() {
        Wallet wallet = services.chain().wallet();
        return Refusals.ofWallet(wallet.utxos()).thenCompose(coins -> services.tables().ask(() -> {
            Map<String, Address> all = new LinkedHashMap<>();
            services.tables().addresses().all().forEach(address ->
                    all.put(address, new Address(address, Taproot.isScript(wallet.scriptOf(address)), false, 0)));
            for (Wallet.Coin coin : coins) {
                boolean internal = !all.containsKey(coin.address()) && services.tables().transactions()
                        .find(coin.output().outPoint().txid())
                        .filter(row -> row.claim() || !row.ourInputs().isEmpty()).isPresent();
                all.merge(coin.address(), new Address(coin.address(), Taproot.isScript(coin.output().scriptPubkey()),
                        internal, coin.output().amountSat()), (known, more) -> new Address(known.address(),
                                known.taproot(), known.internal(), known.balanceSat() + more.balanceSat()));
            }
            return List.copyOf(all.values());
        }));
    }

    public CompletionStage<Optional<Transaction>> transaction(Bytes32 txid) {
        return services.tables().ask(() -> services.tables().transactions().find(txid).stream().toList())
                .thenCompose(this::described).thenApply(found -> found.stream().findFirst());
    }

    /** What both sides agreed on, or a commitment: it takes nothing that a channel had left, it leaves it. */
    private static boolean closesAChannel(Bytes raw) {
        return !raw.isEmpty() && ChainTransaction.parse(raw).inputs().stream()
                .flatMap(input -> input.witness().stream().skip(Math.max(0, input.witness().size() - 1)))
                .anyMatch(script -> script.length() == FUNDING_SCRIPT_SIZE && script.at(0) == OP_2
                        && script.at(FUNDING_SCRIPT_SIZE - 1) == OP_CHECKMULTISIG);
    }

    private Transaction transaction(Row row, int tip, long feeSat, Map<Bytes32, String> labels) {
        Optional<ChainTransaction> tx = row.raw().isEmpty() ? Optional.empty()
                : Optional.of(ChainTransaction.parse(row.raw()));
        boolean confirmed = row.height() != WalletTransactions.UNCONFIRMED;
        return new Transaction(row.txid(), row.height(), confirmed ? Math.max(1, tip - row.height() + 1) : 0,
                confirmed ? Optional.of(row.blockHash()) : Optional.empty(), Instant.ofEpochSecond(row.timeS()),
                row.amountSat(), feeSat, tx.map(read -> inputs(read, row)).orElse(List.of()),
                tx.map(read -> outputs(read, row)).orElse(List.of()), row.raw(),
                labels.getOrDefault(row.txid(), ""));
    }

    private static List<Input> inputs(ChainTransaction tx, Row row) {
        return IntStream.range(0, tx.inputs().size()).mapToObj(i ->
                new Input(tx.inputs().get(i).outPoint(), row.ourInputs().get(i))).toList();
    }

    private List<Output> outputs(ChainTransaction tx, Row row) {
        return IntStream.range(0, tx.outputs().size()).mapToObj(i -> {
            TransactionOutput output = tx.outputs().get(i);
            return new Output(output.amountSat(), output.scriptPubkey(), address(output.scriptPubkey()),
                    row.ourOutputs().get(i));
        }).toList();
    }

    private Optional<String> address(Bytes script) {
        try {
            return Optional.of(Script.parse(script.toArray())
                    .getToAddress(NodeFacts.bitcoin(services.facts().network())).toString());
        } catch (ScriptException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    public Subscription transactions(Updates<Transaction> updates) {
        return TransactionStream.start(services, this, updates);
    }
}
