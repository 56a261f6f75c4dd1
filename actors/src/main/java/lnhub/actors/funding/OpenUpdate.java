package lnhub.actors.funding;

import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** The progress of an opening. */
public sealed interface OpenUpdate {
    record Pending(OutPoint funding) implements OpenUpdate {
    }

    record Opened(OutPoint funding) implements OpenUpdate {
    }

    /** Whoever funds the channel must pay this. @param psbt a transaction to begin with, that does */
    record FundingWanted(String address, long amountSat, Bytes psbt) implements OpenUpdate {
    }
}
