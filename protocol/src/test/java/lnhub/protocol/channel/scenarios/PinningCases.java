package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.TestLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.claims.OurCommitmentClaims;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * A peer uses the rules of the mempool against a hub, Alice, that has one coin. For a chain whose blocks take nothing
 * below {@link #BLOCK_SAT_PER_VBYTE}: what pays less stays in its mempool, from one case to the next too.
 */
public final class PinningCases {
    public static final int BLOCK_SAT_PER_VBYTE = 5;

    /** The hub's estimate: twice what blocks ask for. */
    private static final int ESTIMATE_PER_KW = 2 * 250 * BLOCK_SAT_PER_VBYTE;
    private static final TestWallet ONE_COIN = new TestWallet(1, 300_000, true);
    private static final long PEERS_COIN_SAT = 4_000_000;
    private static final long HTLC_SAT = 2_000_000;
    private static final int PAID_HTLCS = 10;
    private static final long PAID_HTLC_SAT = 400_000;
    /** More than the hub's coin, for nearly 100,000 virtual bytes: it cannot be outbid, and no block takes it. */
    private static final long PIN_FEE_SAT = 320_000;
    private static final int PIN_OUTPUTS = 2_200;
    private static final TransactionOutput BALLAST =
            new TransactionOutput(330, Bytes.fromHex("0020" + "22".repeat(32)));
    /** More than the relay of a replacement costs (BIP 125, rule 4). */
    private static final long OUTBID_SAT = 500;
    /** Blocks after its expiry at which an HTLC is failed upstream. */
    private static final int UPSTREAM_LEFT = 75;
    private static final Settlement FULFILLED = new Settlement.Fulfilled(Onions.preimage(1));

    /** What each descendant of a pinned commitment is like. They pay 2 sat/vB, so no block takes them. */
    public enum Descendants {
        LIGHT(0, 200, HTLC_SAT, 5_000),
        /** They are worth replacing only when the HTLC is due, and its claim then pays F. */
        HEAVY(30, 2_800, HTLC_SAT, 50_000),
        BEYOND_BUDGET(30, 2_800, 100_000, 0);

        private final int ballast;
        private final long feeSat;
        private final long htlcSat;
        /** The most that the hub may pay beside the fees of the descendants that it replaces. */
        private final long besidesSat;

        Descendants(int ballast, long feeSat, long htlcSat, long besidesSat) {
            this.ballast = ballast;
            this.feeSat = feeSat;
            this.htlcSat = htlcSat;
            this.besidesSat = besidesSat;
        }
    }

    private final TestLedger ledger;
    private final ChainedPair chained;
    private final ChainEnd hub;
    private final ChainEnd peer;
    private final int expiry;

    /** Opens the channel, for one case. */
    public PinningCases(TestLedger ledger) {
        this(ledger, false);
    }

    /** @param peerOpens whether he opens it, with nothing for the hub, which is Bob then */
    public PinningCases(TestLedger ledger, boolean peerOpens) {
        this.ledger = ledger;
        this.chained = peerOpens ? ChainedPair.open(ledger, ONE_COIN, ChannelPolicy.DEFAULT, PinningCases::openCheaply)
                : ChainedPair.open(CommitmentFormat.ANCHORS, ledger, ONE_COIN, ChannelPolicy.DEFAULT);
        this.hub = peerOpens ? chained.bob : chained.alice;
        this.peer = chained.peerOf(hub);
        this.expiry = ledger.height() + 24;
        chained.pair.hold = true;
        peer.mute = true;
    }

    /** The hub knows the preimage of the peer's HTLC, which the peer takes back unless a commitment is in a block. */
    public void aCommitmentIsPinnedWithTwoChildren(boolean revoked) {
        Rogue rogue = new Rogue(peer.end.node, peer.end.ref);
        rogue.keep(peer.end.ref, peer.end.state());
        chained.pair.pay(peer.end, 1, HTLC_SAT * 1000, expiry);
        part();
        rogue.keep(peer.end.ref, peer.end.state());
        Rogue.Kept pinned = revoked ? rogue.kept().getFirst() : rogue.kept().getLast();
        Bytes child = withCoin(AnchorClaim.of(ChainClaims.channel(peer.end.commitments()),
                pinned.commitment()).orElseThrow(), peersCoins(1).getFirst(), 700);
        publish(pinned.transaction());
        pin(child);
        chained.mine(1);
        assertThat(chained.spender()).as("what a block takes of the pin").isEmpty();

        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, pinned.transaction()));
        hub.tell(new Command.Settle(0, FULFILLED, Optional.empty()));
        // The revoked commitment has no HTLC: what is to be had there is all of the peer's balance.
        Commitment commitment = pinned.commitment();
        long dueSat = !revoked ? HTLC_SAT
                : commitment.outputs().get(commitment.toHolderOutput().orElseThrow()).output().amountSat();
        while (ledger.height() < expiry - 1 && !hasTaken(dueSat)) {
            lookAndMine();
        }
        assertThat(hasTaken(dueSat)).as("whether it is taken before the HTLC expires; refused: %s",
                chained.book.refused()).isTrue();
        assertThat(chained.spender().map(ChainTransaction::txid)).hasValue(pinned.commitment().txid());
        hasPaidLittle();
    }

    /**
     * The peer's anchor has as many descendants as a mempool takes, and the hub's estimate is too low.
     *
     * @param carveOut whether the mempool takes one more child, outside of packages; else the hub's own commitment
     *     must replace them all
     */
    public void aCommitmentHasAllTheDescendantsThatItMay(boolean carveOut, Descendants kind) {
        chained.pair.pay(peer.end, 1, kind.htlcSat * 1000, expiry);
        part();
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW / 2 - 100;
        Rogue rogue = new Rogue(peer.end.node, peer.end.ref);
        rogue.keep(peer.end.ref, peer.end.state());
        Rogue.Kept pinned = rogue.kept().getLast();
        Bytes last = withCoin(AnchorClaim.of(ChainClaims.channel(peer.end.commitments()),
                pinned.commitment()).orElseThrow(), peersCoins(1).getFirst(), 300);
        publish(pinned.transaction());
        int descendants = 0;
        for (; ledger.publish(List.of(last)).isEmpty(); descendants++) {
            last = childOf(ChainTransaction.parse(last), kind);
        }
        assertThat(descendants).isEqualTo(carveOut ? 24 : 63);
        assertThat(ledger.publish(List.of(last)).orElseThrow())
                .contains(carveOut ? "too-long-mempool-chain" : "too-large-cluster");

        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, pinned.transaction()));
        hub.tell(new Command.Settle(0, FULFILLED, Optional.empty()));
        while (ledger.height() < expiry - 1 && !hasTaken(kind.htlcSat)) {
            lookAndMine();
        }
        boolean affordable = carveOut || kind != Descendants.BEYOND_BUDGET;
        assertThat(hasTaken(kind.htlcSat)).as("whether it is taken before it expires; refused: %s",
                chained.book.refused()).isEqualTo(affordable);
        assertThat(chained.spender().map(spend -> spend.txid().equals(pinned.commitment().txid())))
                .as("whether the commitment in a block is the peer's")
                .isEqualTo(Optional.of(carveOut).filter(_ -> affordable));
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees")
                .isLessThan(carveOut ? HTLC_SAT / 100 : descendants * kind.feeSat + kind.besidesSat);
    }

    private Bytes childOf(ChainTransaction parent, Descendants kind) {
        long sat = parent.outputs().getFirst().amountSat();
        List<TransactionOutput> outputs = new ArrayList<>(Collections.nCopies(kind.ballast, BALLAST));
        outputs.addFirst(new TransactionOutput(sat - kind.ballast * BALLAST.amountSat() - kind.feeSat,
                peer.end.node.coinScript()));
        return CoinSpend.signed(new FeeInput(parent.outPoint(0), sat, FeeInput.P2WPKH_WITNESS_SIZE), peer.end.node,
                outputs);
    }

    /** The larger HTLC is pinned with its preimage. The peer would show that of the other when it is too late. */
    public void anHtlcIsPinnedBesideAnother(int blocksLater) {
        chained.pair.pay(hub.end, 1, HTLC_SAT * 1000, expiry);
        chained.pair.pay(hub.end, 2, HTLC_SAT / 2 * 1000, expiry + blocksLater);
        close();
        OutPoint pinned = output(0);
        OutPoint other = output(1);
        Bytes pin = withCoin(peersClaim(pinned), peersCoins(1).getFirst(), 0);
        pin(pin);
        hub.tell(new Command.OutputSpentUnconfirmed(pinned, pin));
        assertThat(hub.outcomes.values()).as("what upstream was told").containsExactly(FULFILLED);

        while (ledger.height() < expiry + blocksLater + 2) {
            lookAndMine();
        }
        assertThat(isTaken(pinned)).as("whether the pin has ended").isFalse();
        assertThat(isTaken(other)).as("whether the other HTLC is taken back; refused: %s", chained.book.refused())
                .isTrue();
        hasPaidLittle();
    }

    /**
     * Each of two pins pays a little less than the hub has left by then. If it outbid them, for HTLCs that upstream has
     * paid, no coin would take back a far larger one, which is the peer's once it has been failed upstream.
     */
    public void pinsTemptTheHubToSpendItsCoin() {
        int later = expiry + 2 * FeePolicy.SECURITY_DELAY + FeePolicy.PATIENCE;
        chained.pair.pay(hub.end, 1, 660_000_000, expiry);
        chained.pair.pay(hub.end, 2, 60_000_000, expiry + FeePolicy.SECURITY_DELAY);
        chained.pair.pay(hub.end, 3, 2 * HTLC_SAT * 1000, later);
        close();
        peer.tell(new Command.Settle(1, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        List<FeeInput> coins = peersCoins(2);
        long[] pinsSat = {270_000, 14_500};
        for (int id = 0; id < pinsSat.length; id++) {
            Bytes pin = withCoin(peersClaim(output(id)), coins.get(id), 0);
            pin(pin, pinsSat[id]);
            hub.tell(new Command.OutputSpentUnconfirmed(output(id), pin));
        }
        OutPoint large = output(2);
        while (ledger.height() < later + UPSTREAM_LEFT && !isTaken(large)) {
            lookAndMine();
        }
        assertThat(isTaken(large)).as("whether the large HTLC is taken back; the hub has paid %s sat in fees",
                chained.book.feesSat(hub.end.node)).isTrue();
        hasPaidLittle();
    }

    /** @param seen whether the hub is told of the peer's claim in the moment in which the mempool has that */
    public void aClaimIsCycledOutOnce(boolean seen) {
        chained.pair.pay(hub.end, 1, HTLC_SAT * 1000, expiry);
        close();
        FeeInput coin = peersCoins(1).getFirst();
        chained.mine(expiry - ledger.height());
        OutPoint htlc = output(0);
        cycle(htlc, coin, seen);
        assertThat(hub.outcomes.containsValue(FULFILLED)).as("whether upstream was told the preimage").isEqualTo(seen);
        lookAndMine();
        assertThat(isTaken(htlc)).as("whether the HTLC is taken back; refused: %s", chained.book.refused()).isTrue();
        hasPaidLittle();
    }

    /** The hub never sees the peer's claim, and its own is never back in time: but it is dearer to outbid each time. */
    public void aClaimIsCycledOutBeforeEveryBlock() {
        chained.pair.forward(hub.end, 1, HTLC_SAT * 1000, expiry, expiry + Context.USUAL_CLTV_EXPIRY_DELTA);
        close();
        List<FeeInput> coins = peersCoins(UPSTREAM_LEFT);
        chained.mine(expiry - ledger.height());
        OutPoint htlc = output(0);
        long costSat = 0;
        for (FeeInput coin : coins) {
            costSat += cycle(htlc, coin, false);
            chained.mine(1);
        }
        assertThat(costSat).as("what %d blocks have cost the peer", coins.size()).isGreaterThan(HTLC_SAT);
        chained.mine(1);
        assertThat(isTaken(htlc)).as("whether the HTLC is taken back once the peer stops").isTrue();
    }

    /**
     * The peer has paid HTLCs long ago, and publishes a revoked commitment that has them. One pin takes them all back.
     * It costs him nothing once a penalty outbids it, and then all others confirm too, at what they have come to pay.
     */
    public void aCheaterPinsManyHtlcsAtOnce() {
        Rogue.Kept revoked = revokedWithPaidHtlcs();
        FeeInput coin = peersCoins(1).getFirst();
        chained.mine(expiry - ledger.height());
        List<Claim> timeouts = new OurCommitmentClaims(ChainClaims.channel(peer.end.commitments()),
                peer.end.node.signer(peer.end.ref).commitmentPoint(revoked.number()))
                .of(revoked.commitment(), revoked.htlcSignatures(), ledger.height() + 1, htlc -> Optional.empty())
                .stream().filter(claim -> claim.secondStage().isPresent()).toList();
        Bytes pin = withCoin(timeouts, coin, 0);
        publish(revoked.transaction());
        chained.mine(() -> pin(pin));
        timeouts.forEach(claim -> hub.tell(new Command.OutputSpentUnconfirmed(claim.outPoint(), pin)));
        for (int block = 0; block <= FeePolicy.SECURITY_DELAY; block++) {
            lookAndMine();
        }
        hasPaidLittle();
        publish(CoinSpend.signed(coin, peer.end.node,
                List.of(CoinSpend.toStranger(coin.amountSat() - 2 * PIN_FEE_SAT))));
        lookAndMine();
        assertThat(timeouts).hasSize(PAID_HTLCS).allMatch(claim -> isTaken(claim.outPoint()));
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees, once the pin is gone")
                .isLessThan(PAID_HTLCS * PAID_HTLC_SAT / 100);
    }

    // --- the hub ---

    private Rogue.Kept revokedWithPaidHtlcs() {
        hub.end.tell(new Command.ChangeFeerate(ESTIMATE_PER_KW));
        chained.pair.exchange();
        for (int payment = 1; payment <= PAID_HTLCS; payment++) {
            chained.pair.pay(peer.end, payment, PAID_HTLC_SAT * 1000, expiry);
        }
        chained.pair.exchange();
        Rogue rogue = new Rogue(peer.end.node, peer.end.ref);
        rogue.keep(peer.end.ref, peer.end.state());
        for (int id = 0; id < PAID_HTLCS; id++) {
            hub.end.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        part();
        return rogue.kept().getFirst();
    }

    private void part() {
        chained.pair.exchange();
        chained.pair.disconnect();
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
    }

    /**
     * The hub's commitment is in a block, and the peer learns the first preimage. It pays for itself: a child would
     * leave two coins of one.
     */
    private void close() {
        hub.end.tell(new Command.ChangeFeerate(ESTIMATE_PER_KW));
        part();
        hub.tell(new Command.ForceClose("test"));
        chained.mine(3);
        assertThat(chained.book.unspentSat(hub.end.node.coinScript())).as("the hub's coins").hasSize(1);
        peer.tell(new Command.Settle(0, FULFILLED, Optional.empty()));
    }

    /** A node has its channels look several times between two blocks. */
    private void lookAndMine() {
        hub.tell(new Command.PayDebts());
        chained.mine(1);
    }

    private static ChainClaims claims(ChainEnd of) {
        return ChainClaims.of((OnChain) of.end.state(), of.end.node.signer(of.end.ref)).orElseThrow();
    }

    private OutPoint output(long htlcId) {
        return claims(hub).htlcs().values().stream().filter(output -> output.htlc().id() == htlcId).findFirst()
                .orElseThrow().outPoint();
    }

    private boolean isTaken(OutPoint output) {
        return !chained.book.spends(Set.of(output)).isEmpty();
    }

    /** Whether a block has the hub's claim to an output of this amount. */
    private boolean hasTaken(long amountSat) {
        return chained.spender().filter(commitment -> chained.book.spentSat(hub.end.node, commitment, amountSat) > 0)
                .isPresent();
    }

    private void hasPaidLittle() {
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees").isLessThan(HTLC_SAT / 100);
    }

    // --- the peer ---

    /** On a day when blocks took everything. */
    private static void openCheaply(Pair pair) {
        pair.alice.node.feeratePerKw = 253;
        pair.bob.node.feeratePerKw = 253;
        pair.opened(CommitmentFormat.ANCHORS, ChainedPair.CAPACITY_SAT, 0);
    }

    /** It takes a block, which must have nothing of the channel's: nobody is told what is in it. */
    private List<FeeInput> peersCoins(int count) {
        Bytes script = peer.end.node.coinScript();
        List<OutPoint> coins = ledger.pay(script, PEERS_COIN_SAT, count);
        coins.forEach(coin -> chained.book.paid(coin, PEERS_COIN_SAT, script));
        chained.catchUp();
        return coins.stream().map(coin -> new FeeInput(coin, PEERS_COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE)).toList();
    }

    private Claim peersClaim(OutPoint output) {
        return claims(peer).open().stream().filter(claim -> claim.outPoint().equals(output)).findFirst().orElseThrow();
    }

    private Bytes withCoin(Claim claim, FeeInput coin, long feeSat) {
        return withCoin(List.of(claim), coin, feeSat);
    }

    /** @param feeSat at least, and what is relayed */
    private Bytes withCoin(List<Claim> claims, FeeInput coin, long feeSat) {
        TestNode node = peer.end.node;
        ClaimTransaction built = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(claims,
                List.of(coin), node.coinScript(), 253, Long.MAX_VALUE, feeSat, ClaimRequest.Unconfirmed.NONE));
        return TestChain.signCoins(built.signed(node.signer(peer.end.ref)), node.key, spent ->
                coin.amountSat());
    }

    /** Publishes it with a heavy child. */
    private void pin(Bytes transaction) {
        pin(transaction, PIN_FEE_SAT);
    }

    private void pin(Bytes transaction, long feeSat) {
        ChainTransaction parent = ChainTransaction.parse(transaction);
        int ballast = (int) (PIN_OUTPUTS * feeSat / PIN_FEE_SAT);
        int rest = parent.outputs().size() - 1;
        long amountSat = parent.outputs().get(rest).amountSat();
        List<TransactionOutput> outputs = new ArrayList<>(Collections.nCopies(ballast, BALLAST));
        outputs.add(CoinSpend.toStranger(amountSat - ballast * BALLAST.amountSat() - feeSat));
        publish(transaction);
        publish(CoinSpend.signed(new FeeInput(parent.outPoint(rest), amountSat, FeeInput.P2WPKH_WITNESS_SIZE),
                peer.end.node, outputs));
    }

    /**
     * The peer replaces the hub's claim with its own, and that with another use of its coin: nothing spends the HTLC.
     *
     * @return the fee that it pays for this
     */
    private long cycle(OutPoint htlc, FeeInput coin, boolean seen) {
        assertThat(ledger.isUnspent(htlc)).as("whether the mempool lacks the hub's claim").isFalse();
        long hubsSat = ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.spends(htlc))
                .mapToLong(PublishedClaim::feeSat).max().orElseThrow();
        Bytes rival = withCoin(peersClaim(htlc), coin, hubsSat + OUTBID_SAT);
        publish(rival);
        if (seen) {
            hub.tell(new Command.OutputSpentUnconfirmed(htlc, rival));
        }
        long feeSat = chained.book.feeSat(ChainTransaction.parse(rival)) + OUTBID_SAT;
        publish(CoinSpend.signed(coin, peer.end.node, List.of(CoinSpend.toStranger(coin.amountSat() - feeSat))));
        assertThat(ledger.isUnspent(htlc)).as("whether both claims are gone").isTrue();
        return feeSat;
    }

    private void publish(Bytes transaction) {
        assertThat(ledger.publish(List.of(transaction))).as("why the peer's transaction is refused").isEmpty();
    }
}
