package lnhub.protocol.channel.enforcement;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.FundingChain;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OfferedOutcomes;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.Receipts;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What a channel on chain does about what it sees there (BOLT 5): facts are recorded first; then whatever follows from
 * them is done, as far as it is not done already. So a restart, a repeated message or a reorganisation needs no path
 * of its own. Finality is judged by the height that this channel has been told, not by the node's tip, because a
 * reorganisation may still wait in its mailbox. Mempool contents are no facts, but a preimage is kept wherever it was
 * seen, even if its block is undone.
 */
public final class Enforcement {
    /** A signature, the preimage and the script. */
    private static final int PREIMAGE_WITNESS_ITEMS = 3;

    private OnChain state;
    private final DecisionDraft draft;
    private final Context context;

    public Enforcement(OnChain state, DecisionDraft draft, Context context) {
        this.state = state;
        this.draft = draft;
        this.context = context;
    }

    /** What a force close publishes. */
    public static Unsigned.LocalCommitment ourCommitment(Live state, Context context) {
        return CommitmentTransactions.toPublish(new FundingChain(state.funded()).onEnforceable().commitments(),
                context.keys());
    }

    /** The signer has signed a sweep. */
    public static Decision signed(OnChain state, Unsigned.Sweep sweep, Bytes signed, Link link, Context context) {
        ClaimTransaction built = sweep.transaction();
        List<OutPoint> outputs = built.claims().stream().map(Claim::outPoint).toList();
        List<Bytes32> replaces = state.claims().stream().filter(claim -> claim.spendsAny(outputs))
                .map(PublishedClaim::txid).toList();
        return Decision.recorded(link, new Event.ClaimPublished(new PublishedClaim(built.txid(), signed, outputs,
                sweep.utxos(), built.feeSat(), sweep.feeratePerKw(), context.blockHeight()), replaces),
                new Effect.PublishClaim(new Publication(signed, sweep.parent(), !sweep.utxos().isEmpty())));
    }

    private void record(Event event) {
        draft.event(event);
        state = (OnChain) state.apply(event);
    }

    public Decision decision() {
        return draft.decision();
    }

    // --- what is seen ---

    public Decision outputSpent(Command.OutputSpent spent) {
        ChainTransaction transaction = ChainTransaction.parse(spent.transaction());
        ChainFacts.Taken known = state.facts().taken().get(spent.output());
        if (known != null && known.txid().equals(transaction.txid()) && known.blockHash().equals(spent.blockHash())) {
            return draft.decision();
        }
        ChainClaims.takenBy(transaction, spent.output(), state, context.keys())
                .forEach(output -> record(new Event.OutputTaken(output, taken(output, spent, transaction))));
        return seen(transaction).advance();
    }

    /** Of all witnesses here only those with a preimage have an item of 32 bytes (BOLT 3, "HTLC Outputs"). */
    private ChainFacts.Taken taken(OutPoint output, Command.OutputSpent spent, ChainTransaction transaction) {
        int input = transaction.inputSpending(output).orElseThrow();
        List<Bytes> witness = transaction.inputs().get(input).witness();
        Optional<ChainFacts.Created> created = created(transaction, input);
        boolean preimage = witness.stream().anyMatch(item -> item.length() == Bytes32.SIZE)
                && !isPeersTimeout(witness, created);
        return new ChainFacts.Taken(transaction.txid(), spent.height(), spent.blockHash(), preimage, created);
    }

    /**
     * The preimage path of an HTLC that the peer has offered needs only our signature, and the peer has one: for its
     * HTLC-timeout transaction. With that witness only the output tells that transaction from a claim of ours.
     */
    private boolean isPeersTimeout(List<Bytes> witness, Optional<ChainFacts.Created> created) {
        return state.spend().filter(kind -> !(kind instanceof FundingSpend.Ours)).isPresent()
                && witness.size() == PREIMAGE_WITNESS_ITEMS
                && created.filter(to -> new TransactionOutput(to.amountSat(), to.scriptPubkey()).isP2wsh()
                        && !to.scriptPubkey().equals(state.funded().params().closeScript())).isPresent();
    }

    /** Only what an HTLC transaction could pay to is remembered: the rest of it is its maker's and may be long. */
    private static Optional<ChainFacts.Created> created(ChainTransaction transaction, int index) {
        if (index >= transaction.outputs().size()) {
            return Optional.empty();
        }
        TransactionOutput output = transaction.outputs().get(index);
        return !output.mayBeP2wsh() ? Optional.empty()
                : Optional.of(new ChainFacts.Created(index, output.amountSat(), output.scriptPubkey()));
    }

    /** A preimage is delivered upstream the moment it shows itself, in the mempool or in a block. */
    public Enforcement seen(ChainTransaction transaction) {
        resolve(OfferedOutcomes.revealed(state, transaction));
        return this;
    }

    /** A preimage that the peer sends all the same is as good as one that the chain shows, and comes sooner. */
    public Decision told(Bytes32 preimage) {
        resolve(OfferedOutcomes.fulfilled(state, Map.of(Hashes.sha256(preimage.unsafeArray()), preimage)));
        return draft.decision();
    }

    private void resolve(Map<Long, Settlement> outcomes) {
        if (!outcomes.isEmpty()) {
            OfferedOutcomes.byOrigin(state, outcomes).forEach((origin, outcome) ->
                    draft.effect(new Effect.SettleUpstream(origin, outcome)));
            record(new Event.OfferedResolved(outcomes));
        }
    }

    /** The channel has just come here. @param received what the last connection still brought */
    public Decision begin(Map<Long, Settlement> received) {
        Map<Long, Settlement> open = new LinkedHashMap<>(received);
        open.keySet().retainAll(OfferedOutcomes.open(state).stream().map(Htlc.Offered::id).toList());
        resolve(open);
        state.facts().spend().flatMap(Enforcement::alert).ifPresent(text -> draft.effect(new Effect.Alert(text)));
        return advance();
    }

    private static Optional<String> alert(ChainFacts.Spend spend) {
        String spender = "transaction " + spend.txid().reversed() + " in block " + spend.height();
        return switch (spend.kind()) {
            case FundingSpend.MutualClose close -> Optional.empty();
            case FundingSpend.Peers peers -> Optional.empty();
            case FundingSpend.Ours ours -> ours.age() == FundingSpend.Age.CURRENT ? Optional.empty()
                    : Optional.of(spender + " is commitment " + ours.number() + " of ours, which is not the current"
                            + " one: the peer may take everything in it");
            case FundingSpend.Revoked revoked -> Optional.of(spender + " is the peer's revoked commitment "
                    + revoked.number() + ": everything in it is being taken");
            case FundingSpend.PeersFuture future -> Optional.of(spender + " is the peer's commitment "
                    + future.number() + ", later than all we know: we have lost data, and claim our balance only");
            case FundingSpend.Unknown unknown -> Optional.of(spender + " is none that we know (" + unknown.why()
                    + "): a key may have leaked, funds may be lost");
        };
    }

    /**
     * Nothing is known of the fate of what was in these blocks. The mutual close or the peer's commitment that had
     * closed the channel is published again: ours would be a rival to it, and may be revoked if the database has lost
     * records. So is what we do not know, as a close to an address that was in those records.
     */
    public Decision undone(int fromHeight) {
        if (!state.facts().isUndoneFrom(fromHeight)) {
            return draft.decision();
        }
        Optional<Bytes> former = state.facts().spend().filter(spend -> spend.kind() instanceof FundingSpend.Peers
                || spend.kind() instanceof FundingSpend.MutualClose || spend.kind() instanceof FundingSpend.Unknown)
                .map(ChainFacts.Spend::transaction).filter(transaction -> !transaction.isEmpty());
        record(new Event.BlocksUndone(fromHeight));
        boolean mayPublish = !state.lost() && (former.isPresent() || !state.funded().untrustedImport());
        if (state.facts().spend().isEmpty() && state.transaction().isEmpty() && mayPublish) {
            Bytes again = former.orElseGet(() -> ourCommitment(state, context).build().unsignedTransaction());
            Event closing = new Event.ForceCloseStarted(former.isPresent() ? OnChain.REPEATED
                    : "a reorganisation removed the transaction that had closed it", again);
            draft.bind(closing, former.isPresent() ? new Effect.PublishTx(again)
                    : new Effect.SignBinding(ourCommitment(state, context)));
            state = (OnChain) state.apply(closing);
        }
        return advance();
    }

    public Decision found(Command.RevokedHtlcsFound found) {
        boolean asked = state.facts().spend().filter(spend -> spend.revoked().isEmpty()
                && spend.kind() instanceof FundingSpend.Revoked revoked
                && revoked.number() == found.commitmentNumber()).isPresent();
        if (!asked) {
            return draft.decision();
        }
        List<RevokedHtlc> all = new ArrayList<>(found.htlcs());
        all.addAll(state.funded().debts().revoked().pending());
        all.addAll(ChainClaims.liveHtlcs(state.funded().commitments()));
        all.removeIf(htlc -> !htlc.isIn(found.commitmentNumber()));
        record(new Event.RevokedHtlcsFound(all.stream().distinct().toList()));
        int unexplained = ChainClaims.of(state, context.keys()).orElseThrow().unexplained().size();
        if (unexplained > 0) {
            draft.effect(new Effect.Alert(unexplained + " outputs of the revoked commitment "
                    + found.commitmentNumber() + " are of HTLCs that we do not remember: they stay watched, and are"
                    + " taken if the peer spends them"));
        }
        return advance();
    }

    public Decision ordered(List<SweepOrder> orders) {
        SweepRequests sweeps = sweeps(ChainClaims.of(state, context.keys()));
        orders.forEach(order -> sweeps.execute(order, draft));
        return draft.decision();
    }

    /** Not before every block has been told that may have the preimage. */
    public Enforcement giveUp() {
        draft.link().chain().expiring().forEach((origin, height) -> {
            if (draft.link().knowsAllBlocks(height, context)) {
                resolve(OfferedOutcomes.givenUp(state, origin));
            }
        });
        return this;
    }

    // --- what follows ---

    /** Everything that can be done now: it is decided anew each time, from what is durable alone. */
    public Decision advance() {
        Optional<ChainClaims> claims = ChainClaims.of(state, context.keys());
        if (claims.isEmpty()) {
            awaitSpend();
            return draft.decision();
        }
        askForRevoked();
        OnChainEnd.takenBack(state, claims.get()).forEach(draft::effect);
        if (isOver(claims.get())) {
            end(claims.get());
            return draft.decision();
        }
        if (context.capabilities().receipts()) {
            draft.link().chainHeight().ifPresent(told -> Receipts.send(new OnChainReceipts(state,
                    claims.get().receivedOutputs()).buried(told, context.policy().buriedDepth()), draft));
        }
        watch(claims.get());
        sweeps(claims).request(draft);
        return draft.decision();
    }

    private SweepRequests sweeps(Optional<ChainClaims> claims) {
        return new SweepRequests(state, claims, draft.link().chain(), context);
    }

    /** What is final is judged by how far this channel has been told of the chain, never by a tip ahead of that. */
    private boolean isOver(ChainClaims claims) {
        OptionalInt told = draft.link().chainHeight();
        int depth = context.policy().buriedDepth();
        if (told.isEmpty() || !ChainFacts.isBuried(state.facts().spend().orElseThrow().height(), told.getAsInt(),
                depth)) {
            return false;
        }
        Set<OutPoint> worthless = sweeps(Optional.of(claims)).worthless();
        resolve(OnChainEnd.dead(state, claims, worthless, depth, told.getAsInt()));
        return OnChainEnd.isReached(state, claims, worthless, told.getAsInt(), context) && !recordsPreimage();
    }

    /** The books read the state before the end, which must have the preimage of a forward that was lost as dust. */
    private boolean recordsPreimage() {
        return draft.decision().events().stream().anyMatch(event ->
                event instanceof Event.SettlementRecorded recorded && recorded.settlement().isFulfilled());
    }

    private void awaitSpend() {
        draft.effect(Live.watch(state.funded()));
        state.funded().missingTx(draft.link()).ifPresent(tx -> draft.effect(new Effect.PublishAgain(tx)));
        state.transaction().ifPresent(tx -> draft.effect(state.awaitsOurSignature()
                ? new Effect.Sign(ourCommitment(state, context)) : new Effect.PublishAgain(tx)));
        sweeps(Optional.empty()).request(draft);
    }

    private void askForRevoked() {
        state.facts().spend().filter(spend -> spend.revoked().isEmpty()).ifPresent(spend -> {
            if (spend.kind() instanceof FundingSpend.Revoked revoked) {
                draft.effect(new Effect.FindRevokedHtlcs(revoked.number()));
            }
        });
    }

    /** The funding output is watched on: after a reorganisation another transaction may spend it. */
    private void watch(ChainClaims claims) {
        ChainFacts facts = state.facts();
        OutPoint funding = state.funded().funding().outPoint();
        Set<OutPoint> outputs = new TreeSet<>();
        outputs.add(funding);
        outputs.addAll(claims.watched());
        Set<OutPoint> taken = new TreeSet<>(facts.taken().keySet());
        taken.add(funding);
        draft.effect(new Effect.WatchOutputs(funding, outputs, facts.spend().orElseThrow().height(), facts.blocks(),
                taken));
    }

    private void end(ChainClaims claims) {
        List<ForwardRecord> earned = OnChainEnd.earned(state, claims, context.nowMs());
        if (!earned.isEmpty()) {
            record(new Event.ForwardsEarned(earned));
            draft.effect(new Effect.StoreForwards(earned));
        }
        Receipts.owe(new OnChainReceipts(state, claims.receivedOutputs()).all(), draft, context);
        draft.event(new Event.ChannelClosed(draft.link().chainHeight().orElseThrow()));
        draft.effect(new Effect.ForgetRevoked());
    }
}
