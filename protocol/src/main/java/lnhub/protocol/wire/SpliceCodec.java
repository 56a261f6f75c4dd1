package lnhub.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The messages of quiescence, of the interactive transaction protocol and of splicing (BOLT 2). */
final class SpliceCodec {
    private SpliceCodec() {
    }

    static boolean reads(int type) {
        return type == Stfu.TYPE || type >= TxAddInput.TYPE && type <= TxAbort.TYPE || type == SpliceLocked.TYPE
                || type == SpliceInit.TYPE || type == SpliceAck.TYPE || type == StartBatch.TYPE;
    }

    static SpliceMessage read(int type, WireReader r) throws MalformedMessage {
        Bytes32 id = r.bytes32("channel_id");
        return switch (type) {
            case Stfu.TYPE -> new Stfu(id, initiator(r), noTlvs(r));
            case SpliceInit.TYPE -> new SpliceInit(id, contribution(r), ChannelCodec.feerate(r), r.u32("locktime"),
                    r.point("funding_pubkey"), TlvCodec.read(r, SpliceTlvs.SPLICE));
            case SpliceAck.TYPE ->
                    new SpliceAck(id, contribution(r), r.point("funding_pubkey"), TlvCodec.read(r, SpliceTlvs.SPLICE));
            case SpliceLocked.TYPE -> new SpliceLocked(id, r.bytes32("splice_txid"), noTlvs(r));
            case StartBatch.TYPE -> new StartBatch(id, r.u16("batch_size"), noTlvs(r));
            case TxAddInput.TYPE -> new TxAddInput(id, r.u64("serial_id"), r.bytesWithLength("prevtx"),
                    r.u32("prevtx_vout"), r.u32("sequence"), TlvCodec.read(r, SpliceTlvs.TX_ADD_INPUT));
            // Too large an amount fails the negotiation only, so it is checked there.
            case TxAddOutput.TYPE ->
                    new TxAddOutput(id, r.u64("serial_id"), r.u64("sats"), r.bytesWithLength("script"), noTlvs(r));
            case TxRemoveInput.TYPE -> new TxRemoveInput(id, r.u64("serial_id"), noTlvs(r));
            case TxRemoveOutput.TYPE -> new TxRemoveOutput(id, r.u64("serial_id"), noTlvs(r));
            case TxComplete.TYPE -> new TxComplete(id, noTlvs(r));
            case TxSignatures.TYPE ->
                    new TxSignatures(id, r.bytes32("txid"), witnesses(r), TlvCodec.read(r, SpliceTlvs.TX_SIGNATURES));
            case TxInitRbf.TYPE ->
                    new TxInitRbf(id, r.u32("locktime"), ChannelCodec.feerate(r), TlvCodec.read(r, SpliceTlvs.RBF));
            case TxAckRbf.TYPE -> new TxAckRbf(id, TlvCodec.read(r, SpliceTlvs.RBF));
            case TxAbort.TYPE -> new TxAbort(id, r.bytesWithLength("data"), noTlvs(r));
            default -> throw new IllegalArgumentException("type " + type + " is no splice message");
        };
    }

    static void write(SpliceMessage message, WireWriter w) {
        w.bytes(message.channelId());
        switch (message) {
            case Stfu m -> w.u8(m.initiator() ? 1 : 0);
            case SpliceInit m ->
                    w.u64(m.contributionSat()).u32(m.feeratePerKw()).u32(m.lockTime()).bytes(m.fundingKey());
            case SpliceAck m -> w.u64(m.contributionSat()).bytes(m.fundingKey());
            case SpliceLocked m -> w.bytes(m.spliceTxid());
            case StartBatch m -> w.u16(m.batchSize());
            case TxAddInput m -> w.u64(m.serialId()).bytesWithLength(m.prevTx()).u32(m.prevTxVout()).u32(m.sequence());
            case TxAddOutput m -> w.u64(m.serialId()).u64(m.amountSat()).bytesWithLength(m.script());
            case TxRemoveInput m -> w.u64(m.serialId());
            case TxRemoveOutput m -> w.u64(m.serialId());
            case TxSignatures m -> m.witnesses().forEach(w.bytes(m.txid()).u16(m.witnesses().size())::bytesWithLength);
            case TxInitRbf m -> w.u32(m.lockTime()).u32(m.feeratePerKw());
            case TxAbort m -> w.bytesWithLength(m.data());
            case TxComplete _, TxAckRbf _ -> { }
        }
        TlvCodec.write(message.tlvs(), w);
    }

    private static TlvStream noTlvs(WireReader r) throws MalformedMessage {
        return TlvCodec.read(r, TlvNamespace.NOTHING);
    }

    private static boolean initiator(WireReader r) throws MalformedMessage {
        int flag = r.u8("initiator");
        if (flag > 1) {
            throw r.malformed("initiator: " + flag + " is neither 0 nor 1");
        }
        return flag == 1;
    }

    /** A signed amount, bounded so that no sum of them overflows. */
    static long contribution(WireReader r) throws MalformedMessage {
        long sat = r.u64("funding_contribution_satoshis");
        if (sat > ChannelCodec.MAX_SAT || sat < -ChannelCodec.MAX_SAT) {
            throw r.malformed("funding_contribution_satoshis: " + sat + " is more than all bitcoin");
        }
        return sat;
    }

    private static List<Bytes> witnesses(WireReader r) throws MalformedMessage {
        int count = r.u16("num_witnesses");
        List<Bytes> witnesses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            witnesses.add(r.bytesWithLength("witness_data"));
        }
        return List.copyOf(witnesses);
    }
}
