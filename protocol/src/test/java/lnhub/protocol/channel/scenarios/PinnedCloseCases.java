package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.End;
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
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * A mutual close pays what just relays, and the peer spends his output of it, and then his change: no package replaces
 * it now. Blocks take nothing below {@link PinningCases#BLOCK_SAT_PER_VBYTE}. The hub is Bob, and has 5,000,000 sat.
 */
public final class PinnedCloseCases {
    private static final int ESTIMATE_PER_KW = 2 * 250 * PinningCases.BLOCK_SAT_PER_VBYTE;
    private static final int CHEAP_PER_KW = 300;
    private static final int BLOCKS = 60;

    private final TestLedger ledger;
    private final ChainedPair chained;
    private final ChainEnd hub;
    private final TestNode peer;
    private final FeeInput coin;

    public PinnedCloseCases(TestLedger ledger) {
        this.ledger = ledger;
        this.chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(2, 1_000_000, true),
                ChannelPolicy.DEFAULT);
        this.hub = chained.bob;
        this.peer = chained.alice.end.node;
        this.coin = new FeeInput(ledger.pay(peer.coinScript(), 20_000, 1).getFirst(), 20_000,
                FeeInput.P2WPKH_WITNESS_SIZE);
        chained.catchUp();
        chained.alice.mute = true;
        peer.feeratePerKw = CHEAP_PER_KW;
        chained.alice.end.tell(new Command.Close());
        chained.pair.exchange();
        hub.react();
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
    }

    /** @param again whether he has a close agreed afterwards that pays a few satoshi more, and enters no mempool */
    public void aChildPaysForIt(boolean again, boolean hastened) {
        Bytes first = pin();
        if (again) {
            peer.mempoolMinimum = CHEAP_PER_KW + 10;
            chained.pair.reconnect();
            hub.react();
            assertThat(((Closing) hub.end.state()).transaction()).isNotEqualTo(first);
        }
        hub.tell(new Command.PayDebts());
        if (hastened) {
            hasten();
        }
        assertEnds(hastened ? 2 : BLOCKS);
    }

    /** The commitment cannot take its place, which the operator learns only by trying. */
    public void theOperatorClosesByForceFirst() {
        pin();
        hub.tell(new Command.ForceClose("the close does not confirm"));
        hasten();
        assertEnds(BLOCKS);
    }

    /** The peer's commitment is there instead, with two descendants; the operator closes by force, and pays for it. */
    public void thePeersCommitmentHasTakenItsPlace() {
        End alice = chained.alice.end;
        Rogue rogue = new Rogue(peer, alice.ref);
        rogue.keep(alice.ref, new Normal(((Closing) alice.state()).funded()));
        Rogue.Kept kept = rogue.kept().getLast();
        assertThat(ledger.publish(List.of(kept.transaction()))).isEmpty();
        Claim anchor = AnchorClaim.of(ChainClaims.channel(alice.commitments()), kept.commitment())
                .orElseThrow();
        ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(List.of(anchor),
                List.of(coin), peer.coinScript(), 253, Long.MAX_VALUE, 0, ClaimRequest.Unconfirmed.NONE));
        Bytes signed = TestChain.signCoins(child.signed(peer.signer(alice.ref)), peer.key,
                spent -> coin.amountSat());
        assertThat(ledger.publish(List.of(signed))).isEmpty();
        spend(signed, 200, 0);
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, kept.transaction()));
        hub.tell(new Command.PayDebts());
        hub.tell(new Command.ForceClose("the close does not confirm"));
        hasten();
        assertEnds(BLOCKS);
    }

    private void hasten() {
        hub.tell(new Command.Hasten(ESTIMATE_PER_KW, 100_000));
    }

    private Bytes pin() {
        Bytes close = ((Closing) hub.end.state()).transaction();
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, close));
        spend(spend(close, 2_000, 20), 200, 0);
        return close;
    }

    /** Of what a transaction pays to the peer. */
    private Bytes spend(Bytes parent, long feeSat, int payees) {
        ChainTransaction parsed = ChainTransaction.parse(parent);
        int index = IntStream.range(0, parsed.outputs().size())
                .filter(i -> parsed.outputs().get(i).scriptPubkey().equals(peer.coinScript())).findFirst()
                .orElseThrow();
        long sat = parsed.outputs().get(index).amountSat();
        Bytes child = CoinSpend.signed(new FeeInput(parsed.outPoint(index), sat, FeeInput.P2WPKH_WITNESS_SIZE), peer,
                IntStream.rangeClosed(0, payees).mapToObj(i -> i > 0 ? CoinSpend.toStranger(1_000)
                        : new TransactionOutput(sat - feeSat - payees * 1_000L, peer.coinScript())).toList());
        assertThat(ledger.publish(List.of(child))).as("why the peer's transaction is refused").isEmpty();
        return child;
    }

    private void assertEnds(int blocks) {
        for (int block = 0; block < blocks && chained.spender().isEmpty(); block++) {
            chained.mine(1);
            hub.tell(new Command.PayDebts());
        }
        assertThat(chained.spender()).as("what has ended the channel; refused: %s", chained.book.refused())
                .isPresent();
    }
}
