package lnhub.actors.api;

/**
 * What binds one side: what the other has demanded of it (BOLT 2, open_channel and accept_channel), as lnd's
 * constraints have it; but the dust limit is its own.
 */
public record Limits(int csvDelay, long reserveSat, long dustLimitSat, long maxInFlightMsat, long minHtlcMsat,
        int maxAcceptedHtlcs) {
}
