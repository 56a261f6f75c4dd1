package lnhub.load.idle;

import java.util.List;
import java.util.Optional;
import lnhub.load.flood.FloodSettings;
import lnhub.node.sandbox.processes.HubProcess;

/**
 * How many channels the hub has.
 *
 * @param channels in all, each peer has {@link #CHANNELS_EACH}
 * @param busy of them have forwarded something before the hub starts again
 * @param forwards are put into its history
 * @param books whether they are of a year and of all channels, and the books are timed in place of the lists
 * @param signer whether the hub has a validating signer
 */
public record IdleSettings(int channels, int busy, int forwards, boolean books, boolean signer) {
    /** A hub lets no peer open more of them at once. */
    public static final int CHANNELS_EACH = 8;
    private static final int MOST = 80_000;
    private static final int MOST_FORWARDS = 100_000_000;
    private static final int HEAP_MB = 512;
    private static final int CHANNELS_PER_MB = 16;
    /** Each busy channel gets some. */
    private static final int PAYMENTS_EACH = 15;

    /** @throws IllegalArgumentException that says what is allowed */
    public IdleSettings {
        if (channels < 2 * CHANNELS_EACH || channels > MOST) {
            throw new IllegalArgumentException("there can be " + 2 * CHANNELS_EACH + " to " + MOST + " channels, not "
                    + channels);
        }
        if (busy < 2 * CHANNELS_EACH || busy > channels) {
            throw new IllegalArgumentException("of " + channels + " channels " + 2 * CHANNELS_EACH + " to " + channels
                    + " can be busy, not " + busy);
        }
        if (forwards < 0 || forwards > MOST_FORWARDS) {
            throw new IllegalArgumentException("there can be 0 to " + MOST_FORWARDS + " old forwards, not " + forwards);
        }
    }

    FloodSettings flood() {
        return flood("");
    }

    /** @param more settings of the hub */
    FloodSettings flood(String more) {
        int payers = busy / CHANNELS_EACH;
        return FloodSettings.read(Optional.empty(), List.of("warm-up=" + busy * PAYMENTS_EACH, "in-flight=20",
                "senders=" + payers / 2, "receivers=" + (payers - payers / 2),
                "idle=" + (channels / CHANNELS_EACH - payers), "channels-each=" + CHANNELS_EACH,
                "capacity-sat=10000000", "hub.journal=postgres", "hub.signers=" + (signer ? 1 : 0),
                "hub.settings=" + HubProcess.quoted(more),
                "hub.jvm=\"-Xmx" + (HEAP_MB + channels / CHANNELS_PER_MB) + "m " + HubProcess.COLLECTOR + "\""));
    }
}
