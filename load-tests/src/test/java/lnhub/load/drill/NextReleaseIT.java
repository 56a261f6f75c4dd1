package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drill's next release is made from today's sources, so a change of those can break it. */
@Tag("ci")
class NextReleaseIT {
    @Test
    void beforeTheCommitItWritesAForwardAsThisReleaseDoes(@TempDir Path folder) throws IOException {
        KryoCodec own = new KryoCodec(NodeRegistry.create());
        byte[] forward = own.encode(new Origin.Forwarded(new ChannelRef(Bytes32.ZEROES), 7));
        // After the class's number: the version, and at the end the component that it adds.
        byte[] newer = Arrays.copyOf(forward, forward.length + 1);
        newer[2] = 2;

        try (NextRelease next = new NextRelease(folder)) {
            assertThatThrownBy(() -> own.decode(newer)).hasMessageContaining("newer than this build");
            assertThat(next.readable(newer)).isEqualTo(forward);
            assertThat(next.readable(forward)).isEqualTo(forward);
        }
    }
}
