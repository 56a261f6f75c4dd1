package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;

/**
 * Coins that a claim has spent, and its replacement does not: another may need them before a block has that. Only the
 * channel can tell them from those of a replacement that is on its way to the mempool. It names them whenever the
 * wallet says that they are still kept, so that no crash and no lost message leaves them there.
 */
final class LeftCoins {
    private LeftCoins() {
    }

    /** None before the commitment is in a block: what its child leaves stays kept for the HTLCs that follow. */
    static Optional<Effect.ReleaseLeftCoins> among(Command.CoinsReserved reserved, OnChain state) {
        List<OutPoint> left = reserved.coins().stream()
                .filter(coin -> state.claims().stream().noneMatch(claim -> claim.coins().contains(coin)))
                .filter(state.coins()::contains).map(FeeInput::outPoint).toList();
        return left.isEmpty() || state.facts().spend().isEmpty() ? Optional.empty()
                : Optional.of(new Effect.ReleaseLeftCoins(reserved.purpose(), left));
    }
}
