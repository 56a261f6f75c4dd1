package lnhub.protocol.interactivetx;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxAddInput;
import lnhub.protocol.wire.TxAddOutput;
import lnhub.protocol.wire.TxComplete;
import lnhub.protocol.wire.TxConstructionMessage;
import lnhub.protocol.wire.TxRemoveInput;
import lnhub.protocol.wire.TxRemoveOutput;

/**
 * The turns in which a transaction is built. Each message of the peer's is answered with our next input or output, or
 * with tx_complete; two tx_complete in a row end it. Every method throws {@link NegotiationFailure} for a broken rule.
 *
 * @param unsent what we have still to add
 * @param inputsReceived how many tx_add_input the peer has sent, removed ones included
 * @param sentComplete whether our last message was tx_complete
 */
public record TxNegotiation(TxTerms terms, SortedMap<Long, SharedTransaction.Input> inputs,
        SortedMap<Long, SharedTransaction.Output> outputs, List<TxConstructionMessage> unsent, int inputsReceived,
        int outputsReceived, boolean sentComplete) {
    /** Of tx_add_input, and of tx_add_output: the peer's 4,096th fails the negotiation. */
    private static final int MAX_MESSAGES = 4_096;
    /** The highest that signals replaceability (BIP 125). */
    private static final long SEQUENCE = 0xFFFFFFFDL;
    /** The parts of a sequence number, by BIP 68. */
    private static final long RELATIVE_LOCK_DISABLED = 1L << 31;
    private static final long RELATIVE_LOCK_VALUE = 0xFFFF;

    /**
     * What follows a message.
     *
     * @param answer empty only where the peer's tx_complete has ended it
     * @param result once both sides are complete
     */
    public record Turn(TxNegotiation next, Optional<TxConstructionMessage> answer,
            Optional<SharedTransaction> result) {
    }

    /**
     * The initiator's shared input has the lowest serial id, so it is the transaction's first. A peer thus cannot merge
     * two of our splices into one transaction, in which a payment that both make would appear once.
     */
    public static TxNegotiation begin(TxTerms terms, Contribution ours) {
        List<TxConstructionMessage> unsent = new ArrayList<>();
        LongSupplier serialId = () -> 2L * unsent.size() + (terms.initiator() ? 0 : 1);
        Bytes32 id = terms.channelId();
        if (terms.initiator()) {
            OutPoint funding = terms.sharedInput().outPoint();
            unsent.add(new TxAddInput(id, serialId.getAsLong(), Bytes.EMPTY, funding.index(), SEQUENCE,
                    SpliceTlvs.ofSharedInput(funding.txid())));
        }
        ours.inputs().forEach(input -> unsent.add(
                new TxAddInput(id, serialId.getAsLong(), input.prevTx(), input.index(), SEQUENCE, TlvStream.EMPTY)));
        Stream.concat(Stream.of(terms.sharedOutput()).filter(_ -> terms.initiator()), ours.outputs().stream())
                .forEach(output -> unsent.add(new TxAddOutput(id, serialId.getAsLong(), output.amountSat(),
                        output.scriptPubkey(), TlvStream.EMPTY)));
        return new TxNegotiation(terms, new TreeMap<>(Long::compareUnsigned), new TreeMap<>(Long::compareUnsigned),
                List.copyOf(unsent), 0, 0, false);
    }

    /** The initiator's first message. */
    public Turn open() {
        return answer(false);
    }

    public Turn receive(TxConstructionMessage message) {
        if (message instanceof TxComplete) {
            return sentComplete ? new Turn(this, Optional.empty(), Optional.of(result())) : answer(true);
        }
        TxNegotiation next = with(message, Owner.REMOTE);
        NegotiationFailure.check(Math.max(next.inputsReceived, next.outputsReceived) < MAX_MESSAGES,
                MAX_MESSAGES + " inputs or outputs were added in one negotiation");
        return next.answer(false);
    }

    private Turn answer(boolean peerIsComplete) {
        if (!unsent.isEmpty()) {
            return new Turn(with(unsent.getFirst(), Owner.LOCAL), Optional.of(unsent.getFirst()), Optional.empty());
        }
        return new Turn(new TxNegotiation(terms, inputs, outputs, unsent, inputsReceived, outputsReceived, true),
                Optional.of(new TxComplete(terms.channelId(), TlvStream.EMPTY)),
                peerIsComplete ? Optional.of(result()) : Optional.empty());
    }

    /** Our own messages pass the same checks as the peer's. */
    private TxNegotiation with(TxConstructionMessage message, Owner sender) {
        SortedMap<Long, SharedTransaction.Input> nextInputs = new TreeMap<>(inputs);
        SortedMap<Long, SharedTransaction.Output> nextOutputs = new TreeMap<>(outputs);
        switch (message) {
            case TxAddInput add -> add(nextInputs, serialId(add.serialId(), sender), input(add, sender));
            case TxAddOutput add -> add(nextOutputs, serialId(add.serialId(), sender), output(add, sender));
            case TxRemoveInput remove -> remove(nextInputs, serialId(remove.serialId(), sender));
            case TxRemoveOutput remove -> remove(nextOutputs, serialId(remove.serialId(), sender));
            case TxComplete _ -> throw new IllegalArgumentException("tx_complete changes nothing");
        }
        boolean remote = sender == Owner.REMOTE;
        return new TxNegotiation(terms, nextInputs, nextOutputs, remote ? unsent : unsent.subList(1, unsent.size()),
                inputsReceived + (remote && message instanceof TxAddInput ? 1 : 0),
                outputsReceived + (remote && message instanceof TxAddOutput ? 1 : 0), false);
    }

    private boolean isInitiator(Owner side) {
        return terms.initiator() == (side == Owner.LOCAL);
    }

    /** The parity also keeps a side from removing what the other has added. */
    private long serialId(long id, Owner sender) {
        NegotiationFailure.check((id & 1) == (isInitiator(sender) ? 0 : 1),
                "serial_id " + Long.toUnsignedString(id) + " has the wrong parity");
        return id;
    }

    private static <T> void add(Map<Long, T> added, long serialId, T item) {
        NegotiationFailure.check(added.putIfAbsent(serialId, item) == null,
                "serial_id " + Long.toUnsignedString(serialId) + " is in use");
    }

    private static void remove(Map<Long, ?> added, long serialId) {
        NegotiationFailure.check(added.remove(serialId) != null,
                "serial_id " + Long.toUnsignedString(serialId) + " is not in the transaction");
    }

    private SharedTransaction.Input input(TxAddInput add, Owner sender) {
        NegotiationFailure.check(add.sequence() <= SEQUENCE, "an input does not signal replaceability");
        // It would keep the splice, and every commitment on it, out of blocks for up to 65,535 blocks.
        NegotiationFailure.check((add.sequence() & RELATIVE_LOCK_DISABLED) != 0
                || (add.sequence() & RELATIVE_LOCK_VALUE) == 0, "an input has a relative lock time");
        SharedTransaction.Input input = add.prevTx().isEmpty() ? sharedInput(add, sender) : ownInput(add, sender);
        NegotiationFailure.check(inputs.values().stream().noneMatch(known -> known.outPoint().equals(input.outPoint())),
                "an input was added twice");
        return input;
    }

    private SharedTransaction.Input sharedInput(TxAddInput add, Owner sender) {
        FundingOutput funding = terms.sharedInput();
        NegotiationFailure.check(isInitiator(sender), "only the initiator adds the funding input");
        NegotiationFailure.check(SpliceTlvs.sharedInputTxid(add).equals(Optional.of(funding.outPoint().txid()))
                && add.prevTxVout() == funding.outPoint().index(), "an input without prevtx is not the funding output");
        return new SharedTransaction.Input(Owner.SHARED, funding.outPoint(), add.sequence(),
                new TransactionOutput(funding.capacitySat(), funding.scriptPubkey()));
    }

    private SharedTransaction.Input ownInput(TxAddInput add, Owner sender) {
        ChainTransaction previous;
        try {
            previous = ChainTransaction.parse(add.prevTx());
        } catch (IllegalArgumentException malformed) {
            throw new NegotiationFailure("prevtx: " + malformed.getMessage());
        }
        NegotiationFailure.check(SpliceTlvs.sharedInputTxid(add).isEmpty(), "the funding input must have no prevtx");
        NegotiationFailure.check(add.prevTxVout() < previous.outputs().size(),
                "prevtx has no output " + add.prevTxVout());
        OutPoint outPoint = previous.outPoint((int) add.prevTxVout());
        TransactionOutput spent = previous.outputs().get(outPoint.index());
        NegotiationFailure.check(!outPoint.equals(terms.sharedInput().outPoint()),
                "the funding input must have no prevtx");
        // Else its signer could change the txid, and with it void our commitments.
        NegotiationFailure.check(spent.isSegwit(), "an input does not spend a segwit output");
        return new SharedTransaction.Input(sender, outPoint, add.sequence(), spent);
    }

    private SharedTransaction.Output output(TxAddOutput add, Owner sender) {
        Bytes script = add.script();
        NegotiationFailure.check(Long.compareUnsigned(add.amountSat(), UnsignedTransaction.MAX_MONEY_SAT) <= 0,
                "an output has more than all bitcoin");
        NegotiationFailure.check(ShutdownScript.isAcceptable(script, true) || ShutdownScript.isOfOldKind(script),
                "an output has a script that is not standard");
        long leastSat = Math.max(terms.dustLimitSat(), ShutdownScript.dustThresholdSat(script));
        NegotiationFailure.check(add.amountSat() >= leastSat,
                "an output of " + add.amountSat() + " sat is below the dust limit of " + leastSat + " sat");
        boolean shared = script.equals(terms.sharedScript());
        NegotiationFailure.check(!shared || isInitiator(sender), "only the initiator adds the funding output");
        return new SharedTransaction.Output(shared ? Owner.SHARED : sender,
                new TransactionOutput(add.amountSat(), script));
    }

    private SharedTransaction result() {
        SharedTransaction transaction = new SharedTransaction(List.copyOf(inputs.values()),
                List.copyOf(outputs.values()), terms.lockTime());
        CompletedTransaction.check(transaction, terms);
        return transaction;
    }
}
