package lnhub.protocol.interactivetx;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The transaction that a negotiation has ended with, without signatures.
 *
 * @param inputs in the order of their serial ids; exactly one is shared
 * @param outputs the same
 */
public record SharedTransaction(List<Input> inputs, List<Output> outputs, long lockTime) {
    /** @param spent the output at {@code outPoint} */
    public record Input(Owner owner, OutPoint outPoint, long sequence, TransactionOutput spent) {
    }

    /** An output, and who has added it. */
    public record Output(Owner owner, TransactionOutput output) {
    }

    public UnsignedTransaction unsigned() {
        return new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION, inputs.stream()
                .map(input -> new UnsignedTransaction.Input(input.outPoint(), (int) input.sequence())).toList(),
                outputs.stream().map(Output::output).toList(), (int) lockTime);
    }

    public List<Input> inputsOf(Owner owner) {
        return inputs.stream().filter(input -> input.owner() == owner).toList();
    }

    public List<TransactionOutput> outputsOf(Owner owner) {
        return outputs.stream().filter(output -> output.owner() == owner).map(Output::output).toList();
    }

    public long inputSat(Owner owner) {
        return inputsOf(owner).stream().mapToLong(input -> input.spent().amountSat()).sum();
    }

    public long outputSat(Owner owner) {
        return outputsOf(owner).stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    public long feeSat() {
        return Stream.of(Owner.values()).mapToLong(owner -> inputSat(owner) - outputSat(owner)).sum();
    }

    /** The new funding output. */
    public OutPoint sharedOutPoint() {
        return new OutPoint(unsigned().txid(), outputs.stream().map(Output::owner).toList().indexOf(Owner.SHARED));
    }

    /** What both funding keys sign. @param funding the output that the shared input spends */
    public Bytes32 sharedSighash(FundingOutput funding) {
        return unsigned().sighash(inputs.stream().map(Input::owner).toList().indexOf(Owner.SHARED),
                FundingScript.witnessScript(funding.localKey(), funding.remoteKey()), funding.capacitySat(),
                UnsignedTransaction.SIGHASH_ALL);
    }

    /** @param witnesses serialised, for each owner in the order of its inputs */
    public Bytes signed(Map<Owner, List<Bytes>> witnesses) {
        Map<Owner, Iterator<Bytes>> next = new EnumMap<>(Owner.class);
        witnesses.forEach((owner, stacks) -> next.put(owner, stacks.iterator()));
        return unsigned().signed(Collections.nCopies(inputs.size(), Bytes.EMPTY),
                inputs.stream().map(input -> next.get(input.owner()).next()).toList());
    }

    /** For a wallet that signs every input without a witness: all but ours have a placeholder. */
    public Bytes forWallet() {
        return unsigned().signed(inputs.stream().map(input ->
                input.owner() == Owner.LOCAL ? List.<Bytes>of() : List.of(Bytes.wrap(new byte[1]))).toList());
    }

    /** Our witnesses out of what the wallet has made of {@link #forWallet}. */
    public List<Bytes> walletWitnesses(Bytes signed) {
        List<ChainTransaction.Input> all = ChainTransaction.parse(signed).inputs();
        return IntStream.range(0, inputs.size()).filter(index -> inputs.get(index).owner() == Owner.LOCAL)
                .mapToObj(index -> UnsignedTransaction.encodeWitness(all.get(index).witness())).toList();
    }
}
