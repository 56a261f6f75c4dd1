package lnhub.protocol.transactions;

import java.util.List;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The HTLC-timeout or HTLC-success transaction of one HTLC output, with which the holder of a commitment claims it
 * (BOLT 3, "HTLC-Timeout and HTLC-Success Transactions"): timeout if the holder offered the HTLC, success if it
 * received it.
 */
public final class HtlcTransaction {
    /** What the HTLC transactions of one commitment share. @param scriptPubkey what all of them pay to */
    record Common(CommitmentFormat format, int feeratePerKw, Bytes scriptPubkey) {
    }

    private final CommitmentFormat format;
    private final CommitmentHtlc htlc;
    private final CommitmentOutput spent;
    private final long amountSat;
    private final UnsignedTransaction transaction;

    HtlcTransaction(Common common, CommitmentOutput spent, OutPoint input) {
        this.format = common.format();
        this.htlc = spent.htlc().orElseThrow();
        this.spent = spent;
        this.amountSat = spent.output().amountSat()
                - Trimming.htlcTxFeeSat(format, htlc.offeredByHolder(), common.feeratePerKw());
        List<TransactionOutput> outputs = List.of(new TransactionOutput(amountSat, common.scriptPubkey()));
        int lockTime = htlc.offeredByHolder() ? (int) htlc.cltvExpiry() : 0;
        this.transaction = new UnsignedTransaction(format.transactionVersion(), input, format.outputCsv(), outputs,
                lockTime);
    }

    public CommitmentHtlc htlc() {
        return htlc;
    }

    /** Which output of the commitment this spends. */
    public int outputIndex() {
        return transaction.inputs().getFirst().outPoint().index();
    }

    /** The value of the transaction's only output. */
    public long amountSat() {
        return amountSat;
    }

    /** The witness script of the commitment output this spends. */
    public Bytes witnessScript() {
        return spent.witnessScript();
    }

    /**
     * What the counterparty signs in htlc_signature: SIGHASH_ALL, or with anchors SIGHASH_SINGLE|ANYONECANPAY, so that
     * the holder can add inputs that pay the fee.
     */
    public Bytes32 otherSighash() {
        return sighash(format.htlcSighashType());
    }

    /** What the holder signs (SIGHASH_ALL) of this transaction as it is, without added inputs. */
    public Bytes32 holderSighash() {
        return sighash(UnsignedTransaction.SIGHASH_ALL);
    }

    private Bytes32 sighash(int type) {
        return transaction.sighash(0, spent.witnessScript(), spent.output().amountSat(), type);
    }

    /** In internal byte order. */
    public Bytes32 txid() {
        return transaction.txid();
    }

    public Bytes unsignedTransaction() {
        return transaction.encode();
    }

    /**
     * @throws IllegalStateException when the holder offered this HTLC
     * @throws IllegalArgumentException when the preimage is not the payment hash's
     */
    public Bytes signedSuccess(Signature holder, Signature other, Bytes32 preimage) {
        if (htlc.offeredByHolder()) {
            throw new IllegalStateException("an offered HTLC times out; its preimage is the counterparty's to use");
        }
        if (!Hashes.sha256(preimage.unsafeArray()).equals(htlc.paymentHash())) {
            throw new IllegalArgumentException("the preimage does not hash to " + htlc.paymentHash());
        }
        return signed(holder, other, preimage.toBytes());
    }

    /** @throws IllegalStateException when the holder received this HTLC */
    public Bytes signedTimeout(Signature holder, Signature other) {
        if (!htlc.offeredByHolder()) {
            throw new IllegalStateException("a received HTLC times out to the counterparty");
        }
        return signed(holder, other, Bytes.EMPTY);
    }

    private Bytes signed(Signature holder, Signature other, Bytes preimage) {
        return transaction.signed(List.of(List.of(Bytes.EMPTY,
                Bytes.wrap(DerSignature.encode(other, format.htlcSighashType())),
                Bytes.wrap(DerSignature.encode(holder, UnsignedTransaction.SIGHASH_ALL)),
                preimage, spent.witnessScript())));
    }
}
