package lnhub.load.flood;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * What no hub can do without for a forward that is not dust: one onion peeled, two HTLC signatures made and two
 * verified. The machine's speed changes within minutes, so it is sampled all through a flood.
 */
final class CryptoFloor implements AutoCloseable {
    private static final int WARM_UP = 2_000;
    /** In each second: a hundredth of a core. */
    private static final int FORWARDS = 30;

    private final ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
    private final PrivateKey key = PrivateKey.wrap(Hashes.sha256(new byte[] {1}).toArray());
    private final Bytes32 hash = Hashes.sha256(new byte[] {2});
    private final Bytes onion = OnionBuilder.build(PrivateKey.wrap(Hashes.sha256(new byte[] {3}).toArray()),
            List.of(key.publicKey(), key.publicKey()),
            List.of(new HopPayload.Forward(ShortChannelId.of(1, 1, 1), 1, 1).encode(),
                    new HopPayload.Final(1, 1, Optional.empty(), 1, Optional.empty(), Optional.empty()).encode()),
            hash).onion();

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<Double> samplesMs = new ArrayList<>();

    /** Has its code compiled, which takes a second. */
    CryptoFloor() {
        forwards(WARM_UP);
    }

    void begin() {
        sample();
        timer.scheduleAtFixedRate(this::sample, 1, 1, TimeUnit.SECONDS);
    }

    private synchronized void sample() {
        long before = cpu.getCurrentThreadCpuTime();
        forwards(FORWARDS);
        samplesMs.add((cpu.getCurrentThreadCpuTime() - before) / 1e6 / FORWARDS);
    }

    /** Milliseconds of CPU for each forward: the mean of all samples, as the CPU time beside it is a mean. */
    double ms() {
        return msOfLast(Integer.MAX_VALUE);
    }

    synchronized double msOfLast(int seconds) {
        return samplesMs.reversed().stream().limit(seconds).mapToDouble(ms -> ms).average().orElseThrow();
    }

    /** What the sampling itself has cost. */
    synchronized double spentMs() {
        return samplesMs.stream().mapToDouble(ms -> ms * FORWARDS).sum();
    }

    @Override
    public void close() {
        timer.close();
    }

    private void forwards(int count) {
        for (int i = 0; i < count; i++) {
            OnionPeeler.peel(key, onion, hash);
            for (int htlc = 0; htlc < 2; htlc++) {
                Signature signature = Secp256k1.sign(hash, key);
                if (!Secp256k1.verify(hash, signature, key.publicKey())) {
                    throw new IllegalStateException("a signature does not verify");
                }
            }
        }
    }
}
