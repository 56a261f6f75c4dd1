package lnhub.protocol.channel.simulation;

import java.util.List;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;

/**
 * What honest nodes pay for their claims while there is room in every block: about what the next block costs, and more
 * only for what somebody else could take, a part of it. Losing to miners is losing, too.
 */
public final class CalmFees {
    private static final long TIMES_NEXT_BLOCK = 5;
    private static final long SHARE_OF_STAKE = 10;
    /** Fees are computed for signatures of the greatest length, and for whole virtual bytes. */
    private static final long WEIGHT_MARGIN = 16;

    private final Ledgerbook book;

    private CalmFees(Ledgerbook book) {
        this.book = book;
    }

    public static void check(ChainSimulation simulation) {
        boolean calm = switch (simulation.weather) {
            case FAIR, POOR, SLEEPY, LAGGING -> true;
            case DEAR, SLOW, SPENDTHRIFT -> false;
        };
        if (calm) {
            CalmFees fees = new CalmFees(simulation.chain.book);
            simulation.nodes.stream().filter(simulation::isHonest).forEach(node -> fees.check(node.keys));
        }
    }

    private void check(TestNode node) {
        List<Ledgerbook.Mined> claims = book.chain().stream().filter(mined -> !isCommitment(mined)
                && book.isMadeBy(mined.transaction().txid(), node)).toList();
        for (Ledgerbook.Mined claim : claims) {
            long paidSat = book.feeSat(claim.transaction());
            long takenSat = book.takenSat(node, claim.transaction());
            long nextBlockSat = weight(claim) * node.feeratePerKw / 1000;
            long mostSat = Math.max(TIMES_NEXT_BLOCK * nextBlockSat + takenSat / SHARE_OF_STAKE,
                    mayBeDueAgain(claim) ? (weight(claim) + WEIGHT_MARGIN) * SweepPromise.FEERATE_PER_KW / 1000 : 0);
            if (paidSat > mostSat) {
                Invariants.fail("claims are cheap in a calm mempool", node + " paid " + paidSat + " sat to take "
                        + takenSat + " at height " + claim.height() + "; the next block cost " + nextBlockSat);
            }
        }
    }

    /**
     * A reorganisation returns only one child of a version 3 commitment to the mempool. A penalty that was dropped so
     * is made anew with fewer blocks left, and pays the promised feerate if it is due by then.
     */
    private boolean mayBeDueAgain(Ledgerbook.Mined claim) {
        return claim.transaction().inputs().stream().anyMatch(input -> isToLocalPenalty(input) && book.undone().stream()
                .map(Ledgerbook.Mined::transaction)
                .anyMatch(parent -> parent.version() == Truc.VERSION && parent.txid().equals(input.outPoint().txid())));
    }

    /** The witness is "revocation_sig 1 script" (BOLT 3, "to_local Output"). */
    private static boolean isToLocalPenalty(ChainTransaction.Input input) {
        return input.witness().size() == 3 && input.witness().get(1).equals(Bytes.fromHex("01"));
    }

    private boolean isCommitment(Ledgerbook.Mined mined) {
        return mined.transaction().inputs().stream().anyMatch(input -> book.isFunding(input.outPoint()));
    }

    /** With that of a commitment in the same block, which it may have paid for. */
    private long weight(Ledgerbook.Mined claim) {
        return weight(List.of(claim)) + weight(book.chain().stream().filter(other -> other.height() == claim.height()
                && isCommitment(other) && claim.transaction().inputs().stream().anyMatch(input ->
                        input.outPoint().txid().equals(other.transaction().txid()))).toList());
    }

    private static long weight(List<Ledgerbook.Mined> all) {
        return all.stream().mapToLong(mined -> Interpreter.parse(mined.raw()).weight()).sum();
    }
}
