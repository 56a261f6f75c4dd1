package lnhub.ops.rest;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import lnhub.protocol.crypto.Hashes;

/** A client of TLS 1.3 (RFC 8446) that puts into a record what it likes. All that is said is in hexadecimal. */
final class HandMadeTls {
    private static final HexFormat HEX = HexFormat.of();
    private static final String HANDSHAKE = "16";
    private static final String DATA = "17";
    private static final String KEY_SHARE = "001d0020";
    private static final String FINISHED = "14000020";
    /** Its key is the base point of X25519: the shared secret is the server's public key. */
    private static final String HELLO = "0100006e0303" + "01".repeat(32) + "00" + "00021301" + "0100" + "0043"
            + "002b0003020304" + "000a00060004001d0017" + "000d000400020403"
            + "003300260024" + KEY_SHARE + "09" + "00".repeat(31);
    private static final byte[] NONE = {};
    private static final byte[] ZEROS = new byte[32];

    private final Socket wire;
    private Keys ours;
    private Keys theirs;

    HandMadeTls(Socket wire) throws IOException, GeneralSecurityException {
        this.wire = wire;
        wire.getOutputStream().write(HEX.parseHex("1603030072" + HELLO));
        String said = HELLO + HEX.formatHex(record());
        int key = said.lastIndexOf(KEY_SHARE) + KEY_SHARE.length();
        byte[] secret = next(hmac(ZEROS, ZEROS), HEX.parseHex(said, key, key + 64));
        ours = new Keys(expand(secret, "c hs traffic", hash(said), 32));
        theirs = new Keys(expand(secret, "s hs traffic", hash(said), 32));
        while (!said.startsWith(FINISHED, said.length() - 72)) {
            said += HEX.formatHex(hear());
        }
        say(FINISHED + HEX.formatHex(hmac(expand(ours.secret, "finished", NONE, 32), hash(said))) + HANDSHAKE);
        ours = new Keys(expand(next(secret, ZEROS), "c ap traffic", hash(said), 32));
        theirs = new Keys(expand(next(secret, ZEROS), "s ap traffic", hash(said), 32));
    }

    byte[] ask(String request) throws IOException, GeneralSecurityException {
        say(HEX.formatHex(request.getBytes(StandardCharsets.US_ASCII)) + DATA);
        return hear();
    }

    /** All in one record, which the RFC forbids and Java takes. */
    void askForNewKeys(int times) throws IOException, GeneralSecurityException {
        say("1800000101".repeat(times) + HANDSHAKE);
        for (int count = 0; count < times; count++) {
            ours = new Keys(expand(ours.secret, "traffic upd", NONE, 32));
        }
    }

    /** The next one, not deciphered. */
    byte[] record() throws IOException {
        DataInputStream in = new DataInputStream(wire.getInputStream());
        in.readFully(new byte[3]);
        return in.readNBytes(in.readUnsignedShort());
    }

    private byte[] hear() throws IOException, GeneralSecurityException {
        byte[] sealed = record();
        byte[] padded = theirs.cipher(Cipher.DECRYPT_MODE, sealed.length).doFinal(sealed);
        int type = padded.length - 1;
        while (padded[type] == 0) {
            type--;
        }
        return Arrays.copyOf(padded, type);
    }

    private void say(String content) throws IOException, GeneralSecurityException {
        int length = content.length() / 2 + 16;
        wire.getOutputStream().write(head(length));
        wire.getOutputStream().write(ours.cipher(Cipher.ENCRYPT_MODE, length).doFinal(HEX.parseHex(content)));
    }

    private static byte[] head(int length) {
        return new byte[] {23, 3, 3, (byte) (length >> 8), (byte) length};
    }

    private static byte[] next(byte[] secret, byte[] input) {
        return hmac(expand(secret, "derived", hash(""), 32), input);
    }

    private static byte[] expand(byte[] secret, String label, byte[] context, int length) {
        byte[] name = ("tls13 " + label).getBytes(StandardCharsets.US_ASCII);
        return Arrays.copyOf(hmac(secret, new byte[] {0, (byte) length, (byte) name.length}, name,
                new byte[] {(byte) context.length}, context, new byte[] {1}), length);
    }

    private static byte[] hmac(byte[] key, byte[]... parts) {
        return Hashes.hmacSha256(key, parts).toArray();
    }

    private static byte[] hash(String said) {
        return Hashes.sha256(HEX.parseHex(said)).toArray();
    }

    /** For 256 records. */
    private static final class Keys {
        private final byte[] secret;
        private byte records;

        Keys(byte[] secret) {
            this.secret = secret;
        }

        Cipher cipher(int mode, int length) throws GeneralSecurityException {
            byte[] nonce = expand(secret, "iv", NONE, 12);
            nonce[11] ^= records++;
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(expand(secret, "key", NONE, 16), "AES"),
                    new GCMParameterSpec(128, nonce));
            cipher.updateAAD(head(length));
            return cipher;
        }
    }
}
