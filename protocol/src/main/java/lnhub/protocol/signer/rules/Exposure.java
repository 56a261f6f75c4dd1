package lnhub.protocol.signer.rules;

/**
 * What is at risk in some accounts and channels.
 *
 * @param inFlightMsat all of it. What is not covered counts too, since cover that comes later cannot be refused
 * @param uncoveredMsat the part that no incoming HTLC covers: it counts against the budget
 * @param signedUncoveredMsat the same without reservations, which may yet be dropped
 * @param overdraftSat what closes have cost beyond the budgets
 */
record Exposure(long inFlightMsat, long uncoveredMsat, long signedUncoveredMsat, long overdraftSat) {
    static final Exposure NONE = new Exposure(0, 0, 0, 0);

    static Exposure of(Row row) {
        return switch (row) {
            case Account account -> account.exposure();
            case SignedChannel channel -> new Exposure(channel.exposedMsat(), 0, 0, channel.closes().overdraftSat());
            case null, default -> NONE;
        };
    }

    /** @param before null for a row that is new */
    Exposure replacing(Row before, Row after) {
        Exposure out = of(before);
        Exposure in = of(after);
        return new Exposure(Math.addExact(inFlightMsat - out.inFlightMsat, in.inFlightMsat),
                uncoveredMsat - out.uncoveredMsat + in.uncoveredMsat,
                signedUncoveredMsat - out.signedUncoveredMsat + in.signedUncoveredMsat,
                overdraftSat - out.overdraftSat + in.overdraftSat);
    }
}
