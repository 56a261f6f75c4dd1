package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is given to a regtest node in place of an address. Those of other networks are examples of BIP 173. */
class PastedAddressTest {
    private static final String OURS = "bcrt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqdku202";

    private final Addresses addresses = new Addresses(BitcoinNetwork.REGTEST);

    @ParameterizedTest
    @ValueSource(strings = {OURS + "\r\n", " " + OURS + "\u00A0", "bitcoin:" + OURS})
    void whatSurroundsAnAddressIsDropped(String pasted) {
        assertThat(addresses.script(pasted)).isEqualTo(Bytes.fromHex("0014" + "00".repeat(20)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4    | it is for mainnet
        1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2            | it is for mainnet
        tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx    | it is for testnet or signet
        bcrt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqdku203  | mistyped or cut off
        lnbcrt10u1pqqqqqq                             | for a Lightning payment
        bitcoin:bcrt1qqqqqqqqqqqq?amount=1            | a URI with parameters
        """)
    void aRefusalNamesItsCause(String pasted, String cause) {
        assertThatThrownBy(() -> addresses.script(pasted)).hasMessageContaining(cause);
    }
}
