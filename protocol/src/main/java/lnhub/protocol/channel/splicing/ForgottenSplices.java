package lnhub.protocol.channel.splicing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.LaterBackup;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.FundingWitness;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.TransactionOutput;

/**
 * Finds the funding output of a channel that was spliced after its backup or database dump was made. The peer may have
 * changed its funding key, so all outputs of the splice are watched until a witness shows ours. The splice then becomes
 * a confirmed candidate, as does each one after it, and {@link SpliceWatch} follows them through reorganisations.
 */
public final class ForgottenSplices {
    private ForgottenSplices() {
    }

    /** Empty unless the transaction spends the new funding output. The watcher tells of it again for that output. */
    public static Optional<Decision> follow(OnChain state, Command.OutputSpent spent, Link link) {
        return state.facts().spend().filter(spend -> spend.kind().equals(FundingSpend.Unknown.SPLICE))
                .flatMap(splice -> fundingOutput(state.funded().funding(), splice, spent).map(output -> {
                    List<Event> events = new ArrayList<>();
                    if (!state.funded().splices().has(output.outPoint())) {
                        events.add(new Event.SpliceNegotiated(
                                SpliceAttempt.restored(state.funded().funding(), output)));
                    }
                    events.add(new Event.SpliceConfirmed(splice.txid(), splice.height(), Optional.empty()));
                    return watching(state, events, link);
                }));
    }

    private static Optional<FundingOutput> fundingOutput(Funding former, ChainFacts.Spend splice,
            Command.OutputSpent spent) {
        List<TransactionOutput> outputs = ChainTransaction.parse(splice.transaction()).outputs();
        return ChainTransaction.parse(spent.transaction()).inputs().stream()
                .filter(input -> input.outPoint().txid().equals(splice.txid()))
                .flatMap(input -> {
                    TransactionOutput output = outputs.get(input.outPoint().index());
                    return FundingWitness.peerKey(input, former.localKey())
                            .map(key -> new FundingOutput(input.outPoint(), output.amountSat(), former.localKey(), key))
                            .filter(funding -> funding.scriptPubkey().equals(output.scriptPubkey())).stream();
                }).findFirst();
    }

    /** A backup that is no later than what the channel knows changes nothing. */
    public static Decision restore(Live state, Command.Restore backup, Link link) {
        List<Event> events = LaterBackup.news(state, backup);
        if (events.stream().anyMatch(Event.Restored.class::isInstance)) {
            return watching(state, events, link);
        }
        return events.isEmpty() ? Decision.none(link) : new Decision.Recorded(link, events, List.of());
    }

    private static Decision watching(Live state, List<Event> events, Link link) {
        DecisionDraft draft = new DecisionDraft(link.with(link.chain().onAnotherFunding()));
        events.forEach(draft::event);
        draft.effect(Live.watch(((Live) draft.applyTo(state)).funded()));
        return draft.decision();
    }
}
