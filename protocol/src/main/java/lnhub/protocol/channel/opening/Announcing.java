package lnhub.protocol.channel.opening;

import java.util.Optional;
import lnhub.protocol.channel.AnnouncementExchange;
import lnhub.protocol.channel.AnnouncementExchange.Ours;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.Warning;

/** The two halves of a channel_announcement (BOLT 7, "The announcement_signatures Message"). */
public final class Announcing {
    private static final Funding.Announcement BLANK = new Funding.Announcement(Unsigned.BLANK, Unsigned.BLANK);

    private Announcing() {
    }

    /** A block has come: is it the one that makes the funding deep enough? More may have come since. */
    public static Decision ifDeep(Normal state, Link link, int height, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        int beyond = state.depth(height) - context.policy().announceDepth();
        // A block may have been missed: until the peer's half is there, ours is offered again.
        if (beyond == 0 || beyond > 0
                && (state.funded().funding().remoteAnnouncement().isEmpty() || link.halves().ours() == Ours.DUE)) {
            draft.link(link.with(Ours.DUE));
            announce(state, draft, context);
        }
        return draft.decision();
    }

    /**
     * Sends our half if it is due, and gives gossip the whole if the peer's half is known. Ours is due while we lack
     * the peer's, and when the peer asks for it. A peer without option_splice may have no way to ask.
     */
    public static void announce(Normal state, DecisionDraft draft, Context context) {
        Link link = draft.link();
        Optional<AnnouncementSignatures> early = link.halves().early()
                .filter(_ -> link.isUp() && !state.funded().isOnTrust());
        if (early.isPresent()) {
            draft.link(link.with(new AnnouncementExchange(Optional.empty(), Ours.DUE)));
        } else if (state.funded().funding().remoteAnnouncement().isEmpty() || !link.has(Features.SPLICE)) {
            draft.link(link.with(Ours.DUE));
        }
        send(early.map(half -> takingEarly(state, half, draft, context)).orElse(state), draft, context);
    }

    private static void send(Normal state, DecisionDraft draft, Context context) {
        sendIfDue(state, draft, context);
        state.funded().funding().remoteAnnouncement().filter(_ -> isAllowed(state, draft.link(), context))
                .ifPresent(half -> draft.effect(new Effect.Sign(new Unsigned.Announcement(
                        announcement(state.funded().commitments(), context.chainHash(), half),
                        state.funded().funding().output()))));
    }

    /** Not while the channel is quiescent: Core Lightning disconnects at it while it waits for tx_signatures. */
    public static void sendIfDue(Normal state, DecisionDraft draft, Context context) {
        Link link = draft.link();
        if (link.halves().ours() == Ours.DUE && !link.quiescence().isActive() && isAllowed(state, link, context)) {
            draft.effect(new Effect.Sign(new Unsigned.AnnouncementHalf(state.funded().params().channelId(),
                    announcement(state.funded().commitments(), context.chainHash(), BLANK))));
            draft.link(link.with(Ours.SENT));
        }
    }

    private static boolean isAllowed(Normal state, Link link, Context context) {
        return state.funded().params().announced() && !state.funded().isShuttingDown() && link.isUp()
                && state.depth(context.blockHeight()) >= context.policy().announceDepth()
                && state.funded().splices().pending().filter(PendingSplice::isUndone).isEmpty();
    }

    public static Decision received(Normal state, Link link, AnnouncementSignatures message, Context context) {
        if (state.funded().isOnTrust()) {
            return Decision.none(link.keeping(message));
        }
        DecisionDraft draft = new DecisionDraft(link);
        Normal after = taking(state, message, draft, context);
        // A repetition is answered once on a connection, or two nodes would answer each other for ever.
        if (after != state || link.halves().ours() == Ours.NOT_DUE
                && state.funded().shortChannelId().equals(Optional.of(message.shortChannelId()))) {
            draft.link(draft.link().with(Ours.DUE));
            send(after, draft, context);
        }
        return draft.decision();
    }

    /** A wrong half that was kept must not undo what is decided now: it is as if it had never come. */
    private static Normal takingEarly(Normal state, AnnouncementSignatures half, DecisionDraft draft, Context context) {
        try {
            return taking(state, half, draft, context);
        } catch (Violation wrong) {
            return state;
        }
    }

    /** The state with the peer's half in it. */
    private static Normal taking(Normal state, AnnouncementSignatures message, DecisionDraft draft, Context context) {
        Funded funded = state.funded();
        ShortChannelId id = funded.shortChannelId().orElseThrow();
        if (!message.shortChannelId().equals(id)) {
            if (funded.splices().former().stream().map(FormerFunding::shortChannelId)
                    .anyMatch(message.shortChannelId()::equals)) {
                return state; // it has crossed our splice_locked
            }
            // The funding may have moved to another block. The peer says so at every connection (BOLT 7: only warn).
            draft.effect(new Effect.Send(Warning.of(funded.params().channelId(),
                    "short_channel_id " + message.shortChannelId() + " is not this channel's " + id)));
            return state;
        }
        Violation.check(funded.params().announced(), "the channel was opened without announce_channel");
        Violation.check(isSignedByPeer(funded.commitments(), context.chainHash(),
                new Funding.Announcement(message.nodeSignature(), message.bitcoinSignature())),
                "invalid signature in announcement_signatures");
        if (funded.funding().remoteAnnouncement().isPresent()) {
            return state;
        }
        Event.AnnouncementSigned half =
                new Event.AnnouncementSigned(message.nodeSignature(), message.bitcoinSignature());
        draft.event(half);
        return new Normal(funded.announced(half));
    }

    /** Whether this is the peer's half of the channel's announcement. */
    public static boolean isSignedByPeer(Commitments channel, Bytes32 chainHash, Funding.Announcement half) {
        Bytes32 hash = GossipSigning.signedHash(announcement(channel, chainHash, half));
        return Secp256k1.verify(hash, half.nodeSignature(), channel.params().remoteNodeId())
                && Secp256k1.verify(hash, half.bitcoinSignature(), channel.funding().remoteKey());
    }

    /** With our own two signatures blank. */
    private static ChannelAnnouncement announcement(Commitments channel, Bytes32 chainHash, Funding.Announcement peer) {
        ChannelParams params = channel.params();
        boolean first = params.localNodeId().compareTo(params.remoteNodeId()) < 0;
        Funding.Announcement one = first ? BLANK : peer;
        Funding.Announcement two = first ? peer : BLANK;
        PublicKey localFunding = channel.funding().localKey();
        PublicKey remoteFunding = channel.funding().remoteKey();
        return new ChannelAnnouncement(one.nodeSignature(), two.nodeSignature(), one.bitcoinSignature(),
                two.bitcoinSignature(), Features.EMPTY, chainHash,
                channel.funding().shortChannelId().orElseThrow(),
                first ? params.localNodeId() : params.remoteNodeId(),
                first ? params.remoteNodeId() : params.localNodeId(),
                first ? localFunding : remoteFunding, first ? remoteFunding : localFunding, Bytes.EMPTY);
    }
}
