package lnhub.protocol.channel;

import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.wire.ChannelReestablish;

/** What the numbers in a channel_reestablish mean for us (BOLT 2, "Message Retransmission"). */
public sealed interface ReestablishNumbers {

    record Resume(boolean resendRevocation, boolean resendCommitment) implements ReestablishNumbers {
    }

    /** The peer has shown a secret of ours that we do not remember to have given: our data is old. */
    record WeAreBehind(String reason) implements ReestablishNumbers {
    }

    /** The peer has lost data, or has said this long ago. */
    record PeerIsBehind(String reason) implements ReestablishNumbers {
        private static final String TOO_OLD = " is too old, we ";

        /** Not where it is quoted: another hub says the same of our numbers. */
        static boolean isReason(String refused) {
            return refused.startsWith("next_") && refused.contains(TOO_OLD);
        }
    }

    static ReestablishNumbers of(Commitments ours, ChannelReestablish theirs, ChannelPublicKeys keys) {
        long sentRevocations = ours.localNumber();
        long expected = theirs.nextRevocationNumber();
        if (provesLoss(ours, theirs, keys)) {
            return new WeAreBehind(loss(ours, theirs));
        }
        if (theirs.nextCommitmentNumber() == 0) {
            throw Violation.fail("next_commitment_number is zero");
        }
        if (Long.compareUnsigned(expected, sentRevocations) > 0) {
            throw Violation.fail("next_revocation_number " + Long.toUnsignedString(expected)
                    + " is more than " + sentRevocations + " and not proven by a secret");
        }
        if (expected > 0 && !hasOurSecret(theirs, keys)) {
            throw Violation.fail("your_last_per_commitment_secret is not the one of commitment " + (expected - 1));
        }
        if (expected < sentRevocations - 1) {
            return new PeerIsBehind("next_revocation_number " + expected + PeerIsBehind.TOO_OLD + "are at "
                    + sentRevocations);
        }
        return byCommitment(ours, theirs, expected == sentRevocations - 1);
    }

    /** What a peer is told that has proved it. */
    static String loss(Commitments ours, ChannelReestablish theirs) {
        return "please fail this channel: we have lost our latest state, you are at " + theirs.nextRevocationNumber()
                + ", we at " + ours.localNumber();
    }

    /** Only we can have given away the secret of our current commitment, or of a later one. */
    static boolean provesLoss(Commitments ours, ChannelReestablish theirs, ChannelPublicKeys keys) {
        long expected = theirs.nextRevocationNumber();
        return expected > ours.localNumber() && expected < 1L << 48 && hasOurSecret(theirs, keys);
    }

    /** By its point: the peer chooses the number, and the signer must never give the secret of an unrevoked one. */
    private static boolean hasOurSecret(ChannelReestablish theirs, ChannelPublicKeys keys) {
        PrivateKey secret = PrivateKey.wrap(theirs.yourLastPerCommitmentSecret().toArray());
        return Secp256k1.isValid(secret)
                && secret.publicKey().equals(keys.commitmentPoint(theirs.nextRevocationNumber() - 1));
    }

    private static ReestablishNumbers byCommitment(Commitments ours, ChannelReestablish theirs, boolean revokeAgain) {
        long signed = ours.remote().signedNumber();
        long next = theirs.nextCommitmentNumber();
        if (next == signed && ours.remote().awaitingRevocation()) {
            return new Resume(revokeAgain, true);
        }
        if (Long.compareUnsigned(next, signed + 1) > 0) {
            // Either it lies or we have lost data: in doubt nothing is published.
            throw Violation.warn("next_commitment_number " + Long.toUnsignedString(next)
                    + " is ahead of the " + (signed + 1) + " that we would sign next");
        }
        if (next != signed + 1) {
            return new PeerIsBehind("next_commitment_number " + next + PeerIsBehind.TOO_OLD + "would sign "
                    + (signed + 1));
        }
        return new Resume(revokeAgain, false);
    }
}
