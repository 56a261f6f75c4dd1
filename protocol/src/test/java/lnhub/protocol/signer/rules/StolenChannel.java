package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * A channel whose two ends are the attacker's, so no protocol binds the order of its steps. Each method says whether
 * the signer has granted it.
 */
final class StolenChannel {
    record Funding(FundingOutput output, long splicedSat) {
    }

    /** One commitment. @param htlcs as ours has them; no two of a channel share an id */
    record Balances(long ourMsat, int feeratePerKw, List<CommitmentHtlc> htlcs, List<Long> fulfilled) {

        Balances adding(List<CommitmentHtlc> added) {
            return new Balances(ourMsat - msat(added, true), feeratePerKw,
                    Stream.concat(htlcs.stream(), added.stream()).toList(), List.of());
        }

        Balances removing(List<CommitmentHtlc> removed, boolean paid) {
            return new Balances(ourMsat + msat(removed, !paid), feeratePerKw,
                    htlcs.stream().filter(Predicate.not(Set.copyOf(removed)::contains)).toList(),
                    paid ? removed.stream().map(CommitmentHtlc::id).toList() : List.of());
        }

        Balances at(int nextFeeratePerKw) {
            return new Balances(ourMsat, nextFeeratePerKw, htlcs, List.of());
        }

        private static long msat(List<CommitmentHtlc> htlcs, boolean offered) {
            return htlcs.stream().filter(htlc -> htlc.offeredByHolder() == offered)
                    .mapToLong(CommitmentHtlc::amountMsat).sum();
        }
    }

    /** The commitments of one side. */
    static final class Chain {
        /** On which each is signed. */
        List<Funding> fundings;
        Balances latest;
        long number;
        long revoked;
    }

    final ChannelParams params;
    final ChannelRef ref;
    final ChannelKeys peer;
    final Chain local = new Chain();
    final Chain remote = new Chain();
    Funding funding;
    /** How the peer falsifies what it hands to the signer. */
    UnaryOperator<Signature> peerSignature = UnaryOperator.identity();
    UnaryOperator<Bytes32> peerSecret = UnaryOperator.identity();
    private final StolenHub hub;
    private long nextId;

    StolenChannel(StolenHub hub, ChannelParams params, ChannelKeys peer, FundingOutput output, long ourSat) {
        this.hub = hub;
        this.params = params;
        this.ref = params.ref();
        this.peer = peer;
        local.latest = new Balances(ourSat * 1000, AttackedSigner.ESTIMATE_PER_KW, List.of(), List.of());
        remote.latest = local.latest;
        runOn(new Funding(output, 0));
    }

    Chain chain(Side side) {
        return side == Side.LOCAL ? local : remote;
    }

    void runOn(Funding only) {
        funding = only;
        local.fundings = List.of(only);
        remote.fundings = List.of(only);
    }

    OutPoint outPoint() {
        return funding.output.outPoint();
    }

    long ourSat() {
        return remote.latest.ourMsat / 1000 + funding.splicedSat;
    }

    long peerSat() {
        return peerMsat(remote.latest, funding) / 1000;
    }

    private static long peerMsat(Balances balances, Funding on) {
        return 1000 * (on.output.capacitySat() - on.splicedSat) - balances.ourMsat
                - balances.htlcs.stream().mapToLong(CommitmentHtlc::amountMsat).sum();
    }

    /** Whether both sides have the same commitment, and no other, on a funding that is unspent. */
    boolean isUsable() {
        return hub.chain.unspent.containsKey(outPoint()) && local.number == local.revoked
                && remote.number == remote.revoked && local.latest.ourMsat == remote.latest.ourMsat
                && local.latest.htlcs.equals(remote.latest.htlcs);
    }

    FundedChannel shape() {
        return new FundedChannel(params.localCommitment(funding.output), params.remoteCommitment(funding.output),
                params.local().basepoints(), params.remote().basepoints());
    }

    /** Empty if a balance would be negative. */
    Optional<CommitmentTerms> terms(Side side, long number, Balances balances, Funding on) {
        long ourMsat = balances.ourMsat + 1000 * on.splicedSat;
        long peerMsat = peerMsat(balances, on);
        Basepoints ours = params.local().basepoints();
        Basepoints theirs = params.remote().basepoints();
        List<CommitmentHtlc> htlcs = balances.htlcs.stream().map(htlc -> TrackedHtlc.of(htlc, Side.LOCAL).in(side))
                .toList();
        return ourMsat < 0 || peerMsat < 0 ? Optional.empty() : Optional.of(side == Side.LOCAL
                ? new CommitmentTerms(params.localCommitment(on.output), ours, theirs, number,
                        new CommitmentSpec(ourMsat, peerMsat, balances.feeratePerKw, htlcs))
                : new CommitmentTerms(params.remoteCommitment(on.output), theirs, ours, number,
                        new CommitmentSpec(peerMsat, ourMsat, balances.feeratePerKw, htlcs)));
    }

    // --- single steps ---

    boolean register() {
        return hub.ask(ref, new SignerRequest.AddChannel(params, funding.output, local.latest.ourMsat,
                local.latest.feeratePerKw, PerCommitment.point(peer.commitmentSeed(), 0)));
    }

    /** The latest commitment of this side, on that funding. */
    boolean signLatest(Side side, Funding on) {
        return sign(side, chain(side).number, chain(side).latest, on);
    }

    boolean signNext(Side side, UnaryOperator<Balances> change) {
        Chain chain = chain(side);
        Balances next = change.apply(chain.latest);
        long granted = chain.fundings.stream().filter(on -> sign(side, chain.number + 1, next, on)).count();
        if (granted > 0) {
            chain.number++;
            chain.latest = next;
        }
        return granted > 0;
    }

    private boolean sign(Side side, long number, Balances balances, Funding on) {
        return terms(side, number, balances, on).filter(terms -> hub.ask(ref, side == Side.REMOTE
                ? new SignerRequest.SignRemoteCommitment(terms, balances.fulfilled,
                        PerCommitment.point(peer.commitmentSeed(), number))
                : new SignerRequest.ValidateLocalCommitment(terms, balances.fulfilled,
                        peerSignature.apply(signedByPeer(hub, ref, terms)), List.of()))).isPresent();
    }

    static Signature signedByPeer(StolenHub hub, ChannelRef ref, CommitmentTerms ours) {
        try {
            Commitment built = ours.build(hub.signer.keys(ref).commitmentPoint(ours.number()));
            return hub.loot.signature(built.txid(), built.sighash(), ours.params().otherFundingKey());
        } catch (IllegalArgumentException impossible) {
            return Unsigned.BLANK;
        }
    }

    /** The oldest commitment of this side that is not revoked. */
    boolean revoke(Side side) {
        long number = chain(side).revoked;
        boolean granted = hub.ask(ref, side == Side.LOCAL ? new SignerRequest.RevokeLocalCommitment(number)
                : new SignerRequest.ValidateRevocation(number,
                        peerSecret.apply(PerCommitment.secret(peer.commitmentSeed(), number))));
        chain(side).revoked += granted ? 1 : 0;
        return granted;
    }

    /** Has a commitment of ours signed for publishing. */
    boolean signOurs(long number, Balances balances) {
        return terms(Side.LOCAL, number, balances, funding)
                .filter(terms -> hub.ask(ref, new SignerRequest.SignLocalCommitment(terms))).isPresent();
    }

    // --- whole rounds, as an honest pair does them ---

    boolean update(Side first, UnaryOperator<Balances> change) {
        Side second = first == Side.LOCAL ? Side.REMOTE : Side.LOCAL;
        return signNext(first, change) && revoke(first) && signNext(second, change) && revoke(second);
    }

    CommitmentHtlc htlc(boolean offered, long amountMsat, Bytes32 paymentHash) {
        return new CommitmentHtlc(offered, nextId++, amountMsat, paymentHash, hub.chain.height + (offered ? 20 : 60));
    }

    boolean reserve(List<CommitmentHtlc> htlcs) {
        return hub.ask(ref, new SignerRequest.ReserveHtlcs(remote.number, htlcs));
    }

    /** @param htlcs all in one direction */
    boolean add(List<CommitmentHtlc> htlcs) {
        return update(htlcs.getFirst().offeredByHolder() ? Side.REMOTE : Side.LOCAL, each -> each.adding(htlcs));
    }

    boolean remove(List<CommitmentHtlc> htlcs, boolean paid) {
        return update(htlcs.getFirst().offeredByHolder() ? Side.LOCAL : Side.REMOTE,
                each -> each.removing(htlcs, paid));
    }

    boolean setFeerate(int feeratePerKw) {
        return update(params.funder() ? Side.REMOTE : Side.LOCAL, each -> each.at(feeratePerKw));
    }

    /** A mutual close that pays the peer whatever these and the fee leave. */
    UnsignedTransaction close(Bytes script, long amountSat, long feeSat) {
        return AttackChain.transaction(List.of(outPoint()), new TransactionOutput(amountSat, script),
                new TransactionOutput(funding.output.capacitySat() - amountSat - feeSat, AttackChain.FOREIGN));
    }

    boolean signClose(UnsignedTransaction close) {
        return hub.ask(ref, new SignerRequest.SignClosing(close, funding.output));
    }
}
