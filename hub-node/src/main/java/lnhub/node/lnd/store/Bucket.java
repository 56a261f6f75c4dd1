package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes;

/** A bucket of lnd's key-value store, for reading. A key names either a value or a nested bucket. */
public interface Bucket {
    /** Empty also if the key names a bucket. */
    Optional<Bytes> get(Bytes key) throws IOException;

    /** Empty also if the key names a value. */
    Optional<Bucket> bucket(Bytes key) throws IOException;

    /** Streams the values in key order, without the nested buckets. The visitor may read from any bucket. */
    void forEach(Visitor visitor) throws IOException;

    /** The keys of the nested buckets, in order. */
    List<Bytes> bucketKeys() throws IOException;

    default Optional<Bytes> get(String key) throws IOException {
        return get(key(key));
    }

    default Optional<Bucket> bucket(String key) throws IOException {
        return bucket(key(key));
    }

    static Bytes key(String ascii) {
        return Bytes.wrap(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    @FunctionalInterface
    interface Visitor {
        void visit(Bytes key, Bytes value) throws IOException;
    }
}
