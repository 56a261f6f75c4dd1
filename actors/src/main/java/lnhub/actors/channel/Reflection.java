package lnhub.actors.channel;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.crypto.PublicKey;

/**
 * A peer can hand our open_channel back as his own, and relay between two channels of ours that are one. He has no key
 * of it, but chooses what each end hears: dust that he has collected behind one end is refunded to him by the other.
 */
final class Reflection {
    static final Command REFUSAL = new Command.GiveUpOpening("funding_pubkey is a key of this node");

    private Reflection() {
    }

    /** Asked only of an opening that is right in all else, and takes a place: it derives keys of other channels. */
    static boolean isAcceptedBy(Decision decision, ChannelServices services) {
        if (decision.events().isEmpty() || !(decision.events().getFirst() instanceof Event.FundingSignedSent signed)) {
            return false;
        }
        PublicKey theirs = signed.params().remote().basepoints().funding();
        return services.node().channels().mayBeFunding()
                .anyMatch(ref -> services.identity().signers().apply(ref).basepoints().funding().equals(theirs));
    }
}
