package lnhub.node.signer.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Encodes one root type, in a form that is derived from its declaration: see {@link Formats}. The bytes name no
 * classes, so decoding builds only what the root's declaration reaches, each record through its canonical constructor.
 */
public final class Codec<T> {
    private static final int BUFFER_BYTES = 512;

    private final Class<T> root;
    private final Formats.Format format;
    private final String shape;

    /** @throws IllegalArgumentException if it reaches a type that has no binary form */
    public Codec(Class<T> root) {
        Formats formats = new Formats();
        this.root = root;
        this.format = formats.of(root);
        this.shape = formats.shape();
    }

    /** One line for each record, enum and sealed interface. Codecs with equal shapes read each other's bytes. */
    public String shape() {
        return shape;
    }

    public byte[] encode(T value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(BUFFER_BYTES);
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
        try {
            format.writer().write(out, value);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** @throws IllegalArgumentException unless the bytes are exactly one value */
    public T decode(byte[] bytes) {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        try {
            in.pushLimit(bytes.length);
            Object value = format.reader().read(in);
            if (!in.isAtEnd()) {
                throw new IOException(in.getBytesUntilLimit() + " bytes are left over");
            }
            return root.cast(value);
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException("malformed " + root.getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
