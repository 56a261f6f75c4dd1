package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Test;

/** A long text in place of an address keeps whoever reads it busy for seconds. */
class AddressesTest {
    /** Base 58 is read in the square of its length, and the API takes a megabyte. */
    @Test
    void aTextThatIsTooLongForAnAddressIsRefusedAtOnce() {
        Addresses addresses = new Addresses(BitcoinNetwork.REGTEST);
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        assertThatThrownBy(() -> addresses.script("a".repeat(100_000))).isInstanceOf(IllegalArgumentException.class);
        assertThat(Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before))
                .isLessThan(Duration.ofSeconds(1));
    }
}
