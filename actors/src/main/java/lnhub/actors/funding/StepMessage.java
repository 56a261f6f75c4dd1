package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.receptionist.Receptionist;
import lnhub.actors.api.Refused;
import lnhub.protocol.units.Bytes32;

/** What {@link FundingSteps} of one process is told. */
sealed interface StepMessage {

    /** From any process of the node. */
    record Ask(Bytes32 id, FundingStep step, ActorRef<Answer> replyTo) implements StepMessage {
    }

    record Processes(Receptionist.Listing listing) implements StepMessage {
    }

    /** @param refusal the name of a {@link Refused.Code}; empty when it was done */
    record Answer(String refusal, String text) {
        static final Answer DONE = new Answer("", "");
        static final Answer UNKNOWN = new Answer(Refused.Code.NOT_FOUND.name(),
                "no channel with this pending_chan_id waits for its funding");
        /** The step may still be taken, and the last one publishes. */
        static final Answer SILENCE = new Answer(Refused.Code.DEADLINE_EXCEEDED.name(),
                "a process of the node does not answer, and may still take this step: look at pendingchannels before"
                        + " you fund another channel");
    }
}
