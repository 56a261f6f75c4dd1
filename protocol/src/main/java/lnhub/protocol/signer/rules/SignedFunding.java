package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;

/**
 * A funding output of a channel: the first, or that of a splice.
 *
 * @param parent the funding that a splice spends
 * @param splicedSat what our balance has here more than on the first funding
 * @param walletInputs of a splice: what it was charged for, and the wallet may sign
 * @param validated the latest commitment of ours that the peer has signed on it; -1 if none
 * @param signature the peer's of that commitment. The hub may withhold its copy, and the peer never close
 * @param mostBurntSat the most that any commitment of the peer's on it leaves to miners. A penalty cannot take that
 * @param height of the block that has it, once that is buried; else 0
 */
public record SignedFunding(FundingOutput output, Optional<OutPoint> parent, long splicedSat,
        List<OutPoint> walletInputs, Stage stage, long validated, Optional<Signature> signature, long mostBurntSat,
        int height) {

    /** What has our signature. */
    public enum Stage {
        /** Nothing: it may be dropped. */
        ADDED,
        /** A commitment of the peer's or an input of the wallet, so its balances can never be others. */
        COMMITTED,
        /** The splice itself, so it may confirm. The first funding needs no signature of the channel's. */
        SIGNED
    }

    static SignedFunding first(FundingOutput output) {
        return new SignedFunding(output, Optional.empty(), 0, List.of(), Stage.SIGNED, -1, Optional.empty(), 0, 0);
    }

    public OutPoint outPoint() {
        return output.outPoint();
    }

    public boolean isBuried() {
        return height > 0;
    }

    boolean spends(SignedFunding other) {
        return parent.equals(Optional.of(other.outPoint()));
    }

    /** Whether these are the outputs of its transaction. A funder may name any outpoint. */
    boolean isAmong(List<TransactionOutput> outputs) {
        int index = outPoint().index();
        return index >= 0 && index < outputs.size()
                && outputs.get(index).equals(new TransactionOutput(output.capacitySat(), output.scriptPubkey()));
    }

    SignedFunding committed(long burntSat) {
        return new SignedFunding(output, parent, splicedSat, walletInputs,
                stage == Stage.ADDED ? Stage.COMMITTED : stage, validated, signature, Math.max(mostBurntSat, burntSat),
                height);
    }

    SignedFunding signed() {
        return new SignedFunding(output, parent, splicedSat, walletInputs, Stage.SIGNED, validated, signature,
                mostBurntSat, height);
    }

    SignedFunding validated(long number, Signature ofPeer) {
        return new SignedFunding(output, parent, splicedSat, walletInputs, stage, number, Optional.of(ofPeer),
                mostBurntSat, height);
    }

    SignedFunding at(int buriedHeight) {
        return new SignedFunding(output, parent, splicedSat, walletInputs, stage, validated, signature, mostBurntSat,
                buriedHeight);
    }
}
