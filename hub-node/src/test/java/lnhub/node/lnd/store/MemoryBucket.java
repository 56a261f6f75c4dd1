package lnhub.node.lnd.store;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import lnhub.protocol.units.Bytes;

/** A bucket that a test can change. Two are equal if all that they hold is. */
public record MemoryBucket(TreeMap<Bytes, Bytes> values, TreeMap<Bytes, MemoryBucket> buckets) implements Bucket {
    public MemoryBucket() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    /** With all nested buckets. */
    public static MemoryBucket copyOf(Bucket source) throws IOException {
        MemoryBucket copy = new MemoryBucket();
        source.forEach(copy::put);
        for (Bytes key : source.bucketKeys()) {
            copy.buckets.put(key, copyOf(source.bucket(key).orElseThrow()));
        }
        return copy;
    }

    /** The nested bucket, which is made if it is missing. */
    public MemoryBucket child(Bytes key) {
        values.remove(key);
        return buckets.computeIfAbsent(key, _ -> new MemoryBucket());
    }

    public MemoryBucket child(String key) {
        return child(Bucket.key(key));
    }

    public MemoryBucket put(Bytes key, Bytes value) {
        remove(key).values.put(key, value);
        return this;
    }

    public MemoryBucket put(String key, Bytes value) {
        return put(Bucket.key(key), value);
    }

    /** A value or a nested bucket. */
    public MemoryBucket remove(Bytes key) {
        values.remove(key);
        buckets.remove(key);
        return this;
    }

    public MemoryBucket remove(String key) {
        return remove(Bucket.key(key));
    }

    @Override
    public Optional<Bytes> get(Bytes key) {
        return Optional.ofNullable(values.get(key));
    }

    @Override
    public Optional<Bucket> bucket(Bytes key) {
        return Optional.ofNullable(buckets.get(key));
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        for (Map.Entry<Bytes, Bytes> entry : values.entrySet()) {
            visitor.visit(entry.getKey(), entry.getValue());
        }
    }

    @Override
    public List<Bytes> bucketKeys() {
        return List.copyOf(buckets.keySet());
    }
}
