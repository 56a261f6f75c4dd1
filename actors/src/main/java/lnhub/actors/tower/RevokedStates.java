package lnhub.actors.tower;

import lnhub.protocol.tower.RevokedState;

/** Where channels hand the states that their peers revoke. Neither method blocks. */
public interface RevokedStates {
    /** Whether there is a tower to send them to. */
    boolean areWanted();

    /** @param replayed read from the journal: it was handed over before, but a kill may have lost it */
    void add(RevokedState state, boolean replayed);
}
