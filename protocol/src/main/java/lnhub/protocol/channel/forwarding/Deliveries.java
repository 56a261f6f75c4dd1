package lnhub.protocol.channel.forwarding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.OutPoint;

/**
 * HTLCs for this node itself are delivered again until their payee has answered. That costs nothing, and a payee that
 * was paid has answered once: without the preimage the peer need only stay away until the HTLC has expired. Nor does
 * an invoice that holds one hear of it in any other way.
 */
final class Deliveries {
    private Deliveries() {
    }

    /**
     * What has no output that a preimage claims is delivered as gone: dust, what the peer has taken, or any HTLC when
     * the channel has ended with a commitment that we do not know. A channel that has lost data may have failed an HTLC
     * back since: it delivers what has such an output, and what no invoice takes for a payment any more, so that one
     * that holds it cancels.
     */
    static void repeat(Live state, DecisionDraft draft, Context context) {
        List<Htlc.Received> open = state.funded().awaitingPayee().stream().filter(htlc ->
                !draft.link().isRemoving(htlc.id()))
                .toList();
        Optional<Map<Long, OutPoint>> outputs = !open.isEmpty() && state instanceof OnChain ended
                && !isPenaltyInDoubt(ended, draft.link(), context)
                ? ChainClaims.of(ended, context.keys()).map(ChainClaims::receivedOutputs) : Optional.empty();
        for (Htlc.Received htlc : open) {
            Optional<OutPoint> output = outputs.map(all -> all.get(htlc.id()))
                    .filter(there -> !isTakenByPeer(state, there));
            boolean gone = outputs.isPresent() && output.isEmpty();
            boolean claimable = state instanceof OnChain ended
                    && output.filter(there -> !ended.facts().isTaken(there)).isPresent();
            boolean late = htlc.cltvExpiry() - context.blockHeight() < ChannelPolicy.LEAST_FINAL_BLOCKS;
            if (gone || claimable || late || !state.isLost()) {
                Admission.repeat(htlc, state.funded(), draft.link(), context).ifPresent(again ->
                        draft.effect(gone && again instanceof Effect.Deliver deliver ? deliver.gone() : again));
            }
        }
    }

    /** An undone block changes nothing: it has expired, or he has the secret that also takes what our claim pays to. */
    private static boolean isTakenByPeer(Live state, OutPoint output) {
        return state instanceof OnChain ended && ended.facts().isTaken(output)
                && !ended.facts().taken().get(output).preimage();
    }

    /**
     * A penalty takes the HTLCs' money too. Where its block is undone, only a preimage does, and a payee cannot take
     * back a refusal. So he hears of a revoked commitment a block before the channel can end with it. The tip
     * says nothing of that: after a start it may be of a chain without that block.
     */
    private static boolean isPenaltyInDoubt(OnChain state, Link link, Context context) {
        int told = link.chainHeight().orElse(-1);
        return state.facts().spend().filter(spend -> spend.kind() instanceof FundingSpend.Revoked
                && !ChainFacts.isBuried(spend.height(), told + 1, context.policy().buriedDepth())).isPresent();
    }
}
