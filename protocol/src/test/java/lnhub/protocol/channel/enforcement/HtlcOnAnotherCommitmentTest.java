package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A peer stops in the middle of an exchange of signatures, so that the commitment which waits for a block lacks an HTLC
 * that another one has, which the peer has not revoked. Until one of them is in a block it can publish that, when the
 * HTLC has expired upstream or here, and take the money. The hub is Bob.
 */
class HtlcOnAnotherCommitmentTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final long HTLC_SAT = 4_000_000;
    private static final long PIN_SAT = 20_000;
    private static final int DEAR_PER_KW = 3_000;
    private static final TestWallet WALLET = new TestWallet(8, 200_000, true);

    private final SimLedger ledger = new SimLedger(HEIGHT);

    /** With a child and a grandchild on the peer's commitment bitcoind lets ours not take its place. */
    @Test
    void aCommitmentThatHasPaidItIsInABlockBeforeItExpires() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, WALLET, ChannelPolicy.DEFAULT, 0);
        Pair pair = chained.pair;
        pair.hold = true;
        pair.pay(pair.alice, 1, HTLC_SAT * 1000, EXPIRY);
        pair.exchange();
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        signAndDeliver(pair, pair.bob);
        part(chained);
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        alice.keep(pair.alice.ref, pair.alice.state());
        Rogue.Kept paid = alice.kept().getFirst();
        assertThat(paid.commitment().htlcTransactions()).isEmpty();
        ledger.pin(Set.of(chained.burden(chained.alice, paid, PIN_SAT, 2)));
        ledger.fullBelowPerKw = DEAR_PER_KW;
        pair.bob.node.feeratePerKw = DEAR_PER_KW;
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, paid.transaction()));
        chained.mine(EXPIRY - ledger.height());
        assertThat(chained.spender()).as("when the HTLC expires").isPresent();
    }

    /** @param failed whether the peer has failed it and not revoked what has it; else it has never signed for it */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ourCommitmentWithoutItDoesNotWaitForCalm(boolean failed) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, WALLET, ChannelPolicy.DEFAULT);
        Pair pair = chained.pair;
        pair.hold = true;
        pair.pay(pair.bob, 1, HTLC_SAT * 1000, EXPIRY);
        if (failed) {
            pair.exchange();
            pair.alice.tell(new Command.Settle(0,
                    new Settlement.Rejected(new FailureMessage.PermanentChannelFailure().encode()), Optional.empty()));
        }
        signAndDeliver(pair, failed ? pair.alice : pair.bob);
        part(chained);
        pair.bob.node.dayPerKw = pair.bob.node.feeratePerKw;
        pair.bob.node.feeratePerKw = DEAR_PER_KW;
        ledger.fullBelowPerKw = DEAR_PER_KW;
        chained.mine(EXPIRY + FeePolicy.SECURITY_DELAY - ledger.height());
        assertThat(chained.spender()).as("while there is time upstream").isPresent();
    }

    private static void signAndDeliver(Pair pair, End from) {
        from.sign();
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    private static void part(ChainedPair chained) {
        chained.pair.disconnect();
        chained.alice.mute = true;
    }
}
