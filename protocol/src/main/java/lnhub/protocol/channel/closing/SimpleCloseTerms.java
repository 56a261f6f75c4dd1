package lnhub.protocol.channel.closing;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingOutputs;

/**
 * The transactions and fees of a close with option_simple_close (BOLT 3, "Closing Transaction"). Fees are the
 * fee_satoshis of a version of ours.
 */
record SimpleCloseTerms(Funded funded) {
    /** @param weClose whether the proposal is ours */
    ClosingTransaction transaction(ClosingComplete proposal, ClosingOutputs outputs, boolean weClose) {
        Optional<TransactionOutput> closer = outputs == ClosingOutputs.CLOSEE_ONLY ? Optional.empty()
                : Optional.of(output(balanceSat(weClose) - proposal.feeSat(), proposal.closerScript()));
        Optional<TransactionOutput> closee = outputs == ClosingOutputs.CLOSER_ONLY ? Optional.empty()
                : Optional.of(output(balanceSat(!weClose), proposal.closeeScript()));
        Funding funding = funded.funding();
        return ClosingTransaction.simple(funding.outPoint(), funding.capacitySat(), funding.localKey(),
                funding.remoteKey(), weClose ? closer : closee, weClose ? closee : closer, proposal.lockTime());
    }

    private static TransactionOutput output(long amountSat, Bytes script) {
        return new TransactionOutput(ShutdownScript.isOpReturn(script) ? 0 : amountSat, script);
    }

    /**
     * Our closing_complete.
     *
     * <p>A peer can relay all that we say to another channel of ours, which then has the other funding key. If both
     * signed one transaction, each taking the same output for its own, the other output would be the peer's. So the two
     * never propose the same: a funder's lock time is even and a fundee's odd. And neither can sign the other's
     * proposal as closee, unless the closer is left exactly the closee's balance.
     *
     * @param wantedSat at most {@code mostSat}
     */
    Unsigned.ToPeer proposal(long wantedSat, long mostSat, Context context) {
        boolean halves = balanceSat(true) - wantedSat == balanceSat(false);
        long feeSat = !halves ? wantedSat : wantedSat < mostSat ? wantedSat + 1 : wantedSat - 1;
        int parity = funded.params().funder() ? 0 : 1;
        int lockTime = Math.max(parity, context.blockHeight() - (context.blockHeight() + parity) % 2);
        List<ClosingOutputs> offered = offered(feeSat).stream().sorted().toList();
        ClosingComplete blank = new ClosingComplete(funded.params().channelId(), script(true), script(false), feeSat,
                lockTime, ClosingOutputs.tlvs(offered.stream().collect(toMap(each -> each, _ -> Unsigned.BLANK))));
        return new Unsigned.ToPeer(blank, offered.stream()
                .<SignerRequest>map(each -> new SignerRequest.SignClosing(transaction(blank, each, true))).toList());
    }

    /** What we sign as closer: only the side with the lesser balance may lose its output (BOLT 2). */
    private List<ClosingOutputs> offered(long feeSat) {
        if (isDust(false)) {
            return List.of(ClosingOutputs.CLOSER_ONLY);
        }
        if (!isLesser()) {
            return List.of(ClosingOutputs.BOTH, ClosingOutputs.CLOSER_ONLY);
        }
        boolean keepsOutput = balanceSat(true) - feeSat >= budget().leastOutputSat();
        return List.of(keepsOutput ? ClosingOutputs.BOTH : ClosingOutputs.CLOSEE_ONLY);
    }

    /** What we sign as closee: our output is left out only if it is dust (BOLT 2). */
    ClosingOutputs selected(ClosingComplete proposal) {
        if (isDust(true)) {
            return ClosingOutputs.CLOSER_ONLY;
        }
        return ClosingOutputs.BOTH.signatureIn(proposal.tlvs()).isPresent() ? ClosingOutputs.BOTH
                : ClosingOutputs.CLOSEE_ONLY;
    }

    long feeSat(long feeratePerKw) {
        return budget().feeSat(feeratePerKw);
    }

    /** The least whole rate, in satoshi per virtual byte, at which a version of ours pays this fee. */
    long satPerVbyte(long feeSat) {
        return Math.ceilDiv(4 * feeSat, weight());
    }

    /** The least that replaces this close: more by the relay fee of its own size, and a higher rate (BIP 125). */
    long replacingSat(Closing state) {
        ChainTransaction close = ChainTransaction.parse(state.transaction());
        long paidSat = state.feeSat(close);
        int closeWeight = ClosingTransaction.weight(
                close.outputs().stream().map(TransactionOutput::scriptPubkey).toArray(Bytes[]::new));
        long leastSat = Math.max(paidSat + feeSat(ClaimTransaction.INCREMENTAL_FEERATE_PER_KW),
                paidSat * weight() / closeWeight + 1);
        // Whatever no output gets is fee too.
        boolean paysPeer = !isDust(false) && !ShutdownScript.isOpReturn(script(false));
        long unpaidSat = funded.funding().capacitySat() - balanceSat(true) - (paysPeer ? balanceSat(false) : 0);
        return Math.max(0, leastSat - unpaidSat);
    }

    /** What our balance can pay. It loses its output only where no feerate leaves one. */
    long affordableSat() {
        return budget().isDust() && isLesser() && !isDust(false) ? balanceSat(true) : budget().mostSat();
    }

    /** The same within the operator's limit. More than half of the balance is paid only for a rate that was chosen. */
    long mostSat() {
        long chosenSat = feeSat(funded.chosenClosingPerKw().orElse(0));
        long affordableSat = affordableSat();
        long unaskedSat = budget().isDust() ? affordableSat : Math.min(affordableSat, balanceSat(true) / 2);
        long allowedSat = chosenSat <= affordableSat ? Math.max(unaskedSat, chosenSat) : unaskedSat;
        OptionalInt limit = funded.highestClosingPerKw();
        return limit.isEmpty() ? allowedSat : Math.min(allowedSat, feeSat(limit.getAsInt()));
    }

    long balanceSat(boolean local) {
        return funded.finalMsat(local) / 1000;
    }

    private int weight() {
        return budget().weight();
    }

    CloseBudget budget() {
        return CloseBudget.of(funded, true);
    }

    private boolean isLesser() {
        return funded.finalMsat(true) < funded.finalMsat(false);
    }

    private boolean isDust(boolean local) {
        return balanceSat(local) < ShutdownScript.dustThresholdSat(script(local));
    }

    private Bytes script(boolean local) {
        return (local ? funded.localShutdown() : funded.remoteShutdown()).orElseThrow();
    }
}
