package lnhub.actors.acceptor;

import java.util.Optional;
import lnhub.actors.api.AcceptorApi;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** 800 to 809: what processes ask each other's programs of channels that peers want to open. */
public final class AcceptorRegistrations {
    private record AcceptedV1(FundeeTerms terms, Optional<Bytes> closeScript) {
        Verdict.Accepted now() {
            return new Verdict.Accepted(terms, closeScript);
        }
    }

    private AcceptorRegistrations() {
    }

    private record TermsV1(int toSelfDelay, long reserveSat, long maxHtlcValueInFlightMsat, int maxAcceptedHtlcs,
            long htlcMinimumMsat, int minimumDepth) {
        FundeeTerms now() {
            return new FundeeTerms(toSelfDelay, reserveSat, maxHtlcValueInFlightMsat, maxAcceptedHtlcs, htlcMinimumMsat,
                    minimumDepth);
        }
    }

    private record RequestV1(PublicKey nodeId, Bytes32 chainHash, Bytes32 id, long fundingSat, long pushMsat,
            long dustLimitSat, long maxInFlightMsat, long reserveSat, long minHtlcMsat, int feeratePerKw, int csvDelay,
            int maxAcceptedHtlcs, int flags, boolean anchors, boolean zeroConf, boolean scidAlias) {
        AcceptorApi.Request now() {
            return new AcceptorApi.Request(nodeId, chainHash, id, fundingSat, pushMsat, dustLimitSat, maxInFlightMsat,
                    reserveSat, minHtlcMsat, feeratePerKw, csvDelay, maxAcceptedHtlcs, flags, anchors, zeroConf,
                    scidAlias, false);
        }
    }

    public static void register(KryoRegistry.Builder table) {
        table.register(800, FundeeTerms.class, 2);
        table.former(FundeeTerms.class, 1, TermsV1.class, TermsV1::now);
        table.register(801, AcceptorApi.Request.class, 2);
        table.former(AcceptorApi.Request.class, 1, RequestV1.class, RequestV1::now);
        table.register(802, AcceptorMessage.Question.class, 1);
        table.register(803, Verdict.Accepted.class, 2);
        table.former(Verdict.Accepted.class, 1, AcceptedV1.class, AcceptedV1::now);
        table.register(804, Verdict.Refused.class, 1);
    }
}
