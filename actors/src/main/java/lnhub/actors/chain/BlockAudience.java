package lnhub.actors.chain;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.ChannelRef;

/**
 * Which channels hear of new blocks. One that sleeps is not even looked at for them, and hears of the last one when it
 * wakes up. For one thread at a time.
 */
final class BlockAudience {
    private final BiConsumer<ChannelRef, Command> channels;
    private final Predicate<ChannelRef> heldBack;
    /** Linked, since a plain set is walked through at the size that it once had: at a start all are awake. */
    private final Set<ChannelRef> awake = new LinkedHashSet<>();
    /** With how many blocks had come when it fell asleep. */
    private final Map<ChannelRef, Long> asleep = new HashMap<>();
    private long blocks;

    /** @param heldBack whether a channel must hear of its outputs first, see {@link Inquiry} */
    BlockAudience(BiConsumer<ChannelRef, Command> channels, Predicate<ChannelRef> heldBack) {
        this.channels = channels;
        this.heldBack = heldBack;
    }

    void wakes(ChannelRef ref, int height) {
        awake.add(ref);
        Long heard = asleep.remove(ref);
        if (heard != null && heard < blocks) {
            tell(ref, height);
        }
    }

    void sleeps(ChannelRef ref) {
        if (awake.remove(ref)) {
            asleep.put(ref, blocks);
        }
    }

    void forget(ChannelRef ref) {
        awake.remove(ref);
        asleep.remove(ref);
    }

    /** @return how many were looked at */
    int connected(int height) {
        blocks++;
        awake.forEach(ref -> tell(ref, height));
        return awake.size();
    }

    private void tell(ChannelRef ref, int height) {
        if (!heldBack.test(ref)) {
            channels.accept(ref, new Command.NewBlock(height));
        }
    }

    /** For all: one may have been told of its close in this block, and not have said yet that it is awake. */
    void undone(int height) {
        Command undone = new Command.BlocksUndone(height);
        awake.forEach(ref -> channels.accept(ref, undone));
        asleep.keySet().forEach(ref -> channels.accept(ref, undone));
    }
}
