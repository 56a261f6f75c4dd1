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
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The peer shows a heavy commitment in a mempool that is filling, and soon drops it again. The whole wallet does not
 * bring it back in, so nothing is made for it that could be refused. If it asked first each time, it would have all
 * coins in the moment in which ours asks, which is light and cheap to pay for. The hub is Bob.
 */
@Tag("proof")
class CommitmentTooHeavyToPayForTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int HTLCS = 240;
    private static final long WALLET_SAT = 300_000;
    private static final int STORM_PER_KW = 10_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    /** @param crumbs coins that are of no use to the heavy one: ours gets them when it asks second, and fails too */
    @ParameterizedTest
    @CsvSource({"1, false, 0", "1, true, 0", "6, true, 0", "1, true, 1", "6, true, 1"})
    void oursIsPaidForBeforeTheHtlcExpires(int coins, boolean shown, int crumbs) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(coins, WALLET_SAT / coins, true), ChannelPolicy.DEFAULT);
        chained.bob.earn(crumbs, 1_000);
        Pair pair = chained.pair;
        Bytes heavy = heavyAndRevoked(pair);
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        chained.alice.mute = true;
        if (shown) {
            assertThat(ledger.publish(List.of(heavy))).isEmpty();
            chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, heavy));
        }
        ledger.spike(STORM_PER_KW);
        ledger.fullBelowPerKw = STORM_PER_KW;
        pair.bob.node.mempoolMinimum = STORM_PER_KW;
        chained.bob.tell(new Command.Settle(HTLCS, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        while (ledger.height() < EXPIRY - 1) {
            chained.bob.tell(new Command.PayDebts());
            chained.mine(1);
        }
        assertThat(chained.spender()).as("while the HTLC can be claimed without a race").isPresent();
    }

    private static Bytes heavyAndRevoked(Pair pair) {
        pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            pair.pay(pair.alice, 2 + id, 3_000_000, EXPIRY + 100);
        }
        pair.exchange();
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        alice.keep(pair.alice.ref, pair.alice.state());
        for (int id = 0; id < HTLCS; id++) {
            pair.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(2 + id)), Optional.empty()));
        }
        pair.exchange();
        Bytes heavy = alice.kept().getFirst().transaction();
        assertThat(ChainTransaction.parse(heavy).outputs()).hasSizeGreaterThan(HTLCS);
        return heavy;
    }
}
