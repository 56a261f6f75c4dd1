package lnhub.protocol.channel.fsm;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.ReestablishNumbers;
import lnhub.protocol.channel.closing.ShuttingDown;
import lnhub.protocol.channel.closing.TemporaryErrors;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Readiness;
import lnhub.protocol.channel.splicing.SpliceReestablish;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Features;

/** Connections come and go (BOLT 2, "Message Retransmission"). All that is sent again derives from durable state. */
final class Reestablish {
    private Reestablish() {
    }

    /**
     * A new connection: say where we are. A process that was frozen may believe that it still hosts this channel, or
     * have written a last record after another one had recovered it; the peer closes on chain when it is told old
     * numbers. So nothing is said without having won an append.
     */
    static Decision start(Live state, Link link, Command.PeerFeatures features, Context context) {
        DecisionDraft draft = Disconnection.dropped(state, link);
        if (link.patience().isRebuffed(context.nowMs())) {
            draft.link(draft.link().connected(Link.Phase.DOWN, features));
            return draft.decision();
        }
        draft.link(draft.link().connected(Link.Phase.SYNCING, features)
                .awaiting(link.awaited().map(answer -> answer.from(context.nowMs()))));
        Commitments commitments = state.funded().commitments();
        long revoked = commitments.remote().number();
        Bytes32 lastSecret = revoked == 0 ? Bytes32.ZEROES
                : commitments.secrets().get(revoked - 1).orElseThrow();
        ChannelReestablish message = new ChannelReestablish(commitments.params().channelId(),
                commitments.localNumber() + 1, revoked, lastSecret,
                context.keys().commitmentPoint(commitments.localNumber()),
                SpliceReestablish.tlvs(state, draft.link()));
        return draft.decision(new Event.WriteBarrier(), List.of(new Effect.SendBinding(message)));
    }

    /** A peer that has forgotten the channel says so only when it is asked, and the connection may last for months. */
    static Decision askAgain(Live state, Link link, Context context) {
        boolean due = link.isSilent() && link.chain().spend().isEmpty() && !link.patience().isRebuffed(context.nowMs());
        return due ? start(state, link, link.features().orElseThrow(), context) : Decision.none(link);
    }

    /** The peer speaks of a channel that it had answered with an error for: it goes on with it after all. */
    static Decision answer(Live state, Link link, Command.FromPeer message, Context context) {
        Decision start = start(state, link.awaiting(Optional.empty()), link.features().orElseThrow(), context);
        return start.and(StateHandler.of(state).decide(message, start.link(), context));
    }

    static ChannelReestablish allForgotten(ChannelParams params, ChannelPublicKeys keys) {
        return ChannelReestablish.zeros(params.channelId(), keys.commitmentPoint(0));
    }

    /** The first message on a connection must be the peer's channel_reestablish, but for {@link #ahead}. */
    static Decision receive(Live state, Link link, ChannelMessage message, Context context) {
        if (!(message instanceof ChannelReestablish received)) {
            return ahead(state, link, message, context);
        }
        ChannelReestablish theirs = SpliceReestablish.normalised(state, received);
        return switch (ReestablishNumbers.of(state.funded().commitments(), theirs, context.keys())) {
            case ReestablishNumbers.WeAreBehind behind -> Disconnection.lost(state, link, behind.reason());
            case ReestablishNumbers.PeerIsBehind old -> throw tooOld(link, old.reason());
            case ReestablishNumbers.Resume overtaken when link.phase() == Link.Phase.TROUBLED -> Decision.none(link);
            case ReestablishNumbers.Resume resume when state.funded().untrustedImport() -> {
                Decision trusted = Decision.recorded(link, new Event.ImportTrusted());
                yield trusted.and(resume((Live) trusted.appliedTo(state), upToDate(link), theirs, resume, context));
            }
            case ReestablishNumbers.Resume resume -> resume(state, upToDate(link), theirs, resume, context);
        };
    }

    /**
     * A connection that has stalled may be heard after the one that followed it, over which the channel has gone on.
     * A peer that has lost data says the same over the next one.
     */
    private static Violation tooOld(Link link, String reason) {
        boolean again = link.patience().refusal().filter(last -> last.reason().equals(reason)).isPresent();
        return again ? Violation.fail(reason) : Violation.warn(reason);
    }

    /**
     * LDK answers with zeros, and then an error, for a channel that it has closed itself and still watches. BOLT 2 has
     * us publish our latest commitment for zeros: while it is not known that we have it, or a mutual close may be
     * under way, the error decides when. So it does where no funding may ever come: a close would wait for two weeks.
     */
    static boolean isLeftToTheError(Live state, Link link, ChannelReestablish theirs) {
        return theirs.nextCommitmentNumber() == 0
                && theirs.myCurrentPerCommitmentPoint().equals(ChannelReestablish.NO_POINT) && state.maySignLater()
                && (!link.trust().allowsCloseOnError() || NegotiatingClose.mayBePublished(state, link)
                        || state instanceof AwaitingReady && state.funded().awaitsFunding());
    }

    /** After numbers that had stalled, or while we hang up, the peer may yet prove that it is we who are behind. */
    static boolean isLateProof(Live state, Link link, ChannelReestablish theirs, Context context) {
        return (link.isUp() || link.phase() == Link.Phase.DOWN) && state.maySignLater()
                && ReestablishNumbers.provesLoss(state.funded().commitments(), theirs, context.keys());
    }

    /** The link does not know of a connection that is kept after old numbers: over that the peer is asked, too. */
    static Decision lateProof(Live state, Link link, ChannelReestablish theirs) {
        return Disconnection.lost(state, link, true, ReestablishNumbers.loss(state.funded().commitments(), theirs));
    }

    /** The peer has lost nothing: old numbers that come after these are no repetition. */
    private static Link upToDate(Link link) {
        return link.wasBehind() ? link.with(link.patience().accepting()).awaiting(Optional.empty()) : link;
    }

    /**
     * A peer that does not count the channel as open yet sends channel_ready when it does, and channel_reestablish only
     * once it has had ours. Others repeat either of these messages before it. They say nothing of commitments.
     */
    private static Decision ahead(Live state, Link link, ChannelMessage message, Context context) {
        return switch (message) {
            case ChannelReady ready when state instanceof AwaitingReady waiting ->
                    new Readiness(waiting).readyFirst(ready, link.with(Link.Phase.READY_FIRST), context);
            case ChannelReady again -> Decision.none(link);
            case AnnouncementSignatures half -> Decision.none(link.keeping(half));
            default -> throw Violation.warn("expected channel_reestablish, got a message of type " + message.type());
        };
    }

    private static Decision resume(Live state, Link link, ChannelReestablish theirs, ReestablishNumbers.Resume resume,
            Context context) {
        Decision splice = SpliceReestablish.received(state, link, theirs, context);
        return splice.and(retransmit((Live) splice.appliedTo(state), splice.link(), theirs, resume, context));
    }

    private static Decision retransmit(Live state, Link link, ChannelReestablish theirs,
            ReestablishNumbers.Resume resume, Context context) {
        Commitments commitments = state.funded().commitments();
        Link.Phase phase = TemporaryErrors.mayBeBorked(link, resume) ? Link.Phase.UNPROVEN : Link.Phase.RESUMED;
        DecisionDraft draft = new DecisionDraft(link.resumed(phase));
        boolean unused = theirs.nextCommitmentNumber() == 1 && commitments.localNumber() == 0
                && !SpliceReestablish.hasSpliced(state, theirs);
        if (unused && state.funded().localReady() || mayLackAlias(state, link)) {
            draft.effect(new Effect.Send(Readiness.channelReady(commitments.params(), link, context.keys())));
        }
        // Who has negotiated a close cannot read it any more, see ShuttingDown.hasNoHtlcsLeft. But a funder whose
        // update_fee has crossed our shutdown waits for it.
        boolean negotiated = state instanceof Closing || state instanceof NegotiatingClose
                && commitments.offered().isEmpty() && (commitments.params().funder() || commitments.fees().isEmpty());
        boolean revocationFirst = resume.resendRevocation() && commitments.commitmentSentLast();
        if (revocationFirst) {
            draft.effect(lastRevocation(commitments));
        }
        if (resume.resendCommitment() && !negotiated) {
            resendCommitment(commitments, draft);
        }
        if (resume.resendRevocation() && !revocationFirst) {
            draft.effect(lastRevocation(commitments));
        }
        ShuttingDown.repeat(state.funded(), draft);
        return LiveHandler.of(state).resumed(draft, context);
    }

    /**
     * A private channel may be older than option_scid_alias on either side, and lnd gives no route hint for it until it
     * has our alias. We do not record whether it has; a redundant channel_ready is ignored (BOLT 2).
     */
    private static boolean mayLackAlias(Live state, Link link) {
        return state instanceof Normal && !state.funded().isShuttingDown() && !state.funded().params().announced()
                && link.has(Features.SCID_ALIAS) && !link.quiescence().isActive();
    }

    private static void resendCommitment(Commitments commitments, DecisionDraft draft) {
        List<Update> updates = commitments.unacked();
        Optional<Update> rate = updates.stream().filter(Update.Fee.class::isInstance).reduce((first, last) -> last);
        for (Update update : removalsFirst(updates)) {
            // Only the last rate counts, and peers part from us, or close, for one that we had to take back.
            if (!(update instanceof Update.Fee) || update == rate.orElseThrow()) {
                draft.effect(new Effect.Send(update.toMessage(commitments.params().channelId())));
            }
        }
        CommitmentTransactions.startBatch(commitments).map(Effect.Send::new).ifPresent(draft::effect);
        CommitmentTransactions.batch(commitments, View.REMOTE_SIGNED).forEach(it -> draft.effect(new Effect.Sign(it)));
    }

    /**
     * The peer's HTLCs that had crossed these count from the first one on when they are repeated. Eclair closes for an
     * update that we cannot pay for when it comes, whatever follows. BOLT 2 allows another order.
     */
    private static List<Update> removalsFirst(List<Update> updates) {
        return updates.stream().sorted(Comparator.comparing(update -> !(update instanceof Update.Remove))).toList();
    }

    private static Effect.Sign lastRevocation(Commitments ours) {
        return new Effect.Sign(new Unsigned.Revocation(ours.params().channelId(), ours.localNumber() - 1));
    }
}
