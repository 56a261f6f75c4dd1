package lnhub.node.wallet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.chain.Wallet.Lease;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What a wallet cannot find in the chain: which keys it has handed out and which of its transactions are not there yet.
 * No secret is in it. Every change is stored before anything depends on it.
 */
final class WalletState {
    /**
     * Since 2 with the coins kept for fees, which a version 1 knows nothing of and would spend. Since 3 channels close
     * to keys of their own, which a version 2 would not see.
     */
    private static final int VERSION = 3;
    private static final int OLDEST_VERSION = 1;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final WalletStore store;
    private final Bytes accountId;
    private final Set<Bytes> formerIds;

    /** @param payment the request that it answers; empty when whoever asked for it publishes it, and not the wallet */
    record Funded(FundedTransaction funded, ChainTransaction tx, Optional<Bytes32> payment) {
        /** In the place of a request, for a funding that waits for room in the mempool. */
        static final Bytes32 ADOPTED = Bytes32.fromHex("ff".repeat(Bytes32.SIZE));

        /** Whether it counts as published. */
        boolean publish() {
            return payment.isPresent();
        }

        /** Never a funding: only its channel knows whether what it pays could still be taken back. */
        boolean isPublishedByWallet() {
            return payment.filter(request -> !request.equals(ADOPTED)).isPresent();
        }
    }

    /**
     * What came of a request to pay, long after its transaction needs no care any more.
     *
     * @param amountSat of that output; not known of a release before, whose requests had nothing but an id in them
     * @param beaten    whether another transaction has spent one of its coins for good
     * @param removed   whether the operator has removed it, so that the wallet no longer publishes it
     */
    record Paid(Bytes32 request, Bytes script, OptionalLong amountSat, Bytes32 txid, int outputIndex, long feeSat,
            boolean beaten, boolean removed) {
        Paid with(boolean isBeaten, boolean isRemoved) {
            return new Paid(request, script, amountSat, txid, outputIndex, feeSat, isBeaten, isRemoved);
        }
    }

    /** An unspent output of ours in a block. */
    record Coin(OutPoint outPoint, TransactionOutput output, int height, boolean coinbase) {
    }

    /**
     * A reading of the chain up to its tip, after a start.
     *
     * @param addresses if no more than so many were ever used, it has looked for all coins from its beginning
     * @param after     the block before; nothing when it began with the wallet's first one
     */
    record Pass(int fromHeight, int addresses, Optional<Tip> after) {
    }

    /** @param coins all that there were when this block was the last @param pass while one is not finished */
    record Read(Tip upTo, List<Coin> coins, Optional<Pass> pass) {
    }

    /**
     * What only a wallet with keys of its own has.
     *
     * @param further how far a reading of the chain that is not finished has come to look beyond the usual gap
     * @param read    nothing when the chain must be read from the start
     */
    record Own(int nextExternal, int nextInternal, int nextClosing, int further, Optional<Read> read) {
        static final Own NEW = new Own(0, 0, 0, 0, Optional.empty());
    }

    /**
     * @param fees   the coins kept for the fees of claims, by purpose
     * @param leases a process of a release before does not know them, and forgets them
     * @param signed txids that may be in no block, the oldest first; only of bitcoind's wallet
     */
    record Content(Own own, List<Funded> funded, Map<Bytes32, List<FeeInput>> fees, List<Paid> paid,
            List<Lease> leases, List<Bytes32> signed) {
        static final Content NEW = new Content(Own.NEW, List.of(), Map.of(), List.of());

        Content(Own own, List<Funded> funded, Map<Bytes32, List<FeeInput>> fees, List<Paid> paid) {
            this(own, funded, fees, paid, List.of(), List.of());
        }
    }

    WalletState(WalletStore store, Bytes accountId) {
        this(store, accountId, Set.of());
    }

    /** @param formerIds under which the same wallet may be kept; it is kept under this one from now on */
    WalletState(WalletStore store, Bytes accountId, Set<Bytes> formerIds) {
        this.store = store;
        this.accountId = accountId;
        this.formerIds = formerIds;
    }

    /**
     * Takes the wallet over from whoever had it.
     *
     * @throws UncheckedIOException when what is kept cannot be read, or is another wallet's: it is never taken for
     *                              nothing
     */
    Content take() {
        Bytes kept = store.take(encode(Content.NEW), this::decode);
        Content content = decode(kept);
        if (!id(read(kept)).equals(accountId)) {
            write(content);
        }
        return content;
    }

    private static JsonNode read(Bytes kept) {
        try {
            return MAPPER.readTree(kept.toArray());
        } catch (IOException damaged) {
            throw unusable(damaged);
        }
    }

    private static UncheckedIOException unusable(IOException why) {
        return new UncheckedIOException("cannot use what is kept of the wallet", why);
    }

    private static Bytes id(JsonNode json) {
        return Bytes.fromHex(json.path("account").asText());
    }

    private Content decode(Bytes kept) {
        JsonNode json = read(kept);
        try {
            return content(json);
        } catch (IOException | IllegalArgumentException damaged) {
            throw unusable(damaged instanceof IOException known ? known : new IOException(damaged));
        }
    }

    /** @throws lnhub.actors.chain.WalletTakenOver when another has taken the wallet over */
    void requireHeld() {
        store.requireHeld();
    }

    private Content content(JsonNode json) throws IOException {
        int version = json.path("version").asInt();
        if (version < OLDEST_VERSION || version > VERSION) {
            throw new IOException("its version is " + json.path("version") + ", expected at most " + VERSION);
        }
        Bytes id = id(json);
        if (!id.equals(accountId) && !formerIds.contains(id)) {
            throw new IOException("it belongs to another account key");
        }
        List<Funded> funded = new ArrayList<>();
        for (JsonNode entry : json.path("funded")) {
            Bytes raw = Bytes.fromHex(entry.path("tx").asText());
            ChainTransaction tx = ChainTransaction.parse(raw);
            funded.add(new Funded(new FundedTransaction(
                    raw, tx.txid(), index(entry, "outputIndex"), entry.path("feeSat").asLong()),
                    tx, payment(entry)));
        }
        return new Content(own(json, version), funded, fees(json), paid(json), leases(json),
                json.path("signed").valueStream().map(txid -> Bytes32.fromHex(txid.asText()).reversed()).toList());
    }

    private static Optional<Bytes32> payment(JsonNode entry) {
        return entry.path("publish").asBoolean()
                ? Optional.of(Bytes32.fromHex(entry.path("request").asText(Wallet.UNNAMED.toHex()))) : Optional.empty();
    }

    private static List<Paid> paid(JsonNode json) throws IOException {
        List<Paid> paid = new ArrayList<>();
        for (JsonNode entry : json.path("paid")) {
            paid.add(new Paid(Bytes32.fromHex(entry.path("request").asText()),
                    Bytes.fromHex(entry.path("script").asText()),
                    entry.has("amountSat") ? OptionalLong.of(entry.path("amountSat").asLong()) : OptionalLong.empty(),
                    Bytes32.fromHex(entry.path("txid").asText()).reversed(), index(entry, "index"),
                    entry.path("feeSat").asLong(), entry.path("beaten").asBoolean(),
                    entry.path("removed").asBoolean()));
        }
        return paid;
    }

    private static List<Lease> leases(JsonNode json) throws IOException {
        List<Lease> leases = new ArrayList<>();
        for (JsonNode entry : json.path("leases")) {
            leases.add(new Lease(Bytes32.fromHex(entry.path("name").asText()), outPoint(entry),
                    entry.path("untilS").asLong()));
        }
        return leases;
    }

    private static Own own(JsonNode json, int version) throws IOException {
        return new Own(index(json, "nextExternal"), index(json, "nextInternal"),
                version < 3 ? 0 : index(json, "nextClosing"), json.path("further").asInt(),
                json.has("read") ? Optional.of(read(json.path("read"))) : Optional.empty());
    }

    private static Read read(JsonNode json) throws IOException {
        List<Coin> coins = new ArrayList<>();
        for (JsonNode coin : json.path("coins")) {
            coins.add(new Coin(outPoint(coin), new TransactionOutput(coin.path("amountSat").asLong(),
                    Bytes.fromHex(coin.path("script").asText())), index(coin, "height"),
                    coin.path("coinbase").asBoolean()));
        }
        JsonNode pass = json.path(json.has("resumed") ? "resumed" : "pass");
        return new Read(tip(json), coins, pass.isMissingNode() ? Optional.empty()
                : Optional.of(new Pass(index(pass, "fromHeight"), index(pass, "addresses"),
                        pass.has("block") ? Optional.of(tip(pass)) : Optional.empty())));
    }

    private static Tip tip(JsonNode json) throws IOException {
        return new Tip(index(json, "height"), Bytes32.fromHex(json.path("block").asText()).reversed());
    }

    private static OutPoint outPoint(JsonNode coin) throws IOException {
        return new OutPoint(Bytes32.fromHex(coin.path("txid").asText()).reversed(), index(coin, "index"));
    }

    private static Map<Bytes32, List<FeeInput>> fees(JsonNode json) throws IOException {
        Map<Bytes32, List<FeeInput>> fees = new LinkedHashMap<>();
        for (JsonNode entry : json.path("fees")) {
            List<FeeInput> coins = new ArrayList<>();
            for (JsonNode coin : entry.path("coins")) {
                coins.add(FeeCoinSelection.of(outPoint(coin), coin.path("amountSat").asLong()));
            }
            fees.put(Bytes32.fromHex(entry.path("purpose").asText()), coins);
        }
        return fees;
    }

    private static int index(JsonNode json, String name) throws IOException {
        if (!json.path(name).canConvertToInt() || json.path(name).asInt() < 0) {
            throw new IOException(name + " is missing or not an index");
        }
        return json.path(name).asInt();
    }

    /**
     * @throws UncheckedIOException               when it is not safely stored
     * @throws lnhub.actors.chain.WalletTakenOver when another has taken the wallet over
     */
    void write(Content content) {
        store.write(encode(content));
    }

    private Bytes encode(Content content) {
        ObjectNode json = MAPPER.createObjectNode().put("version", VERSION).put("account", accountId.toHex())
                .put("nextExternal", content.own.nextExternal).put("nextInternal", content.own.nextInternal)
                .put("nextClosing", content.own.nextClosing).put("further", content.own.further);
        content.own.read.ifPresent(read -> write(read, json.putObject("read")));
        ArrayNode funded = json.putArray("funded");
        content.funded.forEach(entry -> {
            ObjectNode object = funded.addObject().put("tx", entry.tx.raw().toHex())
                    .put("outputIndex", entry.funded.outputIndex()).put("feeSat", entry.funded.feeSat())
                    .put("publish", entry.publish());
            entry.payment.ifPresent(request -> object.put("request", request.toHex()));
        });
        ArrayNode paid = json.putArray("paid");
        content.paid.forEach(entry -> write(entry, paid.addObject()));
        ArrayNode fees = json.putArray("fees");
        content.fees.forEach((purpose, coins) -> {
            ArrayNode array = fees.addObject().put("purpose", purpose.toHex()).putArray("coins");
            coins.forEach(coin -> coin(array, coin.outPoint(), coin.amountSat()));
        });
        ArrayNode leases = json.putArray("leases");
        content.leases.forEach(lease -> outPoint(leases, lease.coin()).put("name", lease.name().toHex())
                .put("untilS", lease.untilS()));
        content.signed.forEach(txid -> json.withArray("signed").add(txid.reversed().toHex()));
        try {
            return Bytes.wrap(MAPPER.writeValueAsBytes(json));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("numbers and hex can be written as JSON", impossible);
        }
    }

    private static void write(Paid paid, ObjectNode json) {
        json.put("request", paid.request.toHex()).put("script", paid.script.toHex())
                .put("txid", paid.txid.reversed().toHex()).put("index", paid.outputIndex).put("feeSat", paid.feeSat);
        paid.amountSat.ifPresent(sat -> json.put("amountSat", sat));
        if (paid.beaten) {
            json.put("beaten", true);
        }
        if (paid.removed) {
            json.put("removed", true);
        }
    }

    private static void write(Read read, ObjectNode json) {
        ArrayNode coins = tip(json, read.upTo).putArray("coins");
        read.coins.forEach(coin -> coin(coins, coin.outPoint, coin.output.amountSat())
                .put("script", coin.output.scriptPubkey().toHex()).put("height", coin.height)
                .put("coinbase", coin.coinbase));
        // Under another name: a release before would take it for one from the first block, and drop all older coins.
        read.pass.ifPresent(pass -> pass.after.map(after -> tip(json.putObject("resumed"), after))
                .orElseGet(() -> json.putObject("pass"))
                .put("fromHeight", pass.fromHeight).put("addresses", pass.addresses));
    }

    private static ObjectNode tip(ObjectNode json, Tip tip) {
        return json.put("height", tip.height()).put("block", tip.hash().reversed().toHex());
    }

    private static ObjectNode coin(ArrayNode coins, OutPoint outPoint, long amountSat) {
        return outPoint(coins, outPoint).put("amountSat", amountSat);
    }

    private static ObjectNode outPoint(ArrayNode array, OutPoint outPoint) {
        return array.addObject().put("txid", outPoint.txid().reversed().toHex()).put("index", outPoint.index());
    }
}
