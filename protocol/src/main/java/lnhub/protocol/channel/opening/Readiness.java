package lnhub.protocol.channel.opening;

import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.TlvStream;

/** The exchange of channel_ready, which opens a channel (BOLT 2). */
public record Readiness(AwaitingReady state) {
    public Decision deep(Command.FundingDeep deep, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        if (!state.funded().localReady() && (link.isUp() || link.phase() == Link.Phase.READY_FIRST)) {
            draft.effect(new Effect.Send(channelReady(state.funded().params(), link, context.keys())));
        }
        return ready(draft, new Event.FundingConfirmed(deep.shortChannelId()), context);
    }

    public Decision received(ChannelReady ready, DecisionDraft draft, Context context) {
        return state.funded().remoteReady() ? draft.decision() : ready(draft, new Event.ChannelReadyReceived(
                ready.secondPerCommitmentPoint(), ChannelTlvs.alias(ready.tlvs())), context);
    }

    /** The peer waits for our channel_ready before it says where it is: it gets it, now or when there is one. */
    public Decision readyFirst(ChannelReady ready, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        if (state.funded().localReady()) {
            draft.effect(new Effect.Send(channelReady(state.funded().params(), link, context.keys())));
        }
        return received(ready, draft, context);
    }

    /** The second of the two channel_ready opens the channel; its funding may be deep enough to announce already. */
    private Decision ready(DecisionDraft draft, Event event, Context context) {
        draft.event(event);
        if (state.apply(event) instanceof Normal open) {
            draft.effect(new Effect.Answer(new Effect.Outcome.Ready(open.funded().routingId().orElseThrow())));
            Announcing.announce(open, draft, context);
        }
        return draft.decision();
    }

    /** Eclair puts a channel that is not public into its invoices by our alias, or not at all. */
    public static ChannelReady channelReady(ChannelParams params, Link link, ChannelPublicKeys keys) {
        boolean named = !params.announced() || params.zeroConf() || link.has(Features.SCID_ALIAS);
        return new ChannelReady(params.channelId(), keys.commitmentPoint(1),
                named ? ChannelTlvs.ofAlias(params.alias()) : TlvStream.EMPTY);
    }
}
