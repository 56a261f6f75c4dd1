package lnhub.routing.forward;

import java.nio.ByteBuffer;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;

/**
 * What a node asks for an HTLC that comes in over a channel, besides its fee for sending it on. No BOLT has it: lnd
 * puts it behind the fields of channel_update. Payers who do not know of it pay the whole fee, so it only makes things
 * cheaper: ours is never positive.
 *
 * @param baseMsat signed 32-bit
 * @param proportionalMillionths signed 32-bit, parts per million of the amount sent on with its fee
 */
public record InboundFee(int baseMsat, int proportionalMillionths) {
    public static final InboundFee NONE = new InboundFee(0, 0);
    private static final long TYPE = 55_555;
    private static final int SIZE = 8;
    private static final int MILLION = 1_000_000;
    /** Far above all bitcoin. Twice as much fits a long. */
    private static final long MOST_MSAT = Long.MAX_VALUE / 4;

    /** What an update says; what cannot be read says nothing. */
    public static InboundFee of(ChannelUpdate update) {
        return decode(update.extra());
    }

    /** @param extra what is behind the fields of a channel_update */
    public static InboundFee decode(Bytes extra) {
        return extra.isEmpty() ? NONE : TlvCodec.records(extra).flatMap(records -> records.get(TYPE))
                .filter(value -> value.length() == SIZE).map(value -> ByteBuffer.wrap(value.toArray()))
                .map(value -> new InboundFee(value.getInt(), value.getInt())).orElse(NONE);
    }

    /**
     * What goes behind the fields of a channel_update. Zeros are written too: when an update has no record, lnd keeps
     * the last inbound fee that it saw, and after a restart we do not know which that was.
     */
    public Bytes encode() {
        return TlvCodec.encode(TlvStream.of(TYPE, Bytes.wrap(
                ByteBuffer.allocate(SIZE).putInt(baseMsat).putInt(proportionalMillionths).array())));
    }

    /**
     * The whole fee for forwarding this amount, in millisatoshi, as lnd reckons it; never negative: nothing goes on
     * that is more than what came.
     *
     * @param feeMsat for sending it on, not negative
     */
    public long totalMsat(long amountOutMsat, long feeMsat) {
        if (equals(NONE) || amountOutMsat > MOST_MSAT || feeMsat > MOST_MSAT) {
            return feeMsat;
        }
        long rate = Math.clamp(proportionalMillionths, -MILLION, MILLION);
        long sum = amountOutMsat + feeMsat;
        // In two parts, or the product would not fit. Rounded towards zero, as lnd does it.
        return Math.max(0, feeMsat + baseMsat + sum / MILLION * rate + sum % MILLION * rate / MILLION);
    }
}
