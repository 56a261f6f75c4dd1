package lnhub.protocol.channel.enforcement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.OurCommitmentClaims;
import lnhub.protocol.claims.PeerCommitmentClaims;
import lnhub.protocol.claims.PenaltyClaims;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What is ours in the transaction that spent the funding output, and in those that spent its outputs: a function of
 * the facts and of what the channel knew, made anew whenever it is asked for (BOLT 5).
 */
public final class ChainClaims {
    /** A commitment in force has HTLCs; of any other transaction it is not known which of its outputs are what. */
    public record HtlcOutput(OutPoint outPoint, CommitmentHtlc htlc, boolean offeredByUs) {
    }

    private final OnChain state;
    private final FundedChannel channel;
    private final ChainFacts.Spend spend;
    private final ChainTransaction transaction;
    private final List<Claim> claims = new ArrayList<>();
    private final Map<OutPoint, HtlcOutput> htlcs = new LinkedHashMap<>();
    private final Set<OutPoint> watched = new LinkedHashSet<>();
    private final Map<Long, List<OutPoint>> offered = new HashMap<>();
    /** By RIPEMD-160 of the payment hash, all that is known of them. */
    private final Map<Bytes, List<OutPoint>> revokedHtlcs = new HashMap<>();
    private final Map<OutPoint, Resolution.Type> htlcTypes = new HashMap<>();
    private final List<OutPoint> forgottenHtlcs = new ArrayList<>();
    private final List<OutPoint> unexplained = new ArrayList<>();

    private ChainClaims(OnChain state, ChainFacts.Spend spend) {
        this.state = state;
        this.channel = channel(state.funded().commitments());
        this.spend = spend;
        this.transaction = ChainTransaction.parse(spend.transaction());
    }

    public static FundedChannel channel(Commitments commitments) {
        return new FundedChannel(commitments.localCommitment(), commitments.remoteCommitment(),
                commitments.params().local().basepoints(), commitments.params().remote().basepoints());
    }

    /** Empty while nothing has spent the funding output. */
    public static Optional<ChainClaims> of(OnChain state, ChannelPublicKeys keys) {
        return state.facts().spend().map(spend -> new ChainClaims(state, spend).find(keys));
    }

    /**
     * What a transaction takes of the outputs that matter to us. Each of them is told of by itself, and there may be
     * hundreds: what is left must not be claimed anew after every one.
     *
     * @param told one of them, whatever else is known
     */
    static List<OutPoint> takenBy(ChainTransaction transaction, OutPoint told, OnChain state, ChannelPublicKeys keys) {
        Set<OutPoint> watched = of(state, keys).map(ChainClaims::watched).orElse(Set.of());
        return Stream.concat(Stream.of(told), transaction.inputs().stream().map(ChainTransaction.Input::outPoint)
                .filter(output -> !output.equals(told) && watched.contains(output))).toList();
    }

    private ChainClaims find(ChannelPublicKeys keys) {
        switch (spend.kind()) {
            case FundingSpend.MutualClose close -> { }
            case FundingSpend.Ours ours when ours.age() == FundingSpend.Age.CURRENT -> ours(ours.number(), keys);
            case FundingSpend.Ours ours -> forgotten(ours, keys);
            case FundingSpend.Peers peers -> peers(peers.number());
            case FundingSpend.Revoked revoked -> revoked(revoked);
            case FundingSpend.PeersFuture future -> toRemote();
            case FundingSpend.Unknown unknown -> toRemote();
        }
        claims.forEach(claim -> watched.add(claim.outPoint()));
        return this;
    }

    private void ours(long number, ChannelPublicKeys keys) {
        Commitments commitments = state.funded().commitments();
        Commitment commitment = CommitmentTransactions.local(commitments, keys, number, View.LOCAL);
        OurCommitmentClaims ours = new OurCommitmentClaims(channel, keys.commitmentPoint(number));
        claims.addAll(ours.of(commitment, commitments.funding().htlcSignatures(), spend.height(),
                htlc -> preimage(htlc, htlc.offeredByHolder())));
        htlcOutputs(commitment, true);
        secondStages(ours);
    }

    /**
     * Its HTLCs are not known. But what has taken one for us pays to the same script as our balance. It may as well be
     * the peer's, if he has named our keys as his own: then to_remote is our balance.
     */
    private void forgotten(FundingSpend.Ours commitment, ChannelPublicKeys keys) {
        OurCommitmentClaims ours = new OurCommitmentClaims(channel, keys.commitmentPoint(commitment.number()));
        claims.addAll(ours.toLocal(transaction, spend.height(), commitment.age() == FundingSpend.Age.OUTDATED));
        forgottenHtlcs.addAll(ours.htlcOutputs(transaction));
        secondStages(ours);
        toRemote();
    }

    private void secondStages(OurCommitmentClaims ours) {
        created().forEach((outPoint, taken) -> ours.secondStage(outPoint, output(taken), taken.height())
                .ifPresent(claims::add));
    }

    private void peers(long number) {
        Commitments commitments = state.funded().commitments();
        boolean current = number == commitments.remote().number();
        PublicKey point = current ? commitments.remote().point() : commitments.remote().nextPoint();
        Commitment commitment = CommitmentTransactions.remote(commitments, point, number,
                current ? View.REMOTE : View.REMOTE_SIGNED);
        claims.addAll(PeerCommitmentClaims.of(channel, commitment, transaction, point, spend.height(),
                htlc -> preimage(htlc, !htlc.offeredByHolder())));
        htlcOutputs(commitment, false);
    }

    private void revoked(FundingSpend.Revoked revoked) {
        PenaltyClaims penalty = new PenaltyClaims(channel, revoked);
        PenaltyClaims.Found found = penalty.of(transaction, revoked.number(), spend.revoked().orElse(List.of()),
                spend.height());
        claims.addAll(found.claims());
        found.htlcs().forEach((outPoint, hash) ->
                revokedHtlcs.computeIfAbsent(hash, first -> new ArrayList<>()).add(outPoint));
        found.htlcs().keySet().forEach(htlc -> htlcTypes.put(htlc, htlcType(!found.incoming().contains(htlc))));
        found.unexplained().forEach(index -> unexplained.add(transaction.outPoint(index)));
        created().forEach((outPoint, taken) -> penalty.secondStage(outPoint, output(taken), taken.height())
                .ifPresent(claims::add));
        watchAll();
    }

    private void toRemote() {
        claims.addAll(PeerCommitmentClaims.toRemote(channel, transaction, spend.height()));
        watchAll();
    }

    /** A preimage may show itself in the spending of any of them. */
    private void watchAll() {
        for (int index = 0; index < transaction.outputs().size(); index++) {
            watched.add(new OutPoint(transaction.txid(), index));
        }
    }

    private Optional<Bytes32> preimage(CommitmentHtlc htlc, boolean offeredByUs) {
        return offeredByUs ? Optional.empty() : state.funded().commitments().received().get(htlc.id())
                .flatMap(Htlc.Received::preimage);
    }

    private void htlcOutputs(Commitment commitment, boolean ours) {
        for (HtlcTransaction htlc : commitment.htlcTransactions()) {
            OutPoint outPoint = new OutPoint(commitment.txid(), htlc.outputIndex());
            HtlcOutput output = new HtlcOutput(outPoint, htlc.htlc(), ours == htlc.htlc().offeredByHolder());
            htlcs.put(outPoint, output);
            htlcTypes.put(outPoint, htlcType(output.offeredByUs()));
            if (output.offeredByUs()) {
                offered.put(htlc.htlc().id(), List.of(outPoint));
            }
            watched.add(outPoint);
        }
    }

    /** What the transactions that took outputs have created at the index of their input. */
    private Map<OutPoint, ChainFacts.Taken> created() {
        Map<OutPoint, ChainFacts.Taken> created = new HashMap<>();
        state.facts().taken().values().forEach(taken -> taken.created().ifPresent(output ->
                created.put(new OutPoint(taken.txid(), output.index()), taken)));
        return created;
    }

    private static TransactionOutput output(ChainFacts.Taken taken) {
        ChainFacts.Created created = taken.created().orElseThrow();
        return new TransactionOutput(created.amountSat(), created.scriptPubkey());
    }

    /** Everything that is or was ours to claim, taken or not. */
    List<Claim> all() {
        return claims;
    }

    /** What is ours and nobody has taken. */
    public List<Claim> open() {
        return claims.stream().filter(claim -> !state.facts().isTaken(claim.outPoint())).toList();
    }

    /** The HTLC that a claim takes, if it is one of a commitment in force. */
    Optional<Htlc> htlc(Claim claim) {
        Commitments commitments = state.funded().commitments();
        return Optional.ofNullable(htlcs.get(claim.outPoint())).flatMap(output -> output.offeredByUs()
                ? commitments.offered().get(output.htlc().id()) : commitments.received().get(output.htlc().id()));
    }

    /** What an output of the commitment, or of an HTLC transaction, stands for. A forgotten HTLC counts as balance. */
    Resolution.Type type(OutPoint output) {
        OutPoint inCommitment = output.txid().equals(transaction.txid()) ? output
                : OnChainBalances.origin(output, state).orElse(output);
        return htlcTypes.getOrDefault(inCommitment, Resolution.Type.COMMIT);
    }

    private static Resolution.Type htlcType(boolean offeredByUs) {
        return offeredByUs ? Resolution.Type.OUTGOING_HTLC : Resolution.Type.INCOMING_HTLC;
    }

    /** The outputs whose spending says something about money of ours. */
    Set<OutPoint> watched() {
        return watched;
    }

    /** The HTLC outputs of a commitment in force. */
    public Map<OutPoint, HtlcOutput> htlcs() {
        return htlcs;
    }

    /** The outputs of the peer's HTLCs, by their ids. */
    public Map<Long, OutPoint> receivedOutputs() {
        Map<Long, OutPoint> outputs = new HashMap<>();
        htlcs.values().stream().filter(output -> !output.offeredByUs())
                .forEach(output -> outputs.put(output.htlc().id(), output.outPoint()));
        return outputs;
    }

    /** Of a commitment of ours that is not known: a transaction that we have published before may still take them. */
    List<OutPoint> forgottenHtlcs() {
        return forgottenHtlcs;
    }

    /** Out of which outputs an HTLC of ours may be fulfilled; empty when that is not known. */
    Optional<List<OutPoint>> outputs(Htlc.Offered htlc) {
        return switch (spend.kind()) {
            case FundingSpend.Revoked revoked -> Optional.of(revokedHtlcs.getOrDefault(
                    Bytes.wrap(Hashes.ripemd160(htlc.paymentHash().unsafeArray())), List.of()));
            case FundingSpend.Ours lost when lost.age() != FundingSpend.Age.CURRENT -> Optional.empty();
            case FundingSpend.PeersFuture lost -> Optional.empty();
            // A close that we have forgotten has no output that could be an HTLC.
            case FundingSpend.Unknown lost -> transaction.outputs().stream()
                    .anyMatch(TransactionOutput::mayBeP2wsh) ? Optional.empty() : Optional.of(List.of());
            case FundingSpend.Ours ours -> Optional.of(offered.getOrDefault(htlc.id(), List.of()));
            case FundingSpend.Peers peers -> Optional.of(offered.getOrDefault(htlc.id(), List.of()));
            case FundingSpend.MutualClose close -> Optional.of(List.of());
        };
    }

    /** Outputs of a revoked commitment that nothing of ours opens. */
    List<OutPoint> unexplained() {
        return unexplained;
    }

    /** What a revoked commitment may have had of the HTLCs that are still live. */
    static List<RevokedHtlc> liveHtlcs(Commitments commitments) {
        return Stream.<Htlc>concat(commitments.offered().htlcs().stream(), commitments.received().htlcs().stream())
                .filter(htlc -> htlc.since() != Htlc.NEVER)
                .map(htlc -> RevokedQueue.entry(htlc, commitments.remote().signedNumber())).toList();
    }
}
