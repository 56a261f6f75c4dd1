package lnhub.protocol.channel.splicing;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.CommitmentBatch;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.FundingSignatures;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.StartBatch;

/** The peer's commitment_signed for each funding of a pending splice (BOLT 2, "Committing Updates So Far"). */
public final class CommitmentBatches {
    private CommitmentBatches() {
    }

    static Decision start(StartBatch message, Link link) {
        Violation.check(message.batchSize() <= CommitmentBatch.MAX_SIZE,
                "batch_size " + message.batchSize() + " is more than " + CommitmentBatch.MAX_SIZE);
        boolean counts = message.batchSize() > 1 && SpliceTlvs.isOfCommitments(message);
        return Decision.none(counts ? link.with(new CommitmentBatch(message.batchSize(), List.of())) : link);
    }

    /**
     * One message for each of our fundings, in their order. Others are ignored: the peer has signed them before it had
     * our splice_locked.
     *
     * @param batch the messages behind a start_batch, or a single one
     */
    public static List<CommitmentSigned> byFunding(Commitments commitments, List<CommitmentSigned> batch) {
        if (batch.size() == 1 && commitments.fundings().size() == 1) {
            return batch;
        }
        if (batch.stream().anyMatch(message -> SpliceTlvs.fundingTxid(message).isEmpty())) {
            throw Violation.fail("commitment_signed lacks its funding_txid");
        }
        return commitments.fundings().stream().map(funding -> batch.stream()
                .filter(message -> SpliceTlvs.fundingTxid(message).orElseThrow().equals(funding.txid())).findFirst()
                .orElseThrow(() -> Violation.fail("no commitment_signed for funding " + funding.txid().reversed())))
                .toList();
    }

    /**
     * Checks the peer's signatures on each funding, and passes them on to the signer.
     *
     * @param next with the updates that are signed
     * @param signed as from {@link #byFunding}
     */
    public static Decision verify(Commitments next, List<CommitmentSigned> signed, Link link, ChannelPublicKeys keys) {
        DecisionDraft draft = new DecisionDraft(link);
        for (int i = 0; i < signed.size(); i++) {
            Funding funding = next.fundings().get(i);
            var commitment = CommitmentTransactions.nextLocal(i == 0 ? next : next.on(funding), signed.get(i));
            Optional<String> fault = CommitmentTransactions.faultIn(commitment, keys);
            if (fault.isPresent()) {
                throw Violation.warn(fault.get() + (i == 0 ? "" : " on splice " + funding.txid().reversed()));
            }
            draft.effect(new Effect.TellSigner(commitment));
        }
        return draft.decision();
    }

    /** What records the signatures on the candidates' outputs; empty without a pending splice. */
    public static Optional<Event> ofCandidates(Commitments next, List<CommitmentSigned> signed) {
        List<FundingSignatures> all = IntStream.range(1, signed.size()).mapToObj(i -> new FundingSignatures(
                next.fundings().get(i).txid(), signed.get(i).signature(), signed.get(i).htlcSignatures())).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(new Event.SpliceCommitmentsReceived(all));
    }
}
