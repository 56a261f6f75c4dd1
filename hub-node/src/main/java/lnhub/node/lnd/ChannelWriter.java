package lnhub.node.lnd;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.invoice.InvoiceEvent;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.PeerEntity;
import lnhub.actors.peer.PeerEvent;
import lnhub.node.lnd.records.BoundedPolicy;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.RevocationLog;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.ChannelPolicies;
import lnhub.persistence.tables.JournalWriter;
import lnhub.persistence.tables.LndImportTable;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;

/** Writes imported channels and invoices into the hub's journal and tables, as their entities would have. */
final class ChannelWriter {
    private static final int STATES_PER_REPORT = 250_000;

    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());
    private final LndDatabase source;
    private final ImportChain chain;
    private final LndImportTable.Writer tables;
    /** How many events each peer has. */
    private final Map<PublicKey, Long> peerEvents = new HashMap<>();

    ChannelWriter(LndDatabase source, ImportChain chain, LndImportTable.Writer tables) {
        this.source = source;
        this.chain = chain;
        this.tables = tables;
    }

    /** @param progress told now and then how many of the channel's revoked states are written */
    void write(ImportedChannel channel, Bytes closeScript, LongConsumer progress) throws IOException, SQLException {
        LndChannel lnd = channel.lnd();
        ChannelRef ref = channel.ref();
        Commitments commitments = channel.commitments(closeScript);
        Optional<Event.FundingSpent> spent = chain.spent(channel);
        List<Event> recorded = new ArrayList<>(List.of(new Event.Imported(commitments, lnd.remoteAlias(),
                spent.isPresent() ? 0 : writeRevokedHtlcs(channel, progress))));
        if (lnd.needsTrust()) {
            recorded.add(new Event.ImportTrusted());
        }
        spent.ifPresent(recorded::add);
        Event.Recorded first = new Event.Recorded(List.copyOf(recorded));
        List<JournalWriter.Row> events = new ArrayList<>();
        events.add(new JournalWriter.Row(ChannelEntity.persistenceId(ref), 1, first));
        if (!peerEvents.containsKey(lnd.peer()) && !lnd.peerAddresses().isEmpty()) {
            events.add(peerEvent(lnd.peer(), reached(lnd.peerAddresses().getFirst())));
        }
        events.add(peerEvent(lnd.peer(), new PeerEvent.ChannelBegun(ref, commitments.params().channelId())));
        tables.events(codec, events);
        // A start wakes the channels that are listed.
        tables.listing(new ChannelDirectory.Listing(ref.toHex(), 1, commitments.params().channelId(), lnd.peer(),
                commitments.funding().shortChannelId(), lnd.capacitySat(), ChannelState.NEW.apply(first).name(),
                false));
        Optional<BoundedPolicy> policy = BoundedPolicy.of(lnd).filter(_ -> spent.isEmpty());
        if (policy.isPresent()) {
            // lnd's default is the capacity, which a splice may raise.
            RelayPolicy kept = policy.get().policy();
            tables.policy(unpinned(ref, kept.htlcMaximumMsat() < lnd.capacitySat() * 1000 ? kept
                    : kept.between(kept.htlcMinimumMsat(), Long.MAX_VALUE)));
        }
    }

    /** A start lists them in the ledger. */
    void write(List<StoredInvoice> invoices) throws SQLException {
        tables.invoices(codec, invoices.stream().map(invoice -> new JournalWriter.Row(
                Invoices.persistenceId(invoice.paymentHash()), 1, new InvoiceEvent.InvoiceAdded(invoice))).toList());
    }

    /** @return how many there are */
    private long writeRevokedHtlcs(ImportedChannel channel, LongConsumer progress) throws IOException {
        Chunks chunks = new Chunks(channel.ref(), progress);
        RevocationLog.read(source, channel.lnd(), chunks);
        chunks.flush();
        return chunks.written;
    }

    private final class Chunks implements RevocationLog.Sink {
        private final ChannelRef ref;
        private final LongConsumer progress;
        private final List<RevokedHtlc> pending = new ArrayList<>();
        private long written;

        Chunks(ChannelRef ref, LongConsumer progress) {
            this.ref = ref;
            this.progress = progress;
        }

        @Override
        public void progress(long states) {
            if (states % STATES_PER_REPORT == 0) {
                progress.accept(states);
            }
        }

        @Override
        public void accept(RevokedHtlc htlc) throws IOException {
            pending.add(htlc);
            if (pending.size() == RevokedQueue.CHUNK) {
                flush();
            }
        }

        void flush() throws IOException {
            try {
                if (!pending.isEmpty()) {
                    tables.revoked(ref.value(), written, pending);
                }
            } catch (SQLException failed) {
                throw new IOException("the hub's database has failed: " + failed.getMessage(), failed);
            }
            written += pending.size();
            pending.clear();
        }
    }

    private JournalWriter.Row peerEvent(PublicKey peer, PeerEvent event) {
        return new JournalWriter.Row(PeerEntity.persistenceId(peer), peerEvents.merge(peer, 1L, Long::sum), event);
    }

    private static PeerEvent reached(String address) {
        int colon = address.lastIndexOf(':');
        return new PeerEvent.Reached(address.substring(0, colon).replaceAll("[\\[\\]]", ""),
                Integer.parseInt(address.substring(colon + 1)));
    }

    /** The fee engine may take it over once the operator turns that on. */
    private static ChannelPolicies.Policy unpinned(ChannelRef ref, RelayPolicy policy) {
        return new ChannelPolicies.Policy(ref.toHex(), policy.feeBaseMsat(), policy.feeProportionalMillionths(),
                policy.cltvExpiryDelta(), policy.htlcMinimumMsat(), policy.htlcMaximumMsat(),
                policy.inbound().baseMsat(), policy.inbound().proportionalMillionths(), false, 0, 0, 0);
    }
}
