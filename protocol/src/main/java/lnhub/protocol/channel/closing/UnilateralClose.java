package lnhub.protocol.channel.closing;

import java.util.Optional;
import java.util.function.LongPredicate;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OfferedOutcomes;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Patience;
import lnhub.protocol.channel.StateTrust;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.enforcement.Enforcement;
import lnhub.protocol.channel.enforcement.FundingSpends;
import lnhub.protocol.channel.enforcement.HtlcStakes;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.opening.FundingSignature;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Warning;

/** Ending a channel without the peer, and noticing that the peer, or somebody, has (BOLT 5, "Failing a Channel"). */
public final class UnilateralClose {
    /** A fundee may forget a channel whose funding does not appear for so long (BOLT 2, channel_ready). */
    private static final int FUNDING_TIMEOUT_BLOCKS = 2016;
    /**
     * So much longer an HTLC that we offered may wait for a peer that has not spoken since we recovered. With the least
     * cltv_expiry_delta of 34 blocks, two transactions have 9 each then instead of 12 (BOLT 2, "cltv_expiry_delta
     * Selection").
     */
    private static final int UNHEARD_BLOCKS = 6;

    /** One for our commitment and one for the claim, after which a block may have the peer's. */
    private static final int CLAIM_BLOCKS = 2;

    private static final String UNTRUSTED_IMPORT =
            "the peer has not yet confirmed the state that was imported from lnd,"
            + " and to publish an old one would lose the channel's funds. Wait for the peer; only if the import was of"
            + " lnd's latest database, use closechannel --force --trust_import";

    private UnilateralClose() {
    }

    /** We fail the channel and say so. */
    public static Decision fail(Live state, Link link, Context context, String reason) {
        return Decision.then(close(state, link, context, reason), Disconnection.error(state, reason));
    }

    /**
     * The operator closes by force. A peer that still uses the channel is told, or its HTLCs would hang there until a
     * block has our commitment (BOLT 1, "The error and warning Messages"). Any other hears it when it comes back.
     */
    public static Decision asked(Live state, Link link, Context context, String reason) {
        Decision closed = close(state, link, context, reason);
        boolean inUse = state instanceof AwaitingReady || state instanceof Normal || state instanceof NegotiatingClose;
        return inUse && link.isUp() ? closed.and(Decision.of(closed.link(), Disconnection.error(state, reason)))
                : closed;
    }

    /** The peer has failed the channel: BOLT 1 leaves us no choice but to do so too, where it means what it says. */
    public static Decision peerFailed(Live state, Link link, Context context, String text) {
        boolean settled = state.funded().commitments().isQuiet() && !link.hasProposals();
        if (state instanceof Normal && state.funded().localShutdown().isPresent() && !settled
                && TemporaryErrors.postponeShutdown(text)) {
            return Decision.none(link.shutdown(Link.ShutdownDue.LAST));
        }
        boolean open = state instanceof AwaitingReady || state instanceof Normal || state instanceof NegotiatingClose;
        String reason = Patience.PEERS_ERROR + text;
        Link refusing = link.afterError(text, context.steadyMs());
        if (open && TemporaryErrors.contain(text, link)) {
            return peerInTrouble(state, refusing, text);
        }
        // Who has lost its data may say so only once, right after its numbers, and gets its money only from us.
        if (!link.wasJustBehind() && isTooEarly(state, refusing, context, text)) {
            return leaveAlone(state, refusing.with(refusing.patience().rebuffed(context.nowMs())));
        }
        return state instanceof AwaitingReady waiting && isNothingToLose(waiting.funded())
                ? forget(waiting, link, context, reason) : close(state, link, context, reason);
    }

    /** The connection is the other channels': over it this one is spoken of again when patience is over. */
    public static Decision leaveAlone(Live state, Link link) {
        if (!state.maySignLater() || link.features().isEmpty()) {
            return Decision.none(link);
        }
        DecisionDraft draft = Disconnection.dropped(state, link);
        draft.link(draft.link().connected(Link.Phase.DOWN, link.features().get()));
        return draft.decision();
    }

    /**
     * A database may have lost its last records, and the peer, who sees that in our channel_reestablish, gets all if
     * we publish what we have. An honest one that has closed shows its commitment on chain. One that has forgotten the
     * channel is believed after a day, within which an operator learns of the loss from other peers. Nor is ours to
     * compete with a close that a peer has published and our chain has not seen yet.
     */
    private static boolean isTooEarly(Live state, Link refusing, Context context, String text) {
        // Also where the funding does not seem deep: this bitcoind may lack blocks without knowing it.
        boolean mayBeRevoked = state.maySignLater() && !refusing.trust().allowsCloseOnError();
        return (mayBeRevoked || TemporaryErrors.tellOfSpend(text, state, refusing))
                && !refusing.patience().hasLastedADay(context.steadyMs());
    }

    /**
     * A new connection should end it. What several in a row have not ended is this channel's alone: the connection is
     * left to the others, and {@code CommitmentDance.waited} tries another one now and then.
     */
    private static Decision peerInTrouble(Live state, Link link, String text) {
        DecisionDraft draft = Disconnection.dropped(state, link);
        if (link.features().isPresent() && link.isRefusedForEver()) {
            draft.link(draft.link().connected(Link.Phase.TROUBLED, link.features().get()));
        } else {
            draft.effect(new Effect.Send(Warning.of(state.funded().params().channelId(),
                    "your error sounds like passing trouble: the channel stays open")));
            draft.effect(new Effect.Disconnect("the peer has trouble that a new connection should end: " + text));
        }
        return draft.decision();
    }

    /** Not before the blocks are searched: a database may have lost that the funding is deep, and payments since. */
    public static Decision abandon(Live state, Link link, Context context) {
        return (link.isUp() || link.knowsAllBlocks(context.blockHeight(), context)) && state instanceof AwaitingReady it
                && isNothingToLose(it.funded()) ? forget(it, link, context, Closed.GIVEN_UP) : Decision.none(link);
    }

    /** Without us: but a funder that has lost its data gets its money back only with our commitment. */
    private static Decision forget(AwaitingReady state, Link link, Context context, String reason) {
        DecisionDraft draft = new DecisionDraft(link);
        draft.bind(new Event.FundingAbandoned(reason), new Effect.SignBinding(
                CommitmentTransactions.toPublish(state.funded().commitments(), context.keys())));
        return draft.decision();
    }

    /** A funder that gives up before its transaction confirmed takes nothing of ours with it. */
    private static boolean isNothingToLose(Funded funded) {
        return funded.awaitsFunding() && funded.commitments().localMsat() == 0;
    }

    /**
     * Whatever became of the channel meanwhile, nothing of it can be on chain. After a restart that is known only when
     * the blocks have been searched: a funding output that the peer has spent looks like one that never was.
     */
    public static Decision withdrawn(Live state, Link link, Context context, String reason) {
        // One that is being closed hears its peer before that. A signature shows that it has not restarted.
        boolean ofBatch = !reason.equals(Closed.GIVEN_UP) && link.trust() == StateTrust.SIGNED;
        boolean unsearched = link.chainHeight().isEmpty() ? !ofBatch && !(state instanceof AwaitingReady && link.isUp())
                : reason.equals(Closed.GIVEN_UP) && !link.knowsAllBlocks(context.blockHeight(), context);
        if (unsearched || !state.funded().awaitsPublication() || state.isLost()
                || state instanceof OnChain onChain && onChain.spend().isPresent()) {
            return Decision.none(link);
        }
        DecisionDraft draft = new DecisionDraft(link);
        draft.event(new Event.FundingAbandoned(reason));
        draft.effect(Disconnection.error(state, reason));
        draft.effect(new Effect.Answer(new Effect.Outcome.Refused(reason)));
        if (reason.equals(Closed.GIVEN_UP)) {
            // The peer may forget it too, and nothing else spends the output. No later commitment revokes this one.
            draft.effect(new Effect.Alert("it is abandoned. Should its funding get into a block after all, restore it"
                    + " from a backup: that publishes our commitment"));
        }
        return draft.decision();
    }

    /** Publishes our current commitment, derived from durable state and recorded before. */
    static Decision close(Live state, Link link, Context context, String reason) {
        return switch (state) {
            case AwaitingSignature awaiting -> new FundingSignature(awaiting).abandon(link, reason);
            case Closing _, OnChain _ -> Decision.none(link);
            case DataLost _ ->
                    Decision.refused(link, "our commitment may be revoked: only the peer can close this channel");
            case AwaitingReady _, Normal _, NegotiatingClose _ -> forceClose(state, link, context, reason);
        };
    }

    public static Decision forceClose(Live state, Link link, Context context, String reason) {
        if (state.funded().untrustedImport()) {
            return Decision.of(link, new Effect.Answer(new Effect.Outcome.Refused(UNTRUSTED_IMPORT)),
                    new Effect.Alert("it is not force closed (" + reason + "): " + UNTRUSTED_IMPORT));
        }
        Unsigned.LocalCommitment ours = Enforcement.ourCommitment(state, context);
        Bytes transaction = ours.build().unsignedTransaction();
        // Where it enters mempools by itself it waits from now on, whether or not anybody tells; unless the peer's is
        // there.
        boolean enters = state.funded().commitments().feeratePerKw() >= context.feerates().mempoolMinimum();
        Link waiting = !enters || link.chain().spend().isPresent() ? link
                : link.seeing(new VolatileChainState.Seen(transaction, context.blockHeight()));
        DecisionDraft draft = new DecisionDraft(waiting.disconnected());
        draft.bind(new Event.ForceCloseStarted(reason, transaction), new Effect.SignBinding(ours));
        draft.effect(new Effect.Answer(
                new Effect.Outcome.ClosePublished(ChainTransaction.parse(transaction).txid())));
        Disconnection.drop(state, link, false, draft);
        return begin(state, link, draft, context);
    }

    /** The signer has signed our commitment. A force close stores it, so that it is published without the signer. */
    public static Decision signed(ChannelState state, Unsigned.LocalCommitment ours, Bytes signed, Link link) {
        Bytes unsigned = ours.build().unsignedTransaction();
        if (!(state instanceof OnChain closing) || !closing.transaction().equals(Optional.of(unsigned))) {
            return Decision.of(link.with(link.chain().withOurCommitment(signed)), new Effect.PublishAgain(signed));
        }
        boolean waits = link.chain().spend().filter(seen -> seen.transaction().equals(unsigned)).isPresent();
        return Decision.recorded(waits ? link.seeing(new VolatileChainState.Seen(signed, 0)) : link,
                new Event.ClosingAgreed(signed), new Effect.PublishTx(signed));
    }

    /** The channel is on chain now. */
    private static Decision begin(Live state, Link link, DecisionDraft draft, Context context) {
        return new Enforcement((OnChain) draft.applyTo(state), draft, context).begin(OfferedOutcomes.received(link));
    }

    /** Ends the channel if this block brings a deadline (BOLT 2, "cltv_expiry_delta Selection"). */
    public static Optional<Decision> atDeadline(Live state, Link link, Context context, int height) {
        if (isNeverFunded(state, link, height)) {
            return Optional.of(Decision.recorded(link, new Event.FundingAbandoned("no funding transaction for "
                    + FUNDING_TIMEOUT_BLOCKS + " blocks")));
        }
        if (state.funded().trustsFunder() && isUnfundedFor(FUNDING_TIMEOUT_BLOCKS, state, link, height)
                && state.mayForwardLater()) {
            return Optional.of(fail(state, link, context, "the funding of this zero-conf channel has not confirmed in "
                    + FUNDING_TIMEOUT_BLOCKS + " blocks"));
        }
        // No deadline makes us force close where a close is out already, or our commitment may be revoked.
        return !state.maySignLater() ? Optional.empty()
                : overdue(state.funded(), link, context, height).map(why -> fail(state, link, context, why));
    }

    /**
     * Whoever never funds a channel may have closed it all the same, one way or the other. After a stop of two weeks
     * this channel must have been told first what the chain has. Who has lost data may have forgotten the funding.
     * One that is in the last of those blocks is told of only when it is deep.
     */
    public static boolean isNeverFunded(Live state, Link link, int height) {
        // A zero-conf channel is closed first, and forgotten when every HTLC that it may have had has expired.
        return state.funded().trustsFunder()
                ? !state.mayForwardLater() && isUnfundedFor(2 * FUNDING_TIMEOUT_BLOCKS, state, link, height)
                : state.funded().awaitsFunding() && isUnfundedFor(FUNDING_TIMEOUT_BLOCKS, state, link, height);
    }

    private static boolean isUnfundedFor(int blocks, Live state, Link link, int height) {
        return link.chainHeight().isPresent() && !state.isLost()
                && !(state instanceof OnChain onChain && onChain.spend().isPresent())
                && height - state.funded().openedAtHeight() - state.funded().awaitedDepth() >= blocks;
    }

    public static Optional<String> overdue(Funded funded, Link link, Context context, int height) {
        for (Htlc.Offered htlc : funded.commitments().offered().htlcs()) {
            // What is paid lacks only a revocation, which Eclair may never repeat: a close would bring nothing back.
            if (!Commitments.isPaid(htlc) && isExpired(htlc.cltvExpiry(), link, context, height)) {
                return Optional.of("HTLC " + htlc.id() + " that we offered has expired at " + htlc.cltvExpiry());
            }
        }
        return claimable(funded, link, expiry -> height >= expiry - context.policy().fulfillSafetyBlocks());
    }

    /**
     * After a start no block is told until the next one is found, and the peer has until then to take a preimage. Not
     * where that block is the last in which our commitment is in time; later it is a race in any case.
     */
    public static Optional<String> cannotWait(Funded funded, Link link, Context context) {
        return link.chainHeight().isEmpty() ? Optional.empty()
                : claimable(funded, link, expiry -> expiry == context.blockHeight() + CLAIM_BLOCKS);
    }

    /**
     * Each start gives the peer another block for what has expired, so a channel that he can keep restarting would wait
     * until a forward is lost upstream. So none is given 18 to 20 blocks after the expiry: two may come at once.
     * Later an outage has done it, and the peer gets his block. Asked when he has shown that our state is the latest:
     * before that it may be revoked, and he can send nothing that restarts it.
     */
    public static Optional<String> longExpired(Funded funded, Link link, Context context) {
        long lastExpiry = context.blockHeight() - FeePolicy.SECURITY_DELAY;
        return funded.commitments().offered().htlcs().stream()
                .filter(htlc -> htlc.origin() instanceof Origin.Forwarded && !OfferedOutcomes.isFulfilled(htlc))
                .filter(htlc -> htlc.cltvExpiry() <= lastExpiry && htlc.cltvExpiry() > lastExpiry - 3).findFirst()
                .filter(htlc -> link.knowsAllBlocks(context.blockHeight(), context))
                .map(htlc -> "HTLC " + htlc.id() + " that we offered has expired at " + htlc.cltvExpiry());
    }

    private static Optional<String> claimable(Funded funded, Link link, LongPredicate isDue) {
        for (Htlc.Received htlc : funded.commitments().received().htlcs()) {
            boolean fulfilled = htlc.removal().map(r -> r.settlement().isFulfilled()).orElse(false)
                    || htlc.settlement().map(Settlement::isFulfilled).orElse(false);
            if ((fulfilled || isFulfilling(link, htlc.id())) && HtlcStakes.mayHaveOutput(htlc, funded.commitments())
                    && isDue.test(htlc.cltvExpiry())) {
                return Optional.of("HTLC " + htlc.id() + " that we can claim expires at " + htlc.cltvExpiry());
            }
        }
        return Optional.empty();
    }

    /**
     * A database may have lost its last records, which the peer will show. Until it has spoken our commitment may be
     * revoked, and to publish it costs all that is in the channel: a single HTLC can wait as long as it need not be on
     * chain yet. One of the peer's that we can claim cannot: its deadline is the last.
     */
    private static boolean isExpired(long cltvExpiry, Link link, Context context, int height) {
        long due = cltvExpiry + context.policy().offeredGraceBlocks();
        // A peer that comes back from the same outage has until the next block to end what has expired meanwhile.
        boolean isOfOutage = height <= context.followedSince();
        long unheard = Math.min(Math.max(due, context.followedSince()) + UNHEARD_BLOCKS,
                cltvExpiry + FeePolicy.SECURITY_DELAY);
        return !isOfOutage && height >= due && (!link.mayBeRevoked() || height >= unheard);
    }

    private static boolean isFulfilling(Link link, long htlcId) {
        return link.proposed().stream().anyMatch(update -> update instanceof Update.Remove remove
                && remove.id() == htlcId && remove.settlement().isFulfilled());
    }

    /**
     * Nothing is certain yet; but if it is the peer's commitment, it can be paid for when something is due. And a later
     * one than we know has our signature whether or not a block takes it: ours must not take its place.
     */
    public static Decision fundingSpentUnconfirmed(Live state, Link link, Bytes spend, Context context) {
        if (state.funded().awaitsFunding() && !FundingSpends.spendsOurs(state.funded().funding(),
                ChainTransaction.parse(spend))) {
            return Decision.none(link);
        }
        Link seeing = link.seeing(new VolatileChainState.Seen(spend, context.blockHeight()));
        Optional<FundingSpend> news = news(state, spend, context);
        if (news.filter(kind -> OnChain.provesLoss(kind, state.funded())).isPresent()) {
            return Disconnection.lost(state, seeing, "the mempool has a later state than we know: data is lost");
        }
        if (news.filter(FundingSpend.Ours.class::isInstance).isPresent() && state.funded().untrustedImport()
                && state.maySignLater()) {
            return Disconnection.lost(state, seeing, "lnd has published a commitment after the imported state");
        }
        // Only we can have published it, and a failover has lost that. To go on would revoke it.
        if (news.filter(FundingSpend.Ours.class::isInstance).isPresent()
                && state.maySignLater() && !(state instanceof AwaitingSignature)) {
            return fail(state, seeing, context, "a commitment of ours is in the mempool");
        }
        return state instanceof OnChain onChain ? new Enforcement(onChain, new DecisionDraft(seeing), context).advance()
                : Decision.none(seeing);
    }

    /** What it is, where that may tell of lost records. */
    private static Optional<FundingSpend> news(Live state, Bytes transaction, Context context) {
        return !state.isLost()
                && FundingSpends.spendsOurs(state.funded().funding(), ChainTransaction.parse(transaction))
                ? Optional.of(FundingSpends.kind(state, context.keys(), transaction)) : Optional.empty();
    }

    /** Somebody has spent the funding output. */
    public static Decision fundingSpent(Live state, Link link, Command.OutputSpent spent, Context context) {
        ChainTransaction transaction = ChainTransaction.parse(spent.transaction());
        if (state instanceof OnChain known && known.isInChain(transaction.txid(), spent.blockHash())) {
            return Decision.none(link);
        }
        if (state.funded().awaitsFunding() && !FundingSpends.hasOurSignature(state.funded().funding(), transaction)) {
            return Decision.recorded(link, new Event.FundingAbandoned("its funding output is not the one agreed on"));
        }
        FundingSpend kind = FundingSpends.kind(state, context.keys(), spent.transaction());
        DecisionDraft draft = new DecisionDraft(link.disconnected());
        draft.event(new Event.FundingSpent(transaction.txid(), spent.transaction(), spent.height(),
                spent.blockHash(), kind));
        Disconnection.drop(state, link, OnChain.provesLoss(kind, state.funded()), draft);
        if (link.phase() != Link.Phase.DOWN && !(kind instanceof FundingSpend.MutualClose)) {
            draft.effect(Disconnection.error(state, "the funding output is spent"));
        }
        if (kind.equals(FundingSpend.Unknown.SPLICE)) {
            // The channel is still open, and its peer is asked to close over the connection that it has.
            draft.link(draft.link().with(draft.link().chain().with(Optional.empty())));
            link.features().ifPresent(features -> draft.link(draft.link().connected(Link.Phase.DOWN, features)));
        }
        return begin(state, link, draft, context);
    }
}
