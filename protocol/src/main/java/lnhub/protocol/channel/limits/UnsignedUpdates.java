package lnhub.protocol.channel.limits;

import java.util.List;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Update;

/** The updates of a connection that no commitment_signed covers yet (BOLT 2, "Normal Operation"). */
public interface UnsignedUpdates {
    /** Ours. */
    List<Update> proposed();

    /** The peer's. */
    List<Update> received();

    /** Of both sides. */
    List<Update> unsigned();

    /** Whether we may have paid for this HTLC, or have given its preimage. */
    boolean isTakenOn(Htlc.Received htlc);
}
