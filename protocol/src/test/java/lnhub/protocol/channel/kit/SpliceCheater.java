package lnhub.protocol.channel.kit;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.TxInitRbf;

/** A side that aborts a splice once it has the other's commitment_signed, and later proposes the same txid. */
public final class SpliceCheater {
    private final SplicedPair channel;
    private final SplicedPair.Side side;
    private final SharedTransaction transaction;
    private final SpliceRequest request;

    private SpliceCheater(SplicedPair channel, SplicedPair.Side side) {
        SpliceAttempt attempt = side.funded().splices().incomplete().orElseThrow();
        this.channel = channel;
        this.side = side;
        this.transaction = attempt.transaction().orElseThrow();
        Owner proposer = attempt.initiator() ? Owner.LOCAL : Owner.REMOTE;
        List<Contribution.WalletInput> inputs = attempt.walletInputs().stream().map(channel::walletInput).toList();
        this.request = new SpliceRequest(Bytes32.ZEROES, side.funded().splices().attempts().size() > 1,
                attempt.feeratePerKw(), new Contribution(transaction.outputSat(Owner.SHARED)
                        - transaction.inputSat(Owner.SHARED), inputs, transaction.outputsOf(proposer)));
    }

    /** Whether the side holds a signed commitment on a candidate for which it has signed nothing itself. */
    public static boolean canAbort(SplicedPair.Side side) {
        return side.preparing.isPresent() && side.funded().splices().incomplete()
                .filter(attempt -> attempt.stage() == SpliceAttempt.Stage.NEGOTIATED
                        && side.end.commitments().funding(attempt.txid()).isPresent()).isPresent();
    }

    public static SpliceCheater abort(SplicedPair channel, SplicedPair.Side side) {
        SpliceCheater cheater = new SpliceCheater(channel, side);
        side.preparing = Optional.empty();
        side.chain.tell(new Command.SpliceUnprepared(cheater.funding().txid(), "the peer has signed"));
        return cheater;
    }

    public SplicedPair.Side side() {
        return side;
    }

    /** The output of the aborted splice. */
    public OutPoint funding() {
        return transaction.sharedOutPoint();
    }

    /** Not with the other's UTXOs, and not once the funding output that it spends is replaced. */
    public boolean canRepeat() {
        return transaction.inputsOf(Owner.REMOTE).isEmpty()
                && channel.parents.get(funding().txid()).equals(side.funded().funding().outPoint());
    }

    /** The proposal that follows has to pass {@link #rewritten}. */
    public void repeat() {
        side.chain.tell(new Command.Splice(request));
    }

    /** Gives the repeated proposal its former lock time, which an honest side would change. */
    public Message rewritten(Message message) {
        if (!(message instanceof SpliceInit || message instanceof TxInitRbf)
                || !(side.end.entity.link.quiescence().step() instanceof SpliceStep.Proposed proposed)
                || proposed.request() != request) {
            return message;
        }
        side.end.entity.link = side.end.entity.link.at(new SpliceStep.Proposed(request, transaction.lockTime()));
        return message instanceof SpliceInit init ? Records.with(init, "lockTime", transaction.lockTime())
                : Records.with((TxInitRbf) message, "lockTime", transaction.lockTime());
    }
}
