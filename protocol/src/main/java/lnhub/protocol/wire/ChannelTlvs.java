package lnhub.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.TlvStream.Tlv;

/**
 * Typed views of the records that BOLT 2 defines in the extensions of channel messages. The views expect streams that
 * {@link MessageCodec} decoded (and so checked) or that were built here; of others they throw
 * {@link IllegalArgumentException}.
 */
public final class ChannelTlvs {
    private static final long UPFRONT_SHUTDOWN_SCRIPT = 0;
    private static final long CHANNEL_TYPE = 1;
    private static final long ALIAS = 1;
    private static final long PATH_KEY = 0;
    private static final long ACCOUNTABLE = 1;
    private static final long EXPERIMENTAL_ACCOUNTABLE = 106_823;
    /** The values of the latter. */
    private static final Bytes SET = Bytes.wrap(new byte[] {7});
    private static final Bytes UNSET = Bytes.wrap(new byte[] {0});
    private static final long FEE_RANGE = 1;
    private static final long ATTRIBUTION_DATA = 1;
    private static final long FULFILLMENT_PAYLOAD = 3;
    private static final int ATTRIBUTION_SIZE = 920;

    /** {@code open_channel_tlvs} and {@code accept_channel_tlvs}. */
    static final TlvNamespace OPENING = new TlvNamespace(Map.of(
            UPFRONT_SHUTDOWN_SCRIPT, TlvNamespace.ANY,
            CHANNEL_TYPE, TlvNamespace.ANY));

    static final TlvNamespace CHANNEL_READY = new TlvNamespace(Map.of(
            ALIAS, value -> value.shortChannelId("short_channel_id")));

    /** lnd puts there what its payers want to tell its peers, signs the HTLC, and repeats it at every connection. */
    static final TlvNamespace UPDATE_ADD_HTLC = new TlvNamespace(Map.of(
            PATH_KEY, value -> value.skip(PublicKey.SIZE, "path_key")), 65_536);

    static final TlvNamespace CLOSING_SIGNED = new TlvNamespace(Map.of(
            FEE_RANGE, value -> value.skip(16, "fee_range")));

    private ChannelTlvs() {
    }

    /** The script a mutual close must pay; present but empty means that the peer binds itself to none. */
    public static Optional<Bytes> upfrontShutdownScript(TlvStream opening) {
        return opening.get(UPFRONT_SHUTDOWN_SCRIPT);
    }

    public static Optional<Features> channelType(TlvStream opening) {
        return opening.get(CHANNEL_TYPE).map(Features::new);
    }

    /** @param upfrontShutdownScript empty bytes to bind ourselves to none, which must be said when negotiated */
    public static TlvStream opening(Optional<Bytes> upfrontShutdownScript, Features channelType) {
        List<Tlv> records = new ArrayList<>(2);
        upfrontShutdownScript.ifPresent(script -> records.add(new Tlv(UPFRONT_SHUTDOWN_SCRIPT, script)));
        records.add(new Tlv(CHANNEL_TYPE, channelType.bits()));
        return new TlvStream(records);
    }

    /** The alias under which the peer will accept HTLCs for this channel. */
    public static Optional<ShortChannelId> alias(TlvStream channelReady) {
        return channelReady.get(ALIAS).map(value -> new ShortChannelId(u64(value, 0, 8)));
    }

    public static TlvStream ofAlias(ShortChannelId alias) {
        return TlvStream.of(ALIAS, new WireWriter(8).shortChannelId(alias).toBytes());
    }

    /**
     * The path key of an HTLC inside a blinded path (BOLT 4, "Route Blinding"). It may be no point: payees can name it,
     * Eclair passes on whatever they say, and would repeat it at every connection. What does not even begin as a key
     * does is made to.
     */
    public static Optional<PublicKey> pathKey(TlvStream updateAddHtlc) {
        return updateAddHtlc.get(PATH_KEY).map(value -> {
            byte[] key = value.toArray();
            key[0] = (byte) (2 | key[0] & 1);
            return PublicKey.wrap(key);
        });
    }

    /** Empty also where its size is wrong: the preimage or the failure beside it counts all the same. */
    public static Bytes attribution(TlvStream fulfillOrFail) {
        return fulfillOrFail.get(ATTRIBUTION_DATA).filter(value -> value.length() == ATTRIBUTION_SIZE)
                .orElse(Bytes.EMPTY);
    }

    public static TlvStream ofAttribution(Bytes attribution) {
        return attribution.isEmpty() ? TlvStream.EMPTY : TlvStream.of(ATTRIBUTION_DATA, attribution);
    }

    /** Empty if there is none. */
    public static Bytes fulfillmentPayload(TlvStream fulfill) {
        return fulfill.get(FULFILLMENT_PAYLOAD).orElse(Bytes.EMPTY);
    }

    /** Without the records that are empty. */
    public static TlvStream ofFulfill(Bytes attribution, Bytes payload) {
        List<Tlv> records = new ArrayList<>(ofAttribution(attribution).records());
        if (!payload.isEmpty()) {
            records.add(new Tlv(FULFILLMENT_PAYLOAD, payload));
        }
        return new TlvStream(records);
    }

    /** Like lnd, any other value than 7 counts as not set. */
    public static Accountable accountable(TlvStream updateAddHtlc) {
        return new Accountable(updateAddHtlc.get(ACCOUNTABLE).isPresent(),
                updateAddHtlc.get(EXPERIMENTAL_ACCOUNTABLE).filter(SET::equals).isPresent());
    }

    /** Like lnd, every HTLC has the experimental record: without it, our own payments would stand out. */
    public static TlvStream ofAdd(Optional<PublicKey> pathKey, Accountable accountable) {
        List<Tlv> records = new ArrayList<>(3);
        pathKey.ifPresent(key -> records.add(new Tlv(PATH_KEY, Bytes.copyOf(key.unsafeArray()))));
        if (accountable.proposed()) {
            records.add(new Tlv(ACCOUNTABLE, Bytes.EMPTY));
        }
        records.add(new Tlv(EXPERIMENTAL_ACCOUNTABLE, accountable.experimental() ? SET : UNSET));
        return new TlvStream(records);
    }

    /**
     * What a side would pay for a mutual close, in satoshi. Some senders set the greatest u64 for "any fee", so what
     * does not fit a long reads as {@link Long#MAX_VALUE}.
     */
    public record FeeRange(long minFeeSat, long maxFeeSat) {
    }

    public static Optional<FeeRange> feeRange(TlvStream closingSigned) {
        return closingSigned.get(FEE_RANGE)
                .map(value -> new FeeRange(saturated(u64(value, 0, 16)), saturated(u64(value, 8, 16))));
    }

    public static TlvStream ofFeeRange(FeeRange range) {
        return TlvStream.of(FEE_RANGE, new WireWriter(16).u64(range.minFeeSat()).u64(range.maxFeeSat()).toBytes());
    }

    private static long saturated(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }

    private static long u64(Bytes value, int offset, int length) {
        if (value.length() != length) {
            throw new IllegalArgumentException("TLV value has " + value.length() + " bytes instead of " + length);
        }
        long read = 0;
        for (int i = offset; i < offset + 8; i++) {
            read = read << 8 | value.at(i) & 0xFF;
        }
        return read;
    }
}
