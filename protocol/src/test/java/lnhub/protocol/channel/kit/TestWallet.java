package lnhub.protocol.channel.kit;

/**
 * What the wallet of a node of the kit holds. Unless its change returns, what it spends is gone, and a request that it
 * cannot meet is an error of the test; a wallet that gets its change, and what the channel pays out, may run out.
 */
public record TestWallet(int coins, long coinSat, boolean changeReturns) {
    /** More than any claim should want. */
    public static final TestWallet AMPLE = new TestWallet(40, 200_000, false);
}
