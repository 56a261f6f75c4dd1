package lnhub.ops.api;

import java.util.OptionalInt;
import lnhub.actors.chain.ChainView;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;

/** The chain's feerate estimates for the {@code target_conf} of requests, in satoshi per 1,000 weight units. */
public final class Feerates {
    /** In blocks: bitcoind estimates no further. */
    public static final int MAX_TARGET = 1_008;

    private final ChainView chain;

    public Feerates(ChainView chain) {
        this.chain = chain;
    }

    public int within(int blocks) {
        Refusals.within("the number of blocks", blocks, 1, MAX_TARGET);
        return chain.feerateWithin(blocks);
    }

    /** For what the wallet pays: 0 while there are no estimates, so that only a repeated request succeeds. */
    public int current(int blocks) {
        int estimate = within(blocks);
        return chain.lacksFeeRates() ? 0 : estimate;
    }

    /** Where the node would go on without a feerate: refused while there are no estimates. */
    public int known(int blocks) {
        requireEstimates();
        return within(blocks);
    }

    /** Below it nothing is relayed. */
    public int minimum() {
        return chain.mempoolMinimum();
    }

    /** Also for a mere question, since programs go on to pay the feerate that they are told. */
    public void requireEstimates() {
        ChosenFeerate.checkKnown(OptionalInt.empty(), chain);
    }
}
