package lnhub.protocol.offer;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/**
 * An offer (BOLT 12, "Offers"). Its texts come from a stranger.
 *
 * @param records all of it, with unknown fields: a request repeats them
 * @param amount for one item: in millisatoshi, or in the smallest unit of the currency
 * @param expiresAt seconds since the epoch
 * @param quantityMax 0: any number of items; empty: they are not counted
 */
public record Bolt12Offer(TlvStream records, List<Bytes32> chains, Optional<String> currency, Optional<Long> amount,
        Optional<String> description, Optional<Long> expiresAt, List<BlindedPath> paths, Optional<String> issuer,
        Optional<Long> quantityMax, Optional<PublicKey> issuerId) {
    private static final String PREFIX = "lno";
    private static final long CHAINS = 2;
    private static final long METADATA = 4;
    private static final long CURRENCY = 6;
    private static final long AMOUNT = 8;
    private static final long DESCRIPTION = 10;
    private static final long FEATURES = 12;
    private static final long ABSOLUTE_EXPIRY = 14;
    private static final long PATHS = 16;
    private static final long ISSUER = 18;
    private static final long QUANTITY_MAX = 20;
    private static final long ISSUER_ID = 22;
    private static final int METADATA_SIZE = 16;

    /** Whether it has expired, or is for our chain, is not checked. */
    public static Bolt12Offer decode(String text) throws MalformedMessage {
        return read(Bolt12Text.decode(PREFIX, text));
    }

    static Bolt12Offer read(TlvStream records) throws MalformedMessage {
        TlvFields fields = new TlvFields(records);
        Bolt12Offer offer = new Bolt12Offer(records,
                fields.take(CHAINS, TlvFields.listOf(in -> in.bytes32("offer_chains"))).orElse(List.of(Rules.BITCOIN)),
                fields.take(CURRENCY, in -> Rules.text(in, "offer_currency")),
                fields.take(AMOUNT, in -> Rules.number(in, "offer_amount")),
                fields.take(DESCRIPTION, in -> Rules.text(in, "offer_description")),
                fields.take(ABSOLUTE_EXPIRY, in -> in.tu64("offer_absolute_expiry")).map(Bolt12Offer::saturated),
                fields.take(PATHS, TlvFields.listOf(BlindedPath::read)).orElse(List.of()),
                fields.take(ISSUER, in -> Rules.text(in, "offer_issuer")),
                fields.take(QUANTITY_MAX, in -> in.tu64("offer_quantity_max")).map(Bolt12Offer::saturated),
                fields.take(ISSUER_ID, in -> in.point("offer_issuer_id")));
        fields.take(METADATA, WireReader::rest);
        Rules.features(fields, FEATURES, Set.of());
        fields.requireOnlyOddLeft();
        Rules.require(fields.left().stream().allMatch(Rules::isOfOffer), "it has a field that no offer may have");
        offer.check();
        return offer;
    }

    private static long saturated(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }

    private void check() throws MalformedMessage {
        Rules.require(!chains.isEmpty(), "offer_chains is empty");
        Rules.require(amount.isEmpty() || description.isPresent(), "it has an amount and no description");
        Rules.require(amount.orElse(1L) > 0, "offer_amount is zero");
        Rules.require(currency.isEmpty() || amount.isPresent(), "it has a currency and no amount");
        Rules.require(issuerId.isPresent() || !paths.isEmpty(),
                "it has neither offer_issuer_id nor offer_paths: it may be cut off");
    }

    /** What an issuer offers. The fields are as in {@link Bolt12Offer}; an empty amount lets the payer choose. */
    public record Terms(Optional<Long> amountMsat, String description, Optional<String> issuer,
            Optional<Long> expiresAt, Optional<Long> quantityMax) {
    }

    /** The text of an offer that {@link #isSealedWith} the key, so that it need not be stored to be known again. */
    public static String write(Bytes32 key, Bytes32 chain, PublicKey issuerId, List<BlindedPath> paths, Terms terms) {
        TlvBuilder records = new TlvBuilder()
                .put(CHAINS, Optional.of(chain).filter(named -> !named.equals(Rules.BITCOIN)), WireWriter::bytes)
                .put(AMOUNT, terms.amountMsat, WireWriter::truncated)
                .put(DESCRIPTION, Optional.of(terms.description)
                        .filter(text -> terms.amountMsat.isPresent() || !text.isEmpty()), Rules::text)
                .put(ABSOLUTE_EXPIRY, terms.expiresAt, WireWriter::truncated).put(ISSUER, terms.issuer, Rules::text)
                .put(QUANTITY_MAX, terms.quantityMax, WireWriter::truncated)
                .put(PATHS, Optional.of(paths).filter(any -> !any.isEmpty()),
                        (out, all) -> all.forEach(path -> path.write(out)))
                .put(ISSUER_ID, out -> out.bytes(issuerId));
        return Bolt12Text.encode(PREFIX, records.put(METADATA, seal(key, records.build())).build());
    }

    /** Whether the holder of this key has written it, just as it is. */
    public boolean isSealedWith(Bytes32 key) {
        return MessageDigest.isEqual(records.get(METADATA).orElse(Bytes.EMPTY).unsafeArray(),
                seal(key, Rules.only(records, type -> type != METADATA)).unsafeArray());
    }

    /** The SHA-256 of its records, as Core Lightning names an offer. */
    public Bytes32 id() {
        return Hashes.sha256(TlvCodec.encode(records).unsafeArray());
    }

    private static Bytes seal(Bytes32 key, TlvStream others) {
        return Hashes.hmacSha256(key.unsafeArray(), TlvCodec.encode(others).unsafeArray()).toBytes()
                .slice(0, METADATA_SIZE);
    }

    /** offer_features, as they are written. */
    public Bytes features() {
        return records.get(FEATURES).orElse(Bytes.EMPTY);
    }

    /** Without offer_chains, {@link #chains} is Bitcoin alone. */
    public boolean namesChains() {
        return records.get(CHAINS).isPresent();
    }

    public boolean isExpired(long nowSeconds) {
        return expiresAt.filter(end -> nowSeconds > end).isPresent();
    }

    /** Why nothing can be bought with it on this chain now, if so. */
    public void checkUsable(Bytes32 chain, long nowSeconds) throws MalformedMessage {
        Rules.require(chains.contains(chain), "the offer is for another network");
        if (isExpired(nowSeconds)) {
            throw Rules.broken("the offer expired at " + Instant.ofEpochSecond(expiresAt.orElseThrow()));
        }
    }

    /** What is to be paid, if the payer names this amount and so many items. */
    long amountMsat(Optional<Long> named, Optional<Long> quantity) throws MalformedMessage {
        Rules.require(quantity.isPresent() == quantityMax.isPresent(),
                quantity.isPresent() ? "the offer takes no quantity" : "the offer needs a quantity");
        long most = quantityMax.filter(limit -> limit > 0).orElse(Long.MAX_VALUE);
        long items = quantity.orElse(1L);
        Rules.require(items >= 1 && items <= most, "the quantity must be 1 to " + most);
        Rules.require(named.isPresent() || amount.isPresent(), "the offer has no amount, so one must be given");
        Rules.require(named.isPresent() || currency.isEmpty(),
                "the offer is priced in another currency, so an amount must be given");
        long each = amount.filter(_ -> currency.isEmpty()).orElse(0L);
        Rules.require(each <= Invoice.MAX_AMOUNT_MSAT / items && named.orElse(0L) <= Invoice.MAX_AMOUNT_MSAT,
                "the amount is more than 21 million bitcoin");
        long least = Math.max(1, each * items);
        Rules.require(named.orElse(least) >= least, "the amount must be at least " + least + " msat");
        return named.orElse(least);
    }
}
