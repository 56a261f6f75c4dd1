package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/**
 * Claims of ours that one rival keeps out of the mempool, in a race. Each would have to outbid his whole fee (BIP 125,
 * rule 3) with half of its own HTLCs, and he chooses how they are parted, by the claims that he shows first. So the
 * first of them is raised for all, and takes the place of the others. Together they are heavier, and have to pay his
 * rate too (rule 6): where budget and wallet do not pay the next offer for all, only those join that have offered their
 * own budget.
 */
final class BeatenParts {
    private BeatenParts() {
    }

    /** @return the claims to go on with: one that others have joined has their outputs too, and they keep no coins */
    static List<PublishedClaim> joined(OnChain state, Collection<Claim> open, Bytes script, Context context,
            DecisionDraft draft) {
        List<PublishedClaim> published = state.claims();
        int nextHeight = context.blockHeight() + 1;
        Rivals rivals = draft.link().chain().rivals();
        Set<OutPoint> raced = open.stream().filter(claim -> claim.isRacedFor(nextHeight)).map(Claim::outPoint)
                .collect(Collectors.toSet());
        List<PublishedClaim> beaten = published.stream().filter(claim -> !claim.coins().isEmpty()
                && rivals.haveBeaten(claim) && !rivals.divide(claim.outputs()) && raced.containsAll(claim.outputs()))
                .toList();
        List<PublishedClaim> all = new ArrayList<>(published);
        for (List<PublishedClaim> ofOneRival : beaten.stream()
                .collect(Collectors.groupingBy(claim -> rivals.txids().get(claim.outputs().getFirst()))).values()) {
            List<PublishedClaim> parts = paysNextOfferOfAll(ofOneRival, open, state, script, context) ? ofOneRival
                    : ofOneRival.stream().filter(part -> hasOfferedItsBudget(part, open, script, context)).toList();
            if (parts.isEmpty()) {
                continue;
            }
            List<PublishedClaim> others = parts.subList(1, parts.size());
            all.set(all.indexOf(parts.getFirst()), withOutputs(parts.getFirst(), others));
            all.removeAll(others);
            others.forEach(part ->
                    draft.effect(new Effect.ReleaseCoins(ClaimBatch.purpose(part.outputs().getFirst()))));
        }
        return all;
    }

    /** Else the first part to outbid him spends the wallet on his fee, and he has the others for the estimate. */
    private static boolean paysNextOfferOfAll(List<PublishedClaim> parts, Collection<Claim> open, OnChain state,
            Bytes script, Context context) {
        ClaimBatch all = batch(parts, open, context);
        int coins = parts.stream().mapToInt(part -> part.coins().size()).sum();
        long mostPerKw = Math.min(all.highest(coins, script, context),
                all.ratePaidWith(context.feerates().claimSat(ClaimWeight.of(state)), coins));
        return parts.stream().allMatch(part -> 2 * part.feeratePerKw() <= mostPerKw);
    }

    private static boolean hasOfferedItsBudget(PublishedClaim part, Collection<Claim> open, Bytes script,
            Context context) {
        return !part.isWellBelow(batch(List.of(part), open, context).highest(part.coins().size(), script, context));
    }

    private static ClaimBatch batch(List<PublishedClaim> parts, Collection<Claim> open, Context context) {
        return ClaimBatch.of(open.stream().filter(claim -> parts.stream()
                .anyMatch(part -> part.spends(claim.outPoint()))).toList(), context.blockHeight() + 1);
    }

    private static PublishedClaim withOutputs(PublishedClaim first, List<PublishedClaim> others) {
        return new PublishedClaim(first.txid(), first.transaction(), Stream.concat(Stream.of(first), others.stream())
                .flatMap(part -> part.outputs().stream()).toList(), first.coins(), first.feeSat(),
                first.feeratePerKw(), first.height(), first.highestFeeSat());
    }
}
