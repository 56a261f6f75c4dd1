package lnhub.actors.api;

import java.util.List;

/** @param totalAmountMsat fees included. @param totalTimeLock absolute block height */
public record Route(long totalAmountMsat, long totalFeesMsat, int totalTimeLock, List<Hop> hops) {
}
