package lnhub.node.lnd;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.node.lnd.records.ClosedChannels;
import lnhub.node.lnd.records.ForwardingLog;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.LndImportTable;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.HtlcName;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * Writes lnd's forwards, and opens each channel's account so that the forwards lead to its balance. What lnd did
 * besides, such as payments and closes, is part of that opening.
 */
final class HistoryWriter {
    private static final int BATCH = 1_000;
    private static final int FORWARDS_PER_REPORT = 250_000;

    private final LndNode node;
    private final List<ImportedChannel> channels;
    private final LndImportTable.Writer tables;
    private final Map<ShortChannelId, ChannelRef> refs = new HashMap<>();
    private final Map<ChannelRef, ShortChannelId> ended = new HashMap<>();
    private final List<ForwardingHistory.Forward> pending = new ArrayList<>();
    private long count;

    HistoryWriter(LndNode node, List<ImportedChannel> channels, LndImportTable.Writer tables) {
        this.node = node;
        this.channels = channels;
        this.tables = tables;
        for (ImportedChannel channel : channels) {
            refs.put(channel.lnd().baseId(), channel.ref());
            refs.put(channel.lnd().shortChannelId(), channel.ref());
        }
    }

    void write(LndDatabase source, ImportChain chain, Consumer<String> progress) throws IOException, SQLException {
        ForwardingLog.read(source, forward -> {
            // The history needs a key, also where lnd has kept no id.
            pending.add(new ForwardingHistory.Forward(ref(forward.incoming()).value(),
                    forward.incomingHtlc().orElse(Long.MIN_VALUE + count), ref(forward.outgoing()).value(),
                    forward.amountInMsat(), forward.amountOutMsat(), forward.atMs()));
            if (++count % BATCH == 0) {
                flush();
            }
            if (count % FORWARDS_PER_REPORT == 0) {
                progress.accept(count + " forwards");
            }
        });
        flush();
        progress.accept("the history is written with " + count + " forwards");
        Map<ChannelRef, LndImportTable.Traffic> traffic = tables.traffic();
        for (ImportedChannel channel : channels) {
            long atMs = chain.openUntilMs(channel);
            open(channel.ref(), channel.commitments(Bytes.EMPTY).localMsat(), channel.htlcs().paidMsat(channel.lnd()),
                    traffic.getOrDefault(channel.ref(), new LndImportTable.Traffic(atMs, atMs, 0)));
        }
        Map<ShortChannelId, ClosedChannels.Summary> summaries = new HashMap<>();
        node.ended().forEach(summary -> summaries.put(summary.id(), summary));
        for (Map.Entry<ChannelRef, ShortChannelId> each : ended.entrySet()) {
            tables.ended(each.getKey(), label(each.getValue(), Optional.ofNullable(summaries.get(each.getValue()))));
            open(each.getKey(), 0, Map.of(), traffic.getOrDefault(each.getKey(), new LndImportTable.Traffic(0, 0, 0)));
        }
    }

    private ChannelRef ref(ShortChannelId id) {
        return refs.computeIfAbsent(id, _ -> {
            ChannelRef ref = new ChannelRef(Hashes.sha256(("ended in lnd " + id).getBytes(StandardCharsets.US_ASCII)));
            ended.put(ref, id);
            return ref;
        });
    }

    /** Of a channel that lnd has no summary of, only the id is known. */
    private ChannelLabel label(ShortChannelId id, Optional<ClosedChannels.Summary> summary) {
        return summary.map(known -> new ChannelLabel(known.peer(), Optional.of(id), known.funding(),
                known.capacitySat())).orElseGet(() ->
                new ChannelLabel(node.nodeId(), Optional.of(id), new OutPoint(Bytes32.ZEROES, 0), 0));
    }

    private void flush() throws IOException {
        try {
            tables.forwards(pending);
            pending.clear();
        } catch (SQLException failed) {
            throw new IOException("the hub's database has failed: " + failed.getMessage(), failed);
        }
    }

    /** Funds come before the first forward and go after the last, so that no account begins below zero. */
    private void open(ChannelRef channel, long balanceMsat, Map<HtlcName, Long> paidMsat,
            LndImportTable.Traffic traffic) throws SQLException {
        long restMsat = balanceMsat - traffic.netMsat();
        List<Entry> entries = new ArrayList<>(List.of(
                entry(restMsat < 0 ? traffic.lastMs() : traffic.firstMs(), channel, restMsat)));
        paidMsat.forEach((htlc, msat) -> entries.add(entry(traffic.lastMs(), channel, msat).with(htlc)));
        tables.entries(channel, entries);
    }

    private static Entry entry(long atMs, ChannelRef channel, long msat) {
        return Entry.of(atMs, EntryKind.IMPORT, Account.OUTSIDE, Account.of(channel), msat, Account.of(channel), "");
    }
}
