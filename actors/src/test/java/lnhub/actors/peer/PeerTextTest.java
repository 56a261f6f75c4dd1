package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

class PeerTextTest {
    /** Nothing stops a stranger's warnings: if they take longer to read than to decrypt they pile up in our memory. */
    @Test
    void whatIsNotShownIsNotLookedAt() {
        Bytes longest = Bytes.wrap(new byte[65_000]);
        assertThat(PeerText.of(longest)).isEqualTo("?".repeat(300));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        PeerText.of(longest);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(longest.length() / 2);
    }
}
