package lnhub.protocol.claims;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentScripts;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.units.Bytes;

/**
 * The spending of our anchor while the commitment waits to be confirmed, which pays for both (BOLT 3, "to_local_anchor
 * and to_remote_anchor Output"; BOLT 5, "Failing a Channel").
 */
public final class AnchorClaim {
    private AnchorClaim() {
    }

    /**
     * Empty when the commitment has no anchor of ours.
     *
     * @param ours whether it is our commitment or the peer's
     */
    public static Optional<Claim> of(FundedChannel channel, Commitment commitment, boolean ours) {
        OptionalInt index = ours ? commitment.holderAnchorOutput() : commitment.otherAnchorOutput();
        return index.isEmpty() ? Optional.empty()
                : Optional.of(of(channel, new OutPoint(commitment.txid(), index.getAsInt())));
    }

    /** The same of a commitment that only the chain shows. */
    public static Optional<Claim> of(FundedChannel channel, ChainTransaction commitment) {
        Bytes script = Op.p2wsh(CommitmentScripts.anchor(channel.local().holderFundingKey()));
        int index = commitment.outputs().stream().map(TransactionOutput::scriptPubkey).toList().indexOf(script);
        return index < 0 ? Optional.empty() : Optional.of(of(channel, commitment.outPoint(index)));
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

    private static Claim of(FundedChannel channel, OutPoint anchor) {
        Bytes script = CommitmentScripts.anchor(channel.local().holderFundingKey());
        return new Claim(Claim.Kind.ANCHOR, anchor, Trimming.ANCHOR_SAT, script, Claim.REPLACEABLE, 0, 0,
                Claim.NO_DEADLINE, new SigningKey.Funding(), InputWitness.of(script), Optional.empty());
    }
}
