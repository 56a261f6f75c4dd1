package lnhub.load.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.load.peer.TwoEnds;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.UpdateAddHtlc;

/** Both ends of a channel, with HTLCs that one of them has just proposed. */
final class BusyChannel {
    private final TwoEnds ends = TwoEnds.open();
    final List<Update> proposed;
    final List<Update> heard;
    final Commitments ofPayer = ends.funder();
    private final Commitments ofPayee = ends.fundee();

    BusyChannel(int htlcs) {
        proposed = updates(htlcs, true);
        heard = updates(htlcs, false);
    }

    private static List<Update> updates(int count, boolean own) {
        List<Update> updates = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            Bytes32 hash = Hashes.sha256(new byte[] {(byte) id, (byte) (id >> 8)});
            updates.add(new Update.Add(id, 1_000_000, hash, 500, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]),
                    own ? Optional.of(new Origin.Local(hash, 0)) : Optional.empty()));
        }
        return updates;
    }

    /** What the payer sends for all of them. */
    CommitmentSigned sign() {
        return (CommitmentSigned) ends.funderKeys().sign(
                CommitmentTransactions.commitmentSigned(ofPayer.proposing(proposed, List.of()), View.REMOTE_NEXT));
    }

    /** Whether the payee finds that right. */
    boolean isRight(CommitmentSigned message) {
        return CommitmentTransactions.faultIn(
                CommitmentTransactions.nextLocal(ofPayee.proposing(List.of(), heard), message), ends.fundeeKeys())
                .isEmpty();
    }
}
