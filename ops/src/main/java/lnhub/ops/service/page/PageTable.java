package lnhub.ops.service.page;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.hubrpc.ChannelTableRequest;
import lnhub.ops.hubrpc.ChannelTableResponse;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.protocol.units.ShortChannelId;

/** Searches, sorts and pages the table of channels, so that a browser gets the same few rows from any node. */
final class PageTable {
    private static final int ROWS = 25;
    private static final Map<String, Comparator<PageChannel>> ORDERS = Map.of(
            "peer", Comparator.comparing(row -> row.getPeerAlias().isEmpty() ? row.getPubKey() : row.getPeerAlias(),
                    String.CASE_INSENSITIVE_ORDER),
            "id", Comparator.comparingLong(PageChannel::getChanId),
            "local", Comparator.comparingLong(PageChannel::getLocal),
            "remote", Comparator.comparingLong(PageChannel::getRemote),
            "our_rate", Comparator.comparingLong(PageChannel::getOurRatePpm),
            "their_rate", Comparator.comparingLong(PageChannel::getTheirRatePpm),
            "out", Comparator.comparingLong(PageChannel::getOut),
            "in", Comparator.comparingLong(PageChannel::getIn),
            "profit", Comparator.comparingLong(PageChannel::getProfitMsat),
            "return", Comparator.comparingDouble(PageChannel::getYearlyReturnPercent));
    private static final Map<String, Predicate<PageChannel>> FILTERS = Map.of(
            "", _ -> true,
            "online", PageChannel::getActive,
            "offline", row -> row.getState() == PageChannel.State.OPEN && !row.getActive(),
            "pinned", PageChannel::getPinned,
            "closed", row -> row.getState() == PageChannel.State.CLOSED);

    private PageTable() {
    }

    static ChannelTableResponse page(List<PageChannel> all, ChannelTableRequest request) {
        Comparator<PageChannel> order = named("sort", ORDERS, Requests.optional(request.getSort()).orElse("profit"));
        String wanted = request.getSearch().strip().toLowerCase(Locale.ROOT);
        List<PageChannel> found = all.stream().filter(named("show", FILTERS, request.getShow()))
                .filter(row -> wanted.isEmpty() || text(row).contains(wanted))
                .sorted((request.getAscending() ? order : order.reversed()).thenComparing(ORDERS.get("id"))
                        .thenComparing(PageChannel::getChannelPoint)).toList();
        int offset = (int) Math.min(Integer.toUnsignedLong(request.getOffset()),
                Math.max(0, found.size() - 1) / ROWS * ROWS);
        return ChannelTableResponse.newBuilder().setCount(found.size()).setOffset(offset)
                .addAllChannels(found.subList(offset, Math.min(found.size(), offset + ROWS))).build();
    }

    private static <T> T named(String field, Map<String, T> known, String name) {
        Refusals.check(known.containsKey(name), field + " must be one of " + new TreeSet<>(known.keySet()));
        return known.get(name);
    }

    private static String text(PageChannel row) {
        String id = new ShortChannelId(row.getChanId()).toString();
        return String.join(" ", row.getPeerAlias().toLowerCase(Locale.ROOT), row.getPubKey(), row.getChannelPoint(),
                Long.toUnsignedString(row.getChanId()), id, id.replace('x', ':'));
    }
}
