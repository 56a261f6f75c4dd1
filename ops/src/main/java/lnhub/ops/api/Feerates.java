package lnhub.ops.api;

import lnhub.actors.rpc.WalletQueries;
import lnhub.actors.services.Refusals;

/** The chain's feerate estimates for the {@code target_conf} of requests, in satoshi per 1,000 weight units. */
public final class Feerates {
    private final WalletQueries wallet;

    public Feerates(WalletQueries wallet) {
        this.wallet = wallet;
    }

    public int within(int blocks) {
        return wallet.feeWithin(blocks).perKw();
    }

    /** For what the wallet pays: 0 while there are no estimates, so that only a repeated request succeeds. */
    public int current(int blocks) {
        int estimate = within(blocks);
        return wallet.lacksEstimates() ? 0 : estimate;
    }

    /** Where the node would go on without a feerate: refused while there are no estimates. */
    public int known(int blocks) {
        requireEstimates();
        return within(blocks);
    }

    /** Below it nothing is relayed. */
    public int minimum() {
        return wallet.feeWithin(1).leastPerKw();
    }

    /** Also for a mere question, since programs go on to pay the feerate that they are told. */
    public void requireEstimates() {
        if (wallet.lacksEstimates()) {
            throw Refusals.unavailable("bitcoind has no fee estimates at the moment, and this request did nothing:"
                    + " name a fee rate, or ask again after some blocks");
        }
    }
}
