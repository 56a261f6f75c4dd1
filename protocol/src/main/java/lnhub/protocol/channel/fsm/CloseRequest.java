package lnhub.protocol.channel.fsm;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;

/** How a channel that has lost data asks its peer to force close (BOLT 2, "Message Retransmission"). */
record CloseRequest(ChannelParams params, String reason, Context context) {
    /** A day of blocks. */
    private static final int CLOSES_WITHIN = 144;

    /** Empty for a command that has nothing to do with the request. */
    Optional<Decision> decide(Command command, Link link) {
        return switch (command) {
            case Command.Connected connected -> Optional.of(connected(connected.features(), link));
            // It has had no zeros yet: for an error alone Core Lightning would delete the only commitment.
            case Command.FromPeer(ChannelReestablish theirs)
                    when theirs.mayBePending() && link.phase() != Link.Phase.SYNCING ->
                    Optional.of(Decision.of(link, zeros(), request()));
            case Command.FromPeer(ChannelReestablish _) -> Optional.of(Decision.of(link, request()));
            // Its answer. For some time connections are the other channels' now.
            case Command.PeerError _ ->
                    Optional.of(Decision.none(link.with(link.patience().rebuffed(context.nowMs()))));
            default -> Optional.empty();
        };
    }

    private Decision connected(Command.PeerFeatures features, Link link) {
        // It has closed. Core Lightning would answer with an error, and part from us with all other channels.
        if (isClosing(link)) {
            return Decision.none(link.connected(Link.Phase.DOWN, features));
        }
        Link syncing = link.connected(Link.Phase.SYNCING, features);
        return link.patience().isRebuffed(context.nowMs()) ? Decision.none(syncing) : Decision.of(syncing, zeros());
    }

    void repeat(DecisionDraft draft) {
        Link link = draft.link();
        if ((link.phase() != Link.Phase.DOWN || link.isSilent()) && !isClosing(link)
                && !link.patience().isRebuffed(context.nowMs())) {
            // A peer that was told nothing since it connected may need both.
            if (link.isSilent() || link.patience().rebuff().isPresent()) {
                draft.effect(zeros());
            }
            if (link.isSilent()) {
                draft.link(link.connected(Link.Phase.SYNCING, link.features().orElseThrow()));
            }
            draft.effect(request());
        }
    }

    /** Nobody tells when mempools drop a close, and it may be ours, which the peer has never seen. */
    private boolean isClosing(Link link) {
        return link.chain().spend().filter(seen -> context.blockHeight() - seen.height() < CLOSES_WITHIN).isPresent();
    }

    private Effect.Send zeros() {
        return new Effect.Send(Reestablish.allForgotten(params, context.keys()));
    }

    private Effect.Send request() {
        return new Effect.Send(ErrorMessage.of(params.channelId(), reason));
    }
}
