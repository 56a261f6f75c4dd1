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
 * first of them is raised for all, and takes the place of the others. Only those that have offered their own
 * budget: together they are heavier, and have to pay his rate too (rule 6). What the wallet holds back gains nothing.
 */
final class BeatenParts {
    private BeatenParts() {
    }

    /** @return the claims to go on with: one that others have joined has their outputs too, and they keep no coins */
    static List<PublishedClaim> joined(List<PublishedClaim> published, Collection<Claim> open, Bytes script,
            Context context, DecisionDraft draft) {
        int nextHeight = context.blockHeight() + 1;
        Rivals rivals = draft.link().chain().rivals();
        Set<OutPoint> raced = open.stream().filter(claim -> claim.isRacedFor(nextHeight)).map(Claim::outPoint)
                .collect(Collectors.toSet());
        List<PublishedClaim> beaten = published.stream().filter(claim -> !claim.coins().isEmpty()
                && rivals.haveBeaten(claim) && !rivals.divide(claim.outputs()) && raced.containsAll(claim.outputs()))
                .filter(claim -> hasOfferedItsBudget(claim, open, script, context)).toList();
        List<PublishedClaim> all = new ArrayList<>(published);
        for (List<PublishedClaim> parts : beaten.stream()
                .collect(Collectors.groupingBy(claim -> rivals.txids().get(claim.outputs().getFirst()))).values()) {
            List<PublishedClaim> others = parts.subList(1, parts.size());
            all.set(all.indexOf(parts.getFirst()), withOutputs(parts.getFirst(), others));
            all.removeAll(others);
            others.forEach(part ->
                    draft.effect(new Effect.ReleaseCoins(ClaimBatch.purpose(part.outputs().getFirst()))));
        }
        return all;
    }

    private static boolean hasOfferedItsBudget(PublishedClaim part, Collection<Claim> open, Bytes script,
            Context context) {
        ClaimBatch batch = ClaimBatch.of(open.stream().filter(claim -> part.spends(claim.outPoint())).toList(),
                context.blockHeight() + 1);
        return !part.isWellBelow(batch.highest(part.coins().size(), script, context));
    }

    private static PublishedClaim withOutputs(PublishedClaim first, List<PublishedClaim> others) {
        return new PublishedClaim(first.txid(), first.transaction(), Stream.concat(Stream.of(first), others.stream())
                .flatMap(part -> part.outputs().stream()).toList(), first.coins(), first.feeSat(),
                first.feeratePerKw(), first.height(), first.highestFeeSat());
    }
}
