package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.LongStream;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stranger has a thousand such channels for nothing, and names any output as their funding. */
class WhatAnUnfundedChannelKeepsTest {
    private final Pair pair = new Pair();
    private ChannelParams params;

    @BeforeEach
    void begin() {
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, message -> message);
        pair.exchange();
        pair.fund();
        pair.exchange();
        params = pair.bob.commitments().params();
    }

    /** In a block any witness spends an output of a witness version that has no rules yet (BIP 141). */
    @Test
    void nothingOfASpendThatOnlyShowsBothKeys() {
        Bytes script = FundingScript.witnessScript(pair.bob.commitments().funding().localKey(),
                pair.bob.commitments().funding().remoteKey());
        pair.bob.tell(new Command.OutputSpent(pair.funding, spend(20_000, script), TestNode.HEIGHT + 1,
                Onions.hash(9)));

        assertThat(pair.bob.effects(Effect.WatchOutputs.class).stream().mapToInt(all -> all.outputs().size()).sum())
                .as("outputs that are watched, and asked of bitcoind at once").isZero();
        assertThat(pair.bob.state().getClass()).isEqualTo(Closed.class);
    }

    @Test
    void nothingOfWhatSpendsAnothersOutputInTheMempool() {
        Link link = pair.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding,
                spend(1, Bytes.wrap(new byte[390_000])))).link();

        assertThat(link.chain().spend().map(seen -> seen.transaction().length())).isEmpty();
    }

    @Test
    void noUnknownRecordsOfAnEarlyHalf() {
        TlvStream records = new TlvStream(LongStream.range(0, 1_000)
                .mapToObj(n -> new TlvStream.Tlv(2 * n + 1, Bytes.wrap(new byte[60]))).toList());
        Link link = pair.bob.tell(new Command.FromPeer(new AnnouncementSignatures(params.channelId(),
                ShortChannelId.of(1, 1, 0), Unfunded.NONE, Unfunded.NONE, records))).link();

        assertThat(link.halves().early().map(half -> half.tlvs().records().size()).orElse(0)).isZero();
    }

    /** Its outputs pay nothing to an empty script, in nine bytes each. */
    private Bytes spend(int outputs, Bytes witness) {
        ByteBuffer raw = ByteBuffer.allocate(400_000).order(ByteOrder.LITTLE_ENDIAN);
        raw.putInt(2).put((byte) 0).put((byte) 1);
        raw.put((byte) 1).put(pair.funding.txid().toArray()).putInt(pair.funding.index()).put((byte) 0).putInt(-1);
        count(raw, outputs).put(new byte[9 * outputs]).put((byte) 1);
        count(raw, witness.length()).put(witness.toArray()).putInt(0);
        return Bytes.wrap(Arrays.copyOf(raw.array(), raw.position()));
    }

    private static ByteBuffer count(ByteBuffer raw, int count) {
        if (count < 0xfd) {
            return raw.put((byte) count);
        }
        return count <= 0xffff ? raw.put((byte) 0xfd).putShort((short) count) : raw.put((byte) 0xfe).putInt(count);
    }
}
