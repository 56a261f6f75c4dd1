package lnhub.node.lnd.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kinds of address that a regtest fixture does not have. */
class LndAddressesTest {
    @ParameterizedTest
    @CsvSource({"00c00002012607, 192.0.2.1:9735", "0120010db80000000000000000000000012607, [2001:db8::1]:9735",
        "0503612e622607, a.b:9735", "0400070503612e622607, a.b:9735", "0400020503,", "04000109,",
        "02000000000000000000002607,", "0503611b622607,", "05002607,", "00c00002010000,",
        "0300000000000000000000000000000000000000000000000000000000000000000000002607,"
                + " aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.onion:9735"})
    void usableOnesAreKept(String hex, String address) throws MalformedMessage {
        WireReader in = WireReader.of(Bytes.fromHex(hex));
        assertThat(LndAddresses.decode(in, 1)).isEqualTo(Stream.ofNullable(address).toList());
        assertThat(in.isAtEnd()).isTrue();
    }

    @Test
    void theBestComesFirst() {
        assertThat(LndAddresses.bestFirst(List.of("inbound:50000", "both:1"), List.of("a.onion:1", "b:1", "both:1")))
                .containsExactly("both:1", "b:1", "a.onion:1", "inbound:50000");
    }
}
