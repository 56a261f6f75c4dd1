package lnhub.actors.chain;

/**
 * @param lockedSat     in inputs reserved for transactions that are being made, part of neither of the others
 * @param feeReserveSat of {@code confirmedSat}, what is neither sent nor put into channels: for closing by force
 * @param promisedPerKw the feerate up to which {@code confirmedSat} keeps the sweeper's promise
 * @param uncountedSat  of {@code confirmedSat}, what does not count for the reserve: it is in small UTXOs
 */
public record WalletBalance(long confirmedSat, long unconfirmedSat, long lockedSat, long feeReserveSat,
        long promisedPerKw, long uncountedSat) {
    public double promisedSatPerVbyte() {
        return promisedPerKw / 250.0;
    }
}
