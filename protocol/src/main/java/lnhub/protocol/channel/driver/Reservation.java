package lnhub.protocol.channel.driver;

import java.util.Optional;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;

/** Gives back what a validating signer has reserved for HTLCs that were proposed, and then dropped unsigned. */
public final class Reservation {
    private Optional<SignerRequest.ReserveHtlcs> held = Optional.empty();

    public void learn(SignerRequest request, SignerAnswer answer) {
        if (request instanceof SignerRequest.ReserveHtlcs reserve && !(answer instanceof SignerAnswer.Refused)) {
            held = Optional.of(reserve).filter(_ -> !reserve.htlcs().isEmpty());
        }
    }

    /** The signer hears of it before the HTLC's origin does, which may fail the HTLC that was its cover. */
    public Decision released(Decision decision) {
        held = held.filter(_ -> decision.events().stream().noneMatch(Event.CommitmentSent.class::isInstance));
        return held.map(before -> CommitmentTransactions.reserve(before.signedNumber(), decision.link().proposed()))
                .filter(now -> now.htlcs().size() < held.orElseThrow().htlcs().size())
                .map(fewer -> Decision.then(decision, new Effect.TellSigner(fewer))).orElse(decision);
    }
}
