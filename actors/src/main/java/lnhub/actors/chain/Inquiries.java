package lnhub.actors.chain;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import lnhub.protocol.channel.Command;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/** The {@link Inquiry} of each channel, which is told when it has caught up. For one thread at a time. */
final class Inquiries {
    private final BiConsumer<ChannelRef, Command> channels;
    private final IntSupplier height;
    private final Map<ChannelRef, Inquiry> all = new HashMap<>();
    /** Only these can catch up by a block. */
    private final Set<ChannelRef> behind = new LinkedHashSet<>();

    /** @param height up to which blocks were told */
    Inquiries(BiConsumer<ChannelRef, Command> channels, IntSupplier height) {
        this.channels = channels;
        this.height = height;
    }

    /** A channel asks something, perhaps for the first time. */
    Inquiry asks(ChannelRef ref, OutPoint funding) {
        return all.computeIfAbsent(ref, first -> new Inquiry(funding));
    }

    /** Null for one that has not asked. */
    Inquiry get(ChannelRef ref) {
        return all.get(ref);
    }

    void beginAnew(ChannelRef ref, OutPoint funding) {
        all.put(ref, Inquiry.anew(funding));
    }

    void forget(ChannelRef ref) {
        all.remove(ref);
        behind.remove(ref);
    }

    boolean holdsBlocksBack(ChannelRef ref) {
        return all.containsKey(ref) && all.get(ref).holdsBlocksBack();
    }

    /** See {@link Inquiry#knowsMempool}. */
    void knowMempool(long round, int tip) {
        all.forEach((ref, inquiry) -> {
            inquiry.knowsMempool(round, tip);
            tellIfCaughtUp(ref);
        });
    }

    /** See {@link Inquiry#missed}. */
    void missed(int block, long rounds) {
        all.forEach((ref, inquiry) -> {
            inquiry.missed(block, rounds);
            note(ref, inquiry);
        });
    }

    /** After a block. */
    void tellWhoHasCaughtUp() {
        List.copyOf(behind).forEach(this::tellIfCaughtUp);
    }

    void tellIfCaughtUp(ChannelRef ref) {
        Inquiry inquiry = all.get(ref);
        if (inquiry.catchesUpAt(height.getAsInt())) {
            channels.accept(ref, new Command.CaughtUp(height.getAsInt()));
        }
        note(ref, inquiry);
    }

    private void note(ChannelRef ref, Inquiry inquiry) {
        if (inquiry.isBehind()) {
            behind.add(ref);
        } else {
            behind.remove(ref);
        }
    }
}
