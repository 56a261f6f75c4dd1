package lnhub.load.market;

import lnhub.routing.forward.RelayPolicy;

/** Sets the hub's fees during one run. */
public interface Strategy {
    /** What every payer knows when the run begins. */
    RelayPolicy opening(Peer peer);

    /** Called at the start of every hour. */
    default void adjust(SimulatedHub hub) {
    }
}
