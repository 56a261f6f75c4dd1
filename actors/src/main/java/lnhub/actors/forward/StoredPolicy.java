package lnhub.actors.forward;

import java.util.Optional;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/**
 * A channel's own policy.
 *
 * @param pinned whether the fee engine must leave it alone
 */
public record StoredPolicy(RelayPolicy policy, boolean pinned, Former former) {

    /**
     * The rates that the fee engine has replaced. Unlike {@link FormerPolicies} they last for hours, and are stored.
     *
     * @param untilMs since 1970
     */
    public record Former(long ppm, int inboundPpm, long untilMs) {
        public static final Former NONE = new Former(0, 0, 0);

        /** With another replaced policy. While both are accepted, the lower rates count. */
        public Former and(RelayPolicy replaced, long nowMs, long acceptedUntilMs) {
            long replacedPpm = replaced.feeProportionalMillionths();
            int replacedInbound = replaced.inbound().proportionalMillionths();
            return nowMs >= untilMs ? new Former(replacedPpm, replacedInbound, acceptedUntilMs)
                    : new Former(Math.min(ppm, replacedPpm), Math.min(inboundPpm, replacedInbound), acceptedUntilMs);
        }
    }

    public static StoredPolicy pinned(RelayPolicy policy) {
        return new StoredPolicy(policy, true, Former.NONE);
    }

    /** The same fee without the engine's HTLC limit and inbound discount, for when it does not move them. */
    public static RelayPolicy withoutEngine(RelayPolicy policy) {
        return new RelayPolicy(policy.feeBaseMsat(), policy.feeProportionalMillionths(), policy.cltvExpiryDelta(),
                policy.htlcMinimumMsat(), Long.MAX_VALUE);
    }

    /**
     * Whether the engine has set it; an unpinned policy is the operator's until then. Only the engine stores the rates
     * that a policy has replaced, and it always does.
     */
    public boolean isByEngine() {
        return !pinned && former.untilMs != 0;
    }

    /** A policy of the engine must not miss a cltv_expiry_delta that the operator has raised for all. */
    StoredPolicy inForce(RelayPolicy defaults, boolean engineApplies) {
        RelayPolicy kept = engineApplies ? policy : withoutEngine(policy);
        return !isByEngine() ? this : new StoredPolicy(new RelayPolicy(kept.feeBaseMsat(),
                kept.feeProportionalMillionths(), Math.max(kept.cltvExpiryDelta(), defaults.cltvExpiryDelta()),
                kept.htlcMinimumMsat(), kept.htlcMaximumMsat(), kept.inbound()), false, former);
    }

    /** What payers with old gossip may still go by, whatever htlc_maximum_msat was. */
    Optional<RelayPolicy> formerAt(long nowMs) {
        return nowMs >= former.untilMs ? Optional.empty() : Optional.of(new RelayPolicy(policy.feeBaseMsat(),
                former.ppm, policy.cltvExpiryDelta(), policy.htlcMinimumMsat(), Long.MAX_VALUE,
                new InboundFee(0, former.inboundPpm)));
    }
}
