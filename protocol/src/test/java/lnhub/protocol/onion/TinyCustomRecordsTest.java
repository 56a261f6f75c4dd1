package lnhub.protocol.onion;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** An invoice keeps the payload of each part that waits. HtlcMemory reckons with 9 KB for an HTLC, its onion too. */
@Tag("ci")
@Isolated("it measures the heap, which all tests share")
class TinyCustomRecordsTest {
    private static final int HTLCS = 3_000;
    private static final int RECORDS = 170;
    /** Of an onion's 1,300 bytes, beside length and HMAC. */
    private static final int ROOM = 1_265;

    @Test
    void aPayloadTakesNoMoreThanItsHtlcIsCountedFor() {
        Map<Long, Bytes> records = LongStream.range(0, RECORDS).boxed()
                .collect(Collectors.toMap(i -> HopPayload.Final.FIRST_CUSTOM + i, i -> Bytes.wrap(new byte[1])));
        Bytes payload = new HopPayload.Final(1_000, 800_000, Optional.of(Bytes32.ZEROES), 1_000_000, Optional.empty(),
                records).encode();
        assertThat(payload.length()).isLessThanOrEqualTo(ROOM);
        long before = bytesAlive();

        List<PayloadResult> waiting = Stream.generate(() -> HopPayload.decode(payload, true)).limit(HTLCS).toList();

        assertThat((bytesAlive() - before) / waiting.size()).as("bytes for each").isLessThan(7 << 10);
    }

    /** The payload of an HTLC that waits is read anew after each start, and its channel throws if it is invalid. */
    @Test
    void whatAnEarlierBuildHasAcceptedStaysValid() {
        Map<Long, Bytes> records = LongStream.range(0, 33).boxed()
                .collect(Collectors.toMap(i -> HopPayload.Final.FIRST_CUSTOM + i, i -> Bytes.wrap(new byte[1])));
        Bytes payload = new HopPayload.Final(1_000, 800_000, Optional.of(Bytes32.ZEROES), 1_000, Optional.empty(),
                records).encode();

        assertThat(HopPayload.decode(payload, true)).isInstanceOf(PayloadResult.Valid.class);
    }

    private static long bytesAlive() {
        // The serial collector leaves dead objects in three collections of four.
        return LongStream.range(0, 4).map(each -> {
            System.gc();
            return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        }).min().orElseThrow();
    }
}
