package lnhub.protocol.wire;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import lnhub.protocol.units.Bytes;
import org.bouncycastle.crypto.digests.SHA3Digest;
import org.bouncycastle.util.encoders.Base32;

/** Host names of Tor's onion services. As in any host name, case and a trailing dot mean nothing. */
public final class OnionNames {
    private static final Pattern ANY = Pattern.compile("(?is)(.*\\.)?onion[.\\s]*");
    private static final Pattern V3 = Pattern.compile("(?i)[a-z2-7]{56}\\.onion\\.?");
    private static final int V3_CHARACTERS = 56;
    private static final int KEY_SIZE = 32;
    private static final byte VERSION = 3;
    private static final byte[] CHECKSUM_PREFIX = ".onion checksum".getBytes(StandardCharsets.US_ASCII);

    private OnionNames() {
    }

    /** Whether it is under .onion, valid or not: no such name may be sent to the DNS (RFC 7686, section 2). */
    public static boolean isOnion(String host) {
        return ANY.matcher(host).matches();
    }

    /** @throws IllegalArgumentException when it does not have the form of version 3; the checksum is not checked */
    public static NodeAddress.TorV3 parse(String host, int port) {
        if (!V3.matcher(host).matches()) {
            throw new IllegalArgumentException("not a version 3 onion");
        }
        return new NodeAddress.TorV3(
                Bytes.wrap(Base32.decode(host.substring(0, V3_CHARACTERS).toUpperCase(Locale.ROOT))), port);
    }

    /** Whether it is of version 3 and its checksum fits (BOLT 7, "The node_announcement Message"). */
    public static boolean isValid(String host) {
        if (!V3.matcher(host).matches()) {
            return false;
        }
        byte[] onion = parse(host, 0).onion().unsafeArray();
        SHA3Digest digest = new SHA3Digest(256);
        digest.update(CHECKSUM_PREFIX, 0, CHECKSUM_PREFIX.length);
        digest.update(onion, 0, KEY_SIZE);
        digest.update(VERSION);
        byte[] hash = new byte[digest.getDigestSize()];
        digest.doFinal(hash, 0);
        return onion[KEY_SIZE] == hash[0] && onion[KEY_SIZE + 1] == hash[1] && onion[KEY_SIZE + 2] == VERSION;
    }
}
