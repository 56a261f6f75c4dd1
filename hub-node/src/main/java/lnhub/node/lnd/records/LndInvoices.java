package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.MalformedInvoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;

/** lnd's invoices, in its key-value store or in native SQL. */
public final class LndInvoices {
    private static final int OPEN = 0;
    private static final int SETTLED = 1;
    private static final int ACCEPTED = 3;
    /** Since lnd 0.22: the preimage has left, and the HTLCs are not final yet. */
    private static final int PENDING_SETTLE = 4;
    private static final int KEY_SIZE = 4;
    private static final String ROWS = "SELECT state, preimage, payment_request, memo, is_hodl FROM invoices WHERE ";

    /** Its TLV records. */
    private static final int MEMO = 0;
    private static final int REQUEST = 1;
    private static final int PREIMAGE = 6;
    private static final int STATE = 12;
    private static final int HOLD = 14;

    private final Optional<Bucket> bucket;
    private final Optional<NativeSql> sql;

    /** @param preimage empty for a hold invoice that is not settled, and for AMP */
    record Stored(int state, Optional<Bytes32> preimage, String request, String memo, boolean hold) {
        boolean isHeld() {
            return state == ACCEPTED;
        }

        Optional<Bytes32> revealed() {
            return preimage.filter(_ -> state == SETTLED || state == PENDING_SETTLE);
        }

        /** Without the preimage. */
        @Override
        public String toString() {
            return "Stored(" + state + ")";
        }
    }

    /** @param left how many cannot move: AMP invoices, and those with blinded paths */
    public record Open(List<StoredInvoice> invoices, int left) {
    }

    /** After lnd has moved them to SQL, the bucket has a tombstone and is out of date. */
    LndInvoices(Bucket root, Optional<NativeSql> nativeSql) throws IOException {
        Optional<Bucket> old = root.bucket("invoices");
        this.bucket = old.isPresent() && old.get().get("invoice-tombstone").isEmpty() ? old : Optional.empty();
        this.sql = nativeSql.isPresent() && nativeSql.get().hasTable(Optional.empty(), "invoices") ? nativeSql
                : Optional.empty();
    }

    Optional<Stored> find(Bytes32 paymentHash) throws IOException {
        List<Stored> rows = rows("hash = ?", paymentHash.unsafeArray());
        Optional<Bytes> key = bucket.isEmpty() ? Optional.empty()
                : Fields.get(bucket.get(), Bucket.key("paymenthashes"), paymentHash.toBytes());
        return !rows.isEmpty() || key.isEmpty() ? rows.stream().findFirst()
                : Optional.of(Fields.decode("of an invoice", bucket.get().get(key.get()), LndInvoices::decode));
    }

    /** Those that can still be paid. */
    Open open(Instant now) throws IOException {
        List<Stored> all = new ArrayList<>(rows("state = " + OPEN));
        Fields.forEach(bucket, (key, value) -> {
            if (key.length() == KEY_SIZE) {
                Optional.of(Fields.decode("of an invoice", Optional.of(value), LndInvoices::decode))
                        .filter(stored -> stored.state == OPEN).ifPresent(all::add);
            }
        });
        Map<Bytes32, StoredInvoice> invoices = new LinkedHashMap<>();
        int left = 0;
        for (Stored stored : all) {
            Optional<Invoice> invoice = parse(stored.request);
            if (invoice.isEmpty() || invoice.get().expiresAt() > now.getEpochSecond()) {
                Optional<StoredInvoice> moved = invoice.flatMap(valid -> moved(valid, stored));
                moved.ifPresent(one -> invoices.putIfAbsent(one.paymentHash(), one));
                left += moved.isEmpty() ? 1 : 0;
            }
        }
        return new Open(invoices.values().stream().sorted(Comparator.comparingLong(StoredInvoice::createdAt)).toList(),
                left);
    }

    private static Optional<Invoice> parse(String request) {
        try {
            return Optional.of(InvoiceCodec.decode(request));
        } catch (MalformedInvoice unknownKind) {
            return Optional.empty();
        }
    }

    private static Optional<StoredInvoice> moved(Invoice invoice, Stored stored) {
        return !invoice.blindedPaths().isEmpty() || stored.preimage.isEmpty() && !stored.hold ? Optional.empty()
                : Optional.of(new StoredInvoice(invoice.paymentHash(), stored.preimage, invoice.paymentSecret(),
                        invoice.amountMsat(), invoice.timestamp(), invoice.expiresAt() - invoice.timestamp(),
                        (int) Math.max(Invoice.DEFAULT_MIN_FINAL_CLTV_EXPIRY_DELTA, invoice.minFinalCltvExpiryDelta()),
                        stored.request, stored.memo));
    }

    private List<Stored> rows(String where, Object... parameters) throws IOException {
        return sql.isEmpty() ? List.of() : sql.get().query("of an invoice", ROWS + where, row -> new Stored(
                row.getInt(1), known(Optional.ofNullable(row.getBytes(2)).map(Bytes32::wrap)),
                Objects.toString(row.getString(3), ""), Objects.toString(row.getString(4), ""), row.getBoolean(5)),
                parameters);
    }

    private static Stored decode(WireReader in) throws MalformedMessage {
        TlvStream records = TlvCodec.anyRecords(in.bytes(Fields.length(in, in.u64("length"), "length"), "records"));
        return new Stored(Fields.required(records, STATE, "state").u8("state"),
                known(Optional.of(Fields.required(records, PREIMAGE, "preimage").bytes32("preimage"))),
                text(records, REQUEST), text(records, MEMO),
                records.get(HOLD).filter(flag -> !flag.isEmpty() && flag.at(0) != 0).isPresent());
    }

    private static Optional<Bytes32> known(Optional<Bytes32> preimage) {
        return preimage.filter(value -> !value.equals(Bytes32.ZEROES));
    }

    private static String text(TlvStream records, int type) {
        return new String(records.get(type).orElse(Bytes.EMPTY).unsafeArray(), StandardCharsets.UTF_8);
    }
}
