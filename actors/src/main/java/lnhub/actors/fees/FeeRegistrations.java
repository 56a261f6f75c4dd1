package lnhub.actors.fees;

import java.util.Optional;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.Flow;
import lnhub.routing.fees.Inputs;
import lnhub.routing.fees.Margin;
import lnhub.routing.fees.PeerState;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.fees.Rule;

/** 970 to 979: what the fee engine stores in its tables. */
public final class FeeRegistrations {
    private record FlowV1(long inMsat, long outMsat, long feesMsat, long refusedMsat) {
        static FlowV1 of(Flow now) {
            return new FlowV1(now.inMsat(), now.outMsat(), now.feesMsat(), 0);
        }

        Flow now() {
            return new Flow(inMsat, outMsat, feesMsat);
        }
    }

    /** From when the engine tried margins. Nothing would judge a running trial, so it is taken back. */
    private record MarginV1(long ppm, Optional<Long> triedFromPpm, boolean upwards, long earnedBeforeMsat,
            long earnedMsat, long forwards, Optional<Rule> news) {
        static MarginV1 of(Margin now) {
            return new MarginV1(now.ppm(), Optional.empty(), true, 0, 0, 0,
                    now.isInForce() ? Optional.empty() : Optional.of(Rule.START));
        }

        Margin now() {
            return new Margin(triedFromPpm.orElse(ppm), !news.equals(Optional.of(Rule.START)));
        }
    }

    private FeeRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.register(970, PeerState.class, 1);
        table.register(971, Flow.class, 2).former(Flow.class, 1, FlowV1.class, FlowV1::now)
                .since(3, Flow.class, FlowV1::of);
        table.register(972, Margin.class, 2).former(Margin.class, 1, MarginV1.class, MarginV1::now)
                .since(3, Margin.class, MarginV1::of);
        table.enumeration(973, Rule.class, FeeRegistrations::number);
        table.register(974, FeeDecision.class, 1);
        table.register(975, Inputs.class, 1);
        table.register(976, Rebalance.class, 1);
    }

    private static int number(Rule rule) {
        return switch (rule) {
            case START -> 1;
            case SCARCE -> 2;
            case EMERGENCY -> 3;
            case REFILL_COST -> 4;
            case IDLE -> 5;
            case TRIAL -> 6;
            case TRIAL_KEPT -> 7;
            case TRIAL_REVERTED -> 8;
            case VALVE -> 9;
            case BOUNDS -> 10;
            case DISCOUNT -> 11;
        };
    }
}
