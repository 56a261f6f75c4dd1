package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.HubWithOneWallet;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The operator keeps what ops/guide/wallet.md asks for against a second peer that falls silent. Both have paid on
 * what is taken, and fill their slots with their last words. Fees stay as they are.
 */
@Tag("proof")
class TwoPeersFallSilentTest {
    private static final int SAT_PER_VBYTE = 25;
    private static final int ESTIMATE_PER_KW = SAT_PER_VBYTE * 250;
    /** For each peer and each satoshi per virtual byte, as the guide has it. */
    private static final long EACH_SAT = 165_000;
    private static final long WALLET_SAT = 2 * EACH_SAT * SAT_PER_VBYTE;
    private static final int SLOTS = 240;
    private static final int HTLCS = 40;
    private static final long HTLC_SAT = 200_000;
    private static final long MOST_SAT = 500_000;

    private final HubWithOneWallet world = new HubWithOneWallet();
    private final int expiry = world.chain.ledger.height() + 140;
    private int payments;

    @Test
    void eachTakesBackNoMoreThanDust() {
        world.hub.policy = Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT,
                "maxDustExposureMsat", MOST_SAT * 1000), "claimReserveSat", 50_000L), "maxAcceptedHtlcs", SLOTS);
        world.earn(2, WALLET_SAT / 2);
        // That chain takes transactions for heavier than they are.
        world.blocksAsk(ESTIMATE_PER_KW * 3 / 5);
        world.estimates(ESTIMATE_PER_KW);
        Pair first = world.open(0);
        Pair second = world.open(0);
        // As WalletShare has it: what the HTLCs of the others leave, and an equal part at least.
        List<Long> paidOnFirst = pay(first, WALLET_SAT);
        List<Long> paidOnSecond = pay(second, Math.max(WALLET_SAT / 2,
                WALLET_SAT - first.bob.state().claimWeight() * ESTIMATE_PER_KW / 1000));
        fallSilent(second, paidOnSecond);
        fallSilent(first, paidOnFirst);
        world.mineUntil(expiry);

        int paidOn = paidOnFirst.size() + paidOnSecond.size();
        assertThat(paidOn * HTLC_SAT).isGreaterThan(2 * MOST_SAT);
        assertThat((paidOn - claimed(first) - claimed(second)) * HTLC_SAT)
                .as("of %d sat that were paid on, what the payers can take back", paidOn * HTLC_SAT)
                .isLessThanOrEqualTo(2 * MOST_SAT);
    }

    private List<Long> pay(Pair pair, long shareSat) {
        world.hub.claimSat = shareSat;
        for (int i = 0; i < HTLCS; i++) {
            pair.pay(pair.alice, ++payments, HTLC_SAT * 1000, expiry);
        }
        pair.exchange();
        return pair.bob.effects(Effect.Deliver.class).stream().map(Effect.Deliver::htlcId).distinct().toList();
    }

    private void fallSilent(Pair pair, List<Long> paidOn) {
        for (int slot = paidOn.size(); slot < SLOTS; slot++) {
            pair.payUnchecked(pair.alice, ++payments, 600_000);
        }
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        world.close(pair);
        for (long id : paidOn) {
            world.tell(pair, new Command.Settle(id, new Settlement.Fulfilled(pair.preimage(HubWithOneWallet.state(pair)
                    .funded().commitments().received().get(id).orElseThrow().paymentHash()).orElseThrow()),
                    Optional.empty()));
        }
    }

    private static long claimed(Pair pair) {
        return HubWithOneWallet.state(pair).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .count();
    }
}
