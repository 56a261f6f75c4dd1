package lnhub.persistence.tables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import lnhub.protocol.units.ChannelRef;

/** How many rows each channel has in a {@link TowerBacklog}, and whose turn it is. Not thread-safe. */
final class BacklogTurns {
    /** In the order of their turns. A channel without rows has no entry. */
    private final SequencedMap<ChannelRef, Long> rows = new LinkedHashMap<>();
    private long total;

    /** A channel that had no rows waits behind all others. */
    void add(ChannelRef channel, long count) {
        rows.merge(channel, count, (had, more) -> had + more == 0 ? null : had + more);
        total += count;
    }

    /** One of its rows has left, and its next one waits behind all other channels. */
    void served(ChannelRef channel) {
        add(channel, -1);
        Long left = rows.get(channel);
        if (left != null) {
            rows.putLast(channel, left);
        }
    }

    /** The channel of each of the next rows: one row of every channel in a round. */
    List<ChannelRef> next(int count) {
        List<ChannelRef> turns = new ArrayList<>();
        List<ChannelRef> round = rows.keySet().stream().limit(count).toList();
        for (long taken = 1; !round.isEmpty() && turns.size() < count; taken++) {
            turns.addAll(round);
            long done = taken;
            round = round.stream().filter(channel -> rows.get(channel) > done).toList();
        }
        return turns.subList(0, Math.min(count, turns.size()));
    }

    /** Takes rows off the channels with most until the limit holds. @return how many each has lost */
    Map<ChannelRef, Long> trim(int limit) {
        Map<ChannelRef, Long> lost = new HashMap<>();
        if (total <= limit) {
            return lost;
        }
        PriorityQueue<ChannelRef> longest =
                new PriorityQueue<>(Comparator.comparingLong(channel -> -rows.get(channel)));
        longest.addAll(rows.keySet());
        while (total > limit) {
            ChannelRef channel = longest.remove();
            add(channel, -1);
            lost.merge(channel, 1L, Long::sum);
            if (rows.containsKey(channel)) {
                longest.add(channel);
            }
        }
        return lost;
    }
}
