package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** The hub, Alice, has many claims that each want a coin, and an HTLC that is due and not worth taking. */
class CrumbInItsLastBlocksTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int OFFERED = 20;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(30, 200_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;

    @Test
    void theCoinsOfOneClaimDoNotHaveAllOthersAskAgain() {
        chained.pair.hold = true;
        for (int i = 0; i < OFFERED; i++) {
            chained.pair.pay(hub.end, i + 1, 200_000_000, EXPIRY + i);
        }
        chained.pair.pay(chained.bob.end, OFFERED + 1, 600_000, EXPIRY + OFFERED + 3);
        chained.pair.exchange();
        chained.pair.disconnect();
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(OFFERED + 1)), Optional.empty()));
        chained.ends().forEach(end -> end.asleepUntil = Integer.MAX_VALUE);
        chained.mine(EXPIRY + OFFERED - ledger.height());
        hub.startAfterOutage();
        hub.tell(new Command.ForceClose("test"));
        List<Effect> effects = new ArrayList<>();
        hub.listener = effects::add;

        chained.mine(1);

        assertThat(effects.stream().filter(Effect.PublishClaim.class::isInstance).count()).isEqualTo(OFFERED);
        assertThat(effects.stream().filter(Effect.ReserveCoins.class::isInstance).count())
                .as("requests to the wallet, for the commitment and for its block").isLessThanOrEqualTo(2 * OFFERED);
    }
}
