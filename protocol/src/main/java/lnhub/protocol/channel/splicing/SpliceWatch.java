package lnhub.protocol.channel.splicing;

import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.FundingChain;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.enforcement.Enforcement;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/**
 * Follows a pending splice on chain, in every state of the channel: which candidate a block has, and whether a
 * reorganisation has removed it. A close is left to the state's handler, which sees the channel on the output that was
 * spent.
 */
public record SpliceWatch(Live state, PendingSplice splice, Context context) {
    /** No mempool takes a larger one, so it is not worth keeping. */
    private static final int MAX_RELAYED_BYTES = 100_000;

    public static Optional<SpliceWatch> of(ChannelState state, Context context) {
        return state instanceof Live live
                ? live.funded().splices().pending().map(splice -> new SpliceWatch(live, splice, context))
                : Optional.empty();
    }

    private FundingChain fundings() {
        return new FundingChain(state.funded());
    }

    /** @param handler decides a command in a state as if no splice were pending */
    public Decision decide(Command command, Link link, Function<Live, Decision> handler) {
        return switch (command) {
            case Command.OutputSpent spent when isFunding(spent.output()) -> candidate(spent.transaction())
                    .map(attempt -> confirmed(attempt, spent, link))
                    .orElseGet(() -> isTip(spent.output()) ? handler.apply(onTip()) : Decision.none(link));
            case Command.OutputSpentUnconfirmed seen when candidate(seen.transaction()).isPresent() ->
                    Decision.none(link.with(link.chain().withSplice(seen.transaction())));
            // On a funding that is replaced we have no commitment to answer with: only a block counts there.
            case Command.OutputSpentUnconfirmed seen when isFunding(seen.output()) ->
                    isTip(seen.output()) && !splice.isUndone() ? handler.apply(onTip()) : Decision.none(link);
            case Command.FundingDeep(ShortChannelId place) when splice.confirmed().isPresent() -> placed(place, link);
            case Command.FundingUnconfirmed _ when splice.confirmed().isPresent() -> unconfirmed(link);
            default -> handler.apply(state);
        };
    }

    private boolean isFunding(OutPoint output) {
        return output.equals(splice.parent())
                || splice.attempts().stream().anyMatch(attempt -> attempt.funding().outPoint().equals(output));
    }

    /** News of another output is from before the watcher was asked for this one, and is told again if it holds. */
    private boolean isTip(OutPoint output) {
        return fundings().tip().outPoint().equals(output);
    }

    private Live onTip() {
        return state.with(fundings().onTip());
    }

    private Optional<SpliceAttempt> candidate(Bytes transaction) {
        return splice.attempt(ChainTransaction.parse(transaction).txid());
    }

    private Decision confirmed(SpliceAttempt attempt, Command.OutputSpent spent, Link link) {
        if (splice.isConfirmed(attempt.txid())) {
            return Decision.of(link, Live.watch(state.funded()));
        }
        Decision news = Decision.none(link);
        if (!state.isLost() && !fundings().hasCommitmentOn(attempt.txid())) {
            news = Disconnection.lost(state, link, "a block has a splice that we do not remember to have signed");
        } else if (splice.locked().filter(txid -> !txid.equals(attempt.txid())).isPresent()) {
            news = Decision.of(link, new Effect.Alert("a reorganisation has replaced its locked splice by "
                    + attempt.txid().reversed() + ", on which we have no current commitment"));
        }
        return follow(news, new Event.SpliceConfirmed(attempt.txid(), spent.height(),
                Optional.of(spent.transaction()).filter(raw -> raw.length() <= MAX_RELAYED_BYTES)));
    }

    private Decision placed(ShortChannelId place, Link link) {
        boolean known = splice.confirmed().orElseThrow().place().equals(Optional.of(place));
        boolean ofParent = fundings().root().shortChannelId().equals(Optional.of(place));
        return known || ofParent ? Decision.none(link) : Decision.recorded(link, new Event.SplicePlaced(place));
    }

    /** A close on the candidate is in a block that is gone too: when that is told, the candidate is asked for again. */
    private Decision unconfirmed(Link link) {
        boolean closed = state instanceof OnChain ending && ending.spend().isPresent();
        return closed ? Decision.none(link) : follow(Decision.none(link), new Event.SpliceUnconfirmed());
    }

    /** Another output is the tip now. A channel that we have force closed publishes its commitment on that one. */
    private Decision follow(Decision before, Event.OfSplice event) {
        Link link = before.link().with(before.link().chain().onAnotherFunding());
        Decision recorded = before.and(Decision.recorded(link, event));
        Live after = (Live) recorded.appliedTo(state);
        if (!(after instanceof OnChain ending)) {
            return recorded.and(Decision.of(link, Live.watch(after.funded())));
        }
        return recorded.and(ending.transaction().isEmpty() && !ending.lost()
                ? UnilateralClose.forceClose(ending, link, context, ending.reason())
                : new Enforcement(ending, new DecisionDraft(link), context).advance());
    }
}
