package lnhub.actors.api;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import lnhub.actors.directory.ShownChannel;
import lnhub.protocol.channel.Live;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Outputs that programs have shown to this process as the fundings of channels. Until a channel is given its
 * transaction nothing else knows of that, nor ever where it ends before. For all threads.
 */
final class VerifiedFundings {
    /** The oldest give way. */
    private static final int MOST = 10_000;

    private final SequencedSet<OutPoint> outputs = new LinkedHashSet<>();

    synchronized void add(OutPoint funding) {
        outputs.addLast(funding);
        if (outputs.size() > MOST) {
            outputs.removeFirst();
        }
    }

    /** Whether the transaction has such an output that none of our channels knows of. */
    synchronized boolean lacksChannel(Bytes32 txid, List<ShownChannel> all) {
        return outputs.stream().filter(output -> output.txid().equals(txid)).anyMatch(output ->
                all.stream().noneMatch(seen -> seen.state() instanceof Live live && live.funded().params().funder()
                        && live.funded().params().funding().equals(output)));
    }
}
