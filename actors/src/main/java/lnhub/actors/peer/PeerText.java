package lnhub.actors.peer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import lnhub.protocol.units.Bytes;

/** A peer's text as far as it can be shown (BOLT 1: check before printing). */
final class PeerText {
    private static final int LONGEST = 300;

    private PeerText() {
    }

    static String of(Bytes data) {
        byte[] shown = Arrays.copyOf(data.unsafeArray(), Math.min(data.length(), LONGEST));
        for (int i = 0; i < shown.length; i++) {
            if (shown[i] < ' ' || shown[i] > '~') {
                shown[i] = '?';
            }
        }
        return new String(shown, StandardCharsets.US_ASCII);
    }
}
