package lnhub.protocol.channel.simulation;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * Conservation in a zero-fee commitment, to the satoshi: each balance and HTLC from the dust limit on has its output,
 * and the anchor has the rest up to 240 sat (BOLT 3, "shared_anchor Output").
 */
final class SharedAnchorCheck {
    private static final Bytes PAY_TO_ANCHOR = Bytes.fromHex("51024e73");
    private static final long FULL_ANCHOR_SAT = 240;

    private SharedAnchorCheck() {
    }

    /** Of the holder's current commitment. */
    static void check(Journal journal) {
        Commitments commitments = ((Live) journal.durable()).funded().commitments();
        if (commitments.params().format() != CommitmentFormat.ZERO_FEE) {
            return;
        }
        CommitmentSpec spec = commitments.spec(View.LOCAL);
        List<Long> owedSat = Stream.concat(Stream.of(spec.toHolderMsat(), spec.toOtherMsat()),
                        spec.htlcs().stream().map(CommitmentHtlc::amountMsat)).map(msat -> msat / 1000)
                .filter(sat -> sat >= commitments.params().local().dustLimitSat()).sorted().toList();
        long restSat = commitments.funding().capacitySat() - owedSat.stream().mapToLong(sat -> sat).sum();
        List<TransactionOutput> outputs = ChainTransaction.parse(CommitmentTransactions.local(commitments,
                journal.node.signer(journal.ref), commitments.localNumber(), View.LOCAL).unsignedTransaction())
                .outputs();
        if (spec.feeratePerKw() != 0 || !amounts(outputs, false).equals(owedSat)
                || !amounts(outputs, true).equals(List.of(Math.min(restSat, FULL_ANCHOR_SAT)))) {
            Invariants.fail("conservation", journal.ref + " pays " + outputs + " for " + spec);
        }
    }

    private static List<Long> amounts(List<TransactionOutput> outputs, boolean anchors) {
        return outputs.stream().filter(output -> output.scriptPubkey().equals(PAY_TO_ANCHOR) == anchors)
                .map(TransactionOutput::amountSat).sorted().toList();
    }
}
