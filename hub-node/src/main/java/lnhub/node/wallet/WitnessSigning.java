package lnhub.node.wallet;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import lnhub.actors.chain.PayToAnchor;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.WalletRequest.OwnInput;
import lnhub.protocol.signer.WalletRequest.SignTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.core.ProtocolException;
import org.bitcoinj.core.Transaction;
import org.bitcoinj.core.TransactionInput;
import org.bitcoinj.core.TransactionWitness;

/** Witnesses put into transactions that were made elsewhere. */
final class WitnessSigning {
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
     * What the signer is asked, for the inputs that have no witness yet.
     *
     * @param others outputs that are not the wallet's nor the parent's; needed only beside a taproot input of ours
     * @throws IllegalArgumentException when one of these inputs is not the wallet's own
     */
    static SignTransaction request(Bytes transaction, Optional<ChainTransaction> parent,
            Function<OutPoint, Optional<OwnOutput>> own, Map<OutPoint, TransactionOutput> others) {
        List<TransactionInput> inputs = parse(transaction).getInputs();
        List<OwnInput> ours = IntStream.range(0, inputs.size()).filter(index -> isBare(inputs.get(index), parent))
                .mapToObj(index -> own.apply(outPoint(inputs.get(index)))
                        .map(utxo -> new OwnInput(index, utxo.amountSat(), utxo.path()))
                        .orElseThrow(() -> notOurs(inputs.get(index)))).toList();
        Function<OutPoint, TransactionOutput> outputs = spent -> own.apply(spent).map(OwnOutput::output)
                .or(() -> parent.filter(from -> from.txid().equals(spent.txid())
                        && Integer.compareUnsigned(spent.index(), from.outputs().size()) < 0)
                        .map(from -> from.outputs().get(spent.index())))
                .or(() -> Optional.ofNullable(others.get(spent)))
                .orElseThrow(() -> new IllegalArgumentException("a taproot input signs the outputs of all inputs, and "
                        + spent.txid().reversed() + ":" + spent.index() + " is not in the chain"));
        List<TransactionOutput> spent = ours.stream().noneMatch(input -> input.key().taproot()) ? List.of()
                : inputs.stream().map(WitnessSigning::outPoint).map(outputs).toList();
        return new SignTransaction(ChainTransaction.parse(transaction).unsigned(), ours, spent,
                parent.map(ChainTransaction::raw));
    }

    /** @param witnesses the signer's, one for each of {@code inputs} */
    static Bytes with(Bytes transaction, List<OwnInput> inputs, List<Bytes> witnesses) {
        Transaction tx = parse(transaction);
        for (int i = 0; i < inputs.size(); i++) {
            int index = inputs.get(i).index();
            TransactionWitness witness = TransactionWitness.read(ByteBuffer.wrap(witnesses.get(i).unsafeArray()));
            tx.replaceInput(index, tx.getInput(index).withWitness(witness));
        }
        return Bytes.wrap(tx.serialize());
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
