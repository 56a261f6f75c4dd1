package lnhub.ops.service.page;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.hubrpc.ChannelTableRequest;
import lnhub.ops.hubrpc.ChannelTableResponse;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.protocol.units.ShortChannelId;

/** Searches, sorts and pages the table of channels, so that a browser gets the same few rows from any node. */
final class PageTable {
    private static final int ROWS = 25;
    private static final Map<String, Comparator<PageChannel>> ORDERS = Map.ofEntries(
            Map.entry("peer", Comparator.comparing(
                    row -> row.getPeerAlias().isEmpty() ? row.getPubKey() : row.getPeerAlias(),
                    String.CASE_INSENSITIVE_ORDER)),
            by("id", PageChannel::getChanId), by("local", PageChannel::getLocal), by("remote", PageChannel::getRemote),
            by("our_rate", PageChannel::getOurRatePpm), by("inbound_rate", PageChannel::getInboundRatePpm),
            by("their_rate", PageChannel::getTheirRatePpm), by("out", PageChannel::getOut),
            by("in", PageChannel::getIn), by("earned", PageChannel::getFeeMsat),
            by("profit", PageChannel::getProfitMsat),
            Map.entry("return", Comparator.comparingDouble(PageChannel::getYearlyReturnPercent)));
    private static final Map<String, Predicate<PageChannel>> FILTERS = Map.of(
            "", _ -> true,
            "online", PageChannel::getActive,
            "offline", row -> row.getState() == PageChannel.State.OPEN && !row.getActive(),
            "pinned", PageChannel::getPinned,
            "pending", row -> row.getState() == PageChannel.State.PENDING || row.getSpliceCapacity() > 0,
            "closed", row -> row.getState() == PageChannel.State.CLOSED);

    private PageTable() {
    }

    private static Map.Entry<String, Comparator<PageChannel>> by(String name, ToLongFunction<PageChannel> value) {
        return Map.entry(name, Comparator.comparingLong(value));
    }

    static ChannelTableResponse.Builder page(List<PageChannel> all, ChannelTableRequest request) {
        Comparator<PageChannel> order = named("sort", ORDERS, Requests.optional(request.getSort()).orElse("profit"));
        String wanted = request.getSearch().strip().toLowerCase(Locale.ROOT);
        List<PageChannel> found = all.stream().filter(named("show", FILTERS, request.getShow()))
                .filter(row -> wanted.isEmpty() || text(row).contains(wanted))
                .sorted((request.getAscending() ? order : order.reversed()).thenComparing(ORDERS.get("id"))
                        .thenComparing(PageChannel::getChannelPoint)).toList();
        int offset = (int) Math.min(Integer.toUnsignedLong(request.getOffset()),
                Math.max(0, found.size() - 1) / ROWS * ROWS);
        return ChannelTableResponse.newBuilder().setCount(found.size()).setOffset(offset)
                .addAllChannels(found.subList(offset, Math.min(found.size(), offset + ROWS)));
    }

    private static <T> T named(String field, Map<String, T> known, String name) {
        Refusals.check(known.containsKey(name), field + " must be one of " + new TreeSet<>(known.keySet()));
        return known.get(name);
    }

    private static String text(PageChannel row) {
        StringBuilder text = new StringBuilder(String.join(" ", row.getPeerAlias().toLowerCase(Locale.ROOT),
                row.getPubKey(), row.getChannelPoint()));
        Stream.concat(Stream.of(row.getChanId()), row.getFormerChanIdsList().stream()).forEach(number -> {
            String id = new ShortChannelId(number).toString();
            text.append(String.join(" ", "", Long.toUnsignedString(number), id, id.replace('x', ':')));
        });
        return text.toString();
    }
}
