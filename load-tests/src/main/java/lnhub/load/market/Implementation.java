package lnhub.load.market;

/** How a payer weighs routes, in millisatoshi: the defaults of its software, before it has learned anything. */
enum Implementation {
    /** The apriori estimator: fees, the time lock, and an attempt's cost divided by the chance of the whole route. */
    LND {
        @Override
        double penalty(long amountMsat, Network.Edge edge) {
            return amountMsat * 15e-9 * edge.policy().cltvExpiryDelta();
        }

        @Override
        double firstHop(long amountMsat) {
            return 0;
        }

        /** 100 sat and 1,000 ppm for an attempt; each hop but the payer's own succeeds with 60 %. */
        @Override
        double route(long amountMsat, int hops) {
            return (100_000 + amountMsat * 1e-3) * Math.pow(0.6, 1 - hops);
        }
    },
    /** The probabilistic scorer: fees, a price per hop, and one for the chance that the hop lacks the balance. */
    LDK {
        @Override
        double penalty(long amountMsat, Network.Edge edge) {
            double share = Math.min(1, (double) amountMsat / edge.capacityMsat());
            double chance = (balancesUpTo(1) - balancesUpTo(share)) / (balancesUpTo(1) - balancesUpTo(0)) * 64 / 78;
            double antiProbing = edge.policy().htlcMaximumMsat() >= edge.capacityMsat() / 2 ? 1_250 : 0;
            return firstHop(amountMsat) + antiProbing
                    + Math.min(2, -Math.log10(chance)) * (50_000 + 6_250.0 * amountMsat / (1 << 20));
        }

        /** LDK expects balances near the ends of a channel. */
        private static double balancesUpTo(double share) {
            return Math.pow(share - 0.5, 9) + (share - 0.5) / 256;
        }

        @Override
        double firstHop(long amountMsat) {
            return 5_120 + 655_360.0 * amountMsat / (1 << 30);
        }

        @Override
        double route(long amountMsat, int hops) {
            return 0;
        }
    };

    /** What a hop weighs besides its fee. */
    abstract double penalty(long amountMsat, Network.Edge edge);

    /** The payer's own channel, which costs no fee and whose balance it knows. */
    abstract double firstHop(long amountMsat);

    /** What a route of so many hops weighs besides the sum of its hops. */
    abstract double route(long amountMsat, int hops);

    /** Only lnd reads inbound fees. */
    boolean takesDiscounts() {
        return this == LND;
    }

    /** Nobody pays one hop more than 1 % and 50 sat, which is LDK's limit for a route. */
    static long feeLimitMsat(long amountMsat) {
        return amountMsat / 100 + 50_000;
    }
}
