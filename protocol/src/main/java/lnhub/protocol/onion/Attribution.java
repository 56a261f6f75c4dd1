package lnhub.protocol.onion;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Mac;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The attribution_data of update_fail_htlc and update_fulfill_htlc (BOLT 4, "Returning Errors"): each hop's hold time,
 * and HMACs that show the payer how far the answer came unaltered. A hop does not know its place in the route, so it
 * adds an HMAC for each of the 20 places.
 */
public final class Attribution {
    private static final int HOPS = 20;
    /** Of a hold time, and of a truncated HMAC. */
    private static final int WORD = 4;
    private static final long UNIT_MS = 100;
    private static final long MAX_UNITS = 0xFFFF_FFFFL;
    public static final int SIZE = WORD * (HOPS + HOPS * (HOPS + 1) / 2);

    private Attribution() {
    }

    /**
     * What this hop sends upstream.
     *
     * @param downstream as received; with any other size than {@link #SIZE} it counts as missing
     * @param reason before this hop wraps it; for a success the fulfillment_payload, which may be empty
     */
    public static Bytes add(Bytes32 sharedSecret, Bytes downstream, Bytes reason, long heldMs) {
        byte[] data = new byte[SIZE];
        if (downstream.length() == SIZE) {
            System.arraycopy(downstream.unsafeArray(), 0, data, WORD, WORD * (HOPS - 1));
            for (int hop = 1; hop < HOPS; hop++) {
                System.arraycopy(downstream.unsafeArray(), at(hop - 1, 1), data, at(hop, 0), WORD * (HOPS - hop));
            }
        }
        ByteBuffer.wrap(data).putInt((int) Math.clamp(heldMs / UNIT_MS, 0, MAX_UNITS));
        Mac mac = Sphinx.mac(Sphinx.key(Sphinx.UM, sharedSecret));
        for (int behind = 0; behind < HOPS; behind++) {
            System.arraycopy(hmac(mac, data, reason, behind), 0, data, at(0, HOPS - 1 - behind), WORD);
        }
        Sphinx.xorStream(Sphinx.key(Sphinx.AMMAGEXT, sharedSecret), data);
        return Bytes.wrap(data);
    }

    /**
     * What the payer reads: the hold times in ms, first hop first, as far as the HMACs are right.
     *
     * @param reason as received; empty for a success
     */
    public static List<Long> holdTimesMs(List<Bytes32> sharedSecrets, Bytes attribution, Bytes reason) {
        List<Long> times = new ArrayList<>();
        int hops = attribution.length() == SIZE ? Math.min(sharedSecrets.size(), HOPS) : 0;
        byte[] data = attribution.toArray();
        Bytes packet = reason;
        for (Bytes32 secret : sharedSecrets.subList(0, hops)) {
            Sphinx.xorStream(Sphinx.key(Sphinx.AMMAGEXT, secret), data);
            packet = FailureOnion.wrap(secret, packet);
            int behind = hops - 1 - times.size();
            byte[] expected = hmac(Sphinx.mac(Sphinx.key(Sphinx.UM, secret)), data, packet, behind);
            int claimed = at(0, HOPS - 1 - behind);
            if (!MessageDigest.isEqual(Arrays.copyOf(expected, WORD),
                    Arrays.copyOfRange(data, claimed, claimed + WORD))) {
                break;
            }
            times.add(Integer.toUnsignedLong(ByteBuffer.wrap(data).getInt()) * UNIT_MS);
            data = withoutFirst(data);
        }
        return times;
    }

    private static byte[] withoutFirst(byte[] data) {
        byte[] rest = new byte[SIZE];
        System.arraycopy(data, WORD, rest, 0, WORD * (HOPS - 1));
        for (int hop = 1; hop < HOPS; hop++) {
            System.arraycopy(data, at(hop, 0), rest, at(hop - 1, 1), WORD * (HOPS - hop));
        }
        return rest;
    }

    /** Of the first hop in the data, for the case that so many hops are behind it. */
    private static byte[] hmac(Mac mac, byte[] data, Bytes reason, int behind) {
        byte[] covered = Arrays.copyOf(data, WORD * (2 * behind + 1));
        for (int hop = 1; hop <= behind; hop++) {
            System.arraycopy(data, at(hop, HOPS - 1 - behind), covered, WORD * (behind + hop), WORD);
        }
        mac.update(reason.unsafeArray());
        return mac.doFinal(covered);
    }

    /** Where an HMAC lies. The first hop has 20, and each further one has one fewer. */
    private static int at(int hop, int index) {
        return WORD * (HOPS + hop * HOPS - hop * (hop - 1) / 2 + index);
    }
}
