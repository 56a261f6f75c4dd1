package lnhub.protocol.offer;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/**
 * A request for the invoice of an offer (BOLT 12, "Invoice Requests").
 *
 * @param records all of it but the signature, with unknown fields: the invoice repeats them
 */
public record InvoiceRequest(TlvStream records, Bolt12Offer offer, Bytes32 chain, Optional<Long> namedMsat,
        Optional<Long> quantity, PublicKey payerId) {
    private static final String NAME = "invoice_request";
    private static final long METADATA = 0;
    private static final long CHAIN = 80;
    private static final long AMOUNT = 82;
    private static final long FEATURES = 84;
    private static final long QUANTITY = 86;
    private static final long PAYER_ID = 88;
    private static final long PAYER_NOTE = 89;
    private static final long PATHS = 90;
    private static final long BIP_353_NAME = 91;
    private static final Pattern BIP_353_PART = Pattern.compile("[0-9a-zA-Z._-]*");

    /** What a payer wants of an offer. @param quantity empty: one, if the offer counts items */
    public record Wanted(Optional<Long> amountMsat, Optional<Long> quantity, Optional<String> note) {
    }

    /** It always names the amount, so that the invoice cannot ask for another. @param payerKey fresh and random */
    public static InvoiceRequest of(Bolt12Offer offer, Wanted wanted, Bytes32 chain, PrivateKey payerKey,
            long nowSeconds) throws MalformedMessage {
        offer.checkUsable(chain, nowSeconds);
        Optional<Long> quantity = wanted.quantity().or(() -> offer.quantityMax().map(_ -> 1L));
        long amountMsat = offer.amountMsat(wanted.amountMsat(), quantity);
        return read(Rules.copy(offer.records())
                .put(METADATA, Hashes.tagged("invreq_metadata", payerKey.unsafeArray()).toBytes())
                .put(CHAIN, Optional.of(chain).filter(named -> !named.equals(Rules.BITCOIN)), WireWriter::bytes)
                .put(AMOUNT, out -> out.truncated(amountMsat)).put(QUANTITY, quantity, WireWriter::truncated)
                .put(PAYER_ID, out -> out.bytes(payerKey.publicKey())).put(PAYER_NOTE, wanted.note(), Rules::text)
                .build());
    }

    public Bytes signed(PrivateKey payerKey) {
        return TlvCodec.encode(MerkleSignature.sign(NAME, Rules.copy(records), payerKey));
    }

    /** Checks its form and signature; not yet whether it fits its offer. */
    public static InvoiceRequest decode(Bytes signed) throws MalformedMessage {
        TlvStream all = TlvCodec.anyRecords(signed);
        InvoiceRequest request = read(Rules.only(all, type -> !Rules.isSignature(type)));
        MerkleSignature.check(NAME, all, request.payerId);
        return request;
    }

    static InvoiceRequest read(TlvStream records) throws MalformedMessage {
        TlvFields fields = new TlvFields(Rules.only(records, type -> !Rules.isOfOffer(type)));
        fields.need(METADATA, "invreq_metadata", WireReader::rest);
        InvoiceRequest request = new InvoiceRequest(records, Bolt12Offer.read(Rules.only(records, Rules::isOfOffer)),
                fields.take(CHAIN, in -> in.bytes32("invreq_chain")).orElse(Rules.BITCOIN),
                fields.take(AMOUNT, in -> Rules.number(in, "invreq_amount")),
                fields.take(QUANTITY, in -> Rules.number(in, "invreq_quantity")),
                fields.need(PAYER_ID, "invreq_payer_id", in -> in.point("invreq_payer_id")));
        Rules.features(fields, FEATURES, Set.of());
        fields.take(PATHS, TlvFields.listOf(BlindedPath::read));
        fields.take(BIP_353_NAME, in -> List.of(bip353Part(in), bip353Part(in)));
        fields.requireOnlyOddLeft();
        Rules.require(fields.left().stream().allMatch(Rules::isOfRequest), "it has a field that no request may have");
        return request;
    }

    private static String bip353Part(WireReader in) throws MalformedMessage {
        String part = Rules.text(in.slice(in.u8("invreq_bip_353_name"), "invreq_bip_353_name"), "invreq_bip_353_name");
        Rules.require(BIP_353_PART.matcher(part).matches(), "invreq_bip_353_name has a character that is not allowed");
        return part;
    }

    /** What its invoice must ask for, if its offer allows it on this chain now. */
    public long amountMsat(Bytes32 ourChain, long nowSeconds) throws MalformedMessage {
        Rules.require(chain.equals(ourChain), "the request is for another network");
        offer.checkUsable(chain, nowSeconds);
        return offer.amountMsat(namedMsat, quantity);
    }
}
