package lnhub.protocol.channel.kit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** A channel whose ends see a chain and can end on it. */
public final class ChainedPair {
    public static final long CAPACITY_SAT = 10_000_000;
    private static final long ANCHOR_SAT = 330;
    private static final long FUNDING_FEE_SAT = 1_000;

    public final Pair pair;
    public final TestLedger ledger;
    public final Ledgerbook book = new Ledgerbook();
    public ChainEnd alice;
    public ChainEnd bob;
    private final long aliceBeganSat;
    private final long bobBeganSat;

    private ChainedPair(Pair pair, TestLedger ledger) {
        this.pair = pair;
        this.ledger = ledger;
        book.funding(pair.funding, CAPACITY_SAT);
        this.alice = new ChainEnd(pair.alice, ledger, book);
        this.bob = new ChainEnd(pair.bob, ledger, book);
        ends().forEach(end -> end.earn(end.end.node.wallet.coins()));
        catchUp();
        ends().forEach(end -> end.tell(new Command.PayDebts()));
        this.aliceBeganSat = book.grossSat(pair.alice.node, Set.of(closeScript(alice)));
        this.bobBeganSat = book.grossSat(pair.bob.node, Set.of(closeScript(bob)));
    }

    /** Open, quiet, half of the capacity on each side. */
    public static ChainedPair open(CommitmentFormat format, TestLedger ledger) {
        return open(format, ledger, TestWallet.AMPLE, TestNode.shortDelay());
    }

    public static ChainedPair open(CommitmentFormat format, TestLedger ledger, TestWallet wallet,
            ChannelPolicy policy) {
        return open(format, ledger, wallet, policy, CAPACITY_SAT / 2);
    }

    /** @param bobSat what he has of it at first */
    public static ChainedPair open(CommitmentFormat format, TestLedger ledger, TestWallet wallet, ChannelPolicy policy,
            long bobSat) {
        return open(ledger, wallet, policy, pair -> pair.opened(format, CAPACITY_SAT, bobSat * 1000));
    }

    /** @param opening makes strangers agree on the channel */
    public static ChainedPair open(TestLedger ledger, TestWallet wallet, ChannelPolicy policy, Consumer<Pair> opening) {
        Pair pair = strangers(ledger, wallet, policy);
        pair.fundingOf = script -> ledger.pay(script, CAPACITY_SAT, 1).getFirst();
        opening.accept(pair);
        return chained(pair, ledger);
    }

    /** All of it is Alice's, and her funding transaction is in the mempool. */
    public static ChainedPair unconfirmed(CommitmentFormat format, TestLedger ledger) {
        Pair pair = strangers(ledger, TestWallet.AMPLE, TestNode.shortDelay());
        pair.negotiate(format, CAPACITY_SAT, 0, UnaryOperator.identity());
        pair.exchange();
        TestNode funder = pair.alice.node;
        long coinSat = CAPACITY_SAT + FUNDING_FEE_SAT;
        FeeInput coin = new FeeInput(ledger.pay(funder.coinScript(), coinSat, 1).getFirst(), coinSat,
                FeeInput.P2WPKH_WITNESS_SIZE);
        Bytes funding = CoinSpend.signed(coin, funder, List.of(new TransactionOutput(CAPACITY_SAT,
                pair.alice.last(Effect.FundChannel.class).orElseThrow().script())));
        pair.funding = ChainTransaction.parse(funding).outPoint(0);
        pair.alice.tell(new Command.FundingPrepared(funding, pair.funding));
        pair.exchange();
        return chained(pair, ledger);
    }

    private static Pair strangers(TestLedger ledger, TestWallet wallet, ChannelPolicy policy) {
        Pair pair = new Pair();
        pair.announced = false;
        pair.checksTransactions = false;
        for (End end : List.of(pair.alice, pair.bob)) {
            end.node.height = ledger.height();
            end.node.followedSince = ledger.height();
            end.node.policy = policy;
            end.node.wallet = wallet;
        }
        return pair;
    }

    private static ChainedPair chained(Pair pair, TestLedger ledger) {
        pair.alice.effects.clear();
        pair.bob.effects.clear();
        return new ChainedPair(pair, ledger);
    }

    /** Alice has sent Bob HTLCs, the payments 1 to {@code htlcs}; they lose each other before he settles any. */
    public void payAndPart(int htlcs, long amountMsat, long cltvExpiry) {
        pair.hold = true;
        for (int payment = 1; payment <= htlcs; payment++) {
            pair.pay(pair.alice, payment, amountMsat, cltvExpiry);
        }
        pair.exchange();
        pair.disconnect();
    }

    public List<ChainEnd> ends() {
        return List.of(alice, bob);
    }

    public ChainEnd peerOf(ChainEnd end) {
        return end == alice ? bob : alice;
    }

    public static Bytes closeScript(ChainEnd end) {
        return end.end.node.closeScript(end.end.ref);
    }

    /** Both ends hear how high the chain is, whose last blocks have nothing to do with them. */
    public void catchUp() {
        for (ChainEnd end : ends()) {
            end.block(ledger.height(), ledger.hash(ledger.height()), List.of());
        }
    }

    /** Mines blocks; both ends see each of them. @return the transactions in the last one */
    public List<Bytes> mine(int blocks) {
        List<Bytes> last = List.of();
        for (int i = 0; i < blocks; i++) {
            last = mine(() -> { });
        }
        return last;
    }

    /** Mines a block. @param before either end sees it */
    public List<Bytes> mine(Runnable before) {
        List<Bytes> transactions = ledger.mine();
        book.mined(ledger.height(), transactions);
        before.run();
        for (ChainEnd end : ends()) {
            end.block(ledger.height(), ledger.hash(ledger.height()), transactions);
        }
        return transactions;
    }

    /** Blocks are undone and both ends are told, the tip first. */
    public void undo(int blocks) {
        int height = ledger.height();
        ledger.undo(blocks);
        book.undone(height - blocks + 1);
        for (int undone = height; undone > height - blocks; undone--) {
            for (ChainEnd end : ends()) {
                end.undone(undone);
            }
        }
    }

    /** What an end has got out of the channel, its fees for claims not counted, nor anchors. */
    public long gainedSat(ChainEnd end) {
        long anchorsSat = spender().map(commitment -> book.spentSat(end.end.node, commitment, ChainedPair::isAnchor))
                .orElse(0L);
        return book.grossSat(end.end.node, Set.of(closeScript(end))) - anchorsSat
                - (end == alice ? aliceBeganSat : bobBeganSat);
    }

    /** Mines until an end has closed its channel. */
    public void mineUntilClosed(ChainEnd end, int atMost) {
        for (int i = 0; i < atMost && !(end.end.state() instanceof Closed); i++) {
            mine(1);
        }
        if (!(end.end.state() instanceof Closed)) {
            throw new AssertionError(end.end.node + " has not ended after " + atMost + " blocks: " + end.end.state()
                    + "\nrefused: " + book.refused());
        }
    }

    /** The fee of the commitment in the chain, what it has for dust included. */
    public long commitmentFeeSat() {
        List<TransactionOutput> outputs = spender().orElseThrow().outputs();
        return CAPACITY_SAT - outputs.stream().filter(output -> !isAnchor(output))
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    private static boolean isAnchor(TransactionOutput output) {
        return output.amountSat() == ANCHOR_SAT || output.scriptPubkey().equals(Truc.ANCHOR_SCRIPT);
    }

    /** What the holder of this commitment has to publish: a zero-fee one with a child. It may take a block. */
    public List<Bytes> packageOf(Rogue.Kept kept) {
        int height = ledger.height();
        List<Bytes> transactions = AnchorChild.packageOf(kept.transaction(), ledger, book);
        if (ledger.height() > height) {
            catchUp();
        }
        return transactions;
    }

    /** The transaction that has spent the funding output. */
    public Optional<ChainTransaction> spender() {
        return book.spends(Set.of(pair.funding)).values().stream().findFirst()
                .map(Ledgerbook.Mined::transaction);
    }

    /** A transaction with which somebody takes these outputs alone, for a fee from a coin of {@code coinSat}. */
    public Bytes rival(ChainEnd taker, List<OutPoint> outputs, long coinSat, long feeSat) {
        TestNode node = taker.end.node;
        LocalChannelSigner signer = node.signer(taker.end.ref);
        List<Claim> claims = ChainClaims.of((OnChain) taker.end.state(), signer).orElseThrow().open().stream()
                .filter(open -> outputs.contains(open.outPoint())).toList();
        OutPoint coin = ledger.pay(node.coinScript(), coinSat, 1).getFirst();
        book.paid(coin, coinSat, node.coinScript());
        ClaimTransaction built = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(claims,
                List.of(new FeeInput(coin, coinSat, FeeInput.P2WPKH_WITNESS_SIZE)), node.coinScript(), 253,
                Long.MAX_VALUE, feeSat, ClaimRequest.Unconfirmed.NONE));
        return TestChain.signCoins(built.signed(signer), node.key, book::paidSat);
    }

    /**
     * An end puts a commitment of its own into the mempool, with a child on its anchor, and perhaps a child of that.
     *
     * @return the first child
     */
    public Bytes32 burden(ChainEnd owner, Rogue.Kept kept, long feeSat, int children) {
        TestNode node = owner.end.node;
        OutPoint coin = ledger.pay(node.coinScript(), 2 * feeSat, 1).getFirst();
        book.paid(coin, 2 * feeSat, node.coinScript());
        ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(
                List.of(AnchorClaim.of(ChainClaims.channel(owner.end.commitments()), kept.commitment())
                        .orElseThrow()),
                List.of(new FeeInput(coin, 2 * feeSat, FeeInput.P2WPKH_WITNESS_SIZE)), node.coinScript(), 253,
                Long.MAX_VALUE, feeSat, ClaimRequest.Unconfirmed.NONE));
        publish(kept.transaction());
        publish(TestChain.signCoins(child.signed(node.signer(owner.end.ref)), node.key, book::paidSat));
        if (children > 1) {
            OutPoint rest = new OutPoint(child.txid(), 0);
            long restSat = child.outputs().getFirst().amountSat();
            book.paid(rest, restSat, node.coinScript());
            publish(book.spending(new FeeInput(rest, restSat, FeeInput.P2WPKH_WITNESS_SIZE), node));
        }
        return child.txid();
    }

    private void publish(Bytes transaction) {
        ledger.publish(List.of(transaction)).ifPresent(refused -> {
            throw new AssertionError(refused);
        });
    }
}
