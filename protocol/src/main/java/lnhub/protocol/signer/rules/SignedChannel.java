package lnhub.protocol.signer.rules;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * All that the signer knows of one channel.
 *
 * @param fundings each after the one that it spends
 * @param local our commitments that are not revoked: one, or two between the peer's signature and our revocation
 * @param remote the same of the peer's
 * @param secrets those that the peer has revealed
 * @param endedOnChain in no account any more. The commitments still have them, and may confirm after a reorganisation
 * @param approvedFeeratePerKw up to which we may raise the feerate as funder
 * @param exposedMsat of our balance, what a revoked commitment would leave to miners beyond the dust limit
 * @param spend of the funding output, once it is buried
 */
public record SignedChannel(ChannelParams params, int addedAtHeight, List<SignedFunding> fundings, List<Version> local,
        List<Version> remote, SecretStore secrets, List<TrackedHtlc> htlcs,
        List<TrackedHtlc> endedOnChain, int approvedFeeratePerKw, long exposedMsat, Closes closes,
        Optional<Spend> spend) implements Row {

    /**
     * One commitment; its HTLCs are those whose span has its number.
     *
     * @param balanceMsat ours, without HTLCs and splices, and before the funder's fee
     * @param point its holder's per-commitment point
     */
    public record Version(long number, long balanceMsat, int feeratePerKw, PublicKey point) {
    }

    /**
     * What we have signed to end the channel.
     *
     * @param overdraftSat what that has cost beyond the budgets
     */
    public record Closes(boolean mutual, List<Published> published, long overdraftSat) {
        static final Closes NONE = new Closes(false, List.of(), 0);
    }

    /** A commitment of ours. @param delayedScript what its HTLC transactions pay to */
    public record Published(long number, Bytes32 txid, Bytes delayedScript) {
    }

    /**
     * The transaction that has closed the channel.
     *
     * @param htlcs its HTLC outputs that nobody has taken, unless it is revoked
     * @param breach the secret that had revoked it
     * @param penalties the outputs that the revocation key opens and nobody has taken
     */
    public record Spend(Bytes32 txid, int height, List<HtlcOutput> htlcs, Optional<FundingSpend.Revoked> breach,
            List<Claim> penalties) {
    }

    public record HtlcOutput(int index, boolean offered, long id) {
    }

    /** The part of a ref from which the channel's keys derive. Two refs may share it, two channels may not. */
    static Bytes keyOf(ChannelRef ref) {
        return ref.value().toBytes().slice(0, ChannelKeys.PATH_SIZE);
    }

    @Override
    public Object key() {
        return keyOf(params.ref());
    }

    /** The funding that a close would spend: the latest that is buried, or else the first. */
    public SignedFunding funding() {
        return current(fundings);
    }

    static SignedFunding current(List<SignedFunding> fundings) {
        return fundings.reversed().stream().filter(SignedFunding::isBuried).findFirst().orElse(fundings.getFirst());
    }

    /** The transactions whose confirmation, or whose outputs, matter to it. */
    Set<Bytes32> txids() {
        Set<Bytes32> txids = new HashSet<>();
        fundings.forEach(funding -> txids.add(funding.outPoint().txid()));
        closes.published.forEach(commitment -> txids.add(commitment.txid));
        spend.ifPresent(close -> {
            txids.add(close.txid);
            close.penalties.forEach(claim -> txids.add(claim.outPoint().txid()));
        });
        return txids;
    }
}
