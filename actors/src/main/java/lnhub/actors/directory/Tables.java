package lnhub.actors.directory;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.actors.Questions;
import lnhub.actors.Questions.Question;
import lnhub.actors.api.Refused;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.StoredPolicy;
import lnhub.persistence.tables.BookTables;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.ChannelPolicies;
import lnhub.persistence.tables.FeeHistory;
import lnhub.persistence.tables.FeeRounds;
import lnhub.persistence.tables.ForwardFailures;
import lnhub.persistence.tables.ForwardProgram;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.KeyFamilies;
import lnhub.persistence.tables.PermanentPeerTable;
import lnhub.persistence.tables.TransactionLabels;
import lnhub.persistence.tables.WalletAddresses;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** The tables that the API reads and writes. @param blocking runs what waits for the database */
public record Tables(ForwardingHistory history, ChannelDirectory directory, ChannelClosings closings,
        ChannelPolicies policies, WalletTransactions transactions, TransactionLabels labels, ForwardProgram program,
        FeeRounds feeRounds, FeeHistory feeHistory, PermanentPeerTable permanentPeers, BookTables books,
        ForwardFailures failures, WalletAddresses addresses, KeyFamilies keyFamilies, Questions blocking) {
    private static final int PAGE = 1_000;
    /** Forwards that tell which channels are busy. */
    private static final int LATELY = 20_000;
    private static final int MAX_POLICIES = 1_000_000;

    public static Tables of(DataSource dataSource, Executor blocking) {
        return new Tables(new ForwardingHistory(dataSource), new ChannelDirectory(dataSource),
                new ChannelClosings(dataSource), new ChannelPolicies(dataSource),
                new WalletTransactions(dataSource), new TransactionLabels(dataSource), new ForwardProgram(dataSource),
                new FeeRounds(dataSource), new FeeHistory(dataSource), new PermanentPeerTable(dataSource),
                BookTables.of(dataSource), new ForwardFailures(dataSource), new WalletAddresses(dataSource),
                new KeyFamilies(dataSource), new Questions(blocking));
    }

    /**
     * Gives the channels the policies that were stored: before they wake up, and when another member has stored some.
     * Blocks.
     */
    public void loadPolicies(NodeChannels channels) throws SQLException {
        synchronized (policies) {
            for (ChannelPolicies.Policy row : all(policies::page, ChannelPolicies.Policy::entityId, MAX_POLICIES)) {
                channels.setStored(new ChannelRef(Bytes32.fromHex(row.entityId())), policy(row));
            }
            Set<ChannelRef> disabled = policies.disabled().stream().map(id -> new ChannelRef(Bytes32.fromHex(id)))
                    .collect(Collectors.toSet());
            Stream.concat(List.copyOf(channels.disabled()).stream(), disabled.stream())
                    .forEach(ref -> channels.setDisabled(ref, disabled.contains(ref)));
            channels.rejectHtlc().setStored(policies.rejectsHtlc());
        }
    }

    /** Loads them now, and whenever another member has stored some. Blocks. */
    public void followPolicies(NodeChannels channels) throws SQLException {
        channels.onPoliciesStored(() -> ask(() -> {
            loadPolicies(channels);
            return null;
        }));
        loadPolicies(channels);
    }

    /** Stores policies that the operator has set, which pins them. Blocks. */
    public void storePolicies(NodeChannels channels, Map<ChannelRef, RelayPolicy> changes) throws SQLException {
        store(channels, changes.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> StoredPolicy.pinned(each.getValue()))));
    }

    /** Blocks. */
    public void store(NodeChannels channels, Map<ChannelRef, StoredPolicy> changes) throws SQLException {
        if (!changes.isEmpty()) {
            store(channels, changes, rows -> {
                policies.put(rows);
                return true;
            });
        }
    }

    /** All processes read it with the policies. Blocks. */
    public void storeDisabled(NodeChannels channels, ChannelRef ref, boolean disabled) throws SQLException {
        store(channels, Map.of(), _ -> {
            policies.setDisabled(ref.toHex(), disabled);
            channels.setDisabled(ref, disabled);
            return true;
        });
    }

    /** All processes read it with the policies. Blocks. */
    public void storeRejectHtlc(NodeChannels channels, boolean reject) throws SQLException {
        store(channels, Map.of(), _ -> {
            policies.setRejectHtlc(reject);
            channels.rejectHtlc().setStored(reject);
            return true;
        });
    }

    /** Stores rows of policies, perhaps with more. It answers false if it has stored nothing. */
    public interface PolicyWrite {
        boolean of(List<ChannelPolicies.Policy> rows) throws SQLException;
    }

    /**
     * Stores policies and gives them to the channels, of this process and of others. Blocks. What is read meanwhile is
     * set before or read after, never in between: what is set last is what is stored.
     */
    public boolean store(NodeChannels channels, Map<ChannelRef, StoredPolicy> changes, PolicyWrite write)
            throws SQLException {
        synchronized (policies) {
            try {
                if (!write.of(changes.entrySet().stream().map(each -> row(each.getKey(), each.getValue())).toList())) {
                    return false;
                }
            } catch (SQLException perhapsDone) {
                channels.policiesInDoubt().set(true);
                throw perhapsDone;
            }
            changes.forEach(channels::setStored);
        }
        channels.policiesStored();
        return true;
    }

    /**
     * Before the policies of all channels are changed: one that still woke up, here or in another process, would keep
     * what it had, and nobody would hear of it. Blocks.
     *
     * @throws Refused if an open channel is not among these
     */
    public void requireAll(List<NodeChannel> channels) throws SQLException {
        Set<ChannelRef> known = channels.stream().map(NodeChannel::ref).collect(Collectors.toSet());
        long asleep = open().stream().filter(ref -> !known.contains(ref)).count();
        if (asleep > 0) {
            throw new Refused(Refused.Code.UNAVAILABLE, asleep + " channels still wake up, and nothing"
                    + " was changed: try again in a moment, or change single channels");
        }
    }

    /** Channels that have forwarded something lately. Blocks. */
    public Set<ChannelRef> latelyBusy() throws SQLException {
        return history.latelyBusy(LATELY).stream().map(ChannelRef::new).collect(Collectors.toSet());
    }

    /** Channels that were open when they last changed. Blocks. */
    public Set<ChannelRef> open() throws SQLException {
        return listed(row -> row.state().equals("Normal"));
    }

    /** Channels that waited for their funding when they last changed, closing ones too. Blocks. */
    public Set<ChannelRef> unconfirmed() throws SQLException {
        return listed(row -> row.shortChannelId().isEmpty());
    }

    /** Of the channels that had not ended when they last changed. Blocks. */
    public Set<ShortChannelId> shortChannelIds() throws SQLException {
        return DirectoryLog.open(directory).stream().flatMap(row -> row.shortChannelId().stream())
                .collect(Collectors.toSet());
    }

    private Set<ChannelRef> listed(Predicate<ChannelDirectory.Listing> wanted) throws SQLException {
        return DirectoryLog.open(directory).stream().filter(wanted)
                .map(row -> new ChannelRef(Bytes32.fromHex(row.entityId()))).collect(Collectors.toSet());
    }

    private static StoredPolicy policy(ChannelPolicies.Policy row) {
        return new StoredPolicy(new RelayPolicy(row.feeBaseMsat(), row.feeProportionalMillionths(),
                row.cltvExpiryDelta(), row.htlcMinimumMsat(), row.htlcMaximumMsat(),
                new InboundFee(row.inboundBaseMsat(), row.inboundProportionalMillionths())), row.pinned(),
                new StoredPolicy.Former(row.formerPpm(), row.formerInboundPpm(), row.formerUntilMs()));
    }

    private static ChannelPolicies.Policy row(ChannelRef ref, StoredPolicy stored) {
        RelayPolicy policy = stored.policy();
        return new ChannelPolicies.Policy(ref.toHex(), policy.feeBaseMsat(), policy.feeProportionalMillionths(),
                policy.cltvExpiryDelta(), policy.htlcMinimumMsat(), policy.htlcMaximumMsat(),
                policy.inbound().baseMsat(), policy.inbound().proportionalMillionths(), stored.pinned(),
                stored.former().ppm(), stored.former().inboundPpm(), stored.former().untilMs());
    }

    public interface Pages<T> {
        List<T> after(String entityId, int limit) throws SQLException;
    }

    public <T> CompletionStage<T> ask(Question<T> question) {
        return blocking.ask(question);
    }

    /** All rows of a table that is paged by entity id. @param most more rows than this are an error */
    public static <T> List<T> all(Pages<T> pages, Function<T, String> entityId, int most) throws SQLException {
        List<T> all = new ArrayList<>();
        List<T> page = pages.after("", PAGE);
        while (!page.isEmpty()) {
            all.addAll(page);
            if (all.size() > most) {
                throw new SQLException("more than " + most + " rows");
            }
            page = page.size() < PAGE ? List.of() : pages.after(entityId.apply(page.getLast()), PAGE);
        }
        return all;
    }
}
