package lnhub.actors.rpc;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.persistence.tables.WalletTransactions.Row;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The transactions that paid the wallet or were paid by it. Refused when the wallet is bitcoind's. */
public record TransactionQueries(ApiServices services) {
    public static final int MAX_PAGE = WalletTransactions.MAX_LIMIT;
    /** Of the script that two keys share: a channel's funding output (BOLT 3, "Funding Transaction Output"). */
    private static final int FUNDING_SCRIPT_SIZE = 71;
    private static final byte OP_2 = 0x52;
    private static final byte OP_CHECKMULTISIG = (byte) 0xae;

    /** Heights, both inclusive. @param unconfirmed whether those in the mempool are wanted, too */
    public record Range(int from, int to, boolean unconfirmed) {
    }

    /**
     * @param feeSat the row's, or what was just looked up for a sweep
     * @param label  may be empty
     */
    public record Listed(Row row, int confirmations, long feeSat, String label) {
    }

    /** Blocks. Refused if nobody writes the table. */
    static WalletTransactions listed(ApiServices services) throws SQLException {
        if (!services.tables().transactions().areListed()) {
            throw Refusals.precondition("the wallet is bitcoind's, which lists its transactions itself:"
                    + " bitcoin-cli listtransactions. A payment that no mempool has taken yet is missing there, and"
                    + " is made later: until then another one to the same address is refused");
        }
        return services.tables().transactions();
    }

    /** The oldest first, and unconfirmed ones last. @param limit 1 to {@link #MAX_PAGE} */
    public CompletionStage<List<Listed>> page(Range range, long offset, int limit) {
        return services.tables().ask(() -> listed(services).page(range.from, range.to, range.unconfirmed, offset,
                limit)).thenCompose(this::withDetails);
    }

    public CompletionStage<Long> count(Range range) {
        return services.tables().ask(() ->
                services.tables().transactions().count(range.from, range.to, range.unconfirmed));
    }

    /** The first {@link #MAX_PAGE} from a height on, in the order of {@link #page}. */
    public CompletionStage<List<Listed>> sweeps(int from) {
        return services.tables().ask(() -> listed(services).claims(from, Integer.MAX_VALUE, true, 0, MAX_PAGE).stream()
                .filter(TransactionQueries::isSweep).toList()).thenCompose(this::withDetails);
    }

    public CompletionStage<Optional<Listed>> find(Bytes32 txid) {
        return services.tables().ask(() -> listed(services).find(txid).stream().toList())
                .thenCompose(this::withDetails).thenApply(found -> found.stream().findFirst());
    }

    /** Each transaction when it is first seen, and when its block changes. */
    public Subscription subscribe(Updates<Listed> updates) {
        return new TransactionStream(this, updates).start(services);
    }

    /** The address of an output script on the node's network, if it has one. */
    public Optional<String> address(Bytes script) {
        return services.facts().address(script);
    }

    private CompletionStage<List<Listed>> withDetails(List<Row> rows) {
        List<Row> lackingFees = rows.stream().filter(row -> row.feeSat() == 0 && isSweep(row)).toList();
        return SweepFees.of(lackingFees, services).thenCompose(fees -> services.tables().ask(() -> {
            int tip = services.chain().view().height();
            Map<Bytes32, String> labels = services.tables().labels().of(rows.stream().map(Row::txid).toList());
            return rows.stream().map(row -> new Listed(row,
                    row.height() == WalletTransactions.UNCONFIRMED ? 0 : Math.max(1, tip - row.height() + 1),
                    fees.getOrDefault(row.txid(), row.feeSat()), labels.getOrDefault(row.txid(), ""))).toList();
        }));
    }

    private static boolean isSweep(Row row) {
        return row.claim() && !closesAChannel(row.raw());
    }

    /** A mutual close or a commitment: it spends a funding output. */
    private static boolean closesAChannel(Bytes raw) {
        return !raw.isEmpty() && ChainTransaction.parse(raw).inputs().stream()
                .flatMap(input -> input.witness().stream().skip(Math.max(0, input.witness().size() - 1)))
                .anyMatch(script -> script.length() == FUNDING_SCRIPT_SIZE && script.at(0) == OP_2
                        && script.at(FUNDING_SCRIPT_SIZE - 1) == OP_CHECKMULTISIG);
    }
}
