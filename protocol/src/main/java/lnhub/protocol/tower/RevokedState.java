package lnhub.protocol.tower;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.CommitmentParams;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;

/**
 * A commitment that the peer has just revoked, on one funding output. It takes no cryptography to make, so a channel
 * can hand it over without delay.
 *
 * @param secret the peer's per-commitment secret
 */
public record RevokedState(ChannelParams params, FundingOutput funding, long number, CommitmentSpec spec,
        Bytes32 secret) {

    /** Whether lnd's towers can be used for such a channel. */
    public static boolean isTaken(CommitmentFormat format) {
        return format.outputCsv() == 1;
    }

    /**
     * One for each funding output, of which a pending splice has several.
     *
     * @param before the commitments to which the revocation applies
     */
    public static List<RevokedState> of(Commitments before, Bytes32 secret) {
        return !isTaken(before.params().format()) ? List.of() : before.fundings().stream()
                .map(funding -> new RevokedState(before.params(), funding.output(), before.remote().number(),
                        before.on(funding).spec(View.REMOTE), secret)).toList();
    }

    /** The peer's balance in it, before fees: of a channel's states the highest is sent first and dropped last. */
    public long peerSat() {
        return spec.toHolderMsat() / 1000;
    }

    /** Builds the commitment. Empty if the peer has no output in it, which a tower needs. */
    public Optional<Breach> breach() {
        CommitmentKeys keys = CommitmentKeys.byHolder(PrivateKey.wrap(secret.toArray()), params.remote().basepoints(),
                params.local().basepoints());
        CommitmentParams shape = params.remoteCommitment(funding);
        Commitment commitment = Commitment.build(shape, keys, number, spec);
        return output(commitment, commitment.toHolderOutput()).map(toLocal -> new Breach(commitment.txid(), secret,
                keys.revocationKey(), keys.holderDelayedKey(), shape.toSelfDelay(), keys.otherPaymentKey(), toLocal,
                output(commitment, commitment.toOtherOutput())));
    }

    private static Optional<Breach.Output> output(Commitment commitment, OptionalInt place) {
        return place.stream().mapToObj(index ->
                new Breach.Output(index, commitment.outputs().get(index).output().amountSat())).findFirst();
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "RevokedState[" + params.ref() + ", " + number + "]";
    }
}
