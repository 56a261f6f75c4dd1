package lnhub.protocol.channel.limits;

import java.util.function.LongBinaryOperator;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;

/**
 * The channel reserves. After a splice BOLT 2 speaks of "the channel reserve that matches the new channel capacity",
 * 1 % of it, while a peer may keep the reserves of the opening. So we offer HTLCs by the larger of the two, and judge
 * the peer's by the smaller.
 */
public final class Reserves {
    private static final int SPLICED_SHARE = 100;

    private Reserves() {
    }

    /** What we keep. */
    public static long localSat(Commitments commitments) {
        return choose(commitments, commitments.params().remote().channelReserveSat(), Math::max);
    }

    /** What the peer may take for its reserve. */
    public static long remoteSat(Commitments commitments) {
        return choose(commitments, commitments.params().local().channelReserveSat(), Math::max);
    }

    /** What the peer is held to. */
    public static long enforcedSat(Commitments commitments) {
        return choose(commitments, commitments.params().local().channelReserveSat(), Math::min);
    }

    private static long choose(Commitments commitments, long openingSat, LongBinaryOperator choice) {
        ChannelParams params = commitments.params();
        long reserveSat = openingSat;
        for (Funding funding : commitments.fundings()) {
            if (funding.spliced().isPresent()) {
                long dustSat = Math.max(params.local().dustLimitSat(), params.remote().dustLimitSat());
                reserveSat = choice.applyAsLong(reserveSat, Math.max(dustSat, funding.capacitySat() / SPLICED_SHARE));
            }
        }
        return reserveSat;
    }
}
