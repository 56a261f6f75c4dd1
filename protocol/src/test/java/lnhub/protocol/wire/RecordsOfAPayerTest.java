package lnhub.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * Core Lightning since 25.09 copies the odd records of an update_add_htlc into the one that it forwards (extra_tlvs in
 * lightningd/peer_htlcs.c), signs, and repeats them at every connection. If we do not read that, it closes the channel
 * when the HTLC has expired.
 */
class RecordsOfAPayerTest {
    @Test
    void moreThanAreKept() throws MalformedMessage {
        assertRead(1_001);
    }

    @Test
    void asManyAsFit() throws MalformedMessage {
        assertRead(16_000);
    }

    private static void assertRead(int records) throws MalformedMessage {
        TlvStream odd = new TlvStream(IntStream.range(0, records)
                .mapToObj(i -> new TlvStream.Tlv(2 * i + 1, Bytes.EMPTY)).toList());
        byte[] forwarded = MessageCodec.encode(new UpdateAddHtlc(Bytes32.ZEROES, 7, 1_000, Bytes32.ZEROES, 500,
                Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]), odd));

        UpdateAddHtlc read = (UpdateAddHtlc) MessageCodec.decode(forwarded);

        assertThat(read.id()).isEqualTo(7);
        assertThat(read.tlvs().records().size()).as("records in memory").isLessThanOrEqualTo(1_000);
    }
}
