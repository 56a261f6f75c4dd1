package lnhub.protocol.channel;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Preimages;
import lnhub.protocol.units.Bytes32;

/**
 * An older database may lack the preimage with which we are taking an HTLC of the peer's. Our claim in the mempool
 * shows it. Without it that claim would not be raised, and the channel would end before a block has it.
 */
final class ForgottenPreimages {
    private ForgottenPreimages() {
    }

    static void recall(ChainTransaction seen, OnChain state, DecisionDraft draft, Context context) {
        ChainClaims.of(state, context.signer()).ifPresent(claims -> seen.inputs().stream()
                .map(input -> claims.htlcs().get(input.outPoint()))
                .filter(output -> output != null && !output.offeredByUs())
                .flatMap(output -> state.funded().commitments().received().get(output.htlc().id()).stream())
                .filter(htlc -> htlc.isCommitted() && htlc.settlement().isEmpty() && htlc.removal().isEmpty())
                .forEach(htlc -> shown(seen, htlc.paymentHash()).ifPresent(preimage ->
                        draft.event(new Event.SettlementRecorded(htlc.id(), new Settlement.Fulfilled(preimage))))));
    }

    private static Optional<Bytes32> shown(ChainTransaction seen, Bytes32 paymentHash) {
        return Optional.ofNullable(Preimages.revealed(seen, Set.of(paymentHash)).get(paymentHash));
    }
}
