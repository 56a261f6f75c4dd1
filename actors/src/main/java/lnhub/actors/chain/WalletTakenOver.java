package lnhub.actors.chain;

/**
 * Another member keeps this wallet now. The last step was not kept, but one before it may have been: a payment is
 * then published by the successor. This process must not serve the wallet any longer.
 */
public final class WalletTakenOver extends RuntimeException {
    public WalletTakenOver() {
        super("another process has taken the wallet over; what was asked for may have happened or not");
    }
}
