package lnhub.protocol.channel.splicing;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Quiescence;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.units.VisibleText;
import lnhub.protocol.wire.TxAbort;

/** Ends a splice before our tx_signatures has left (BOLT 2, "The tx_abort Message"). */
final class SpliceAbort {
    static final String DISCONNECTED = "the connection ended before the splice was signed";
    private static final int LONGEST_REASON = 300;

    private SpliceAbort() {
    }

    /** The channel stays quiescent until the peer's echo. @param why for the operator, who may be told more */
    static Decision send(Normal state, Link link, String toPeer, String why) {
        return forget(state, link, why).and(Decision.of(link.at(new SpliceStep.Aborting()),
                new Effect.Send(TxAbort.of(state.funded().params().channelId(), toPeer))));
    }

    /** Drops the candidate that is not signed, and tells whoever has asked for it. */
    static Decision forget(Normal state, Link link, String why) {
        return drop(state.funded().splices().incomplete().filter(last -> !last.isSigned()), link, why);
    }

    private static Decision drop(Optional<SpliceAttempt> candidate, Link link, String why) {
        DecisionDraft draft = new DecisionDraft(link.at(new SpliceStep.None()));
        candidate.ifPresent(_ -> draft.event(new Event.SpliceAborted()));
        if (link.quiescence().step().pendingRequest().isPresent()
                || candidate.filter(SpliceAttempt::initiator).isPresent()) {
            draft.effect(new Effect.Answer(new Effect.Outcome.Refused(why)));
        }
        return draft.decision();
    }

    static Decision received(Normal state, Link link, TxAbort message) {
        Quiescence quiescence = link.quiescence();
        if (quiescence.step() instanceof SpliceStep.Aborting) {
            return Decision.none(link.at(new SpliceStep.Over()));
        }
        Optional<SpliceAttempt> signed = state.funded().splices().incomplete().filter(SpliceAttempt::isSigned);
        boolean outdone = signed.isPresent() && state.funded().splices().unlocked().flatMap(PendingSplice::localLocked)
                .isPresent();
        if (signed.isPresent() && !outdone) {
            // The peer can still publish it, and would sign no more commitments on it. Ours must spend the funding.
            throw Violation.fail("tx_abort after our tx_signatures");
        }
        Effect.Send echo = new Effect.Send(TxAbort.of(message.channelId(), ""));
        if (!quiescence.received()) {
            return Decision.of(link, echo);
        }
        byte[] reason = message.data().slice(0, Math.min(message.data().length(), LONGEST_REASON)).toArray();
        // A replacement that we have signed cannot confirm once a rival is deep enough for our splice_locked.
        return drop(state.funded().splices().incomplete(), link, "the peer has aborted the splice: "
                        + VisibleText.escape(new String(reason, StandardCharsets.US_ASCII)))
                .and(Decision.of(link.at(new SpliceStep.Over()), echo));
    }
}
