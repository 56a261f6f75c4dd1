package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalInt;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.StoredFormatException;
import lnhub.protocol.channel.Command;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order to open a channel between processes, before and after cluster version 2 is committed. */
class OpenFormatsTest {
    @ParameterizedTest
    @CsvSource({"1, false, false, true", "1, true, false, false", "1, false, true, false", "2, true, true, true"})
    void aVariationIsNeverDroppedSilently(int version, boolean aliasOnly, boolean zeroConf, boolean written) {
        KryoCodec codec = new KryoCodec(NodeRegistry.create(new ClusterVersion(version)));
        Command.Open open = new Command.Open(new ChannelRef(Bytes32.ZEROES), PublicKey.fromHex("02" + "11".repeat(32)),
                Bytes32.ZEROES, 1, 2, false, CommitmentFormat.ANCHORS, Bytes.EMPTY, OptionalInt.of(3), aliasOnly,
                zeroConf);
        if (written) {
            assertThat(codec.decode(codec.encode(open))).isEqualTo(open);
        } else {
            assertThatThrownBy(() -> codec.encode(open)).isInstanceOf(StoredFormatException.class);
        }
    }
}
