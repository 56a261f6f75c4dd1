package lnhub.protocol.claims;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentOutput;
import lnhub.protocol.transactions.CommitmentScripts;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The spending of our anchor while the commitment waits to be confirmed, which pays for both (BOLT 3, "to_local_anchor
 * and to_remote_anchor Output"; BOLT 5, "Failing a Channel").
 */
public final class AnchorClaim {
    private AnchorClaim() {
    }

    /** Of our commitment or the peer's. Empty when it has no anchor that we can spend. */
    public static Optional<Claim> of(FundedChannel channel, ChainTransaction commitment) {
        return of(channel, commitment.txid(), commitment.outputs());
    }

    /** The same of one that we have built. */
    public static Optional<Claim> of(FundedChannel channel, Commitment commitment) {
        return of(channel, commitment.txid(), commitment.outputs().stream().map(CommitmentOutput::output).toList());
    }

    private static Optional<Claim> of(FundedChannel channel, Bytes32 txid, List<TransactionOutput> outputs) {
        Bytes script = CommitmentScripts.anchor(channel.local().holderFundingKey());
        return switch (channel.format().anchorOutputs()) {
            case NONE -> Optional.empty();
            case ONE_PER_SIDE -> indexOf(Op.p2wsh(script), outputs).map(index -> new Claim(Claim.Kind.ANCHOR,
                    new OutPoint(txid, index), Trimming.ANCHOR_SAT, script, Claim.REPLACEABLE, 0, 0, Claim.NO_DEADLINE,
                    new SigningKey.Funding(), InputWitness.of(script), Optional.empty()));
            case SHARED -> indexOf(Truc.ANCHOR_SCRIPT, outputs).map(index -> new Claim(Claim.Kind.ANCHOR,
                    new OutPoint(txid, index), outputs.get(index).amountSat(), Bytes.EMPTY, Claim.REPLACEABLE, 0, 0,
                    Claim.NO_DEADLINE, new SigningKey.None(), InputWitness.of(), Optional.empty(), Truc.VERSION));
        };
    }

    private static Optional<Integer> indexOf(Bytes scriptPubkey, List<TransactionOutput> outputs) {
        return Optional.of(outputs.stream().map(TransactionOutput::scriptPubkey).toList().indexOf(scriptPubkey))
                .filter(index -> index >= 0);
    }

    /**
     * Without anchors, what is ours in a commitment of the peer's has no delay and does as well: our balance or, where
     * we had none in one that is revoked, the peer's.
     */
    public static Optional<Claim> substitute(FundedChannel channel, ChainTransaction commitment,
            Optional<FundingSpend.Revoked> revoked) {
        return PeerCommitmentClaims.toRemote(channel, commitment, 0).stream().findFirst()
                .or(() -> revoked.flatMap(kind -> new PenaltyClaims(channel, kind)
                        .of(commitment, kind.number(), List.of(), 0).claims().stream().findFirst()))
                .map(ours -> new Claim(Claim.Kind.ANCHOR, ours.outPoint(), ours.amountSat(), ours.scriptCode(),
                        Claim.REPLACEABLE, 0, 0, Claim.NO_DEADLINE, ours.key(), ours.witness(), Optional.empty()));
    }
}
