package lnhub.node.config;

import com.typesafe.config.ConfigFactory;
import java.util.OptionalLong;
import lnhub.protocol.sweep.SweepPromise;

/**
 * The settings {@code hub.chain.fee-reserve-*}: what the wallet keeps for the fees of force closes.
 *
 * @param leastSat empty for {@code auto}: what the sweeper's promise needs at its full feerate
 * @param mostSat  empty for {@code auto}: the same, or {@link #USUAL_MOST_SAT} if that is more
 */
public record FeeReserve(OptionalLong leastSat, long perChannelSat, OptionalLong mostSat) {
    private static final long USUAL_MOST_SAT = 5_000_000;
    private static final long MAX_PER_CHANNEL_SAT = 10_000_000;
    private static final long MAX_SAT = 2_100_000_000_000_000L;

    /**
     * {@link #sat} for a node that changes no setting.
     *
     * @param slots the most that its channels have; the default for new channels counts if that is more
     */
    public static long defaultSat(int channels, int slots) {
        Settings hub = Settings.at(ConfigFactory.defaultReference(), "hub");
        int newSlots = (int) hub.section("channel").integer("max-accepted-htlcs", 1, Integer.MAX_VALUE);
        return read(hub.section("chain")).sat(channels, Math.max(slots, newSlots));
    }

    static FeeReserve read(Settings chain) {
        return new FeeReserve(amountOrAuto(chain, "fee-reserve-least-sat"),
                chain.integer("fee-reserve-per-channel-sat", 0, MAX_PER_CHANNEL_SAT),
                amountOrAuto(chain, "fee-reserve-most-sat"));
    }

    private static OptionalLong amountOrAuto(Settings chain, String name) {
        return chain.text(name).equals("auto") ? OptionalLong.empty()
                : OptionalLong.of(chain.integer(name, 0, MAX_SAT));
    }

    /**
     * @param channels with anchors
     * @param slots    the most HTLCs that a peer may offer in one of them
     */
    public long sat(int channels, int slots) {
        return channels == 0 ? 0 : Math.min(Math.max(channels * perChannelSat, floorSat(channels, slots)),
                mostSat.orElse(Math.max(USUAL_MOST_SAT, promiseSat(channels, slots))));
    }

    /** The least that so many channels get, before the upper bound. */
    long floorSat(int channels, int slots) {
        return leastSat.orElse(promiseSat(channels, slots));
    }

    private static long promiseSat(int channels, int slots) {
        return SweepPromise.reserveSat(SweepPromise.FEERATE_PER_KW, channels, slots);
    }
}
