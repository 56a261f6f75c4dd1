package lnhub.protocol.channel.kit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.OurCommitmentClaims;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The owner of one end who keeps every commitment that the peer ever signed, publishes whichever it likes, and then
 * takes what its scripts let it take.
 */
public final class Rogue {
    /** A commitment of this end's, as it can still publish it. */
    public record Kept(long number, Bytes transaction, Commitment commitment, List<Signature> htlcSignatures) {
    }

    private static final int FEERATE = 2_000;
    private static final long COIN_SAT = 100_000;

    private final TestNode node;
    private final ChannelRef ref;
    private final Map<Long, Kept> kept = new TreeMap<>();
    private final List<FeeInput> coins = new ArrayList<>();
    private Commitments captured;
    private boolean earned;
    private final Set<OutPoint> taken = new HashSet<>();

    public Rogue(TestNode node, ChannelRef ref) {
        this.node = node;
        this.ref = ref;
    }

    /** Keeps the current commitment of its channel; to be called whenever there may be a new one. */
    public void keep(ChannelRef of, ChannelState state) {
        if (of.equals(ref) && state instanceof Live live && !(live instanceof AwaitingSignature)) {
            Commitments commitments = live.funded().commitments();
            long number = commitments.localNumber();
            captured = commitments;
            kept.computeIfAbsent(number, n -> new Kept(n,
                    Signed.localCommitment(commitments, node.signer(ref)),
                    CommitmentTransactions.local(commitments, node.signer(ref), n, View.LOCAL),
                    commitments.funding().htlcSignatures()));
        }
    }

    public List<Kept> kept() {
        return List.copyOf(kept.values());
    }

    public void earn(int count, TestLedger ledger, Ledgerbook book) {
        Bytes script = node.coinScript();
        for (OutPoint outPoint : ledger.pay(script, COIN_SAT, count)) {
            book.paid(outPoint, COIN_SAT, script);
            coins.add(new FeeInput(outPoint, COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE));
        }
    }

    /** The first time it has something to pay for. */
    public void earnOnce(TestLedger ledger, Ledgerbook book) {
        if (!earned) {
            earned = true;
            earn(100, ledger, book);
        }
    }

    @Override
    public String toString() {
        return ref.toString();
    }

    /**
     * What its scripts give it in the block after {@code height}, as signed transactions.
     *
     * @param confirmedAt height of the block with the commitment
     * @param preimages that it knows
     */
    public List<Bytes> claims(Kept which, int confirmedAt, int height, Ledgerbook book,
            Function<CommitmentHtlc, Optional<Bytes32>> preimages) {
        OurCommitmentClaims ours = new OurCommitmentClaims(ChainClaims.channel(captured),
                node.signer(ref).commitmentPoint(which.number()));
        List<Claim> claims = new ArrayList<>(
                ours.of(which.commitment(), which.htlcSignatures(), confirmedAt, preimages));
        for (Ledgerbook.Mined mined : book.chain()) {
            claims.addAll(ours.ofSecondStage(which.commitment(), mined.transaction(), mined.height()).values());
        }
        Set<OutPoint> spent = new HashSet<>(taken);
        book.chain().forEach(mined -> mined.transaction().inputs().forEach(input -> spent.add(input.outPoint())));
        claims.removeIf(claim -> spent.contains(claim.outPoint()));
        List<Bytes> transactions = new ArrayList<>();
        for (List<Claim> batch : claims.stream().filter(claim -> claim.isMature(height + 1)).map(List::of).toList()) {
            signed(batch, book).ifPresent(transactions::add);
            batch.forEach(claim -> taken.add(claim.outPoint()));
        }
        return transactions;
    }

    /** Empty if it costs more than it brings. */
    private Optional<Bytes> signed(List<Claim> batch, Ledgerbook book) {
        boolean needsCoin = batch.getFirst().secondStage().filter(stage -> !stage.alone()).isPresent();
        List<FeeInput> fee = needsCoin ? List.of(coins.removeLast()) : List.of();
        ClaimRequest request = new ClaimRequest(batch, fee, captured.params().closeScript(), FEERATE, Long.MAX_VALUE, 0,
                ClaimRequest.Unconfirmed.NONE);
        if (!(ClaimTransaction.build(request) instanceof ClaimTransaction built)) {
            return Optional.empty();
        }
        Bytes signed = built.signed(node.signer(ref));
        Bytes complete = needsCoin ? TestChain.signCoins(signed, node.key, book::paidSat) : signed;
        book.madeBy(ChainTransaction.parse(complete).txid(), node);
        return Optional.of(complete);
    }
}
