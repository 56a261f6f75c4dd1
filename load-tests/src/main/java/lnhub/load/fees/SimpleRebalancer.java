package lnhub.load.fees;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import lnhub.load.market.Account;
import lnhub.load.market.Peer;
import lnhub.load.market.SimulatedHub;
import lnhub.load.market.Strategy;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.forward.RelayPolicy;

/**
 * Adds a rebalancing script to a strategy. Every three hours it refills the emptiest peers from the fullest, for at
 * most half of the fee that the refilled peer asks. It has the engine's default budget and largest amount.
 */
public final class SimpleRebalancer implements Strategy {
    private static final int EVERY_HOURS = 3;
    private static final int DAY_HOURS = 24;
    private static final double LOW_SHARE = 0.25;
    private static final double FEE_SHARE = 0.5;
    private static final int MAX_SOURCES = 8;
    private static final long MOST_MSAT = 1_000_000_000;

    private final Strategy fees;
    private long leftTodayMsat;

    public SimpleRebalancer(Strategy fees) {
        this.fees = fees;
    }

    @Override
    public RelayPolicy opening(Peer peer) {
        return fees.opening(peer);
    }

    @Override
    public void adjust(SimulatedHub hub) {
        fees.adjust(hub);
        if (hub.hour() % DAY_HOURS == 0) {
            leftTodayMsat = FeeSettings.DEFAULT.dailyBudgetMsat();
        }
        if (hub.hour() % EVERY_HOURS == 0) {
            List<Integer> emptiestFirst = IntStream.range(0, hub.peers().size()).boxed()
                    .sorted(Comparator.comparingDouble(peer -> share(hub.account(peer)))).toList();
            emptiestFirst.stream().filter(peer -> share(hub.account(peer)) < LOW_SHARE)
                    .forEach(peer -> refill(hub, peer, emptiestFirst.reversed()));
        }
    }

    private void refill(SimulatedHub hub, int target, List<Integer> fullestFirst) {
        long amountMsat = Math.min(MOST_MSAT, -aboveHalfMsat(hub.account(target)));
        long maxFeeMsat = Math.min(leftTodayMsat,
                (long) (FEE_SHARE * hub.policy(target).feeProportionalMillionths() * amountMsat / 1e6));
        for (int source : fullestFirst.stream().filter(peer -> aboveHalfMsat(hub.account(peer)) >= amountMsat)
                .limit(MAX_SOURCES).toList()) {
            OptionalLong feeMsat = hub.rebalance(source, target, amountMsat, maxFeeMsat);
            if (feeMsat.isPresent()) {
                leftTodayMsat -= feeMsat.getAsLong();
                return;
            }
        }
    }

    private static double share(Account account) {
        return (double) account.sendableMsat() / (account.sendableMsat() + account.receivableMsat());
    }

    private static long aboveHalfMsat(Account account) {
        return (account.sendableMsat() - account.receivableMsat()) / 2;
    }
}
