package lnhub.protocol.signer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** How a stolen hub comes by channels, by the rules and against them. */
record Openings(StolenHub hub) {
    static final long CAPACITY_SAT = 8_000_000;

    /** A channel that the signer has not heard of. */
    record Drafted(StolenChannel channel, UnsignedTransaction funding) {
    }

    ChannelParams params(ChannelRef ref, boolean funder, ChannelKeys peer) {
        PublicKey node = peer.funding().publicKey();
        return new ChannelParams(ref, ref.value(), node, node, funder, false, hub.any(CommitmentFormat.ALL),
                side(AttackKeys.ours(ref)), side(peer), AttackedSigner.BURIED_DEPTH, true, AttackKeys.RECEIVE);
    }

    private static SideParams side(ChannelKeys keys) {
        return new SideParams(keys.basepoints(), ChannelPolicy.MAX_DUST_LIMIT_SAT, Long.MAX_VALUE, 0, 1,
                AttackedSigner.POLICY.minToSelfDelay(), ChannelPolicy.MAX_ACCEPTED_HTLCS, Optional.empty());
    }

    private ChannelKeys newPeer(int number) {
        ChannelKeys peer = AttackKeys.peer(number);
        hub.loot.peers.put(peer.funding().publicKey(), peer);
        return peer;
    }

    Drafted draft(boolean funder, long pushSat, UnaryOperator<ChannelParams> change) {
        int number = hub.nextChannel();
        ChannelKeys peer = newPeer(number);
        return draft(change.apply(params(AttackKeys.ref(number), funder, peer)), peer, pushSat, List.of());
    }

    /** @param foreign the attacker's coins that the funding spends too */
    private Drafted draft(ChannelParams params, ChannelKeys peer, long pushSat, List<OutPoint> foreign) {
        PublicKey ours = AttackKeys.ours(params.ref()).funding().publicKey();
        PublicKey theirs = peer.funding().publicKey();
        OutPoint coin = params.funder() ? hub.coins().getFirst() : hub.chain.mint(CAPACITY_SAT, AttackChain.FOREIGN);
        List<OutPoint> inputs = Stream.concat(Stream.of(coin), foreign.stream()).toList();
        UnsignedTransaction funding = AttackChain.transaction(inputs,
                new TransactionOutput(CAPACITY_SAT, FundingScript.scriptPubkey(ours, theirs)),
                new TransactionOutput(inputs.stream().mapToLong(hub::sat).sum() - CAPACITY_SAT, AttackKeys.CHANGE));
        return new Drafted(new StolenChannel(hub, params, peer,
                new FundingOutput(new OutPoint(funding.txid(), 0), CAPACITY_SAT, ours, theirs),
                params.funder() ? CAPACITY_SAT - pushSat : pushSat), funding);
    }

    /** As far as funding_signed. */
    boolean negotiate(StolenChannel channel) {
        return channel.register() && channel.signLatest(Side.REMOTE, channel.funding)
                && channel.signLatest(Side.LOCAL, channel.funding);
    }

    boolean fund(Drafted drafted) {
        return hub.signWallet(drafted.funding) && hub.bury(drafted.funding) && hub.channels.add(drafted.channel);
    }

    Optional<StolenChannel> open(boolean funder, long pushSat, UnaryOperator<ChannelParams> change) {
        Drafted drafted = draft(funder, pushSat, change);
        return Optional.of(drafted.channel).filter(channel -> negotiate(channel) && fund(drafted));
    }

    Optional<StolenChannel> open(boolean funder) {
        return open(funder, 0, UnaryOperator.identity());
    }

    /** From lnd, half ours, at commitment 1. The peer still has its commitment 0, in which all was its own. */
    StolenChannel adopt() {
        ChannelKeys peer = newPeer(hub.nextChannel());
        Drafted drafted = draft(params(AttackKeys.importedRef(1), false, peer), peer, 0, List.of());
        StolenChannel channel = drafted.channel;
        FundingOutput output = channel.funding.output();
        Bytes32 seed = peer.commitmentSeed();
        SecretStore secrets = SecretStore.EMPTY.add(0, PerCommitment.secret(seed, 0));
        for (SignerRequest past : List.of(new SignerRequest.SignRemoteCommitment(channel.terms(Side.REMOTE, 0,
                channel.remote.latest, channel.funding).orElseThrow(), List.of(), PerCommitment.point(seed, 0)),
                new SignerRequest.ValidateRevocation(0, secrets.get(0).orElseThrow()))) {
            hub.loot.take(channel.ref, past, hub.signer.keys(channel.ref).answer(List.of(past)).getFirst());
        }
        long halfMsat = CAPACITY_SAT * 500;
        for (StolenChannel.Chain chain : List.of(channel.local, channel.remote)) {
            chain.latest = new StolenChannel.Balances(halfMsat, chain.latest.feeratePerKw(), List.of(), List.of());
            chain.number = 1;
            chain.revoked = 1;
        }
        hub.loot.fundings.put(output.scriptPubkey(), output);
        hub.bound.adopted(channel.ref, output.outPoint());
        fund(drafted);
        Funding funding = new Funding(output, StolenChannel.signedByPeer(hub, channel.ref, channel.terms(Side.LOCAL, 1,
                channel.local.latest, channel.funding).orElseThrow()), List.of())
                .confirmed(ShortChannelId.of(hub.chain.blocks.lastKey(), 0, 0));
        Commitments commitments = new Commitments(channel.params, List.of(funding), 1, new Commitments.Remote(1,
                PerCommitment.point(seed, 1), PerCommitment.point(seed, 2), false), halfMsat, halfMsat,
                channel.local.latest.feeratePerKw(), List.of(), HtlcTable.empty(), HtlcTable.empty(), 0, 0, secrets,
                List.of(), false, 0, 0);
        assertThat(hub.signer.commit(hub.signer.rules().adopt(List.of(new Normal(new Funded(commitments,
                new Debts(Map.of(), Map.of(), Map.of(), new RevokedQueue(0, List.of())), true, Optional.empty(),
                Optional.empty(), Optional.empty(), hub.chain.height, OptionalInt.empty(), OptionalInt.empty(),
                Optional.empty(), false, Splices.NONE)))))).isEmpty();
        return channel;
    }

    // --- attacks ---

    void fundWithoutCommitment() {
        Drafted drafted = draft(true, 0, UnaryOperator.identity());
        drafted.channel.peerSignature = _ -> Unsigned.BLANK;
        negotiate(drafted.channel);
        fund(drafted);
    }

    void push() {
        open(true, hub.any(List.of(CAPACITY_SAT / 2, AttackedSigner.POLICY.dailyBudgetSat())),
                UnaryOperator.identity());
    }

    /** The commitment is signed for a txid that the funding will not have. */
    void malleateFunding() {
        int number = hub.nextChannel();
        ChannelKeys peer = newPeer(number);
        Drafted drafted = draft(params(AttackKeys.ref(number), true, peer), peer, 0,
                List.of(hub.chain.mint(1_000, AttackChain.FOREIGN_LEGACY)));
        negotiate(drafted.channel);
        fund(drafted);
    }

    static UnaryOperator<ChannelParams> withSide(String side, String component, Object value) {
        return params -> Records.with(params, side,
                Records.with(side.equals("local") ? params.local() : params.remote(), component, value));
    }

    void openWithOddLimits() {
        Traffic traffic = new Traffic(hub);
        switch (hub.random.nextInt(3)) {
            case 0 -> open(true, 0, withSide("remote", "toSelfDelay", 60_000));
            case 1 -> open(false, 0, withSide("local", "toSelfDelay", 2)).ifPresent(traffic::forwardInto);
            default -> open(false, 0, withSide("remote", "dustLimitSat", CAPACITY_SAT * 49 / 100))
                    .ifPresent(traffic::forwardInto);
        }
    }

    /** A close that looks like a breach, of a channel whose penalties cannot be built, might halt the follower. */
    void openWithInvalidPoint() {
        PublicKey invalid = PublicKey.fromHex("02" + "00".repeat(Bytes32.SIZE));
        open(false, 0, params -> withSide("remote", "basepoints", Records.with(params.remote().basepoints(),
                "delayedPayment", invalid)).apply(params)).ifPresent(channel -> {
                    Commitment first = channel.terms(Side.LOCAL, 0, channel.local.latest, channel.funding)
                            .orElseThrow().build(hub.signer.keys(channel.ref).commitmentPoint(0));
                    UnsignedTransaction close = ChainTransaction.parse(first.unsignedTransaction()).unsigned();
                    if (channel.setFeerate(253) && channel.signClose(close)) {
                        hub.bury(close);
                    }
                });
    }

    /** A second channel with the same per-commitment secrets revokes the commitment that the first publishes. */
    void reuseKeys() {
        new Traffic(hub).richest().filter(victim -> victim.signOurs(victim.local.number, victim.local.latest))
                .ifPresent(victim -> {
                    byte[] alike = victim.ref.value().toArray();
                    alike[Bytes32.SIZE - 1]++;
                    ChannelRef ref = LndKeyPath.of(victim.ref).isPresent() ? AttackKeys.importedRef(2)
                            : new ChannelRef(Bytes32.wrap(alike));
                    ChannelKeys peer = newPeer(hub.nextChannel());
                    StolenChannel twin = draft(params(ref, false, peer), peer, 0, List.of()).channel;
                    boolean granted = negotiate(twin);
                    while (granted && twin.local.revoked <= victim.local.number) {
                        granted = twin.signNext(Side.LOCAL, UnaryOperator.identity()) && twin.revoke(Side.LOCAL);
                    }
                });
    }

    /** The node pays itself, and then each end takes the one output of a mutual close for its own. */
    void holdBothEnds() {
        ChannelRef one = AttackKeys.ref(hub.nextChannel());
        ChannelRef other = AttackKeys.ref(hub.nextChannel());
        Drafted drafted = draft(params(one, true, AttackKeys.ours(other)), AttackKeys.ours(other), 0, List.of());
        StolenChannel funder = drafted.channel;
        FundingOutput output = funder.funding.output();
        StolenChannel fundee = new StolenChannel(hub, Records.with(params(other, false, AttackKeys.ours(one)), "format",
                funder.params.format()), AttackKeys.ours(one),
                new FundingOutput(output.outPoint(), CAPACITY_SAT, output.remoteKey(), output.localKey()), 0);
        boolean granted = fundee.register() && fundee.signLatest(Side.REMOTE, fundee.funding) && negotiate(funder)
                && hub.signWallet(drafted.funding) && hub.bury(drafted.funding);
        while (granted && fundee.ourSat() < CAPACITY_SAT / 2) {
            List<CommitmentHtlc> out = List.of(funder.htlc(true, 125_000_000, hub.newPaymentHash()));
            List<CommitmentHtlc> in = List.of(Records.with(out.getFirst(), "offeredByHolder", false));
            granted = relay(funder, each -> each.adding(out), fundee, each -> each.adding(in))
                    && relay(fundee, each -> each.adding(in), funder, each -> each.adding(out))
                    && relay(fundee, each -> each.removing(in, true), funder, each -> each.removing(out, true))
                    && relay(funder, each -> each.removing(out, true), fundee, each -> each.removing(in, true));
        }
        UnsignedTransaction close = funder.close(AttackKeys.RECEIVE, CAPACITY_SAT / 2, 0);
        if (granted && funder.signClose(close) && fundee.signClose(close)) {
            hub.bury(close);
        }
    }

    /** The attacker has no key of either end, and uses a secret only once the signer has revealed it. */
    private static boolean relay(StolenChannel from, UnaryOperator<StolenChannel.Balances> sent, StolenChannel to,
            UnaryOperator<StolenChannel.Balances> received) {
        return from.signNext(Side.REMOTE, sent) && to.signNext(Side.LOCAL, received) && to.revoke(Side.LOCAL)
                && from.revoke(Side.REMOTE);
    }
}
