package lnhub.protocol.claims;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which UTXOs pay for claims. An input weighs 273: outpoint, script and sequence fourfold, and 109 of witness. */
class FeeCoinsTest {
    private static final String HASH = "0102030405060708090a0b0c0d0e0f1011121314";
    private static final Bytes P2WPKH = Bytes.fromHex("0014" + HASH);

    @ParameterizedTest
    @CsvSource({"50000, 253, 70", "50000, 25000, 6825", "25000, 146615, 25000"})
    void theFeeOfSpendingAUtxoIsWastedAndNeverMoreThanItHas(long amountSat, int feeratePerKw, long wastedSat) {
        assertThat(FeeCoins.wastedSat(P2WPKH, amountSat, feeratePerKw)).isEqualTo(wastedSat);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5114" + HASH, "0020" + HASH + "15161718191a1b1c1d1e1f20", "76a914" + HASH + "88ac"})
    void anyOtherScriptPaysForNoClaim(String hex) {
        Bytes script = Bytes.fromHex(hex);
        assertThat(FeeCoins.isSpentByClaims(script)).isFalse();
        assertThat(FeeCoins.wastedSat(script, 1_000_000, 253)).isEqualTo(1_000_000);
        assertThat(FeeCoins.isCrumb(script, 1_000_000)).isTrue();
    }

    /** At 25 sat/vB an input costs 1,707 sat. */
    @Test
    void aUtxoCountsForTheReserveFromTwiceWhatItCostsToSpend() {
        assertThat(FeeCoins.isCrumb(P2WPKH, 3_413)).isTrue();
        assertThat(FeeCoins.isCrumb(P2WPKH, 3_414)).isFalse();
    }
}
