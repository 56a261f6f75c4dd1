package lnhub.protocol.channel.simulation;

import java.util.OptionalInt;
import java.util.Random;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.kit.TestNode;

/** Whether the operators of a schedule close channels, by which protocol, and whether they raise the fee. */
final class Closes {
    private static final int[] FEERATES = {300, 1_000, 1_250, 2_500, 5_000, 10_000};

    private final boolean happen;
    /** Apart from the schedule's, so that the other choices of a seed do not depend on these. */
    private final Random random;
    /** How many connections in a hundred have option_simple_close: with some, a close changes its protocol. */
    private final int simplePercent;

    Closes(Schedule schedule) {
        this.happen = schedule.percent(25);
        this.random = new Random(~schedule.seed * 0x9E3779B97F4A7C15L);
        this.simplePercent = 50 * random.nextInt(3);
    }

    int percent() {
        return happen ? 30 : 0;
    }

    /** Of a new connection. */
    Command.PeerFeatures features() {
        return random.nextInt(100) < simplePercent ? TestNode.SIMPLE_CLOSE : TestNode.ALL_FEATURES;
    }

    Command.Close order(ChannelState state) {
        return state instanceof Closing || state instanceof NegotiatingClose
                ? new Command.Close(OptionalInt.of(FEERATES[random.nextInt(FEERATES.length)])) : new Command.Close();
    }
}
