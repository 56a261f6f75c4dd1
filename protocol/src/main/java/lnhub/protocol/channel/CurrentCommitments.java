package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.units.Bytes32;

/**
 * The commitments that may close a channel without a breach, for people to read.
 *
 * @param remotePending the peer's next one, while it has not revoked the one before
 */
public record CurrentCommitments(Summary local, Summary remote, Optional<Summary> remotePending) {

    /** @param feeSat with the outputs that are trimmed */
    public record Summary(Bytes32 txid, long feeSat) {
        static Summary of(Commitment commitment) {
            return new Summary(commitment.txid(), commitment.feeSat());
        }
    }

    /** Empty for a channel that has lost data: what it knows may be revoked. */
    public static Optional<CurrentCommitments> of(Live state, ChannelPublicKeys keys) {
        if (state.isLost()) {
            return Optional.empty();
        }
        Commitments all = state.funded().commitments();
        Commitments.Remote remote = all.remote();
        return Optional.of(new CurrentCommitments(
                Summary.of(CommitmentTransactions.local(all, keys, all.localNumber(), View.LOCAL)),
                Summary.of(CommitmentTransactions.remote(all, remote.point(), remote.number(), View.REMOTE)),
                !remote.awaitingRevocation() ? Optional.empty() : Optional.of(Summary.of(CommitmentTransactions
                        .remote(all, remote.nextPoint(), remote.number() + 1, View.REMOTE_SIGNED)))));
    }
}
