package lnhub.actors.rpc;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.Forward;
import lnhub.actors.api.ForwardingPage;
import lnhub.actors.api.ForwardingQuery;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.RecentForwardsApi;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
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

/** The forwarding history, with the names that the network has for our channels. */
public final class HistoryQueries implements RecentForwardsApi {
    private static final ShortChannelId UNKNOWN = new ShortChannelId(0);
    private static final int MAX_CHANNELS = 10_000;

    private final ApiServices services;
    private final HtlcEvents htlcs;

    public HistoryQueries(ApiServices services) {
        this.services = services;
        this.htlcs = new HtlcEvents(services.channels().all(), services.news().htlcs());
    }

    public CompletionStage<ForwardingPage> page(ForwardingQuery query) {
        Refusals.within("limit", query.limit(), 1, ForwardingHistory.MAX_LIMIT);
        Refusals.within("offset", query.offset(), 0, Integer.MAX_VALUE);
        Refusals.within("the number of channels", query.incoming().size() + query.outgoing().size(), 0, MAX_CHANNELS);
        long fromMs = Refusals.read("start", query.start(), HistoryQueries::millis);
        long toMs = Refusals.read("end", query.end(), HistoryQueries::millis);
        return services.tables().ask(() -> {
            List<Bytes32> incoming = refs(query.incoming());
            List<Bytes32> outgoing = refs(query.outgoing());
            if (incoming.isEmpty() != query.incoming().isEmpty() || outgoing.isEmpty() != query.outgoing().isEmpty()) {
                return new ForwardingPage(List.of(), Map.of());
            }
            Map<Bytes32, ShortChannelId> names = new HashMap<>();
            List<Forward> forwards = named(services.tables().history()
                    .page(fromMs, toMs, query.offset(), query.limit(), incoming, outgoing), names);
            return new ForwardingPage(forwards, closedAliases(names));
        });
    }

    private Map<ShortChannelId, String> closedAliases(Map<Bytes32, ShortChannelId> names) throws SQLException {
        Map<ShortChannelId, String> aliases = new HashMap<>();
        for (Map.Entry<Bytes32, ShortChannelId> name : names.entrySet()) {
            ChannelRef ref = new ChannelRef(name.getKey());
            if (services.channels().all().get(ref).isEmpty() && !name.getValue().equals(UNKNOWN)) {
                services.tables().books().peers().aliasOf(ref)
                        .ifPresent(alias -> aliases.put(name.getValue(), VisibleText.alias(alias)));
            }
        }
        return aliases;
    }

    private List<Forward> named(List<ForwardingHistory.Forward> rows, Map<Bytes32, ShortChannelId> names)
            throws SQLException {
        List<Forward> forwards = new ArrayList<>();
        for (ForwardingHistory.Forward row : rows) {
            forwards.add(new Forward(name(row.incomingChannel(), names), name(row.outgoingChannel(), names),
                    row.incomingHtlc(), row.amountInMsat(), row.amountOutMsat(),
                    Instant.ofEpochMilli(row.resolvedMs())));
        }
        return List.copyOf(forwards);
    }

    @Override
    public CompletionStage<List<Forward>> latest(int forwards) {
        return services.tables().ask(() -> named(services.tables().history().latest(forwards), new HashMap<>()));
    }

    @Override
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

    private static long millis(Instant instant) {
        try {
            return instant.toEpochMilli();
        } catch (ArithmeticException beyond) {
            throw new IllegalArgumentException(instant + " is too far away", beyond);
        }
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

    public Subscription htlcs(Updates<HtlcEvent> updates) {
        updates.next(HtlcEvent.SUBSCRIBED);
        return htlcs.listen(updates::next)::run;
    }
}
