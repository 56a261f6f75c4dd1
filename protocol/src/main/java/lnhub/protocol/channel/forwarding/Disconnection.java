package lnhub.protocol.channel.forwarding;

import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Warning;

/** Ends a channel's part in a connection, and settles the updates that were only proposed over it (BOLT 2). */
public final class Disconnection {
    private Disconnection() {
    }

    /**
     * The connection is gone, and with it every update that is not signed. Outcomes that were only proposed are
     * recorded, offers that were only proposed are refused: nobody is left waiting.
     */
    public static Decision disconnect(Live state, Link link) {
        return dropped(state, link).decision();
    }

    public static DecisionDraft dropped(Live state, Link link) {
        DecisionDraft draft = new DecisionDraft(link.disconnected());
        drop(state, link, false, draft);
        return draft;
    }

    /** @param lost then no offer is refused: the peer may hold it by a commitment that we have forgotten */
    public static void drop(Live state, Link link, boolean lost, DecisionDraft draft) {
        SpliceStep splice = link.quiescence().step();
        splice.pendingRequest().ifPresent(_ -> draft.effect(new Effect.Answer(new Effect.Outcome.Refused(
                splice instanceof SpliceStep.Proposed ? SpliceRequest.UNANSWERED : SpliceRequest.INTERRUPTED))));
        for (Update update : link.proposed()) {
            switch (update) {
                case Update.Remove remove ->
                        Forwarding.recordSettlement(state.funded(), remove.id(), remove.settlement(), draft);
                case Update.Add perhapsHeld when lost -> { }
                case Update.Add add -> Forwarding.refuse(state, add.origin().orElseThrow(), Relay.BUSY, draft);
                case Update.Fee fee -> { }
            }
        }
    }

    /**
     * What we know of the channel may be revoked. The peer, if it is there, is asked to close (BOLT 2), and again over
     * a new connection, with {@link #allForgotten}: lnd does not for an error alone.
     */
    public static Decision lost(Live state, Link link, String reason) {
        return lost(state, link, link.phase() != Link.Phase.DOWN, reason);
    }

    public static Decision lost(Live state, Link link, boolean connected, String reason) {
        DecisionDraft draft = new DecisionDraft(link.disconnected());
        drop(state, link, true, draft);
        draft.event(new Event.DataLost(reason));
        if (connected) {
            draft.effect(error(state, reason));
            draft.effect(new Effect.Disconnect(reason));
        }
        return draft.decision();
    }

    public static Decision hangUp(Live state, Link link, String reason) {
        return Decision.then(disconnect(state, link), warning(state, reason), new Effect.Disconnect(reason));
    }

    public static Effect.Unbinding error(Live state, String reason) {
        return new Effect.Send(ErrorMessage.of(state.funded().params().channelId(), reason));
    }

    public static Effect.Unbinding warning(Live state, String reason) {
        return new Effect.Send(Warning.of(state.funded().params().channelId(), reason));
    }
}
