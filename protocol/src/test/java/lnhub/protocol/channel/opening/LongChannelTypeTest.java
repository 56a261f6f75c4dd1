package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** A refusal that fits into no message ends the connection's actor with a stack trace, as often as a stranger likes. */
class LongChannelTypeTest {
    @Test
    void isRefusedInAFewWords() {
        TlvStream tlvs = ChannelTlvs.opening(Optional.of(Bytes.EMPTY), new Features(Bytes.wrap(new byte[33_000])));
        Pair pair = new Pair();

        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0,
                open -> Records.with((OpenChannel) open, "tlvs", tlvs));

        assertThat(Expect.text(pair.bob.sent.getLast())).contains("channel_type").hasSizeLessThan(300);
    }
}
