package lnhub.actors.acceptor;

import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.channel.FundeeTerms;

/** 800 to 809: what processes ask each other's programs of channels that peers want to open. */
public final class AcceptorRegistrations {
    private AcceptorRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.message(800, FundeeTerms.class, 2);
        table.message(801, AcceptorRequest.class, 2);
        table.register(802, AcceptorMessage.Question.class, 1);
        table.message(803, Verdict.Accepted.class, 2);
        table.register(804, Verdict.Refused.class, 1);
    }
}
