package lnhub.actors.channel;

import akka.persistence.typed.javadsl.RetentionCriteria;
import java.util.List;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.Signature;

/** Onions, failures, signatures and claims behind a channel's snapshot: whoever reads it holds them all at once. */
final class ReplayWeight {
    /** Records between two snapshots at most; older journal rows go with the snapshot before. */
    static final RetentionCriteria RETENTION = RetentionCriteria.snapshotEvery(100, 1).withDeleteEventsOnSnapshot();
    /** About what the largest snapshot takes. */
    private static final long MOST_BYTES = 4 << 20;

    private long bytes;

    ChannelState apply(ChannelState state, Event.Recorded record) {
        for (Event event : record.events()) {
            bytes += switch (event) {
                case Event.CommitmentSent sent -> of(sent.updates());
                case Event.CommitmentReceived received ->
                    of(received.updates()) + (long) Signature.SIZE * received.htlcSignatures().size();
                case Event.SpliceCommitmentsReceived batch -> (long) Signature.SIZE
                        * batch.signatures().stream().mapToInt(each -> each.htlcSignatures().size()).sum();
                case Event.ClaimPublished published -> published.claim().transaction().length();
                case Event.SettlementRecorded recorded -> of(recorded.settlement());
                default -> 0;
            };
        }
        return state.apply(record);
    }

    /** Whether a snapshot is due. The count then begins anew. */
    boolean takeIfDue() {
        boolean due = bytes > MOST_BYTES;
        bytes = due ? 0 : bytes;
        return due;
    }

    private static long of(List<Update> updates) {
        return updates.stream().mapToLong(update -> switch (update) {
            case Update.Add add -> add.onion().length();
            case Update.Remove remove -> of(remove.settlement());
            case Update.Fee fee -> 0;
        }).sum();
    }

    private static long of(Settlement settlement) {
        return settlement.attribution().length() + settlement.onionLength();
    }
}
