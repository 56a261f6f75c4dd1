package lnhub.actors.ledger;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import lnhub.actors.invoice.InvoiceEvent;
import lnhub.actors.payment.PaymentEvent;
import lnhub.actors.payment.Replay;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.StoredFormatException;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.LedgerBacklog;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the invoices and payments of releases that had no ledger, in the order in which they began. It runs before
 * the API answers, so that no client takes them for new. Processes may do it at the same time, or repeat it.
 */
public final class LedgerBackfill {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerBackfill.class);
    private static final int PAGE = 200;

    private final DataSource database;
    private final LedgerBacklog backlog;
    private final KryoCodec codec;

    public LedgerBackfill(DataSource database, KryoCodec codec) {
        this.database = database;
        this.backlog = new LedgerBacklog(database);
        this.codec = codec;
    }

    /** Blocks. */
    public void run() throws SQLException {
        for (List<LedgerBacklog.Item> page = backlog.first(PAGE); !page.isEmpty(); page = backlog.first(PAGE)) {
            list(page);
            backlog.removeUpTo(page.getLast());
        }
    }

    private void list(List<LedgerBacklog.Item> page) throws SQLException {
        List<Ledger.Entry> payments = new ArrayList<>();
        List<Ledger.Entry> invoices = new ArrayList<>();
        Set<Bytes32> late = new HashSet<>();
        for (LedgerBacklog.Item item : page) {
            try {
                if (item.persistenceId().startsWith("payment|")) {
                    Replay.payment(events(item, PaymentEvent.class))
                            .ifPresent(view -> payments.add(NodeLedger.entry(view, codec)));
                } else {
                    Replay.invoice(events(item, InvoiceEvent.class)).ifPresent(view -> {
                        invoices.add(NodeLedger.entry(view, codec));
                        // A keysend is listed only after it is paid: this one came just before the upgrade, and is new.
                        if (item.late() && !view.invoice().isKeysend()) {
                            late.add(view.invoice().paymentHash());
                        }
                    });
                }
            } catch (StoredFormatException damaged) {
                LOG.error("{} cannot be read, and stays unlisted: {}", item.persistenceId(), damaged.getMessage());
            }
        }
        new Ledger(database, Ledger.Kind.PAYMENT).put(payments);
        new Ledger(database, Ledger.Kind.INVOICE).put(invoices, late);
    }

    private <E> List<E> events(LedgerBacklog.Item item, Class<E> type) throws SQLException {
        return backlog.events(item.persistenceId()).stream().map(stored -> codec.decode(stored, type)).toList();
    }
}
