package lnhub.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which names are kept from the DNS, and which of those Tor can dial. */
class OnionNamesTest {
    @ParameterizedTest
    @CsvSource({
        "pg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscryd.onion, true, true",
        "PG6MMJIYJMCRSSLVYKFWNNTLARU7P5SVN6Y2YMMJU6NUBXNDF4PSCRYD.ONION., true, true",
        "qg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscryd.onion, true, false",
        "pg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscrye.onion, true, false",
        "aaaaaaaaaaaaaaaa.onion, true, false",
        "onion, true, false",
        "'a.onion ', true, false",
        "onion.example, false, false",
        "bunion, false, false"})
    void aNameIsUnderOnionAndValidOrNot(String host, boolean isOnion, boolean isValid) {
        assertThat(OnionNames.isOnion(host)).isEqualTo(isOnion);
        assertThat(OnionNames.isValid(host)).isEqualTo(isValid);
    }
}
