package lnhub.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainException.Kind;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RpcError;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls to one named wallet of a bitcoind, which is made when it is missing and loaded when it is not. */
final class BitcoindWalletRpc implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BitcoindWalletRpc.class);
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    /** In an output descriptor (BIP 380), as in {@code wpkh([d34db33f/84h/0h/0h]xpub...)}. */
    private static final Pattern KEY_ORIGIN = Pattern.compile("\\[([0-9a-f]{8})[/\\]]");
    private static final int MOST_CONFIRMATIONS = 9_999_999;
    /** Who sends more coins of this size than can be listed has given us bitcoins. */
    private static final long LARGE_SAT = 10_000;
    /** Half of the unpaid addresses in a row that a backup looks past (bitcoind's -keypool). */
    private static final int CLOSING_ADDRESSES = 500;
    private static final String CLOSING_LABEL = "closing";

    private final BitcoindConfig config;
    private final String name;
    private final BitcoindRpc node;
    private final BitcoindRpc wallet;
    /** Said once. */
    private boolean flooded;

    /** A transaction that bitcoind made and signed. */
    record Made(Bytes rawTransaction, long feeSat) {
    }

    /** @param confirmations 0 while only the mempool has it */
    record Listed(OutPoint outPoint, long amountSat, Bytes script, String address, int confirmations) {
    }

    BitcoindWalletRpc(BitcoindConfig config, String name) {
        this.config = config;
        this.name = name;
        this.node = new BitcoindRpc(config);
        this.wallet = new BitcoindRpc(config.withUri(config.uri().resolve("/wallet/" + name)));
    }

    private JsonNode call(String method, Object... params) throws InterruptedException {
        try {
            return wallet.call(method, params);
        } catch (RpcError error) {
            if (error.code() != RpcError.WALLET_NOT_FOUND) {
                throw error;
            }
            load(false);
            return wallet.call(method, params);
        }
    }

    /**
     * @param isNew whether it may be made
     * @throws ChainException when bitcoind has no wallets, or not this one, or it cannot sign
     */
    void load(boolean isNew) throws InterruptedException {
        try {
            node.call("loadwallet", name, true);
        } catch (RpcError error) {
            switch (error.code()) {
                case RpcError.WALLET_ALREADY_LOADED -> { }
                case RpcError.WALLET_NOT_FOUND -> make(isNew, error);
                case RpcError.METHOD_NOT_FOUND -> throw new ChainException(Kind.REFUSED, "bitcoind at " + config.uri()
                        + " has no wallets: it was built or started without them (-disablewallet)", error);
                default -> throw OneAtATime.refused(error);
            }
        }
        JsonNode info = wallet.call("getwalletinfo");
        if (!info.path("descriptors").asBoolean() || !info.path("private_keys_enabled").asBoolean()) {
            throw new ChainException(Kind.REFUSED, "bitcoind's wallet " + name + " cannot be used: it must be a"
                    + " descriptor wallet with private keys");
        }
    }

    /** HTLCs are taken on for what the wallet has. It is opened all the same: some claims need only an address. */
    void requireUnlocked() throws InterruptedException {
        if (call("getwalletinfo").path("unlocked_until").asLong(1) == 0) {
            throw new ChainException(Kind.REFUSED, "bitcoind's wallet " + name + " is locked and signs no claim:"
                    + " give it its passphrase with walletpassphrase, after each start of bitcoind");
        }
    }

    /** What is kept of it goes by its keys: each bitcoind may have a wallet of that name. */
    WalletState state(WalletStore store) throws InterruptedException {
        List<Bytes> ids = Stream.concat(fingerprints().stream().map(each -> name + " " + each), Stream.of(name))
                .map(id -> Bytes.wrap(id.getBytes(StandardCharsets.UTF_8))).toList();
        return new WalletState(store, ids.getFirst(), Set.copyOf(ids));
    }

    private Set<String> fingerprints() throws InterruptedException {
        Set<String> found = new LinkedHashSet<>();
        for (JsonNode descriptor : call("listdescriptors").path("descriptors")) {
            Matcher origin = KEY_ORIGIN.matcher(descriptor.path("desc").asText());
            while (origin.find()) {
                found.add(origin.group(1));
            }
        }
        return found;
    }

    private void make(boolean isNew, RpcError missing) throws InterruptedException {
        if (!isNew) {
            throw new ChainException(Kind.REFUSED, "bitcoind at " + config.uri() + " has no wallet " + name
                    + ", in which this node has its coins: bring it from the bitcoind that has it, with backupwallet"
                    + " and restorewallet", missing);
        }
        node.call("createwallet", name, false, false, "", false, true, true);
    }

    String newAddress() throws InterruptedException {
        return call("getnewaddress", "", "bech32").asText();
    }

    String newTaprootAddress() throws InterruptedException {
        return call("getnewaddress", "", "bech32m").asText();
    }

    /** Most channels never use theirs: with a new one for each, a backup would miss all that is paid after them. */
    String closingAddress() throws InterruptedException {
        return closingAddresses(1).getFirst();
    }

    /** So many different ones of them, for whatever else may never be paid. */
    List<String> closingAddresses(int count) throws InterruptedException {
        List<String> known = new ArrayList<>(closingAddresses());
        Collections.shuffle(known);
        List<String> some = new ArrayList<>();
        while (some.size() < count && known.size() + some.size() < CLOSING_ADDRESSES) {
            some.add(call("getnewaddress", CLOSING_LABEL, "bech32").asText());
        }
        some.addAll(known.subList(0, count - some.size()));
        return some;
    }

    private List<String> closingAddresses() throws InterruptedException {
        try {
            return call("getaddressesbylabel", CLOSING_LABEL).propertyStream().map(Map.Entry::getKey).toList();
        } catch (RpcError error) {
            if (error.code() == RpcError.UNKNOWN_LABEL) {
                return List.of();
            }
            throw error;
        }
    }

    String newChangeAddress() throws InterruptedException {
        return call("getrawchangeaddress", "bech32").asText();
    }

    /** By what a mempool or a block has had. */
    boolean isPaid(String address) throws InterruptedException {
        return sat(call("getreceivedbyaddress", address, 0)) > 0;
    }

    /**
     * In a wallet that only we use, called by one thread at a time, what it chose is free until we lock it.
     *
     * @param more whether it may add coins where those that are named do not suffice
     */
    Made make(Map<String, Long> payments, String change, int feeratePerKw, CoinChoice coins, boolean more)
            throws InterruptedException {
        ArrayNode outputs = JSON.arrayNode();
        payments.forEach((address, amountSat) -> outputs.addObject().put(address, bitcoin(amountSat)));
        ObjectNode options = JSON.objectNode()
                .put("fee_rate", BigDecimal.valueOf(feeratePerKw * 4L, 3))
                .put("minconf", coins.leastConfirmations()).put("add_inputs", more)
                .put("include_unsafe", false).put("replaceable", true).put("change_address", change);
        JsonNode made = call("walletcreatefundedpsbt", json(coins.coins()), outputs, 0, options);
        String signed = call("walletprocesspsbt", made.path("psbt").asText()).path("psbt").asText();
        JsonNode whole = call("finalizepsbt", signed);
        if (!whole.path("complete").asBoolean()) {
            throw new ChainException(Kind.REFUSED, "bitcoind's wallet " + name + " did not sign: are keys missing?");
        }
        return new Made(Bytes.fromHex(whole.path("hex").asText()), sat(made.path("fee")));
    }

    /**
     * The transaction with the signatures that the wallet can add. Inputs that neither the chain nor the mempool nor
     * the wallet knows, nor this parent has, stay as they are.
     */
    Bytes sign(Bytes transaction, Optional<ChainTransaction> parent) throws InterruptedException {
        ArrayNode outputs = JSON.arrayNode();
        parent.ifPresent(tx -> {
            for (int i = 0; i < tx.outputs().size(); i++) {
                outputs.addObject().put("txid", tx.txid().reversed().toHex()).put("vout", i)
                        .put("scriptPubKey", tx.outputs().get(i).scriptPubkey().toHex())
                        .put("amount", bitcoin(tx.outputs().get(i).amountSat()));
            }
        });
        return Bytes.fromHex(call("signrawtransactionwithwallet", transaction.toHex(), outputs).path("hex").asText());
    }

    /** Locks coins, so that a restart of bitcoind does not free them. What is locked already stays so. */
    void lock(Collection<OutPoint> coins) throws InterruptedException {
        if (!coins.isEmpty()) {
            call("lockunspent", false, json(coins), true);
        }
    }

    /** What is not locked is passed over. */
    void unlock(Collection<OutPoint> coins) throws InterruptedException {
        Set<OutPoint> locked = new HashSet<>(locked());
        locked.retainAll(coins);
        if (!locked.isEmpty()) {
            call("lockunspent", true, json(locked));
        }
    }

    void unlockAll() throws InterruptedException {
        call("lockunspent", true);
    }

    private static ArrayNode json(Collection<OutPoint> coins) {
        ArrayNode array = JSON.arrayNode();
        coins.forEach(coin -> array.addObject().put("txid", coin.txid().reversed().toHex())
                .put("vout", Integer.toUnsignedLong(coin.index())));
        return array;
    }

    Set<OutPoint> locked() throws InterruptedException {
        Set<OutPoint> locked = new HashSet<>();
        call("listlockunspent").forEach(coin -> locked.add(outPoint(coin)));
        return locked;
    }

    private static OutPoint outPoint(JsonNode coin) {
        return new OutPoint(Bytes32.fromHex(coin.path("txid").asText()).reversed(), (int) coin.path("vout").asLong());
    }

    /**
     * All unspent and unlocked outputs, immature rewards and what is only in the mempool included. Where they are too
     * many, the large ones in blocks.
     */
    List<Listed> unlocked(boolean immature) throws InterruptedException {
        ObjectNode options = JSON.objectNode().put("include_immature_coinbase", immature);
        return unspent(options).valueStream().map(coin -> new Listed(outPoint(coin), sat(coin.path("amount")),
                Bytes.fromHex(coin.path("scriptPubKey").asText()), coin.path("address").asText(),
                coin.path("confirmations").asInt())).toList();
    }

    /** Anybody who knows an address of the wallet can make the list too long. */
    private JsonNode unspent(ObjectNode options) throws InterruptedException {
        try {
            return call("listunspent", 0, MOST_CONFIRMATIONS, JSON.arrayNode(), true, options);
        } catch (RpcError error) {
            if (error.code() != RpcError.TOO_LONG) {
                throw error;
            }
            if (!flooded) {
                flooded = true;
                LOG.error("bitcoind's wallet {} is flooded, and only coins in blocks from {} sat are used: {}", name,
                        LARGE_SAT, error.getMessage());
            }
            return call("listunspent", 1, MOST_CONFIRMATIONS, JSON.arrayNode(), true,
                    options.put("minimumAmount", bitcoin(LARGE_SAT)));
        }
    }

    /** How many confirmations a transaction has that the wallet has seen, in the mempool or a block; else empty. */
    OptionalInt confirmations(Bytes32 txid) throws InterruptedException {
        try {
            return OptionalInt.of(call("gettransaction", txid.reversed().toHex()).path("confirmations").asInt());
        } catch (RpcError error) {
            if (error.code() == RpcError.INVALID_ADDRESS_OR_KEY) {
                return OptionalInt.empty();
            }
            throw error;
        }
    }

    /** Whether the wallet has seen a transaction, and has not abandoned it: that it does together with a parent. */
    boolean lists(Bytes32 txid) throws InterruptedException {
        return confirmations(txid).isPresent()
                && !call("gettransaction", txid.reversed().toHex()).findPath("abandoned").asBoolean();
    }

    /** A transaction that the wallet has seen. */
    Optional<Bytes> raw(Bytes32 txid) throws InterruptedException {
        return confirmations(txid).isEmpty() ? Optional.empty()
                : Optional.of(Bytes.fromHex(call("gettransaction", txid.reversed().toHex()).path("hex").asText()));
    }

    boolean isOwn(Bytes script) throws InterruptedException {
        Optional<String> address = new Addresses(config.network()).address(script);
        return address.isPresent() && call("getaddressinfo", address.get()).path("ismine").asBoolean();
    }

    /** @return false where the mempool or a block has the transaction, or the wallet has never seen it */
    boolean abandon(Bytes32 txid) throws InterruptedException {
        try {
            call("abandontransaction", txid.reversed().toHex());
            return true;
        } catch (RpcError error) {
            if (error.code() != RpcError.INVALID_ADDRESS_OR_KEY) {
                throw error;
            }
            return false;
        }
    }

    private static BigDecimal bitcoin(long sat) {
        return BigDecimal.valueOf(sat, 8);
    }

    private static long sat(JsonNode bitcoin) {
        return bitcoin.decimalValue().movePointRight(8).longValueExact();
    }

    @Override
    public void close() {
        node.close();
        wallet.close();
    }
}
