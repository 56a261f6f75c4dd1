package lnhub.protocol.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/**
 * The real curve, which is not asked twice for the same. Simulations play thousands of stories with the same few keys,
 * and would spend two thirds of their time on answers that were given before. Every operation is a function of its
 * bytes alone, and all of them are compared; what throws is not remembered.
 */
public final class RememberingCurve implements Curve {
    private static final int PLACES = 1 << 17;
    private static final Curve REAL = Secp256k1.choose();
    private static final byte[] YES = {1};
    private static final byte[] NO = {};
    private static boolean timed;

    private final AtomicReferenceArray<Answer> answers = new AtomicReferenceArray<>(PLACES);

    private record Answer(byte[] question, byte[] result) {
    }

    private enum Operation { PUBLIC_KEY, SIGN, VERIFY, ECDH, ADD_TO_POINT, ADD_POINTS, MULTIPLY_POINT }

    /** From now on, in this process. */
    public static synchronized void use() {
        Secp256k1.use(timed ? REAL : new RememberingCurve());
    }

    /** For a benchmark: everything is computed in this process, whoever asks for {@link #use} later. */
    public static synchronized void never() {
        timed = true;
        use();
    }

    private byte[] answer(Supplier<byte[]> computation, Operation operation, byte[]... inputs) {
        int size = 1;
        for (byte[] input : inputs) {
            size += Integer.BYTES + input.length;
        }
        ByteBuffer written = ByteBuffer.allocate(size).put((byte) operation.ordinal());
        for (byte[] input : inputs) {
            written.putInt(input.length).put(input);
        }
        byte[] question = written.array();
        int place = Arrays.hashCode(question) & PLACES - 1;
        Answer known = answers.get(place);
        if (known == null || !Arrays.equals(known.question, question)) {
            known = new Answer(question, computation.get());
            answers.set(place, known);
        }
        return known.result.clone();
    }

    @Override
    public byte[] publicKey(byte[] secret) {
        return answer(() -> REAL.publicKey(secret), Operation.PUBLIC_KEY, secret);
    }

    @Override
    public byte[] sign(byte[] hash, byte[] secret) {
        return answer(() -> REAL.sign(hash, secret), Operation.SIGN, hash, secret);
    }

    @Override
    public boolean verify(byte[] hash, byte[] signature, byte[] point) {
        return Arrays.equals(YES,
                answer(() -> REAL.verify(hash, signature, point) ? YES : NO, Operation.VERIFY, hash, signature, point));
    }

    @Override
    public byte[] ecdh(byte[] secret, byte[] point) {
        return answer(() -> REAL.ecdh(secret, point), Operation.ECDH, secret, point);
    }

    @Override
    public byte[] addToPoint(byte[] point, byte[] tweak) {
        return answer(() -> REAL.addToPoint(point, tweak), Operation.ADD_TO_POINT, point, tweak);
    }

    @Override
    public byte[] addPoints(byte[] a, byte[] b) {
        return answer(() -> REAL.addPoints(a, b), Operation.ADD_POINTS, a, b);
    }

    @Override
    public byte[] multiplyPoint(byte[] point, byte[] tweak) {
        return answer(() -> REAL.multiplyPoint(point, tweak), Operation.MULTIPLY_POINT, point, tweak);
    }

    @Override
    public boolean isPoint(byte[] point) {
        return REAL.isPoint(point);
    }

    @Override
    public boolean isSecret(byte[] secret) {
        return REAL.isSecret(secret);
    }

    @Override
    public byte[] expand(byte[] point) {
        return REAL.expand(point);
    }

    @Override
    public byte[] signSchnorr(byte[] hash, byte[] secret) {
        return REAL.signSchnorr(hash, secret);
    }

    @Override
    public boolean verifySchnorr(byte[] hash, byte[] signature, byte[] x) {
        return REAL.verifySchnorr(hash, signature, x);
    }

    @Override
    public byte[] recover(byte[] hash, byte[] signature, int recoveryId) {
        return REAL.recover(hash, signature, recoveryId);
    }

    @Override
    public byte[] addToSecret(byte[] secret, byte[] tweak) {
        return REAL.addToSecret(secret, tweak);
    }

    @Override
    public byte[] multiplySecret(byte[] secret, byte[] tweak) {
        return REAL.multiplySecret(secret, tweak);
    }
}
