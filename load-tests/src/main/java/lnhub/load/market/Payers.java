package lnhub.load.market;

import java.util.List;
import java.util.Optional;
import lnhub.routing.forward.ForwardFailure;
import lnhub.routing.forward.RelayPolicy;

/**
 * The payers during one run. Each tries routes through the hub, the lightest first, while they weigh less than the best
 * route around it. It sees the hub's policies as they were some hours ago, unless a failure has brought it a newer one.
 */
final class Payers {
    private static final int MAX_ATTEMPTS = 5;
    /** How long a payer avoids a channel that has failed: the half-life of lnd's penalty. */
    private static final int AVOIDED_SECONDS = SimulatedHub.HOUR_SECONDS;

    private final World world;
    private final List<Routes> routes;
    private final SimulatedHub hub;
    private final Knowledge[][] ofIncoming;
    private final Knowledge[][] ofOutgoing;

    /** What one payer has learned of one direction of the hub's channel with one peer. */
    private static final class Knowledge {
        private int updateHour = -1;
        private int avoidedUntil;
        private long avoidedFromMsat;

        void avoid(Demand.Payment payment) {
            avoidedUntil = payment.second() + AVOIDED_SECONDS;
            avoidedFromMsat = payment.amountMsat();
        }
    }

    private record Choice(int from, int to) {
    }

    Payers(World world, List<Routes> routes, SimulatedHub hub) {
        this.world = world;
        this.routes = routes;
        this.hub = hub;
        this.ofIncoming = new Knowledge[world.users().size()][hub.peers().size()];
        this.ofOutgoing = new Knowledge[world.users().size()][hub.peers().size()];
    }

    void pay(Demand.Payment payment) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Choice> choice = choose(payment);
            if (choice.isEmpty() || settles(payment, choice.get())) {
                return;
            }
        }
    }

    private Optional<Choice> choose(Demand.Payment payment) {
        Routes ways = routes.get(payment.size());
        Implementation software = world.users().get(payment.payer()).software();
        double lightest = ways.around(payment.payer(), payment.payee());
        Choice best = null;
        for (Routes.Leg outOf : ways.out(software, payment.payee())) {
            RelayPolicy policy = seen(payment.payer(), outOf.peer());
            if (avoids(ofOutgoing, payment, outOf.peer()) || payment.amountMsat() > policy.htlcMaximumMsat()
                    || payment.amountMsat() < policy.htlcMinimumMsat()) {
                continue;
            }
            for (Routes.Leg into : ways.in(payment.payer())) {
                double weight = ways.through(software, into, outOf);
                if (weight >= lightest || into.peer() == outOf.peer() || avoids(ofIncoming, payment, into.peer())) {
                    continue;
                }
                long feeMsat = feeMsat(payment.payer(), into.peer(), outOf.peer(), ways.amountMsat());
                if (weight + feeMsat < lightest && feeMsat <= Implementation.feeLimitMsat(ways.amountMsat())) {
                    lightest = weight + feeMsat;
                    best = new Choice(into.peer(), outOf.peer());
                }
            }
        }
        return Optional.ofNullable(best);
    }

    private boolean settles(Demand.Payment payment, Choice choice) {
        long feeMsat = feeMsat(payment.payer(), choice.from, choice.to, payment.amountMsat());
        if (payment.amountMsat() + feeMsat > hub.account(choice.from).receivableMsat()) {
            hub.failedAtPeer();
            knowledge(ofIncoming, payment.payer(), choice.from).avoid(payment);
            return false;
        }
        Optional<ForwardFailure> failure =
                hub.forward(payment.second(), choice.from, choice.to, payment.amountMsat(), feeMsat);
        if (failure.isEmpty()) {
            return true;
        }
        // The failure carries the outgoing channel's update. A fee that was only outdated gets a second chance.
        boolean outdated = !seen(payment.payer(), choice.to).equals(hub.policy(choice.to));
        Knowledge known = knowledge(ofOutgoing, payment.payer(), choice.to);
        known.updateHour = hub.hour();
        if (!(outdated && failure.get() instanceof ForwardFailure.FeeInsufficient)) {
            known.avoid(payment);
        }
        return false;
    }

    private long feeMsat(int payer, int from, int to, long amountMsat) {
        long feeMsat = seen(payer, to).feeMsat(amountMsat);
        return world.users().get(payer).software().takesDiscounts()
                ? seen(payer, from).inbound().totalMsat(amountMsat, feeMsat) : feeMsat;
    }

    private RelayPolicy seen(int payer, int peer) {
        Knowledge known = ofOutgoing[payer][peer];
        int byGossip = hub.hour() - world.users().get(payer).gossipDelayHours();
        return hub.policyAt(known == null ? byGossip : Math.max(byGossip, known.updateHour), peer);
    }

    private static boolean avoids(Knowledge[][] all, Demand.Payment payment, int peer) {
        Knowledge known = all[payment.payer()][peer];
        return known != null && payment.second() < known.avoidedUntil && payment.amountMsat() >= known.avoidedFromMsat;
    }

    private static Knowledge knowledge(Knowledge[][] all, int payer, int peer) {
        if (all[payer][peer] == null) {
            all[payer][peer] = new Knowledge();
        }
        return all[payer][peer];
    }
}
