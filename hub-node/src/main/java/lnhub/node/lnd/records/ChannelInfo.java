package lnhub.node.lnd.records;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.node.lnd.records.LndChannel.Config;
import lnhub.node.lnd.records.LndChannel.Key;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;

/**
 * The record {@code chan-info-key}: what was agreed when the channel was opened, and how far it has come.
 *
 * @param baseId by which lnd files the channel: the confirmed short channel id, or of a zero-conf channel an alias
 * @param confirmedId 0 before the funding has confirmed
 * @param closeSeen lnd has seen the funding output spent, and waits for more confirmations
 */
record ChannelInfo(long type, Bytes32 chainHash, OutPoint funding, ShortChannelId baseId, ShortChannelId confirmedId,
        boolean pending, boolean initiator, long status, int minimumDepth, boolean announced, PublicKey peer,
        long capacitySat, long sentMsat, long receivedMsat, Config local, Config remote, OptionalInt shachainKeyIndex,
        boolean closeSeen) {

    /** lnd's ChannelType; the ordinal is the bit. */
    enum Type {
        DUAL_FUNDED, STATIC_REMOTE_KEY, NO_FUNDING_TRANSACTION, ANCHORS, FROZEN, ZERO_FEE_HTLCS, LEASED, ZERO_CONF,
        SCID_ALIAS_TYPE, SCID_ALIAS_FEATURE, TAPROOT, TAPSCRIPT_ROOT, TAPROOT_FINAL;

        boolean isIn(long type) {
            return (type >>> ordinal() & 1) != 0;
        }
    }

    /** Bits of lnd's ChannelStatus. The others all say that the channel is closing. */
    static final long DATA_LOSS = 1 << 2;
    static final long RESTORED = 1 << 3;

    private static final int SHACHAIN_KEY_LOCATOR = 1;
    private static final int REAL_SCID = 4;
    private static final int CLOSE_CONFIRMATION_HEIGHT = 9;
    private static final int SHACHAIN_FAMILY = 5;

    /** The upfront shutdown scripts are records of their own. */
    static ChannelInfo decode(WireReader in, Optional<Bytes> localScript, Optional<Bytes> remoteScript)
            throws MalformedMessage {
        long type = in.bigSize("channel type");
        Bytes32 chainHash = in.bytes32("chain hash");
        OutPoint funding = Fields.outPoint(in);
        ShortChannelId baseId = in.shortChannelId("short channel id");
        boolean pending = Fields.bool(in, "pending");
        boolean initiator = Fields.bool(in, "initiator");
        long status = in.bigSize("status");
        in.skip(4, "broadcast height");
        int minimumDepth = in.u16("minimum depth");
        boolean announced = (in.u8("channel flags") & 1) != 0;
        PublicKey peer = in.point("peer");
        long capacitySat = Fields.count(in, "capacity");
        long sentMsat = Fields.count(in, "total sent");
        long receivedMsat = Fields.count(in, "total received");
        if (initiator && !Type.DUAL_FUNDED.isIn(type) && !Type.NO_FUNDING_TRANSACTION.isIn(type)
                && (status & RESTORED) == 0) {
            Fields.transaction(in, "funding transaction");
        }
        Config local = config(in, localScript);
        Config remote = config(in, remoteScript);
        TlvStream more = TlvCodec.anyRecords(in.rest());
        ShortChannelId confirmedId = Type.ZERO_CONF.isIn(type)
                ? Fields.required(more, REAL_SCID, "confirmed id").shortChannelId("confirmed id") : baseId;
        return new ChannelInfo(type, chainHash, funding, baseId, confirmedId, pending, initiator, status, minimumDepth,
                announced, peer, capacitySat, sentMsat, receivedMsat, local, remote, shachainKeyIndex(more),
                more.get(CLOSE_CONFIRMATION_HEIGHT).isPresent());
    }

    private static Config config(WireReader in, Optional<Bytes> script) throws MalformedMessage {
        long dustLimitSat = Fields.count(in, "dust limit");
        long maxPendingMsat = in.u64("max pending amount");
        return new Config(dustLimitSat, Fields.count(in, "reserve"), maxPendingMsat, Fields.count(in, "min HTLC"),
                in.u16("max accepted HTLCs"), in.u16("CSV delay"), key(in), key(in), key(in), key(in), key(in), script);
    }

    private static Key key(WireReader in) throws MalformedMessage {
        int family = (int) in.u32("key family");
        int index = (int) in.u32("key index");
        if (!Fields.bool(in, "public key")) {
            throw in.malformed("public key: missing");
        }
        return new Key(family, index, in.point("public key"));
    }

    /** For a channel from before 0.13, later versions write a locator of zeros. */
    private static OptionalInt shachainKeyIndex(TlvStream more) throws MalformedMessage {
        WireReader locator = WireReader.of(more.get(SHACHAIN_KEY_LOCATOR).orElse(Bytes.EMPTY));
        return !locator.isAtEnd() && locator.u32("shachain key family") == SHACHAIN_FAMILY
                ? OptionalInt.of((int) locator.u32("shachain key index")) : OptionalInt.empty();
    }

    boolean is(Type bit) {
        return bit.isIn(type);
    }

    boolean restored() {
        return (status & RESTORED) != 0;
    }

    /** As lncli's commitment_type. */
    String typeName() {
        if (is(Type.TAPROOT) || is(Type.TAPROOT_FINAL)) {
            return is(Type.TAPSCRIPT_ROOT) ? "SIMPLE_TAPROOT_OVERLAY" : "SIMPLE_TAPROOT";
        }
        if (is(Type.ANCHORS)) {
            return is(Type.LEASED) ? "SCRIPT_ENFORCED_LEASE" : "ANCHORS";
        }
        return is(Type.STATIC_REMOTE_KEY) ? "STATIC_REMOTE_KEY" : "LEGACY";
    }
}
