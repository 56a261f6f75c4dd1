package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The channel ends on chain (BOLT 5): we have published our commitment, or the funding output was spent by another
 * transaction than the mutual close that was agreed on. It stays so until everything that was ours is claimed and
 * buried, and the fate of every HTLC is final.
 *
 * @param transaction published again while nothing spends the funding output: our commitment, a mutual close, or the
 *     peer's commitment that a reorganisation has taken out of the chain
 * @param lost whether our own commitment may be revoked, so that it must never be published
 * @param resolved HTLCs of ours whose outcome on chain is owed to their origin, by id
 * @param failed those of them that were failed or taken back there: nobody pays us if the peer takes one after all
 * @param claims transactions of ours that are not known to have failed, in the order they were made
 */
public record OnChain(Funded funded, Optional<Bytes> transaction, String reason, boolean lost, ChainFacts facts,
        List<Long> resolved, List<Long> failed, List<PublishedClaim> claims) implements Live {
    /** The reason where what is published is what a block had, and no commitment of ours. Journals have these words. */
    public static final String REPEATED = "a reorganisation removed its close, which is published again";
    /** The reason of a force close that the operator has asked for. Journals have these words too. */
    public static final String BY_OPERATOR = "the operator asked for it";
    private static final String SPENT_BY = "the funding output was spent by ";

    /** Nothing has spent the funding output yet. */
    static OnChain published(Live state, Event.ForceCloseStarted started) {
        OnChain before = state instanceof OnChain onChain ? onChain : begun(state, Optional.empty(), "", false);
        return new OnChain(before.funded, Optional.of(started.transaction()), started.reason(), false,
                ChainFacts.NONE, before.resolved, before.failed, List.of());
    }

    /** Why we have force closed it, if we have. It may quote the peer. */
    public Optional<String> ownCause() {
        return Optional.of(reason).filter(text -> !text.isEmpty() && !text.equals(REPEATED)
                && !text.startsWith(SPENT_BY));
    }

    /** None once a block has a close. */
    public Optional<Event.CloseRepeated> closeAgain() {
        return transaction.filter(raw -> !lost && facts.spend().isEmpty())
                .map(raw -> new Event.CloseRepeated(new Event.ForceCloseStarted(reason, raw)));
    }

    private static OnChain begun(Live state, Optional<Bytes> transaction, String reason, boolean lost) {
        Funded funded = new FundingChain(state.funded()).onEnforceable();
        return new OnChain(funded.with(funded.commitments().ended()), transaction, reason, lost, ChainFacts.NONE,
                List.of(), List.of(), List.of());
    }

    /** @param transaction what was ours to publish, if anything */
    static OnChain spent(Live state, Optional<Bytes> transaction, boolean lost, Event.FundingSpent spent) {
        return begun(state, transaction, SPENT_BY + spent.txid().reversed(), lost)
                .spent(spent);
    }

    static OnChain spent(Live state, Event.FundingSpent spent) {
        return spent(state, Optional.empty(), false, spent);
    }

    private OnChain spent(Event.FundingSpent spent) {
        if (spent.transaction().isEmpty()) {
            // Recorded by a version that kept nothing but the txid: the chain is asked again.
            return this;
        }
        ChainFacts.Spend spend = new ChainFacts.Spend(spent.txid(), spent.transaction(), spent.height(),
                spent.blockHash(), spent.kind(), Optional.empty());
        OnChain after = new OnChain(new FundingChain(funded).onTip(), transaction, reason, lost, facts.with(spend),
                resolved, failed, facts.isSpentBy(spent.txid()) ? claims : List.of());
        return provesLoss(spent.kind(), funded) ? after.losing() : after;
    }

    /**
     * Whatever becomes of the block that has shown a later commitment, ours is an old one from then on. So it is after
     * a close that we cannot have signed yet, and whose addresses we may not even know.
     */
    public static boolean provesLoss(FundingSpend kind, Funded funded) {
        boolean close = kind instanceof FundingSpend.MutualClose || kind instanceof FundingSpend.Unknown;
        return close && !funded.maySignClose() || kind instanceof FundingSpend.PeersFuture
                || kind instanceof FundingSpend.Ours ours && ours.age() == FundingSpend.Age.FUTURE;
    }

    /**
     * A mutual close, or the peer's commitment, does no harm and may be all that can end the channel.
     */
    OnChain losing() {
        Optional<Bytes> close = transaction.filter(raw -> reason.equals(REPEATED) || publishesMutualClose());
        return new OnChain(funded, close, reason, true, facts, resolved, failed, claims);
    }

    /** Whether the force close is stored, but not yet the signer's answer. */
    public boolean awaitsOurSignature() {
        return transaction.filter(raw -> ChainTransaction.parse(raw).inputs().getFirst().witness().isEmpty())
                .isPresent();
    }

    public boolean publishesMutualClose() {
        return transaction.filter(ClosingTransaction::isMutualClose).isPresent();
    }

    /** The transaction in the chain that closes the channel. */
    public Optional<Bytes32> spentBy() {
        return facts.spend().filter(_ -> !awaitsCloseOfSplice()).map(ChainFacts.Spend::txid);
    }

    /** What that transaction is. */
    public Optional<FundingSpend> spend() {
        return facts.spend().filter(_ -> !awaitsCloseOfSplice()).map(ChainFacts.Spend::kind);
    }

    /** Whether a forgotten splice has spent the funding output, and the channel may go on in one of its outputs. */
    public boolean awaitsCloseOfSplice() {
        return facts.spend().filter(spend -> spend.kind().equals(FundingSpend.Unknown.SPLICE))
                .map(spend -> ChainTransaction.parse(spend.transaction()))
                .filter(splice -> IntStream.range(0, splice.outputs().size()).anyMatch(index ->
                        splice.outputs().get(index).isP2wsh() && !facts.isTaken(splice.outPoint(index))))
                .isPresent();
    }

    /** Whether a splice has left the channel open, and only the peer can close it. */
    public boolean awaitsPeer() {
        return awaitsCloseOfSplice() || isLostAndSpliced() && facts.spend().isEmpty() && transaction.isEmpty();
    }

    public boolean isInChain(Bytes32 txid, Bytes32 blockHash) {
        return facts.spend().filter(spend -> spend.txid().equals(txid) && spend.blockHash().equals(blockHash))
                .isPresent();
    }

    /** Whether a commitment that nobody here knows may still be what ends it. */
    public boolean isUndecided(Link link, Context context) {
        int told = link.chainHeight().orElse(-1);
        return awaitsCloseOfSplice() || facts.spend().filter(spend ->
                ChainFacts.isBuried(spend.height(), told, context.policy().buriedDepth())).isEmpty();
    }

    /** Whether it ended as both sides had agreed. */
    public boolean isMutual() {
        return facts.spend().filter(spend -> spend.kind() instanceof FundingSpend.MutualClose).isPresent();
    }

    @Override
    public Live with(Funded funded) {
        return new OnChain(funded, transaction, reason, lost, facts, resolved, failed, claims);
    }

    private OnChain with(ChainFacts facts, List<PublishedClaim> claims) {
        return new OnChain(funded, transaction, reason, lost, facts, resolved, failed, claims);
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.FundingSpent spent -> spent(spent);
            case Event.ClosingAgreed seen -> new OnChain(funded, Optional.of(seen.transaction()), reason, lost, facts,
                    resolved, failed, claims);
            case Event.Restored backup -> new OnChain(new LaterBackup(funded).applied(backup), Optional.empty(), reason,
                    lost, ChainFacts.NONE, resolved, failed, List.of());
            case Event.RevokedHtlcsFound found -> with(facts.found(found.htlcs()), claims);
            case Event.OutputTaken taken -> with(facts.with(taken.output(), taken.how()), claims.stream()
                    .filter(claim -> !claim.spends(taken.output()) || claim.txid().equals(taken.how().txid()))
                    .toList());
            case Event.BlocksUndone undone -> undone(undone.fromHeight());
            case Event.OfferedResolved outcomes -> resolved(outcomes);
            case Event.ClaimPublished published -> replaced(published);
            case Event.ForwardsEarned earned -> with(funded.with(funded.debts().recording(earned.byHtlc())));
            case Event.ChannelClosed closed -> Closed.of(this,
                    isMutual() ? "closed together at height " + closed.height() : reason);
            default -> Live.impossible(this, event);
        };
    }

    /**
     * What took outputs of a commitment that is not in the chain any more is nothing to rely on. Who has lost data has
     * nothing to end the channel with but what that block had, unless it is a commitment of ours: it may be revoked.
     */
    private OnChain undone(int fromHeight) {
        ChainFacts left = facts.undone(fromHeight);
        if (left.spend().equals(facts.spend())) {
            return with(left, claims);
        }
        Optional<Bytes> again = facts.spend().filter(spend -> lost && !(spend.kind() instanceof FundingSpend.Ours))
                .map(ChainFacts.Spend::transaction).or(() -> transaction);
        return new OnChain(new FundingChain(funded).onEnforceable(), again, reason, lost, left, resolved, failed,
                List.of());
    }

    /** When a splice enters or leaves the chain, what we have published for another funding output is void. */
    OnChain after(Event.OfSplice event) {
        Funded next = SpliceTransitions.apply(funded, event);
        if (!(event instanceof Event.SpliceConfirmed || event instanceof Event.SpliceUnconfirmed)) {
            return new OnChain(next, transaction, reason, lost, facts, resolved, failed, claims);
        }
        Funded moved = new FundingChain(next).onEnforceable();
        boolean same = moved.funding().outPoint().equals(funded.funding().outPoint());
        return new OnChain(moved, transaction.filter(_ -> same), reason, lost, ChainFacts.NONE, resolved, failed,
                same ? claims : List.of());
    }

    private OnChain resolved(Event.OfferedResolved event) {
        List<Long> all = new ArrayList<>(resolved);
        event.outcomes().keySet().stream().filter(id -> !resolved.contains(id)).forEach(all::add);
        List<Long> allFailed = new ArrayList<>(failed);
        event.outcomes().keySet().stream().filter(id -> !event.outcomes().get(id).isFulfilled())
                .forEach(allFailed::add);
        return new OnChain(funded.with(funded.debts().owing(OfferedOutcomes.byOrigin(this, event.outcomes()))),
                transaction, reason, lost, facts, all, allFailed, claims);
    }

    private OnChain replaced(Event.ClaimPublished published) {
        List<PublishedClaim> all = new ArrayList<>(claims);
        all.removeIf(claim -> published.replaces().contains(claim.txid()));
        all.add(published.claim());
        return new OnChain(funded, transaction, reason, lost, facts, resolved, failed, all);
    }
}
