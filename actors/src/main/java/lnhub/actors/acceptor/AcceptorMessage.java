package lnhub.actors.acceptor;

import akka.actor.typed.ActorRef;
import lnhub.protocol.units.Bytes32;

/** What {@link AcceptorStream} is told. */
public sealed interface AcceptorMessage {

    /** From any process of the node. */
    record Question(AcceptorRequest request, ActorRef<Verdict> replyTo) implements AcceptorMessage {
    }

    record Answered(AcceptorResponse answer) implements AcceptorMessage {
    }

    /** To itself: the program has not answered in time. */
    record TooLate(Bytes32 id) implements AcceptorMessage {
    }

    record Left() implements AcceptorMessage {
    }
}
