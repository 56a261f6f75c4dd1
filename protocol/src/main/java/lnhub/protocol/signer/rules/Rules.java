package lnhub.protocol.signer.rules;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelAnnouncement;

/**
 * The validating signer as pure functions of its state. They change nothing: the caller applies an outcome's rows,
 * stores them, and only then signs what was granted. A request that is repeated is granted again and charged once.
 */
public final class Rules {
    private final SignerState state;
    private final SignerContext context;
    private final Set<Rule> enforced;

    public Rules(SignerState state, SignerContext context) {
        this(state, context, EnumSet.allOf(Rule.class));
    }

    /** For the simulation that shows each rule to be needed. */
    Rules(SignerState state, SignerContext context, Set<Rule> enforced) {
        this.state = state;
        this.context = context;
        this.enforced = enforced;
    }

    // --- the hub ---

    /** What must be looked up for {@link SignerContext#output} before this is decided. */
    public static List<OutPoint> inputs(SignerRequest request) {
        return switch (request) {
            case SignerRequest.SignClaim claim -> inputs(claim.transaction());
            case SignerRequest.AddSplice add -> add.splice().inputs().stream()
                    .filter(input -> input.owner() != Owner.SHARED).map(SharedTransaction.Input::outPoint).toList();
            default -> List.of();
        };
    }

    public static List<OutPoint> inputs(WalletRequest request) {
        return request instanceof WalletRequest.SignTransaction sign ? inputs(sign.transaction()) : List.of();
    }

    private static List<OutPoint> inputs(UnsignedTransaction transaction) {
        return transaction.inputs().size() == 1 ? List.of() : SpendingRules.inputs(transaction);
    }

    public Outcome decide(ChannelRef ref, SignerRequest request) {
        return outcome(draft -> {
            Supplier<CommitmentRules> commitments = () -> new CommitmentRules(draft, draft.channel(ref));
            Supplier<SpliceCandidateRules> splices = () -> new SpliceCandidateRules(draft, draft.channel(ref));
            SpendingRules spending = new SpendingRules(draft);
            switch (request) {
                case SignerRequest.GetKeys _, SignerRequest.GetPoint _ -> { }
                case SignerRequest.AddChannel add -> new OpeningRules(draft).add(ref, add);
                case SignerRequest.ReserveHtlcs reserve -> commitments.get().reserve(reserve);
                case SignerRequest.ApproveFeerate(int feeratePerKw) -> commitments.get().approveFeerate(feeratePerKw);
                case SignerRequest.SignRemoteCommitment theirs -> commitments.get().signRemote(theirs);
                case SignerRequest.ValidateRevocation(long number, Bytes32 secret) ->
                        commitments.get().revokeRemote(number, secret);
                case SignerRequest.ValidateLocalCommitment ours -> commitments.get().validateLocal(ours);
                case SignerRequest.RevokeLocalCommitment(long number) -> commitments.get().revokeLocal(number);
                case SignerRequest.SignLocalCommitment(CommitmentTerms terms) -> commitments.get().signLocal(terms);
                case SignerRequest.AddSplice add -> splices.get().add(add);
                case SignerRequest.SignSplice sign -> splices.get().sign(sign);
                case SignerRequest.LockSplice(Bytes32 txid) -> splices.get().lock(txid);
                case SignerRequest.ApproveDelivery(Bytes script) ->
                        spending.approveDelivery(draft.channel(ref), script);
                case SignerRequest.SignClosing close -> spending.signClose(draft.channel(ref), close);
                case SignerRequest.SignClaim claim -> spending.signClaim(ref, claim);
                case SignerRequest.SignJustice justice -> spending.signJustice(justice);
                // With fields of any length, its bytes could be those that a spend of the funding output signs.
                case SignerRequest.SignAnnouncement(ChannelAnnouncement announcement) ->
                        draft.require(Rule.KNOWN_CHANNEL, announcement.features().bits().isEmpty()
                                && announcement.extra().isEmpty()
                                && announcement.chainHash().equals(draft.policy.chainHash()),
                                "the announcement is for another chain, or has features or unknown fields");
            }
        });
    }

    public Outcome decide(WalletRequest request) {
        return outcome(draft -> {
            switch (request) {
                case WalletRequest.SignTransaction sign -> new SpendingRules(draft).signWallet(sign);
                case WalletRequest.Reserve reserve -> new SpendingRules(draft).reserve(reserve);
                // Its prefix keeps the signature from being that of a transaction.
                case WalletRequest.SignMessage _ -> { }
            }
        });
    }

    private Outcome outcome(Consumer<Draft> decision) {
        try {
            return Outcome.granted(rows(decision));
        } catch (Draft.Refusal refusal) {
            return new Outcome(List.of(), Optional.of(refusal.answer));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException malformed) {
            return Outcome.refused(Rule.KNOWN_CHANNEL, "the request is malformed: " + malformed.getMessage());
        }
    }

    private List<Row> rows(Consumer<Draft> decision) {
        Draft draft = new Draft(state, context, enforced);
        decision.accept(draft);
        return draft.finish();
    }

    // --- the chain ---

    /** Each block in turn, once it is buried. Never refused. @param hash in internal byte order */
    public Outcome connect(int height, Bytes32 hash, List<ChainTransaction> transactions) {
        return Outcome.granted(rows(draft -> {
            new ChainRules(draft, height).connect(transactions);
            draft.add(new Row.Tip(height, hash));
        }));
    }

    /** After a reorganisation of blocks that were buried. The caller connects the new ones from this height on. */
    public Outcome disconnect(int fromHeight) {
        return Outcome.granted(rows(draft -> new ChainRules(draft, fromHeight).disconnect()));
    }

    /**
     * The penalties that the hub has had its time for. Their feerate doubles while they do not confirm.
     *
     * @param tip the height of the best block
     * @param sinceHeight from which on the caller has published them; earlier blocks have not passed them over
     * @param script of the wallet
     */
    public List<Penalty> penalties(int tip, int sinceHeight, Bytes script) {
        return !enforced.contains(Rule.PENALTY) ? List.of() : state.channels().stream()
                .flatMap(channel -> Penalty.due(channel, tip, sinceHeight, context.feeratePerKw(), script)).toList();
    }

    // --- the operator ---

    /** Why a channel cannot be adopted now. */
    public static Optional<String> obstacle(Live channel) {
        return OpeningRules.obstacle(channel);
    }

    /**
     * Takes over channels as a stopped hub has stored them; all at once, so that forwards find their cover. The caller
     * adds their {@link Row.RevokedHtlcs}, and connects the blocks from before each funding that has no short channel
     * id, and from before each close.
     */
    public Outcome adopt(List<? extends Live> channels) {
        Outcome adopted = outcome(draft -> channels.forEach(new OpeningRules(draft)::adopt));
        // Payments that are under way may exceed the budget, and are no reason to stop.
        return new Outcome(adopted.rows().stream().filter(row -> !(row instanceof Budgets)).toList(),
                adopted.refusal());
    }

    /**
     * With which the operator closes a channel when neither the hub nor the peer will. Its requests are decided like
     * the hub's. Empty if the channel is unknown or closed, or the peer has signed nothing yet.
     */
    public Optional<Unsigned.LocalCommitment> latestCommitment(ChannelRef ref) {
        Draft draft = new Draft(state, context, enforced);
        return state.channel(ref).flatMap(known -> new CommitmentRules(draft, draft.edit(known)).latestLocal());
    }

    /** Raises a budget once, for 24 hours. @param fees whether it is that of fees */
    public Outcome approve(boolean fees, long sat) {
        if (sat <= 0 || sat > UnsignedTransaction.MAX_MONEY_SAT / 100) {
            throw new IllegalArgumentException("an approval is 1 to " + UnsignedTransaction.MAX_MONEY_SAT / 100
                    + " sat, not " + sat);
        }
        Budgets now = state.budgets();
        return Outcome.granted(List.of(fees
                ? new Budgets(now.spending(), now.fees().approving(sat, context.nowMs()), now.stopped())
                : new Budgets(now.spending().approving(sat, context.nowMs()), now.fees(), now.stopped())));
    }

    /** Ends a stop. The operator has accepted the loss, so it no longer counts against the budget. */
    public Outcome resume() {
        Budgets now = state.budgets();
        return Outcome.granted(now.stopped().isEmpty() ? List.of()
                : List.of(new Budgets(now.spending().cleared(), now.fees(), Optional.empty())));
    }

    public SignerStatus.Accounts accounts() {
        SignerPolicy policy = context.policy();
        Exposure exposure = state.exposure();
        return new SignerStatus.Accounts(state.height(), state.channelCount(),
                usage(state.budgets().spending(), policy.dailyBudgetSat(), exposure.uncoveredMsat()),
                usage(state.budgets().fees(), policy.dailyFeeBudgetSat(), 0),
                new SignerStatus.Usage(Math.ceilDiv(exposure.inFlightMsat(), 1000), policy.maxInFlightSat()));
    }

    private SignerStatus.Usage usage(Budget budget, long dailySat, long pendingMsat) {
        long nowMs = context.nowMs();
        return new SignerStatus.Usage(Math.ceilDiv(budget.spentMsat(nowMs) + pendingMsat, 1000),
                budget.limitMsat(dailySat, nowMs) / 1000);
    }
}
