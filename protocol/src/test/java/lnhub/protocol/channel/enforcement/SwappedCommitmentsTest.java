package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Blocks ask for more than bitcoind estimates, so a commitment confirms only by paying more for having waited. After
 * each block the peer puts another of its revoked commitments in the place of the one that the hub pays for, and takes
 * its own child away again. Each is new to the hub; the HTLC has waited all the same. The hub is Bob.
 */
class SwappedCommitmentsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int BLOCKS_ASK_PER_KW = 3_000;
    private static final int REVOKED = 20;
    /** What the peer spends on it in all: a fifth of the HTLC. */
    private static final long MOST_SAT = 800_000;
    private static final long COIN_SAT = 2 * MOST_SAT;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(3, 100_000, true), ChannelPolicy.DEFAULT);
    private final Pair pair = chained.pair;
    private long leftSat = MOST_SAT;

    @Test
    void theWaitingDoesNotBeginAnew() {
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        for (int payment = 0; payment < REVOKED; payment++) {
            alice.keep(pair.alice.ref, pair.alice.state());
            pair.pay(pair.alice, 100 + payment, 1_000_000, EXPIRY + 100);
            pair.exchange();
        }
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        chained.alice.mute = true;
        ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW;
        chained.bob.tell(new Command.Settle(REVOKED, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ChannelPolicy.DEFAULT.fulfillSafetyBlocks() - ledger.height());
        for (Rogue.Kept revoked : alice.kept()) {
            if (chained.spender().isEmpty() && ledger.height() < EXPIRY - 1) {
                swap(revoked);
                chained.mine(1);
            }
        }
        assertThat(chained.spender()).as("while the HTLC can be claimed without a race").isPresent();
    }

    /** For as little as it takes, and not at all where that is too much. */
    private void swap(Rogue.Kept revoked) {
        TestNode node = pair.alice.node;
        OutPoint outPoint = ledger.pay(node.coinScript(), COIN_SAT, 1).getFirst();
        chained.book.paid(outPoint, COIN_SAT, node.coinScript());
        FeeInput coin = new FeeInput(outPoint, COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE);
        for (long feeSat = 2_000; feeSat <= leftSat; feeSat += feeSat / 4) {
            ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(
                    List.of(AnchorClaim.of(ChainClaims.channel(pair.alice.commitments()),
                            revoked.commitment()).orElseThrow()),
                    List.of(coin), node.coinScript(), 253, Long.MAX_VALUE, feeSat, ClaimRequest.Unconfirmed.NONE));
            Bytes signed = TestChain.signCoins(child.signed(node.signer(pair.alice.ref)), node.key,
                    chained.book::paidSat);
            if (ledger.publish(List.of(revoked.transaction(), signed)).isEmpty()) {
                leftSat -= feeSat;
                // As by spending its coin otherwise, for a little more.
                ledger.forget(child.txid());
                chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, revoked.transaction()));
                return;
            }
        }
    }
}
