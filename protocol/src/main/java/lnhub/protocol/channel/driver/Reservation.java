package lnhub.protocol.channel.driver;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;

/** What a validating signer has reserved for HTLCs that are not signed yet. It is given back if they are dropped. */
public final class Reservation {
    private Optional<SignerRequest.ReserveHtlcs> held = Optional.empty();

    public void learn(SignerRequest request, SignerAnswer answer) {
        if (request instanceof SignerRequest.ReserveHtlcs reserve && !(answer instanceof SignerAnswer.Refused)) {
            held = Optional.of(reserve).filter(_ -> !reserve.htlcs().isEmpty());
        }
    }

    /** Whether these HTLCs are the first of those that are reserved. */
    boolean covers(SignerRequest.Approval request) {
        return request instanceof SignerRequest.ReserveHtlcs asked
                && held.filter(all -> begins(all, asked)).isPresent();
    }

    private static boolean begins(SignerRequest.ReserveHtlcs all, SignerRequest.ReserveHtlcs first) {
        return all.signedNumber() == first.signedNumber() && all.htlcs().size() >= first.htlcs().size()
                && all.htlcs().subList(0, first.htlcs().size()).equals(first.htlcs());
    }

    /**
     * The request with the HTLCs of the offers that come next, so that they share one round trip.
     *
     * @param offers the one that has asked, and those behind it
     * @param context in which nothing needs an approval
     */
    static SignerRequest.ReserveHtlcs extended(SignerRequest.ReserveHtlcs asked, List<Command> offers,
            ChannelState state, Link link, Context context) {
        Link ahead = link;
        for (Command offer : offers) {
            Link next = Channel.decide(state, offer, ahead, context).link();
            if (next.proposed().size() <= ahead.proposed().size()) {
                break;
            }
            ahead = next;
        }
        SignerRequest.ReserveHtlcs all = CommitmentTransactions.reserve(asked.signedNumber(), ahead.proposed());
        return begins(all, asked) ? all : asked;
    }

    /** The signer hears of it before the HTLC's origin does, which may fail the HTLC that was its cover. */
    public Decision released(Decision decision) {
        held = held.filter(_ -> decision.events().stream().noneMatch(Event.CommitmentSent.class::isInstance));
        return held.map(before -> CommitmentTransactions.reserve(before.signedNumber(), decision.link().proposed()))
                .filter(now -> now.htlcs().size() < held.orElseThrow().htlcs().size())
                .map(fewer -> Decision.then(decision, new Effect.TellSigner(fewer))).orElse(decision);
    }
}
