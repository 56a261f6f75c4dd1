package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * A payment waits for the operator while a failover takes a revocation from its channel, and the payer closes. An
 * invoice tells its preimage once: if that is lost with a process, the channel has to ask.
 */
class InvoiceOfALostChannelTest {
    private static final long AMOUNT = 100_000_000;

    private final Pair pair = Pair.open();

    @Test
    void whatHasAnOutputInThePayersCommitmentIsAskedForAndClaimed() {
        heldAndLost();
        Bytes theirs = Signed.localCommitment(pair.alice.commitments(),
                pair.alice.node.signer(pair.alice.ref));
        pair.bob.tell(new Command.OutputSpent(pair.funding, theirs, TestNode.HEIGHT, Onions.hash(9)));
        assertThat(((OnChain) pair.bob.state()).spend().orElseThrow()).isInstanceOf(FundingSpend.Peers.class);

        // The operator settles, and the channel's process dies before it has heard of that.
        pair.bob.crash();
        pair.hold = false;
        pair.bob.tell(new Command.CaughtUp(TestNode.HEIGHT));
        pair.bob.tell(new Command.PayDebts());
        pair.settle(pair.bob);

        assertThat(pair.bob.commitments().received().get(0).orElseThrow().preimage()).contains(Onions.preimage(1));
        pair.bob.sweep();
        assertThat(((OnChain) pair.bob.state()).claims()).flatMap(PublishedClaim::outputs)
                .as("the balance and the HTLC").hasSize(2);
    }

    /** The HTLC may have been failed back since: an invoice would count as paid by it. */
    @Test
    void untilThenNothingIsDelivered() {
        heldAndLost();
        assertThat(pair.bob.tell(new Command.PayDebts()).effects()).noneMatch(Effect.Deliver.class::isInstance);
    }

    /** No invoice takes it any more, and only a delivery has one that holds it cancel itself. */
    @Test
    void whenItsTimeIsOverTheInvoiceHearsOfItThoughThePayerDoesNotClose() {
        heldAndLost();
        long expiry = pair.bob.commitments().received().get(0).orElseThrow().cltvExpiry();
        pair.bob.node.height = (int) expiry - ChannelPolicy.LEAST_FINAL_BLOCKS;
        assertThat(pair.bob.tell(new Command.PayDebts()).effects()).noneMatch(Effect.Deliver.class::isInstance);

        pair.bob.node.height++;
        assertThat(pair.bob.tell(new Command.PayDebts()).effects()).as("too few blocks are left")
                .anyMatch(Effect.Deliver.class::isInstance);
    }

    private void heldAndLost() {
        pair.hold = true;
        pair.pay(pair.alice, 1, AMOUNT);
        pair.exchange();
        pair.pay(pair.bob, 2, 1_000);
        pair.exchange();
        pair.disconnect();
        pair.bob.journal.forgetLast();
        pair.bob.crash();
        pair.connect();
        pair.deliver(pair.alice);
        pair.disconnect();
        pair.bob.effects.clear();
        assertThat(pair.bob.state()).isInstanceOf(DataLost.class);
    }
}
