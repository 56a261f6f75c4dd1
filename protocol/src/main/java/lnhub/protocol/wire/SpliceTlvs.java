package lnhub.protocol.wire;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Typed views of the TLV records that splicing adds to the messages of BOLT 2. */
public final class SpliceTlvs {
    private static final long SHARED_INPUT_TXID = 0;
    private static final long SHARED_INPUT_SIGNATURE = 0;
    private static final long CONTRIBUTION = 0;
    private static final long REQUIRE_CONFIRMED_INPUTS = 2;
    private static final long MESSAGE_TYPE = 1;
    private static final long FUNDING_TXID = 1;
    private static final long NEXT_FUNDING = 1;
    private static final long MY_CURRENT_FUNDING_LOCKED = 5;

    static final TlvNamespace SPLICE = new TlvNamespace(Map.of(REQUIRE_CONFIRMED_INPUTS, _ -> { }));
    static final TlvNamespace RBF = new TlvNamespace(
            Map.of(CONTRIBUTION, SpliceCodec::contribution, REQUIRE_CONFIRMED_INPUTS, _ -> { }));
    static final TlvNamespace TX_ADD_INPUT = new TlvNamespace(
            Map.of(SHARED_INPUT_TXID, value -> value.skip(Bytes32.SIZE, "shared_input_txid")));
    static final TlvNamespace TX_SIGNATURES = new TlvNamespace(
            Map.of(SHARED_INPUT_SIGNATURE, value -> value.skip(Signature.SIZE, "shared_input_signature")));

    /** For splice_init and splice_ack. */
    public static final TlvStream CONFIRMED_INPUTS = TlvStream.of(REQUIRE_CONFIRMED_INPUTS, Bytes.EMPTY);
    /** For start_batch. */
    public static final TlvStream OF_COMMITMENTS =
            TlvStream.of(MESSAGE_TYPE, new WireWriter(2).u16(CommitmentSigned.TYPE).toBytes());

    /**
     * A transaction that channel_reestablish names.
     *
     * @param retransmit bit 0 of retransmit_flags: commitment_signed for next_funding, announcement_signatures for
     *     my_current_funding_locked
     */
    public record NamedFunding(Bytes32 txid, boolean retransmit) {
    }

    private SpliceTlvs() {
    }

    /** For tx_init_rbf and tx_ack_rbf. */
    public static TlvStream ofReplacement(long contributionSat) {
        return new TlvBuilder().put(CONTRIBUTION, value -> value.u64(contributionSat))
                .put(REQUIRE_CONFIRMED_INPUTS, Bytes.EMPTY).build();
    }

    public static long contributionSat(TlvStream rbf) {
        return rbf.get(CONTRIBUTION).map(value -> ByteBuffer.wrap(value.unsafeArray()).getLong()).orElse(0L);
    }

    public static TlvStream ofSharedInput(Bytes32 fundingTxid) {
        return TlvStream.of(SHARED_INPUT_TXID, fundingTxid.toBytes());
    }

    public static Optional<Bytes32> sharedInputTxid(TxAddInput message) {
        return txid(message.tlvs(), SHARED_INPUT_TXID);
    }

    public static TlvStream ofSharedSignature(Signature signature) {
        return TlvStream.of(SHARED_INPUT_SIGNATURE, Bytes.copyOf(signature.unsafeArray()));
    }

    public static Optional<Signature> sharedSignature(TxSignatures message) {
        return message.tlvs().get(SHARED_INPUT_SIGNATURE).map(value -> Signature.wrap(value.toArray()));
    }

    public static boolean isOfCommitments(StartBatch message) {
        return message.tlvs().get(MESSAGE_TYPE).equals(OF_COMMITMENTS.get(MESSAGE_TYPE));
    }

    public static TlvStream ofFundingTxid(Bytes32 txid) {
        return TlvStream.of(FUNDING_TXID, txid.toBytes());
    }

    public static Optional<Bytes32> fundingTxid(CommitmentSigned message) {
        return txid(message.tlvs(), FUNDING_TXID);
    }

    /** For channel_reestablish. */
    public static TlvStream ofFundings(Optional<NamedFunding> next, Optional<NamedFunding> locked) {
        BiConsumer<WireWriter, NamedFunding> form =
                (value, named) -> value.bytes(named.txid()).u8(named.retransmit() ? 1 : 0);
        return new TlvBuilder().put(NEXT_FUNDING, next, form).put(MY_CURRENT_FUNDING_LOCKED, locked, form).build();
    }

    public static Optional<NamedFunding> nextFunding(ChannelReestablish message) {
        return named(message.tlvs(), NEXT_FUNDING);
    }

    public static Optional<NamedFunding> currentFundingLocked(ChannelReestablish message) {
        return named(message.tlvs(), MY_CURRENT_FUNDING_LOCKED);
    }

    /** Odd records of another length are from earlier drafts of the BOLT, and are ignored. */
    private static Optional<Bytes32> txid(TlvStream tlvs, long type) {
        return tlvs.get(type).filter(value -> value.length() == Bytes32.SIZE)
                .map(value -> Bytes32.wrap(value.toArray()));
    }

    private static Optional<NamedFunding> named(TlvStream tlvs, long type) {
        return tlvs.get(type).filter(value -> value.length() == Bytes32.SIZE + 1).map(value -> new NamedFunding(
                Bytes32.wrap(value.slice(0, Bytes32.SIZE).toArray()), (value.at(Bytes32.SIZE) & 1) == 1));
    }
}
