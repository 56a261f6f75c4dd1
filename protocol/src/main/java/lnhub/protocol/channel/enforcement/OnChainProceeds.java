package lnhub.protocol.channel.enforcement;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.signer.ChannelPublicKeys;

/**
 * What we have taken of a channel's outputs so far.
 *
 * @param claims confirmed ones of ours, each with the transaction that has it
 * @param earned ids of the peer's HTLCs whose forwards have paid us
 */
public record OnChainProceeds(Map<Claim, ChainFacts.Taken> claims, long limboSat, Set<Long> earned) {
    /** Empty while nothing has spent the funding output. */
    public static Optional<OnChainProceeds> of(OnChain state, ChannelPublicKeys keys) {
        return ChainClaims.of(state, keys).map(all -> {
            Map<Claim, ChainFacts.Taken> ours = new LinkedHashMap<>();
            for (Claim claim : all.all()) {
                ChainFacts.Taken taken = state.facts().taken().get(claim.outPoint());
                if (claim.kind() != Claim.Kind.ANCHOR && taken != null && isOurs(claim, taken, state)) {
                    ours.put(claim, taken);
                }
            }
            return new OnChainProceeds(ours, OnChainBalances.of(state, all).limboSat(),
                    OnChainEnd.earned(state, all, 0).stream().map(ForwardRecord::htlcId).collect(Collectors.toSet()));
        });
    }

    /** On our commitment only the preimage tells our HTLC transaction from the peer's claim. */
    private static boolean isOurs(Claim claim, ChainFacts.Taken taken, OnChain state) {
        return claim.secondStage().isEmpty() ? OnChainBalances.isLast(claim, taken, state)
                : taken.preimage() == (claim.kind() == Claim.Kind.HTLC_SUCCESS);
    }
}
