package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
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
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * bitcoind allows a transaction 101,000 virtual bytes with its descendants, and 10,000 more for one child. But a
 * replacement is allowed the size of what it replaces on top of that, also where that was no descendant. Blocks take
 * nothing below {@link PinningCases#BLOCK_SAT_PER_VBYTE}. The hub is Alice, and has an ample wallet.
 */
public final class OverweightPinCases {
    private static final int ESTIMATE_PER_KW = 2 * 250 * PinningCases.BLOCK_SAT_PER_VBYTE;
    private static final long HTLC_SAT = 4_000_000;
    private static final long PEERS_COIN_SAT = 10_000_000;
    private static final TransactionOutput BALLAST =
            new TransactionOutput(330, Bytes.fromHex("0020" + "22".repeat(32)));
    private static final int BALLAST_VBYTES = 43;
    /** Nearly 100,000 virtual bytes. */
    private static final int HEAVY = 2_310;
    /** Some 12,000. */
    private static final int BEYOND = 280;
    private static final long FRAME_FEE_SAT = 300;

    private final TestLedger ledger;
    private final ChainedPair chained;
    private final ChainEnd hub;
    private final TestNode peer;
    private final List<FeeInput> coins;
    private final Rogue.Kept pinned;
    private final int expiry;

    /** The peer has sent an HTLC, and is gone. His commitment is the current one, so he risks no penalty. */
    public OverweightPinCases(TestLedger ledger) {
        this.ledger = ledger;
        this.chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(4, 1_000_000, true),
                ChannelPolicy.DEFAULT);
        this.hub = chained.alice;
        this.peer = chained.bob.end.node;
        this.coins = ledger.pay(peer.coinScript(), PEERS_COIN_SAT, 2).stream()
                .map(coin -> new FeeInput(coin, PEERS_COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE)).toList();
        this.expiry = ledger.height() + 80;
        chained.catchUp();
        chained.pair.hold = true;
        chained.bob.mute = true;
        chained.pair.pay(chained.bob.end, 1, HTLC_SAT * 1000, expiry);
        chained.pair.exchange();
        chained.pair.disconnect();
        Rogue rogue = new Rogue(peer, chained.bob.end.ref);
        rogue.keep(chained.bob.end.ref, chained.bob.end.state());
        this.pinned = rogue.kept().getLast();
    }

    /** @param beyond whether a replacement adds to the descendants when they are as large as they may be */
    public void aCommitmentHasHeavyDescendants(boolean beyond) {
        publish(pinned.transaction());
        List<FeeInput> parts = spend(List.of(spendAnchor()), 0, 3, FRAME_FEE_SAT);
        spend(List.of(parts.get(0)), HEAVY, 1, relayedSat(HEAVY));
        if (beyond) {
            FeeInput stranger = spend(List.of(coins.getLast()), BEYOND, 1, relayedSat(BEYOND)).getFirst();
            // Through this child the replacement has no new unconfirmed parent (BIP 125, rule 2).
            spend(List.of(stranger, parts.get(1)), 0, 1, FRAME_FEE_SAT);
            spend(List.of(coins.getLast(), parts.get(2)), BEYOND, 1, 2 * relayedSat(BEYOND) + FRAME_FEE_SAT);
        }
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, pinned.transaction()));
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        while (ledger.height() < expiry && takenSat() == 0) {
            hub.tell(new Command.PayDebts());
            chained.mine(1);
        }
        assertThat(takenSat()).as("what the hub has of the HTLC when it expires; refused: %s", chained.book.refused())
                .isEqualTo(HTLC_SAT);
    }

    private long takenSat() {
        return chained.spender().map(commitment -> chained.book.spentSat(hub.end.node, commitment, HTLC_SAT))
                .orElse(0L);
    }

    private static long relayedSat(int ballast) {
        return (long) ballast * BALLAST_VBYTES + FRAME_FEE_SAT;
    }

    private FeeInput spendAnchor() {
        End end = chained.bob.end;
        Claim anchor = AnchorClaim.of(ChainClaims.channel(end.commitments()), pinned.commitment())
                .orElseThrow();
        ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(List.of(anchor),
                List.of(coins.getFirst()), peer.coinScript(), 253, Long.MAX_VALUE, 0, ClaimRequest.Unconfirmed.NONE));
        publish(TestChain.signCoins(child.signed(peer.signer(end.ref)), peer.key, spent -> PEERS_COIN_SAT));
        return new FeeInput(new OutPoint(child.txid(), child.outputs().size() - 1),
                child.outputs().getLast().amountSat(), FeeInput.P2WPKH_WITNESS_SIZE);
    }

    /** Publishes a transaction of the peer's. @return its equal parts for himself */
    private List<FeeInput> spend(List<FeeInput> inputs, int ballast, int parts, long feeSat) {
        Map<OutPoint, Long> amounts =
                inputs.stream().collect(Collectors.toMap(FeeInput::outPoint, FeeInput::amountSat));
        long eachSat = (inputs.stream().mapToLong(FeeInput::amountSat).sum() - ballast * BALLAST.amountSat() - feeSat)
                / parts;
        List<TransactionOutput> outputs =
                new ArrayList<>(Collections.nCopies(parts, new TransactionOutput(eachSat, peer.coinScript())));
        outputs.addAll(Collections.nCopies(ballast, BALLAST));
        Bytes signed = TestChain.signCoins(CoinSpend.unsigned(inputs.stream().map(FeeInput::outPoint).toList(),
                outputs), peer.key, amounts::get);
        publish(signed);
        return IntStream.range(0, parts).mapToObj(ChainTransaction.parse(signed)::outPoint)
                .map(part -> new FeeInput(part, eachSat, FeeInput.P2WPKH_WITNESS_SIZE)).toList();
    }

    private void publish(Bytes transaction) {
        assertThat(ledger.publish(List.of(transaction))).as("why the peer's transaction is refused").isEmpty();
    }
}
