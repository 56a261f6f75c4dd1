package lnhub.actors.api;

import lnhub.protocol.transactions.OutPoint;

/** @param stage 1: an output of the commitment, 2: that of our HTLC transaction @param maturityHeight as above */
public record PendingHtlc(boolean incoming, long amountSat, OutPoint outPoint, int maturityHeight, int stage) {
}
