package lnhub.actors.fees;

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
    private FeeRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.register(970, PeerState.class, 1);
        table.register(971, Flow.class, 1);
        table.register(972, Margin.class, 1);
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
