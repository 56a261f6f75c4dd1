package lnhub.node.seed;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.modes.ChaCha20Poly1305;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * Encrypts a mnemonic under a passphrase, as one line of text: {@code encrypted-v1:} and, in Base64, a salt of 16 bytes
 * and the ChaCha20-Poly1305 ciphertext. Argon2id derives key and nonce from the passphrase in NFKC. The version fixes
 * its costs, so that no file can ask for more memory than a process has.
 */
final class SeedCipher {
    private static final String KIND = "encrypted-";
    private static final String PREFIX = KIND + "v1:";
    /** RFC 9106, section 4, the second recommended option. */
    private static final int MEMORY_KIB = 64 * 1024;
    private static final int PASSES = 3;
    private static final int LANES = 4;
    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    /** Room for 24 of the longest words: the length of the file says nothing of them. */
    private static final int PADDED_BYTES = 216;

    private SeedCipher() {
    }

    static boolean isEncrypted(String line) {
        return line.startsWith(KIND);
    }

    static String encrypt(String mnemonic, String passphrase, SecureRandom random) {
        byte[] sealed = new byte[SALT_BYTES + PADDED_BYTES + TAG_BYTES];
        random.nextBytes(sealed);
        byte[] plain = (mnemonic + " ".repeat(PADDED_BYTES - mnemonic.length())).getBytes(StandardCharsets.US_ASCII);
        ChaCha20Poly1305 cipher = cipher(true, passphrase, Arrays.copyOf(sealed, SALT_BYTES));
        try {
            cipher.doFinal(sealed, SALT_BYTES + cipher.processBytes(plain, 0, plain.length, sealed, SALT_BYTES));
        } catch (InvalidCipherTextException impossible) {
            throw new IllegalStateException("only decryption checks a tag", impossible);
        }
        return PREFIX + Base64.getEncoder().encodeToString(sealed);
    }

    /**
     * @return empty when the passphrase is wrong, or a character of the line is
     * @throws IllegalArgumentException when the line is of another version, or is not whole
     */
    static Optional<String> decrypt(String line, String passphrase) {
        byte[] sealed = sealed(line);
        byte[] plain = new byte[PADDED_BYTES];
        ChaCha20Poly1305 cipher = cipher(false, passphrase, Arrays.copyOf(sealed, SALT_BYTES));
        try {
            cipher.doFinal(plain, cipher.processBytes(sealed, SALT_BYTES, sealed.length - SALT_BYTES, plain, 0));
        } catch (InvalidCipherTextException wrongTag) {
            return Optional.empty();
        }
        return Optional.of(new String(plain, StandardCharsets.US_ASCII).strip());
    }

    private static byte[] sealed(String line) {
        if (!line.startsWith(PREFIX)) {
            throw new IllegalArgumentException("it is encrypted in a way that only a newer release knows");
        }
        String encoded = line.substring(PREFIX.length());
        int length = SALT_BYTES + PADDED_BYTES + TAG_BYTES;
        byte[] sealed = Base64.getMimeDecoder().decode(encoded);
        if (sealed.length != length) {
            throw new IllegalArgumentException("it is damaged: " + sealed.length + " of " + length + " bytes");
        }
        return sealed;
    }

    private static ChaCha20Poly1305 cipher(boolean encrypts, String passphrase, byte[] salt) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13).withMemoryAsKB(MEMORY_KIB).withIterations(PASSES)
                .withParallelism(LANES).withSalt(salt).build());
        byte[] derived = new byte[KEY_BYTES + NONCE_BYTES];
        // Keyboards and editors compose the same letter from different code points.
        argon2.generateBytes(Normalizer.normalize(passphrase, Normalizer.Form.NFKC).getBytes(StandardCharsets.UTF_8),
                derived);
        ChaCha20Poly1305 cipher = new ChaCha20Poly1305();
        cipher.init(encrypts, new AEADParameters(new KeyParameter(derived, 0, KEY_BYTES), TAG_BYTES * Byte.SIZE,
                Arrays.copyOfRange(derived, KEY_BYTES, derived.length), PREFIX.getBytes(StandardCharsets.US_ASCII)));
        return cipher;
    }
}
