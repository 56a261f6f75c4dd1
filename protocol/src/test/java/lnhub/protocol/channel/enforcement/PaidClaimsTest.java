package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** A channel that ends on chain lives on for days after its claims are paid. The hub is Bob. */
class PaidClaimsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int HTLCS = 20;

    @Test
    void claimsInTheChainNeedNoMoreCoins() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(1, 8_000_000, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 20_000_000, EXPIRY);
        }
        chained.pair.exchange();
        long inFlight = chained.bob.end.state().claimWeight();
        assertThat(inFlight).isGreaterThan(HTLCS * 700);
        chained.pair.disconnect();
        chained.alice.mute = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.mine(EXPIRY - HEIGHT);
        assertThat(chained.bob.end.state()).isInstanceOf(OnChain.class);
        assertThat(chained.bob.end.state().claimWeight()).isLessThan(inFlight / HTLCS);
    }

    /** What is ours on the peer's commitment pays for itself, and may have to wait for weeks. */
    @Test
    void claimsOnThePeersCommitmentNeedNoCoins() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(1, 8_000_000, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.bob, payment, 20_000_000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        assertThat(chained.bob.end.state().claimWeight()).isPositive();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(2);
        assertThat(((OnChain) chained.bob.end.state()).spend()).containsInstanceOf(FundingSpend.Peers.class);
        assertThat(chained.bob.end.state().claimWeight()).isZero();
        chained.mine(EXPIRY + 2 - chained.ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).claims()).isNotEmpty()
                .allSatisfy(claim -> assertThat(claim.coins()).isEmpty());
    }
}
