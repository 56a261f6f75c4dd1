package lnhub.actors.funding;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.SendAllFee;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;

/**
 * How much the wallet can put into one more channel. Only the wallet knows, which may be bitcoind's: it makes the
 * transaction, and gives the coins back.
 */
record LargestFunding(ApiServices services, int feeratePerKw, CoinChoice coins) {
    /** As long as that of a real funding output: a hash that has no script. */
    private static final Bytes SCRIPT = Bytes.fromHex("0020" + "00".repeat(32));
    /** Each comes nearer by what the last one lacked. */
    private static final int ATTEMPTS = 10;

    /** @return satoshi; refuses when no channel may be that small */
    CompletionStage<Long> find() {
        ChannelPolicy policy = services.facts().channelPolicy();
        SendAllFee fee = new SendAllFee(SCRIPT.length(), policy.minFundingSat(), coins);
        return Refusals.ofWallet(ExpectedChannels.count(services, 1, () -> fee
                .checkedBalance(services.chain().wallet(), feeratePerKw)
                .thenCompose(balance -> attempt(Math.min(balance.confirmedSat(), policy.maxFundingSat()), ATTEMPTS))));
    }

    private CompletionStage<Long> attempt(long sat, int left) {
        long leastSat = services.facts().channelPolicy().minFundingSat();
        if (sat < leastSat) {
            return CompletableFuture.failedFuture(Refusals.precondition("the wallet can put " + Math.max(0, sat)
                    + " sat into a channel now, without what it keeps for fees, and the least is " + leastSat));
        }
        return services.chain().wallet().fund(SCRIPT, sat, feeratePerKw, coins)
                .thenCompose(made -> services.chain().wallet().release(made.txid()).thenApply(free -> sat))
                .exceptionallyCompose(failure -> {
                    Throwable cause = StageFailure.cause(failure);
                    return left > 0 && cause instanceof InsufficientFunds funds
                            && funds.neededSat() > funds.availableSat()
                            ? attempt(sat - funds.neededSat() + funds.availableSat(), left - 1)
                            : CompletableFuture.failedFuture(cause);
                });
    }
}
