package lnhub.actors.funding;

import lnhub.persistence.kryo.KryoRegistry;

/** 852 to 856: what a process does not know of channels that programs fund it asks the others. */
public final class FundingRegistrations {
    private FundingRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.register(852, StepMessage.Ask.class, 1);
        table.register(853, StepMessage.Answer.class, 1);
        table.register(854, FundingStep.Verify.class, 1);
        table.register(855, FundingStep.Finalise.class, 1);
        table.register(856, FundingStep.Cancel.class, 1);
    }
}
