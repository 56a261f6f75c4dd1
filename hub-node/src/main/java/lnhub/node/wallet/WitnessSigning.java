package lnhub.node.wallet;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import lnhub.actors.chain.PayToAnchor;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.Coin;
import org.bitcoinj.base.Sha256Hash;
import org.bitcoinj.core.ProtocolException;
import org.bitcoinj.core.Transaction;
import org.bitcoinj.core.TransactionInput;
import org.bitcoinj.core.TransactionWitness;

/** Witnesses put into transactions that were made elsewhere. */
final class WitnessSigning {
    private static final int SIGHASH_ALL = 1;

    private WitnessSigning() {
    }

    /** @throws IllegalArgumentException when the bytes are not a whole transaction and nothing more */
    static Transaction parse(Bytes raw) {
        ByteBuffer buffer = ByteBuffer.wrap(raw.unsafeArray());
        try {
            Transaction tx = Transaction.read(buffer);
            if (buffer.hasRemaining()) {
                throw new IllegalArgumentException(buffer.remaining() + " bytes after the end of the transaction");
            }
            return tx;
        } catch (BufferUnderflowException | ProtocolException malformed) {
            throw new IllegalArgumentException("not a transaction: " + malformed.getMessage(), malformed);
        }
    }

    static OutPoint outPoint(TransactionInput input) {
        return new OutPoint(Bytes32.wrap(input.getOutpoint().hash().serialize()),
                (int) input.getOutpoint().index());
    }

    /** Whether an input still has to be signed. One that spends the parent's P2A anchor never has a witness. */
    static boolean isBare(TransactionInput input, Optional<ChainTransaction> parent) {
        return input.getWitness().getPushCount() == 0
                && parent.filter(tx -> PayToAnchor.isAt(tx, outPoint(input))).isEmpty();
    }

    static IllegalArgumentException notOurs(TransactionInput input) {
        return new IllegalArgumentException("the input that spends " + input.getOutpoint().hash() + ":"
                + input.getOutpoint().index() + " has no witness, and that is no coin of the wallet");
    }

    /**
     * Signs the inputs that have no witness yet.
     *
     * @throws IllegalArgumentException when one of them is not the wallet's own
     */
    static Bytes signBare(Bytes transaction, Optional<ChainTransaction> parent, WalletKeys keys,
            Function<OutPoint, Optional<OwnOutput>> own, Map<OutPoint, TransactionOutput> others) {
        Transaction tx = parse(transaction);
        Map<Integer, OwnOutput> coins = new TreeMap<>();
        for (int i = 0; i < tx.getInputs().size(); i++) {
            TransactionInput input = tx.getInput(i);
            if (isBare(input, parent)) {
                coins.put(i, own.apply(outPoint(input)).orElseThrow(() -> notOurs(input)));
            }
        }
        sign(tx, coins, keys, spent -> own.apply(spent).map(OwnOutput::output)
                .or(() -> parent.filter(from -> from.txid().equals(spent.txid())
                        && Integer.compareUnsigned(spent.index(), from.outputs().size()) < 0)
                        .map(from -> from.outputs().get(spent.index())))
                .or(() -> Optional.ofNullable(others.get(spent)))
                .orElseThrow(() -> new IllegalArgumentException("a taproot input signs the outputs of all inputs, and "
                        + spent.txid().reversed() + ":" + spent.index() + " is not in the chain")));
        return Bytes.wrap(tx.serialize());
    }

    /**
     * @param coins what is to be signed, by the index of its input
     * @param outputs of all inputs; asked only if one of the coins is a taproot output
     */
    static void sign(Transaction tx, Map<Integer, OwnOutput> coins, WalletKeys keys,
            Function<OutPoint, TransactionOutput> outputs) {
        Optional<IntFunction<Bytes32>> taproot = coins.values().stream().filter(coin -> coin.path().taproot()).findAny()
                .map(_ -> ChainTransaction.parse(Bytes.wrap(tx.serialize())).unsigned().taprootSighashes(
                        tx.getInputs().stream().map(WitnessSigning::outPoint).map(outputs).toList()));
        coins.forEach((index, coin) -> {
            PrivateKey key = keys.privateKey(coin.path());
            if (coin.path().taproot()) {
                tx.replaceInput(index, tx.getInput(index).withWitness(TransactionWitness.of(
                        List.of(Secp256k1.signSchnorr(taproot.orElseThrow().apply(index), key).unsafeArray()))));
            } else {
                sign(tx, index, coin.amountSat(), key);
            }
        });
    }

    /** Signs a P2WPKH input with SIGHASH_ALL. BIP 143: the script code is the P2PKH script of the key's hash. */
    private static void sign(Transaction tx, int index, long amountSat, PrivateKey key) {
        byte[] publicKey = key.publicKey().toArray();
        byte[] scriptCode = new byte[25];
        scriptCode[0] = 0x76;
        scriptCode[1] = (byte) 0xa9;
        scriptCode[2] = 20;
        System.arraycopy(Hashes.hash160(publicKey), 0, scriptCode, 3, 20);
        scriptCode[23] = (byte) 0x88;
        scriptCode[24] = (byte) 0xac;
        Sha256Hash hash = tx.hashForWitnessSignature(
                index, scriptCode, Coin.valueOf(amountSat), Transaction.SigHash.ALL, false);
        byte[] signature =
                DerSignature.encode(Secp256k1.sign(Bytes32.wrap(hash.getBytes()), key), SIGHASH_ALL);
        tx.replaceInput(index, tx.getInput(index).withWitness(TransactionWitness.of(List.of(signature, publicKey))));
    }

    /**
     * The transaction with the witnesses of another form of it where it has none yet.
     *
     * @throws IllegalArgumentException when there is none for one of them either
     */
    static Bytes complete(Transaction tx, Optional<ChainTransaction> parent, Transaction signed) {
        for (int i = 0; i < tx.getInputs().size(); i++) {
            TransactionInput input = tx.getInput(i);
            if (isBare(input, parent)) {
                TransactionWitness witness = signed.getInput(i).getWitness();
                if (witness.getPushCount() == 0) {
                    throw notOurs(input);
                }
                tx.replaceInput(i, input.withWitness(witness));
            }
        }
        return Bytes.wrap(tx.serialize());
    }
}
