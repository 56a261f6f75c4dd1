package lnhub.actors.rpc;

import akka.actor.Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.SpendingCost;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.Capability;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.UtxoWorth;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** The wallet's addresses, balance and UTXOs. */
public record WalletQueries(ApiServices services) {
    private static final int MAX_OUTPUTS = 1_000;
    /** It must fit into one message between processes. */
    private static final int MAX_MESSAGE_BYTES = 32_768;

    /** @param internal whether it has change, or what a channel has paid */
    public record Address(String address, boolean taproot, boolean internal, long balanceSat) {
    }

    public record FeeEstimate(long feeSat, List<Unspent> inputs) {
    }

    /** An address is handed out even if it cannot be added to the list: the wallet has stored it. */
    public CompletionStage<String> newAddress(boolean taproot) {
        Wallet wallet = services.chain().wallet();
        return Refusals.ofWallet(taproot ? wallet.newTaprootAddress() : wallet.newAddress()).thenCompose(address ->
                services.tables().ask(() -> {
                    services.tables().addresses().add(address);
                    return address;
                }).exceptionally(_ -> address));
    }

    /** The latest that the API has handed out, and each that has a UTXO. */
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

    public CompletionStage<WalletBalance> balance() {
        NodeChannels channels = services.channels().all();
        Wallet wallet = services.chain().wallet();
        return Refusals.ofWallet(wallet.balance().thenCombine(wallet.utxos(), (balance, coins) -> {
            FreeUtxos free = FreeUtxos.of(coins);
            UtxoWorth worth = new UtxoWorth(free.forClaims(),
                    channels.all().stream().allMatch(channel -> channel.params().format().funderPaysFee())
                            ? UtxoWorth.MAX_INPUTS : UtxoWorth.MAX_TRUC_INPUTS);
            // The list of UTXOs also has block rewards that are not mature.
            long promisedPerKw = Math.min(worth.promisedPerKw(channels.withAnchors(), channels.mostSlots()),
                    SweepPromise.feeratePerKw(balance.confirmedSat(), channels.withAnchors(), channels.mostSlots()));
            return new WalletBalance(balance.confirmedSat(), balance.unconfirmedSat(), balance.lockedSat(),
                    balance.feeReserveSat(), promisedPerKw, balance.confirmedSat() - free.forReserveSat(balance));
        }));
    }

    /** Those that are not locked or leased. */
    public CompletionStage<List<Wallet.Coin>> utxos() {
        return Refusals.ofWallet(services.chain().wallet().utxos())
                .thenApply(utxos -> utxos.stream().filter(utxo -> !utxo.locked()).toList());
    }

    /**
     * What one transaction that pays these would cost now. Nothing is locked.
     *
     * @param amountsSat         by address
     * @param leastConfirmations of the UTXOs that pay
     */
    public CompletionStage<FeeEstimate> estimateFee(Map<String, Long> amountsSat, int feeratePerKw,
            int leastConfirmations) {
        Refusals.within("the number of outputs", amountsSat.size(), 1, MAX_OUTPUTS);
        amountsSat.values().forEach(sat ->
                Refusals.within("the amount in satoshi", sat, 1, UnsignedTransaction.MAX_MONEY_SAT));
        List<Integer> scripts = amountsSat.keySet().stream().map(address -> script(address).length()).toList();
        SpendingCost cost = new SpendingCost(scripts, amountsSat.values().stream().mapToLong(Long::longValue).sum(),
                feeratePerKw);
        return utxos().thenApply(utxos -> {
            List<Unspent> inputs = cost.choose(utxos.stream().map(Wallet.Coin::output)
                    .filter(utxo -> utxo.confirmations() >= leastConfirmations).toList());
            return new FeeEstimate(cost.feeWithChangeSat(inputs), inputs);
        });
    }

    /** From 0 to 1, which it is only once the scan has finished; empty if the wallet is not being recovered. */
    public CompletionStage<Optional<Double>> recoveryProgress() {
        requireWalletTools(services);
        return Refusals.ofWallet(services.chain().wallet().recovery()).thenApply(found -> found.map(scan -> {
            double scanned = Math.max(0, scan.height() - scan.fromHeight() + 1);
            return scan.finished() ? 1
                    : scanned / (scanned + Math.max(1, services.chain().view().height() - scan.height()));
        }));
    }

    public CompletionStage<Bytes> signMessage(String address, Bytes message) {
        Refusals.within("the length of the message", message.length(), 0, MAX_MESSAGE_BYTES);
        requireWalletTools(services);
        return Refusals.ofWallet(services.chain().wallet().signMessage(script(address), message));
    }

    public Bytes script(String address) {
        return Refusals.read("address", address, services.chain().wallet()::scriptOf);
    }

    /** The wallet may be open in a process of the previous release, which could not read the request. */
    static void requireWalletTools(ApiServices services) {
        if (!AkkaKryoSerializer.registry(services.system()).clusterVersion().allows(Capability.WALLET_TOOLS)) {
            throw Refusals.precondition("this call needs cluster version " + Capability.WALLET_TOOLS.clusterVersion()
                    + ": upgrade all processes, and commit it");
        }
    }
}
