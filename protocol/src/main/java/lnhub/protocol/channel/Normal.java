package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.units.ChannelRef;

/**
 * The channel carries HTLCs (BOLT 2, "Normal Operation"). It stays so while shutdowns are exchanged, until no HTLC is
 * left.
 */
public record Normal(Funded funded) implements Live {
    @Override
    public Live with(Funded funded) {
        return new Normal(funded);
    }

    Normal with(Commitments commitments) {
        return new Normal(funded.with(commitments));
    }

    /** Whether a block at this height means nothing to it, fee rates apart: no HTLC waits, no announcement is due. */
    boolean isAtRest(int height, ChannelPolicy policy) {
        return funded.commitments().isQuiet() && !funded.isShuttingDown() && funded.splices().areAtRest()
                && isAnnouncingOver(height, policy);
    }

    /** Whether the funding has been deep enough for longer than one block, and the peer has done its part. */
    private boolean isAnnouncingOver(int height, ChannelPolicy policy) {
        return depth(height) > policy.announceDepth()
                && (funded.funding().remoteAnnouncement().isPresent() || !funded.params().announced());
    }

    /** The funding's confirmations when the tip is at this height. */
    public int depth(int height) {
        return funded.shortChannelId().map(id -> height - id.blockHeight() + 1).orElse(0);
    }

    /**
     * Whether neither time nor blocks change anything for it: it rests, its funding needs no publishing, all that it
     * owed was acknowledged, and neither side waits for the other.
     */
    public boolean isIdle(Link link, int height, ChannelPolicy policy) {
        boolean waits = !link.takesHtlcs() && (link.phase() != Link.Phase.DOWN || link.isSilent());
        Debts debts = funded.debts();
        return !waits && !link.hasProposals() && !link.quiescence().isActive()
                && isAtRest(height, policy) && funded.missingTx(link).isEmpty()
                && link.acks().paid().containsAll(debts.upstream().keySet())
                && link.acks().stored().containsAll(debts.history().keySet())
                && link.acks().stored().containsAll(debts.receipts().keySet())
                && debts.revoked().chunks(link.acks().revokedStored()).isEmpty();
    }

    // --- events ---

    @Override
    public ChannelState applyHere(Event event) {
        Commitments commitments = funded.commitments();
        return switch (event) {
            case Event.CommitmentSent sent -> commitmentSent(sent);
            case Event.CommitmentReceived received -> commitmentReceived(received);
            case Event.RevocationReceived revoked -> revocationReceived(revoked);
            case Event.ForwardAssigned assigned -> with(commitments.withReceived(commitments.received().change(
                    assigned.htlcId(), htlc -> htlc.assigned(assigned.assignment()))));
            case Event.AliasReceived late -> new Normal(funded.aliased(late.alias()));
            case Event.AnnouncementSigned half -> new Normal(funded.announced(half));
            case Event.ShutdownDecided shutdown -> new Normal(funded.shutdownDecided(shutdown));
            case Event.ShutdownReceived shutdown -> new Normal(funded.shutdownReceived(shutdown.script()));
            case Event.NegotiationStarted started -> new NegotiatingClose(funded);
            case Event.ClosingAgreed found -> new Closing(funded, found.transaction(), true);
            case Event.FundingSpent spent -> OnChain.spent(this, spent);
            default -> Live.impossible(this, event);
        };
    }

    private Normal commitmentSent(Event.CommitmentSent sent) {
        Map<ChannelRef, List<Long>> taken = new HashMap<>();
        for (Update update : sent.updates()) {
            if (update instanceof Update.Add add && add.origin().orElseThrow() instanceof Origin.Forwarded from) {
                taken.computeIfAbsent(from.incoming(), incoming -> new ArrayList<>()).add(from.htlcId());
            }
        }
        return new Normal(funded.with(funded.commitments().commitmentSent(sent.updates()))
                .with(funded.debts().answering(taken, sent.floors())));
    }

    /** A preimage is owed upstream as soon as it is durable; removals of ours that end now go into the history. */
    private Normal commitmentReceived(Event.CommitmentReceived received) {
        Commitments before = funded.commitments();
        Map<Origin, Settlement> fulfilled = new LinkedHashMap<>();
        for (Update update : received.updates()) {
            if (update instanceof Update.Remove remove && remove.settlement().isFulfilled()) {
                fulfilled.put(before.offered().get(remove.id()).orElseThrow().origin(), remove.settlement());
            }
        }
        Map<Long, ForwardRecord> forwards = new LinkedHashMap<>();
        for (Htlc.Received htlc : before.received().htlcs()) {
            boolean ends = htlc.removal().filter(r -> r.stage() == Stage.ACKED && r.settlement().isFulfilled())
                    .isPresent();
            if (ends && htlc.assignment().orElse(null) instanceof Assignment.ToChannel to) {
                forwards.put(htlc.id(), new ForwardRecord(before.params().ref(), htlc.id(), to.outgoing(),
                        htlc.amountMsat(), to.amountOutMsat(), received.atMs()));
            }
        }
        return new Normal(funded
                .with(before.commitmentReceived(received.updates(), received.signature(), received.htlcSignatures()))
                .with(remembering(before.received()).owing(fulfilled).recording(forwards)));
    }

    /** An HTLC of ours that the peer failed is dead only now: only now may the failure travel upstream. */
    private Normal revocationReceived(Event.RevocationReceived revoked) {
        Map<Origin, Settlement> failed = new LinkedHashMap<>();
        for (Htlc.Offered htlc : funded.commitments().offered().htlcs()) {
            htlc.removal().filter(r -> r.stage() == Stage.ACKED && !r.settlement().isFulfilled())
                    .ifPresent(r -> failed.put(htlc.origin(), r.settlement()));
        }
        return new Normal(funded
                .with(funded.commitments().revocationReceived(revoked.secret(), revoked.nextPoint()))
                .with(remembering(funded.commitments().offered()).owing(failed)));
    }

    /** HTLCs whose removal becomes irrevocable with this step: all commitments of the peer's with them are revoked. */
    private Debts remembering(HtlcTable<? extends Htlc> htlcs) {
        Commitments commitments = funded.commitments();
        long dustMsat = commitments.params().remote().dustLimitSat() * 1000;
        List<RevokedHtlc> revoked = new ArrayList<>();
        for (Htlc htlc : htlcs.htlcs()) {
            boolean ends = htlc.removal().filter(removal -> removal.stage() == Stage.ACKED).isPresent();
            if (ends && htlc.amountMsat() >= dustMsat) {
                revoked.add(RevokedQueue.entry(htlc, commitments.remote().number()));
            }
        }
        return funded.debts().with(funded.debts().revoked().with(revoked));
    }
}
