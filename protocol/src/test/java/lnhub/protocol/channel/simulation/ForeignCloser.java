package lnhub.protocol.channel.simulation;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.wire.ChannelTlvs.FeeRange;

/** How nodes that others wrote negotiate a closing fee, as read in their sources. Amounts only, no keys. */
public abstract sealed class ForeignCloser {

    /** What such a node does when it is connected, or hears a closing_signed. */
    public sealed interface Reaction {
        record Proposes(long feeSat, Optional<FeeRange> range) implements Reaction {
        }

        record Warns(String text) implements Reaction {
        }

        /** @param text of the warning that comes first, if any */
        record HangsUp(Optional<String> text) implements Reaction {
        }

        record ClosesAlone(String why) implements Reaction {
        }

        record SaysNothing() implements Reaction {
        }
    }

    /**
     * What it knows.
     *
     * @param funder whether it is the funder
     * @param funderSat what the funder has
     * @param weight of the transaction that is built
     * @param fullWeight of one with both outputs
     */
    public record Facts(boolean funder, int feeratePerKw, long funderSat, int weight, int fullWeight) {
        public long feeSat(long feeratePerKw, int weight) {
            return feeratePerKw * weight / 1000;
        }
    }

    static final Reaction SILENT = new Reaction.SaysNothing();
    private static final int FLOOR_PER_KW = 253;

    public final Facts facts;
    public long lastSat;

    private ForeignCloser(Facts facts) {
        this.facts = facts;
    }

    /** What the first proposal is, from the funder. */
    abstract Reaction begins();

    public abstract Reaction hears(long feeSat, FeeRange range);

    /** Over a new connection the negotiation begins again. */
    public Reaction connected() {
        lastSat = 0;
        return facts.funder ? begins() : SILENT;
    }

    Reaction proposes(long feeSat, FeeRange range) {
        lastSat = feeSat;
        return new Reaction.Proposes(feeSat, Optional.of(range));
    }

    /** The end: it has both signatures, and sends its own if the other side lacks it. */
    Reaction agrees(long feeSat, FeeRange range) {
        return feeSat == lastSat ? SILENT : proposes(feeSat, range);
    }

    private static boolean contains(FeeRange range, long feeSat) {
        return range.minFeeSat() <= feeSat && feeSat <= range.maxFeeSat();
    }

    /** Knows no ranges. It says its own estimate first, then moves by a tenth, and takes what is within 30 %. */
    public static final class Lnd extends ForeignCloser {
        private final long idealSat;
        private final Set<Long> offers = new HashSet<>();

        public Lnd(Facts facts) {
            super(facts);
            this.idealSat = facts.feeSat(facts.feeratePerKw, facts.weight);
        }

        @Override
        Reaction begins() {
            return offers(idealSat);
        }

        @Override
        public Reaction connected() {
            offers.clear();
            return super.connected();
        }

        @Override
        public Reaction hears(long feeSat, FeeRange ignored) {
            if (offers.contains(feeSat)) {
                return offers(feeSat);
            }
            long next = next(feeSat);
            return facts.funder && next > 3 * idealSat ? new Reaction.HangsUp(Optional.empty()) : offers(next);
        }

        private long next(long feeSat) {
            if (lastSat == 0) {
                return idealSat;
            }
            boolean near = Math.abs(feeSat - lastSat) <= lastSat * 3 / 10;
            return near ? feeSat : lastSat + Long.signum(feeSat - lastSat) * (lastSat / 10);
        }

        /** It cannot build what the funder cannot pay. */
        private Reaction offers(long feeSat) {
            if (feeSat > facts.funderSat) {
                return new Reaction.HangsUp(Optional.empty());
            }
            lastSat = feeSat;
            offers.add(feeSat);
            return new Reaction.Proposes(feeSat, Optional.empty());
        }
    }

    /** Takes the highest fee that the funder's range has. Weighs both outputs even where there is one. */
    public static sealed class Ldk extends ForeignCloser {
        private final FeeRange range;

        public Ldk(Facts facts) {
            super(facts);
            long leastSat = facts.feeSat(facts.feeratePerKw, facts.fullWeight);
            this.range = new FeeRange(leastSat, facts.funder ? leastSat + 1_000 : facts.funderSat);
        }

        @Override
        Reaction begins() {
            return proposes(range.minFeeSat(), range);
        }

        @Override
        public Reaction hears(long feeSat, FeeRange theirs) {
            if (feeSat == lastSat) {
                return SILENT;
            }
            if (!contains(theirs, feeSat)) {
                return new Reaction.ClosesAlone("a fee outside of its own range");
            }
            if (theirs.maxFeeSat() < range.minFeeSat()) {
                return refuses("Unable to come to consensus about closing feerate, remote's max fee ("
                        + theirs.maxFeeSat() + " sat) was smaller than our min fee (" + range.minFeeSat() + " sat)");
            }
            if (!facts.funder) {
                return proposes(Math.min(theirs.maxFeeSat(), range.maxFeeSat()), range);
            }
            return contains(range, feeSat) ? proposes(feeSat, range)
                    : new Reaction.ClosesAlone("a fee outside of the range that it was told");
        }

        Reaction refuses(String text) {
            return new Reaction.Warns(text);
        }
    }

    /** As {@link Ldk}, but it keeps to itself what it does not like. */
    public static final class Silent extends Ldk {
        public Silent(Facts facts) {
            super(facts);
        }

        @Override
        Reaction refuses(String text) {
            return SILENT;
        }
    }

    /** Takes its own estimate, or what is nearest to it in both ranges. Where there is nothing in both, it hangs up. */
    public static final class CoreLightning extends ForeignCloser {
        private final long desiredSat;
        private final FeeRange range;

        public CoreLightning(Facts facts) {
            super(facts);
            this.desiredSat = facts.feeSat(facts.feeratePerKw, facts.weight);
            this.range = new FeeRange(
                    facts.feeSat(Math.max(FLOOR_PER_KW, facts.feeratePerKw / 2), facts.weight),
                    facts.funder ? desiredSat : facts.funderSat);
        }

        @Override
        Reaction begins() {
            return proposes(desiredSat, range);
        }

        @Override
        public Reaction hears(long feeSat, FeeRange theirs) {
            if (!facts.funder && lastSat > 0) {
                return feeSat == lastSat ? SILENT
                        : hangsUp("Your fee " + feeSat + "sat was not equal to " + lastSat + "sat");
            }
            long lowest = Math.max(range.minFeeSat(), theirs.minFeeSat());
            long highest = Math.min(range.maxFeeSat(), theirs.maxFeeSat());
            if (lowest > highest) {
                return hangsUp("Unable to agree on a feerate. Our range " + words(range) + ", other range "
                        + words(theirs));
            }
            if (!facts.funder) {
                return proposes(Math.clamp(desiredSat, lowest, highest), range);
            }
            return lowest <= feeSat && feeSat <= highest ? agrees(feeSat, range)
                    : hangsUp("Your fee " + feeSat + "sat was not in range");
        }

        private static String words(FeeRange range) {
            return range.minFeeSat() + "sat-" + range.maxFeeSat() + "sat";
        }

        private static Reaction hangsUp(String text) {
            return new Reaction.HangsUp(Optional.of(text));
        }
    }

    /** As fundee it takes more than it wants, less if there is no more; as funder up to twice what it wants. */
    public static final class Eclair extends ForeignCloser {
        private final long preferredSat;
        private final FeeRange range;

        public Eclair(Facts facts) {
            super(facts);
            this.preferredSat = facts.feeSat(facts.feeratePerKw, facts.fullWeight);
            this.range = new FeeRange(preferredSat, 2 * preferredSat);
        }

        @Override
        Reaction begins() {
            return proposes(preferredSat, range);
        }

        @Override
        public Reaction hears(long feeSat, FeeRange theirs) {
            if (feeSat == lastSat || contains(range, feeSat)) {
                return agrees(feeSat, range);
            }
            if (facts.funder) {
                return proposes((lastSat + feeSat) / 4 * 2, range);
            }
            return theirs.maxFeeSat() < range.minFeeSat()
                    ? new Reaction.Warns("closing fee range must not be below " + range.minFeeSat() + " sat")
                    : proposes(Math.min(theirs.maxFeeSat(), Math.max(preferredSat, feeSat)), theirs);
        }
    }
}
