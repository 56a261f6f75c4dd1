package lnhub.protocol.channel.kit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Would bitcoin accept it? Checks with bitcoin-kmp's interpreter what a channel could publish at any moment. */
public final class TransactionCheck {
    private TransactionCheck() {
    }

    public static void spendsFunding(Bytes transaction, Funding funding) {
        Interpreter.checkSpends(transaction, funding.outPoint(),
                new TransactionOutput(funding.capacitySat(), funding.output().scriptPubkey()));
    }

    /**
     * Our current commitment spends the funding output, and the HTLC transactions that the holder could publish spend
     * its outputs.
     *
     * @param preimages those known, by hash
     */
    public static void current(Commitments commitments, ChannelKeys keys, Function<Bytes32,
            Optional<Bytes32>> preimages) {
        LocalChannelSigner signer = new LocalChannelSigner(keys);
        long number = commitments.localNumber();
        Commitment commitment = CommitmentTransactions.local(commitments, signer, number, View.LOCAL);
        spendsFunding(Signed.localCommitment(commitments, signer), commitments.funding());
        List<HtlcTransaction> htlcs = commitment.htlcTransactions();
        PrivateKey key = KeyDerivation.derivePrivateKey(keys.htlcBase(), commitment.perCommitmentPoint());
        List<Signature> ours = htlcs.stream().map(htlc -> Secp256k1.sign(htlc.holderSighash(), key)).toList();
        for (int i = 0; i < htlcs.size(); i++) {
            HtlcTransaction htlc = htlcs.get(i);
            Signature theirs = commitments.funding().htlcSignatures().get(i);
            Optional<Bytes> signed = htlc.htlc().offeredByHolder()
                    ? Optional.of(htlc.signedTimeout(ours.get(i), theirs))
                    : signedSuccess(htlc, ours.get(i), theirs, preimages);
            signed.ifPresent(tx -> Interpreter.checkSpends(tx,
                    new OutPoint(commitment.txid(), htlc.outputIndex()),
                    commitment.outputs().get(htlc.outputIndex()).output()));
        }
    }

    private static Optional<Bytes> signedSuccess(HtlcTransaction htlc, Signature ours, Signature theirs,
            Function<Bytes32, Optional<Bytes32>> preimages) {
        return preimages.apply(htlc.htlc().paymentHash())
                .map(preimage -> htlc.signedSuccess(ours, theirs, preimage));
    }
}
