package lnhub.load.market;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** The payments of the whole network. A node pays and is paid in proportion to its capacity. */
final class Demand {
    static final int PAYMENTS_A_DAY = 170_000;
    static final double MEAN_MSAT = 220_000_000;
    /** Of the amount's logarithm. The median is then 71,000 sat, and one payment in 1,000 is above 7 million. */
    private static final double SIGMA = 1.5;
    private static final int DAY_SECONDS = 86_400;

    private final World world;

    /** @param second since the start */
    record Payment(int second, int payer, int payee, long amountMsat, int size) {
    }

    Demand(World world) {
        this.world = world;
    }

    /**
     * The same world gives the same payments, whichever of them are wanted.
     *
     * @param oneWayShare of the payments go from a source to a sink
     */
    List<Payment> payments(int days, double oneWayShare, Predicate<Payment> wanted) {
        double[] anybody = cumulated(_ -> true);
        double[] sources = cumulated(user -> world.users().get(user).source());
        double[] sinks = cumulated(user -> !world.users().get(user).source());
        SplittableRandom random = world.paymentRandom();
        List<Payment> payments = new ArrayList<>();
        for (long i = 0; i < (long) days * PAYMENTS_A_DAY; i++) {
            boolean oneWay = random.nextDouble() < oneWayShare;
            int payer = draw(oneWay ? sources : anybody, random);
            int payee = draw(oneWay ? sinks : anybody, random);
            long amountMsat = 1 + (long) (MEAN_MSAT * Math.exp(SIGMA * random.nextGaussian() - SIGMA * SIGMA / 2));
            Payment payment = new Payment((int) (i * DAY_SECONDS / PAYMENTS_A_DAY), payer, payee, amountMsat,
                    Sizes.of(amountMsat));
            if (payer != payee && wanted.test(payment)) {
                payments.add(payment);
            }
        }
        return payments;
    }

    private double[] cumulated(IntPredicate among) {
        double[] sums = new double[world.users().size()];
        Arrays.setAll(sums, user -> (user == 0 ? 0 : sums[user - 1])
                + (among.test(user) ? world.network().capacityMsat(user) : 0));
        return sums;
    }

    private static int draw(double[] cumulated, SplittableRandom random) {
        int found = Arrays.binarySearch(cumulated, random.nextDouble() * cumulated[cumulated.length - 1]);
        return found < 0 ? -found - 1 : found;
    }
}
