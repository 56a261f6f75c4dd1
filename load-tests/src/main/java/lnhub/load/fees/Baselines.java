package lnhub.load.fees;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import lnhub.load.market.Account;
import lnhub.load.market.Peer;
import lnhub.load.market.SimulatedHub;
import lnhub.load.market.Strategy;
import lnhub.routing.forward.RelayPolicy;

/** What operators do without the fee engine. */
final class Baselines {
    /** Both as in hub.relay. */
    static final long BASE_MSAT = 1_000;
    static final int DEFAULT_PPM = 100;
    /** The default is the first of them. */
    static final List<Integer> CONSTANTS_PPM = List.of(DEFAULT_PPM, 250, 500, 1_000, 2_000);
    /** The ranges of fees from which one is chosen on the tuning nodes. */
    static final List<Proportional> RANGES = Stream.of(0, 100, 250).flatMap(lowest ->
            Stream.of(500, 1_000, 2_000, 3_000, 5_000).map(highest -> new Proportional(lowest, highest))).toList();

    private Baselines() {
    }

    static Strategy constant(int ppm) {
        return peer -> peer.policy(BASE_MSAT, ppm);
    }

    static Strategy real() {
        return Peer::realPolicy;
    }

    /** charge-lnd's "proportional", run every hour: the lowest fee at a full balance, the highest at none. */
    record Proportional(int lowestPpm, int highestPpm) implements Strategy {
        /** Its default for min_fee_ppm_delta. */
        private static final int LEAST_CHANGE_PPM = 10;
        /** What the hub grants to any policy. */
        private static final Duration FORMER_ACCEPTED_FOR = Duration.ofMinutes(10);

        @Override
        public RelayPolicy opening(Peer peer) {
            return peer.policy(BASE_MSAT, (lowestPpm + highestPpm) / 2);
        }

        @Override
        public void adjust(SimulatedHub hub) {
            for (int peer = 0; peer < hub.peers().size(); peer++) {
                Account account = hub.account(peer);
                long ppm = lowestPpm + (highestPpm - lowestPpm) * account.receivableMsat()
                        / (account.receivableMsat() + account.sendableMsat());
                if (Math.abs(ppm - hub.policy(peer).feeProportionalMillionths()) >= LEAST_CHANGE_PPM) {
                    hub.announce(peer, hub.peers().get(peer).policy(BASE_MSAT, ppm), FORMER_ACCEPTED_FOR);
                }
            }
        }
    }
}
