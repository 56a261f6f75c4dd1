package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.rules.SignedChannel.Version;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** How a channel comes to the signer: opened by the hub, or adopted by the operator. */
record OpeningRules(Draft draft) {
    /** Two weeks, the most that any implementation asks for by default. */
    private static final int MAX_TO_SELF_DELAY = 2016;
    /** BOLT 3, "Dust Limits": a commitment with a smaller output is not relayed. */
    private static final int MIN_DUST_LIMIT_SAT = 354;

    void add(ChannelRef ref, SignerRequest.AddChannel request) {
        ChannelParams params = request.params();
        FundingOutput funding = request.funding();
        ChannelPublicKeys keys = draft.context.keys(ref);
        Version ours = new Version(0, request.localMsat(), request.feeratePerKw(), keys.commitmentPoint(0));
        Version theirs = new Version(0, request.localMsat(), request.feeratePerKw(), request.remotePoint());
        if (draft.state.channel(ref).filter(known -> known.params().equals(params)
                && known.funding().output().equals(funding) && known.remote().equals(List.of(theirs))).isPresent()) {
            return;
        }
        draft.requireRunning();
        // A ref of lnd's names each key by itself, so a new one could share some with another channel.
        draft.require(Rule.FRESH_KEYS, draft.state.find(SignedChannel.keyOf(ref), Row.class).isEmpty()
                && LndKeyPath.of(ref).isEmpty(), "the keys of channel %s are not new", ref);
        draft.require(Rule.KNOWN_CHANNEL, params.ref().equals(ref) && funding.localKey().equals(keys.fundingKey())
                && params.local().basepoints().equals(keys.basepoints()), "the channel does not have our keys");
        checkLimits(params);
        CommitmentRules.requireRelayed(draft, params.format(), request.feeratePerKw());
        checkFunding(funding);
        ChannelDraft channel = draft.edit(new SignedChannel(params, draft.state.height(),
                List.of(SignedFunding.first(funding)), List.of(ours), List.of(theirs), SecretStore.EMPTY, List.of(),
                List.of(), params.funder() ? draft.requireFeerate(request.feeratePerKw()) : 0, 0,
                SignedChannel.Closes.NONE, Optional.empty()));
        long pushMsat = channel.terms(Side.LOCAL, ours, channel.funding()).spec().toOtherMsat();
        if (params.funder() && pushMsat > 0) {
            draft.spend(Math.ceilDiv(pushMsat, 1000));
        }
    }

    private void checkLimits(ChannelParams params) {
        int peerWaits = params.local().toSelfDelay();
        draft.require(Rule.CHANNEL_LIMITS, peerWaits >= draft.policy.minToSelfDelay(), "a to_self_delay of %d blocks"
                + " is too short to punish a breach: min-to-self-delay is %d", peerWaits,
                draft.policy.minToSelfDelay());
        draft.require(Rule.CHANNEL_LIMITS, params.local().dustLimitSat() >= MIN_DUST_LIMIT_SAT,
                "a dust limit of %d sat is below %d", params.local().dustLimitSat(), MIN_DUST_LIMIT_SAT);
        Basepoints points = params.remote().basepoints();
        // Else no penalty could be built, and the block with a breach could never be connected.
        if (!Stream.of(points.revocation(), points.payment(), points.delayedPayment(), points.htlc())
                .allMatch(Secp256k1::isValid)) {
            throw new IllegalArgumentException("a basepoint of the peer's is not on the curve");
        }
        for (SideParams side : List.of(params.local(), params.remote())) {
            draft.require(Rule.CHANNEL_LIMITS, side.toSelfDelay() <= MAX_TO_SELF_DELAY,
                    "a to_self_delay of %d blocks is above %d", side.toSelfDelay(), MAX_TO_SELF_DELAY);
            draft.require(Rule.CHANNEL_LIMITS, side.dustLimitSat() <= ChannelPolicy.MAX_DUST_LIMIT_SAT,
                    "a dust limit of %d sat is above %d", side.dustLimitSat(), ChannelPolicy.MAX_DUST_LIMIT_SAT);
        }
    }

    /** With both of its keys in our channels, each would count the same output, and what the other pays it. */
    void checkFunding(FundingOutput funding) {
        if (funding.capacitySat() <= 0 || funding.capacitySat() > UnsignedTransaction.MAX_MONEY_SAT) {
            throw new IllegalArgumentException("a capacity of " + funding.capacitySat() + " sat");
        }
        draft.require(Rule.ONE_FUNDING, draft.state.channelsOf(funding.outPoint().txid()).stream()
                .flatMap(channel -> channel.fundings().stream()).map(SignedFunding::output)
                .noneMatch(other -> other.outPoint().equals(funding.outPoint())
                        && other.scriptPubkey().equals(funding.scriptPubkey())),
                "the funding output is that of another channel");
    }

    // --- adoption, which trusts the hub's state ---

    static Optional<String> obstacle(Live state) {
        return state.funded().splices().pending().filter(_ -> !state.isLost())
                .map(_ -> "it has a splice that is not buried");
    }

    /** A channel that has lost data is left out: no commitment of it is ever signed, and claims need no channel. */
    void adopt(Live state) {
        Commitments all = state.funded().commitments();
        ChannelRef ref = all.params().ref();
        if (state.isLost()) {
            draft.add(new Row.Forgotten(ref));
            return;
        }
        obstacle(state).ifPresent(why -> draft.require(Rule.BURIED_FUNDING, false, "channel %s: %s", ref, why));
        draft.require(Rule.FRESH_KEYS, draft.state.channel(ref).isEmpty(), "channel %s is adopted already", ref);
        Commitments.Remote peer = all.remote();
        List<Version> remote = new ArrayList<>(List.of(version(all, View.REMOTE, peer.number(), peer.point())));
        if (peer.awaitingRevocation()) {
            remote.add(version(all, View.REMOTE_SIGNED, peer.number() + 1, peer.nextPoint()));
        }
        Version local = version(all, View.LOCAL, all.localNumber(),
                draft.context.keys(ref).commitmentPoint(all.localNumber()));
        SignedFunding funding = new SignedFunding(all.funding().output(), Optional.empty(),
                all.funding().splicedSat().localSat(), List.of(), SignedFunding.Stage.SIGNED,
                state instanceof AwaitingSignature ? -1 : all.localNumber(),
                Optional.of(all.funding().signature()), 0,
                all.funding().shortChannelId().map(ShortChannelId::blockHeight).orElse(0));
        ChannelDraft channel = draft.edit(new SignedChannel(all.params(), state.funded().openedAtHeight(),
                List.of(funding), List.of(local), remote, all.secrets(), List.of(), List.of(),
                Math.max(local.feeratePerKw(), draft.requireFeerate(0)), 0, SignedChannel.Closes.NONE,
                Optional.empty()));
        for (Htlc.Offered htlc : all.offered().htlcs()) {
            TrackedHtlc tracked = tracked(htlc, true, view -> view.carries(htlc), all);
            channel.put(tracked);
            if (tracked.fulfilled()) {
                // Its incoming HTLC may have been collected already.
                draft.change(htlc.paymentHash(), account -> account.paying(-htlc.amountMsat()));
            }
        }
        all.received().htlcs().forEach(htlc -> channel.put(tracked(htlc, false, view -> view.carries(htlc), all)));
        channel.settle();
        channel.closes = new SignedChannel.Closes(state.funded().maySignClose() && !(state instanceof Normal),
                List.of(), 0);
        if (state instanceof OnChain) {
            new CommitmentRules(draft, channel).publish(local, funding);
        }
    }

    private static Version version(Commitments all, View view, long number, PublicKey point) {
        CommitmentSpec spec = all.spec(view);
        return new Version(number, (view.isLocal() ? spec.toHolderMsat() : spec.toOtherMsat())
                - 1000 * all.funding().splicedSat().localSat(), spec.feeratePerKw(), point);
    }

    /** An HTLC that is being removed was in the commitments of both sides. */
    private static TrackedHtlc tracked(Htlc htlc, boolean offered, Predicate<View> isIn, Commitments all) {
        boolean removed = htlc.removal().isPresent();
        long never = TrackedHtlc.Span.NEVER;
        long number = all.remote().number();
        TrackedHtlc.Span local = isIn.test(View.LOCAL) ? new TrackedHtlc.Span(all.localNumber(), never)
                : removed ? new TrackedHtlc.Span(0, all.localNumber()) : TrackedHtlc.Span.NONE;
        long from = isIn.test(View.REMOTE) || removed ? Math.clamp(htlc.since(), 0, number) : number + 1;
        TrackedHtlc.Span remote = isIn.test(View.REMOTE_SIGNED) ? new TrackedHtlc.Span(from, never)
                : removed ? new TrackedHtlc.Span(from, isIn.test(View.REMOTE) ? number + 1 : number)
                : TrackedHtlc.Span.NONE;
        return new TrackedHtlc(offered, htlc.id(), htlc.amountMsat(), htlc.paymentHash(), htlc.cltvExpiry(), local,
                remote, removed && htlc.removal().get().settlement().isFulfilled(), false);
    }
}
