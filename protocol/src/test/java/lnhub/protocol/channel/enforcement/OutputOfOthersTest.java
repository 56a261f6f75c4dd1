package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** A stranger names as funding what somebody else is about to spend, with a transaction as large as nodes relay. */
class OutputOfOthersTest {
    private static final int WITNESS_BYTES = 390_000;

    private static Bytes spending(OutPoint output) {
        ByteBuffer raw = ByteBuffer.allocate(WITNESS_BYTES + 200).order(ByteOrder.LITTLE_ENDIAN);
        raw.putInt(2).put((byte) 0).put((byte) 1);
        raw.put((byte) 1).put(output.txid().toArray()).putInt(output.index()).put((byte) 0).putInt(-1);
        raw.put((byte) 1).putLong(10_000).put((byte) 22).put(new byte[] {0, 20}).put(new byte[20]);
        raw.put((byte) 1).put((byte) 0xfe).putInt(WITNESS_BYTES).put(new byte[WITNESS_BYTES]);
        raw.putInt(0);
        return Bytes.wrap(Arrays.copyOf(raw.array(), raw.position()));
    }

    @Test
    void nothingOfItIsKeptAndNobodyIsAlarmed() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, message -> message);
        pair.exchange();
        pair.fund();
        pair.exchange();
        Decision decision = pair.bob.tell(new Command.OutputSpent(pair.funding, spending(pair.funding),
                TestNode.HEIGHT + 1, Onions.hash(9)));
        assertThat(decision.events()).as("what is written").noneMatch(Event.FundingSpent.class::isInstance);
        assertThat(pair.bob.effects(Effect.Alert.class)).as("a key may have leaked, funds may be lost").isEmpty();
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }
}
