package lnhub.actors.api;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * When it is cancelled, what waits for it goes on after a while, unless somebody decides again. Every method but
 * settle refuses with NOT_FOUND what was never asked; what was answered, or has ended by itself, is ignored.
 */
public interface Decider extends Subscription {

    /** @param amountMsat what the next node gets; 0: what the sender asks for */
    void resume(Place place, long amountMsat);

    /** Takes the HTLC. Refuses with INVALID_ARGUMENT a preimage that is not its. */
    void settle(Place place, Bytes32 preimage);

    /** @param code of temporary_channel_failure, or of an onion that the next node could not read (BOLT 4) */
    void fail(Place place, int code);

    /** @param reason as the next node would have encrypted it */
    void fail(Place place, Bytes reason);

    /** It decides no more: what waits goes on, unless a program is required. For one that is cut off it waits. */
    void leave();
}
