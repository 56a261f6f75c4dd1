package lnhub.persistence.kryo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

class LargestCommitmentTest {
    private static final KryoCodec CODEC = new KryoCodec(KryoRegistry.builder().with(Registrations::protocol).build());
    /** max_accepted_htlcs at its highest (BOLT 2). */
    private static final int MOST_HTLCS = 483;
    /** See {@link LongOutcomes}. */
    private static final int MOST_LONGEST = 36;

    /** A channel that cannot write it would restart for ever, and an honest peer close it when the HTLCs expire. */
    @Test
    void allHtlcsMayFailAtOnceAndAtLength() {
        Bytes reason = Bytes.wrap(new byte[LongOutcomes.USUAL_SIZE]);
        Bytes longest = Bytes.wrap(new byte[FailureOnion.MAX_SIZE]);
        List<Update> updates = LongStream.range(0, MOST_HTLCS)
                .<Update>mapToObj(id -> new Update.Remove(id,
                        new Settlement.Failed(id < MOST_LONGEST ? longest : reason))).toList();
        Event.Recorded recorded = new Event.Recorded(List.of(new Event.CommitmentSent(updates, Map.of())));
        assertThat(CODEC.decode(CODEC.encode(recorded))).isEqualTo(recorded);
    }
}
