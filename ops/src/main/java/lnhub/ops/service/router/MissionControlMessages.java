package lnhub.ops.service.router;

import lnhub.actors.payment.MissionControl;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.routerrpc.AprioriParameters;
import lnhub.ops.routerrpc.MissionControlConfig;
import lnhub.ops.routerrpc.MissionControlConfig.ProbabilityModel;
import lnhub.ops.routerrpc.PairData;
import lnhub.ops.routerrpc.PairHistory;
import lnhub.persistence.tables.NodePairs.Row;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.path.PairResult;

/** Mission control in lnd's messages. */
final class MissionControlMessages {
    /** By lnd's formula: what is known of a node's other channels says nothing of one that nobody has tried. */
    private static final double WEIGHT = 1;
    /** Likewise: how much of a channel an amount takes does not matter. */
    private static final double CAPACITY_FRACTION = 1;
    private static final double ROUNDING = 1e-6;

    private MissionControlMessages() {
    }

    static PairHistory pair(Row pair) {
        return PairHistory.newBuilder().setNodeFrom(Messages.bytes(pair.from())).setNodeTo(Messages.bytes(pair.to()))
                .setHistory(history(pair)).build();
    }

    static PairData history(Row pair) {
        return PairData.newBuilder().setFailTime(pair.failedMs() / 1000).setFailAmtMsat(pair.failMsat())
                .setFailAmtSat(pair.failMsat() / 1000).setSuccessTime(pair.succeededMs() / 1000)
                .setSuccessAmtMsat(pair.successMsat()).setSuccessAmtSat(pair.successMsat() / 1000).build();
    }

    static Row toImport(PairHistory pair) {
        PublicKey from = Requests.publicKey("node_from", pair.getNodeFrom());
        PublicKey to = Requests.publicKey("node_to", pair.getNodeTo());
        String name = "pair: " + from.toHex() + " -> " + to.toHex() + ": ";
        PairData data = pair.getHistory();
        long failedMs = millis(name + "fail_time", data.getFailTime());
        long succeededMs = millis(name + "success_time", data.getSuccessTime());
        long successMsat = amount(name + "success_amt", data.getSuccessAmtMsat(), data.getSuccessAmtSat());
        if (from.equals(to)) {
            throw Refusals.invalid(name + "source and destination node must differ");
        }
        if ((succeededMs != 0) != (successMsat > 0)) {
            throw Refusals.invalid(name + "a success has both a time and an amount");
        }
        if (failedMs == 0 && succeededMs == 0) {
            throw Refusals.invalid(name + "either success or failure result required");
        }
        return new Row(from, to, 0, failedMs, amount(name + "fail_amt", data.getFailAmtMsat(), data.getFailAmtSat()),
                succeededMs, successMsat);
    }

    private static long millis(String name, long seconds) {
        if (seconds < 0 || seconds > 0xFFFF_FFFFL) {
            throw Refusals.invalid(name + " must be seconds since 1970, got " + seconds);
        }
        return seconds * 1000;
    }

    /** Both say the same, or one says nothing. */
    private static long amount(String name, long msat, long sat) {
        if (msat != 0 && sat != 0 && msat / 1000 != sat) {
            throw Refusals.invalid(name + ": msat: " + msat + " and sat: " + sat + " values not equal");
        }
        return Requests.amountMsat(name, msat == 0 ? sat : 0, msat);
    }

    static MissionControlConfig config() {
        long halfLife = PairResult.HALF_LIFE_MS / 1000;
        return MissionControlConfig.newBuilder().setModel(ProbabilityModel.APRIORI)
                .setMaximumPaymentResults(MissionControl.MAX_PAIRS)
                .setMinimumFailureRelaxInterval(PairResult.RELAX_MS / 1000).setHalfLifeSeconds(halfLife)
                .setHopProbability((float) PairResult.UNTRIED).setWeight((float) WEIGHT)
                .setApriori(AprioriParameters.newBuilder().setHalfLifeSeconds(halfLife)
                        .setHopProbability(PairResult.UNTRIED).setWeight(WEIGHT)
                        .setCapacityFraction(CAPACITY_FRACTION)).build();
    }

    /** @throws lnhub.actors.api.Refused naming what differs */
    static void requireSame(MissionControlConfig wanted) {
        MissionControlConfig ours = config();
        if (wanted.getModel() != ProbabilityModel.APRIORI || wanted.hasBimodal()) {
            throw Refusals.invalid("model must be APRIORI: this node has no other");
        }
        requireSame("maximum_payment_results", wanted.getMaximumPaymentResults(), ours.getMaximumPaymentResults());
        requireSame("minimum_failure_relax_interval", wanted.getMinimumFailureRelaxInterval(),
                ours.getMinimumFailureRelaxInterval());
        // Older clients know only the fields that came before the model had its own.
        AprioriParameters apriori = wanted.hasApriori() ? wanted.getApriori() : AprioriParameters.newBuilder()
                .setHalfLifeSeconds(wanted.getHalfLifeSeconds()).setHopProbability(wanted.getHopProbability())
                .setWeight(wanted.getWeight()).setCapacityFraction(CAPACITY_FRACTION).build();
        requireSame("half_life_seconds", apriori.getHalfLifeSeconds(), ours.getApriori().getHalfLifeSeconds());
        requireSame("hop_probability", apriori.getHopProbability(), ours.getApriori().getHopProbability());
        requireSame("weight", apriori.getWeight(), ours.getApriori().getWeight());
        requireSame("capacity_fraction", apriori.getCapacityFraction(), ours.getApriori().getCapacityFraction());
    }

    private static void requireSame(String name, double wanted, double ours) {
        if (!(Math.abs(wanted - ours) < ROUNDING)) {
            throw Refusals.invalid(name + " must be " + text(ours) + ", got " + text(wanted)
                    + ": how this node judges channels cannot be changed");
        }
    }

    private static String text(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
    }
}
