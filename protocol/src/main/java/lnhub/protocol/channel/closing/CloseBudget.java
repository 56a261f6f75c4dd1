package lnhub.protocol.channel.closing;

import java.util.Optional;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;

/**
 * What our balance can pay for a mutual close without losing its output.
 *
 * @param balanceSat without the HTLCs that we have offered
 * @param weight of the closing transaction
 */
record CloseBudget(long balanceSat, long leastOutputSat, int weight) {
    private static final int PER_KW_IN_PER_VBYTE = 250;
    /** As long as P2WSH and P2TR, the longest usual scripts. */
    private static final Bytes UNKNOWN_SCRIPT = Bytes.fromHex("0020" + "00".repeat(32));

    /** @param funded with our shutdown script; the peer's need not be known yet */
    static CloseBudget of(Funded funded, boolean simpleClose) {
        ChannelParams params = funded.params();
        Bytes ours = funded.deliveryScript();
        Bytes peers = funded.remoteShutdown().or(params.remote()::upfrontShutdownScript).orElse(UNKNOWN_SCRIPT);
        boolean peerHasOutput = funded.commitments().hasHtlcs()
                || funded.finalMsat(false) / 1000 >= ShutdownScript.dustThresholdSat(peers);
        // Even in a simple close lnd leaves out what is below our dust_limit_satoshis, whatever we have signed.
        long dustLimitSat = Math.max(params.local().dustLimitSat(), simpleClose ? 0 : params.remote().dustLimitSat());
        return new CloseBudget(funded.finalMsat(true) / 1000,
                Math.max(ShutdownScript.dustThresholdSat(ours), dustLimitSat),
                peerHasOutput ? ClosingTransaction.weight(ours, peers) : ClosingTransaction.weight(ours));
    }

    /** Rounded up, so that a rate that the mempool asks for is met. */
    long feeSat(long feeratePerKw) {
        return Math.ceilDiv(weight * feeratePerKw, 1000);
    }

    /** The highest fee that leaves us an output. */
    long mostSat() {
        return Math.max(0, balanceSat - leastOutputSat);
    }

    /** Whether even the minimum relay fee leaves us no output. Such a balance is given up, or no close could be had. */
    boolean isDust() {
        return feeSat(ClaimTransaction.INCREMENTAL_FEERATE_PER_KW) > mostSat();
    }

    Optional<String> whyNotPaid(int feeratePerKw) {
        return isDust() || feeSat(feeratePerKw) <= mostSat() ? Optional.empty()
                : Optional.of("at " + feeratePerKw / PER_KW_IN_PER_VBYTE + " sat per virtual byte the fee of "
                        + feeSat(feeratePerKw) + " sat would leave no output of our balance of " + balanceSat
                        + " sat: ask for at most " + mostSat() * 1000 / weight / PER_KW_IN_PER_VBYTE
                        + " sat per virtual byte");
    }
}
