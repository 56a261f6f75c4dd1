package lnhub.protocol.channel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Preimages;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes32;

/** How HTLCs that we offered end on chain, so that it can be told upstream (BOLT 5, "HTLC Output Handling"). */
public final class OfferedOutcomes {
    private static final Settlement DEAD =
            new Settlement.Rejected(new FailureMessage.PermanentChannelFailure().encode());

    private OfferedOutcomes() {
    }

    /** By whom they are owed to. Who was told one outcome is owed no other. */
    public static Map<Origin, Settlement> byOrigin(OnChain state, Map<Long, Settlement> outcomes) {
        Map<Origin, Settlement> byOrigin = new LinkedHashMap<>();
        outcomes.forEach((id, outcome) -> state.funded().commitments().offered().get(id)
                .filter(htlc -> isOpen(state, htlc)).ifPresent(htlc -> byOrigin.put(htlc.origin(), outcome)));
        return byOrigin;
    }

    /** Of a zero-conf channel that is forgotten: nobody can claim what is left in it. */
    static Map<Origin, Settlement> withoutFunding(Live state) {
        Map<Origin, Settlement> dead = new LinkedHashMap<>();
        state.funded().commitments().offered().htlcs().stream().filter(htlc -> isOpen(state, htlc.origin()))
                .forEach(htlc -> dead.put(htlc.origin(), failure(htlc)));
        return dead;
    }

    /** Those whose origin does not know yet how they end. */
    public static List<Htlc.Offered> open(OnChain state) {
        return state.funded().commitments().offered().htlcs().stream().filter(htlc -> isOpen(state, htlc)).toList();
    }

    private static boolean isOpen(OnChain state, Htlc.Offered htlc) {
        return !isFulfilled(htlc) && !state.resolved().contains(htlc.id());
    }

    /** Whether it is carried for this origin, without an outcome that was told. */
    public static boolean isOpen(Live state, Origin origin) {
        return state.funded().commitments().offered().htlcs().stream().filter(htlc -> htlc.origin().equals(origin))
                .anyMatch(htlc -> state instanceof OnChain onChain ? isOpen(onChain, htlc) : !isFulfilled(htlc));
    }

    /** A preimage that came over the wire is owed already, see {@link Event.CommitmentReceived}. */
    public static boolean isFulfilled(Htlc.Offered htlc) {
        return htlc.removal().filter(removal -> removal.settlement().isFulfilled()).isPresent();
    }

    public static Map<Long, Settlement> revealed(OnChain state, ChainTransaction transaction) {
        Set<Bytes32> hashes = open(state).stream().map(Htlc.Offered::paymentHash).collect(Collectors.toSet());
        return fulfilled(state, hashes.isEmpty() ? Map.of() : Preimages.revealed(transaction, hashes));
    }

    /** A preimage is good for every HTLC with its hash, whatever becomes of the one that it was shown for. */
    public static Map<Long, Settlement> fulfilled(OnChain state, Map<Bytes32, Bytes32> preimages) {
        Map<Long, Settlement> outcomes = new LinkedHashMap<>();
        for (Htlc.Offered htlc : open(state)) {
            Bytes32 preimage = preimages.get(htlc.paymentHash());
            if (preimage != null) {
                outcomes.put(htlc.id(), new Settlement.Fulfilled(preimage));
            }
        }
        return outcomes;
    }

    /** What the peer has fulfilled on the last connection without a commitment_signed to follow. */
    public static Map<Long, Settlement> received(Link link) {
        Map<Long, Settlement> outcomes = new LinkedHashMap<>();
        for (Update update : link.received()) {
            if (update instanceof Update.Remove remove && remove.settlement().isFulfilled()) {
                outcomes.put(remove.id(), remove.settlement());
            }
        }
        return outcomes;
    }

    /** What the peer has failed is failed with its reason. */
    public static Settlement failure(Htlc.Offered htlc) {
        return htlc.removal().map(Htlc.Removal::settlement).orElse(DEAD);
    }

    /**
     * Upstream there is no more time (BOLT 5: "the incoming HTLC must be failed before its own timeout"). Whether the
     * HTLC is dead or only stuck in a congested chain, waiting would cost the upstream channel too. A preimage that
     * was told stays owed, but may not be paid for.
     */
    public static Map<Long, Settlement> givenUp(OnChain state, Origin origin) {
        return state.funded().commitments().offered().htlcs().stream()
                .filter(htlc -> htlc.origin().equals(origin) && !state.failed().contains(htlc.id())).findFirst()
                .map(htlc -> Map.of(htlc.id(), isOpen(state, htlc) ? failure(htlc) : DEAD)).orElse(Map.of());
    }
}
