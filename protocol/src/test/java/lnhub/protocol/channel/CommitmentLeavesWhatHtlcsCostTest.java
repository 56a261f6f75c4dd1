package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer has as many HTLCs paid on as the wallet pays for, and falls silent. The child of our commitment pays the
 * estimate for 18 blocks, and a few are too full for it, as that estimate allows for. Its steps must not take what the
 * HTLCs were promised. The hub is Bob.
 */
@Tag("proof")
class CommitmentLeavesWhatHtlcsCostTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 25;
    /** hub.channel.max-accepted-htlcs and the fee reserves of reference.conf. */
    private static final int SLOTS = 240;
    private static final long WALLET_SAT = 300_000;
    private static final long PER_CHANNEL_SAT = 50_000;
    private static final int HTLCS = 59;
    private static final long HTLC_SAT = 70_000;
    private static final int CHEAP_PER_KW = 253;
    /** 10 sat/vB. */
    private static final int ESTIMATE_PER_KW = 2_500;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    /** @param tiny HTLCs that he adds with his last words */
    @ParameterizedTest
    @CsvSource({"4, 180, 1", "8, 0, 1", "8, 0, 6"})
    void allAreClaimedAfterAFewFullBlocks(int fullBlocks, int tiny, int coins) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(coins, WALLET_SAT / coins, true), Records.with(Records.with(ChannelPolicy.DEFAULT,
                        "maxAcceptedHtlcs", SLOTS), "claimReserveSat", PER_CHANNEL_SAT));
        payAndFallSilent(chained, tiny);
        while (!(chained.bob.end.state() instanceof OnChain)) {
            chained.mine(1);
        }
        ledger.fullBelowPerKw = 100L * ESTIMATE_PER_KW;
        chained.mine(fullBlocks);
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3 / 4;
        chained.mine(EXPIRY - ledger.height());

        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).count() * HTLC_SAT).as("what is claimed, for fees of %d sat",
                chained.book.feesSat(chained.bob.end.node)).isEqualTo(HTLCS * HTLC_SAT);
    }

    private static void payAndFallSilent(ChainedPair chained, int tiny) {
        Pair pair = chained.pair;
        pair.hold = true;
        chained.ends().forEach(end -> end.end.node.feeratePerKw = CHEAP_PER_KW);
        pair.alice.tell(new Command.ChangeFeerate(CHEAP_PER_KW));
        pair.exchange();
        chained.ends().forEach(end -> end.end.node.feeratePerKw = ESTIMATE_PER_KW);
        pair.bob.node.claimSat = WALLET_SAT;
        pair.alice.node.claimSat = WALLET_SAT;
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.alice, payment, HTLC_SAT * 1000, EXPIRY);
        }
        pair.exchange();
        assertThat(pair.bob.effects(Effect.Deliver.class)).as("what is taken on").hasSize(HTLCS);
        for (int payment = HTLCS + 1; payment <= HTLCS + tiny; payment++) {
            pair.pay(pair.alice, payment, 400_000, EXPIRY + 100);
        }
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        pair.disconnect();
        chained.alice.mute = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
    }
}
