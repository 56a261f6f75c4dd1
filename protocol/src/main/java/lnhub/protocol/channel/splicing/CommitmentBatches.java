package lnhub.protocol.channel.splicing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.CommitmentBatch;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.commitment.ChannelSigner;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.FundingSignatures;
import lnhub.protocol.channel.limits.Violation;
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
     * Checks the signatures on the candidates' outputs.
     *
     * @param next with the updates that are signed
     * @param signed as from {@link #byFunding}
     * @return what records them; empty without a pending splice
     */
    public static Optional<Event> ofCandidates(Commitments next, List<CommitmentSigned> signed, ChannelSigner signer) {
        List<FundingSignatures> all = new ArrayList<>();
        for (int i = 1; i < signed.size(); i++) {
            Funding funding = next.fundings().get(i);
            CommitmentSigned message = signed.get(i);
            CommitmentTransactions.faultIn(next.on(funding), signer, message).ifPresent(fault -> {
                throw Violation.warn(fault + " on splice " + funding.txid().reversed());
            });
            all.add(new FundingSignatures(funding.txid(), message.signature(), message.htlcSignatures()));
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(new Event.SpliceCommitmentsReceived(List.copyOf(all)));
    }
}
