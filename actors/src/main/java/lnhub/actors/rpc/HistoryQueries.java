package lnhub.actors.rpc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.ForwardFailures;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;

/** The forwarding history, with the short channel ids of our channels, and HTLC events as they happen. */
public final class HistoryQueries {
    public static final int MAX_PAGE = ForwardingHistory.MAX_LIMIT;
    private static final ShortChannelId UNKNOWN = new ShortChannelId(0);
    private static final int MAX_CHANNELS = 10_000;

    private final ApiServices services;
    private final HtlcEvents htlcs;

    /**
     * @param toMs exclusive
     * @param limit 1 to {@link #MAX_PAGE}
     * @param incoming by one of which they came; empty: by any. Likewise {@code outgoing}
     */
    public record Query(long fromMs, long toMs, long offset, int limit, Set<ShortChannelId> incoming,
            Set<ShortChannelId> outgoing, boolean withAliases) {
    }

    /** @param forwards oldest first @param aliases of the peers of their channels, closed ones too, where known */
    public record Page(List<Forward> forwards, Map<ShortChannelId, String> aliases) {
    }

    /** A settled forward. A channel whose id is not known any more has 0. */
    public record Forward(ForwardingHistory.Forward row, ShortChannelId incoming, ShortChannelId outgoing) {
    }

    /**
     * @param code of BOLT 4; 0 where a later node has failed them
     * @param channel by which they were to leave; 0 if there is none
     */
    public record Failures(int code, HtlcEvent.Cause cause, ShortChannelId channel, long times) {
    }

    public HistoryQueries(ApiServices services) {
        this.services = services;
        this.htlcs = new HtlcEvents(services.channels().all(), services.news().htlcs());
    }

    public CompletionStage<Page> page(Query query) {
        Refusals.within("offset", query.offset(), 0, Integer.MAX_VALUE);
        Refusals.within("the number of channels", query.incoming().size() + query.outgoing().size(), 0, MAX_CHANNELS);
        return services.tables().ask(() -> {
            List<Bytes32> incoming = refs(query.incoming());
            List<Bytes32> outgoing = refs(query.outgoing());
            if (incoming.isEmpty() != query.incoming().isEmpty() || outgoing.isEmpty() != query.outgoing().isEmpty()) {
                return new Page(List.of(), Map.of());
            }
            Map<Bytes32, ShortChannelId> names = new HashMap<>();
            List<Forward> forwards = named(services.tables().history()
                    .page(query.fromMs(), query.toMs(), query.offset(), query.limit(), incoming, outgoing), names);
            return new Page(forwards, query.withAliases() ? aliases(names) : Map.of());
        });
    }

    /** The graph may have forgotten the peers of closed channels; the books have not. */
    private Map<ShortChannelId, String> aliases(Map<Bytes32, ShortChannelId> names) throws SQLException {
        Map<ShortChannelId, String> aliases =
                new HashMap<>(new AliasQueries(services).peerAliases(Set.copyOf(names.values())));
        for (Map.Entry<Bytes32, ShortChannelId> name : names.entrySet()) {
            ChannelRef ref = new ChannelRef(name.getKey());
            if (services.channels().all().get(ref).isEmpty() && !name.getValue().equals(UNKNOWN)) {
                services.tables().books().peers().aliasOf(ref)
                        .ifPresent(alias -> aliases.putIfAbsent(name.getValue(), VisibleText.alias(alias)));
            }
        }
        return aliases;
    }

    private List<Forward> named(List<ForwardingHistory.Forward> rows, Map<Bytes32, ShortChannelId> names)
            throws SQLException {
        List<Forward> forwards = new ArrayList<>();
        for (ForwardingHistory.Forward row : rows) {
            forwards.add(new Forward(row, name(row.incomingChannel(), names), name(row.outgoingChannel(), names)));
        }
        return List.copyOf(forwards);
    }

    /** The newest first. */
    public CompletionStage<List<Forward>> latest(int forwards) {
        return services.tables().ask(() -> named(services.tables().history().latest(forwards), new HashMap<>()));
    }

    /** Of the last 24 hours, in all processes; a few seconds late. */
    public CompletionStage<List<Failures>> failures() {
        return services.tables().ask(() -> {
            Map<Bytes32, ShortChannelId> names = new HashMap<>();
            List<Failures> failures = new ArrayList<>();
            for (ForwardFailures.Count row : services.tables().failures().lastDay(services.facts().clock().millis())) {
                failures.add(new Failures(row.code(), HtlcEvent.Cause.valueOf(row.cause()), name(row.channel(), names),
                        row.times()));
            }
            return List.copyOf(failures);
        });
    }

    /** Of those that are, or were, channels of this node. */
    private List<Bytes32> refs(Set<ShortChannelId> ids) throws SQLException {
        return Stream.concat(services.tables().directory().withIds(ids).stream().map(Bytes32::fromHex),
                ids.stream().flatMap(id -> services.channels().all().get(id).stream())
                        .map(channel -> channel.ref().value())).distinct().toList();
    }

    private ShortChannelId name(Bytes32 channel, Map<Bytes32, ShortChannelId> names) throws SQLException {
        ShortChannelId known = names.get(channel);
        if (known == null) {
            known = lookUp(new ChannelRef(channel)).orElse(UNKNOWN);
            names.put(channel, known);
        }
        return known;
    }

    private Optional<ShortChannelId> lookUp(ChannelRef ref) throws SQLException {
        Optional<ShortChannelId> living = services.channels().all().get(ref).map(NodeChannel::shortChannelId)
                .or(() -> services.channels().all().seen(ref).map(NodeChannels.Seen::state).flatMap(state ->
                        state instanceof Live live ? live.funded().routingId() : Optional.empty()));
        return living.isPresent() ? living : services.tables().directory().get(ref.toHex())
                .flatMap(ChannelDirectory.Listing::shortChannelId);
    }

    /** Of all HTLCs that this node forwards, sends or receives; {@link HtlcEvent#SUBSCRIBED} at once. */
    public Subscription htlcs(Updates<HtlcEvent> updates) {
        updates.next(HtlcEvent.SUBSCRIBED);
        return htlcs.listen(updates::next)::run;
    }
}
