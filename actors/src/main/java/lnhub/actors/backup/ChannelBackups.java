package lnhub.actors.backup;

import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/**
 * Backups of channels for a node that has lost its database. They have what never changes in a channel, so they are
 * never too old, and can do nothing but have it closed by its peer. Only this node's seed opens them.
 * This is what the backup file and peer storage need of them.
 */
public interface ChannelBackups {

    /** The channels in a backup. Refuses with INVALID_ARGUMENT what is damaged, or not of this node. */
    List<OutPoint> verify(Bytes backup);

    /**
     * Has the peers close the channels in backups that this node does not know, and takes what is its own. Refuses
     * with FAILED_PRECONDITION when it knows all of them and one is in use; to repeat it changes nothing.
     *
     * @return how many channels are new to the node
     */
    CompletionStage<Integer> restore(List<Bytes> backups);

    /**
     * All as they are now, and again whenever a channel has come or gone, in whichever process. Nothing is told while
     * there was never one. Never ends itself.
     */
    Subscription follow(Updates<Backups> updates);

    /**
     * One backup of all channels with those of an earlier one that are not known to have ended: the database may have
     * been lost since that was made. What {@link #verify} would refuse is left out, and the rest of it is not.
     */
    CompletionStage<Backup> with(Backup all, Bytes earlier);

    /** This process's {@code channel.backup} is this one now: splices that it has may be signed. */
    default void written(Backup onDisk) {
    }

    /**
     * Adds channels to all backups from now on, unless they are known to have ended. Nothing is restored.
     *
     * @return completes once this process's {@code channel.backup} has them, and fails if that takes too long
     */
    CompletionStage<Void> keep(Bytes backup);

    record Backup(List<OutPoint> channels, Bytes bytes) {
    }

    /**
     * @param single one of each channel
     * @param all the same channels in one
     * @param lost how many of them the database does not know
     */
    record Backups(List<Backup> single, Backup all, int lost) {
    }
}
