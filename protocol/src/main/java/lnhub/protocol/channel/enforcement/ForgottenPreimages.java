package lnhub.protocol.channel.enforcement;

import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;

/**
 * An older database may lack the preimage with which we are taking an HTLC of the peer's. Our claim in the mempool
 * shows it. Without it that claim would not be raised, and the channel would end before a block has it.
 */
public final class ForgottenPreimages {
    private ForgottenPreimages() {
    }

    /** Also where a failure was recorded since: on chain the peer never hears of that. */
    public static void recall(ChainTransaction seen, OnChain state, DecisionDraft draft, Context context) {
        ChainClaims.of(state, context.keys()).ifPresent(claims -> seen.inputs().forEach(input ->
                Optional.ofNullable(claims.htlcs().get(input.outPoint())).filter(output -> !output.offeredByUs())
                        .flatMap(output -> state.funded().commitments().received().get(output.htlc().id()))
                        .filter(htlc -> htlc.isCommitted() && htlc.preimage().isEmpty())
                        .flatMap(htlc -> shown(input, htlc.paymentHash()).map(preimage ->
                                new Event.SettlementRecorded(htlc.id(), new Settlement.Fulfilled(preimage))))
                        .ifPresent(draft::event)));
    }

    /** Only we can take the output with it. In any other input the peer could start a race once his pin is in place. */
    private static Optional<Bytes32> shown(ChainTransaction.Input input, Bytes32 paymentHash) {
        return input.witness().stream().filter(item -> item.length() == Bytes32.SIZE
                && Hashes.sha256(item.unsafeArray()).equals(paymentHash)).findFirst()
                .map(item -> Bytes32.wrap(item.toArray()));
    }
}
