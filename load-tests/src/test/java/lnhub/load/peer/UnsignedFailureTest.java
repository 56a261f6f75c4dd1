package lnhub.load.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import org.junit.jupiter.api.Test;

/** What is not signed ends with the connection (BOLT 2): the hub may still forward that HTLC, for the first time. */
class UnsignedFailureTest implements SyntheticChannel.Payments {
    private final List<Bytes32> over = new ArrayList<>();

    @Override
    public void arrived(SyntheticChannel channel, Htlc.Received htlc) {
    }

    @Override
    public void ended(SyntheticChannel channel, Bytes32 paymentHash, Settlement settlement) {
        over.add(paymentHash);
    }

    @Test
    void itEndsNoPayment() {
        TwoEnds ends = TwoEnds.open();
        Update add = new Update.Add(0, 1_000_000, Bytes32.ZEROES, 500, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]),
                Optional.of(new Origin.Local(Bytes32.ZEROES, 0)));
        SyntheticChannel payer = new SyntheticChannel(ends.funder().commitmentSent(List.of(add)), ends.funderKeys(),
                ShortChannelId.of(1, 1, 0), this, null, message -> { });
        payer.message(new UpdateFailHtlc(payer.channelId(), 0, Bytes.EMPTY, TlvStream.EMPTY));
        payer.disconnected();
        assertThat(over).isEmpty();
    }
}
