package lnhub.actors.api;

import lnhub.protocol.transactions.OutPoint;

/** A channel whose policy was not changed. */
public record PolicyFailure(OutPoint channelPoint, String reason) {
}
