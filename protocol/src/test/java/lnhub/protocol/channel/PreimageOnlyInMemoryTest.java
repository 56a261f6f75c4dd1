package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standby takes over under a running process, and lacks one record: the incoming channel's of a preimage. That
 * channel has it in memory until it next writes, and the outgoing one must not forget it on such a word.
 */
class PreimageOnlyInMemoryTest extends ForwardFixture {
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    @Test
    void whatWasPaidOnIsCollectedFromAPayerWhoComesBackLater() {
        paidOn();
        in.disconnect();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.deliver(out.bob);
        carry();

        // The outgoing channel was about to write when the database went, and starts again.
        in.bob.journal.forgetLast();
        out.alice.crash();
        out.disconnect();
        out.connect();
        out.deliver(out.alice);
        out.deliver(out.bob);
        out.deliver(out.bob);
        carry();
        out.exchange();
        assertThat(out.bob.commitments().localMsat()).as("what the hub has paid").isEqualTo(AMOUNT - 1_000);

        in.bob.crash();
        in.reconnect();
        carry();
        in.exchange();
        assertThat(in.bob.commitments().localMsat()).isEqualTo(Pair.CAPACITY_SAT / 2 * 1000 + AMOUNT);
    }

    /** Nothing happens in the outgoing channel any more, so it has no reason to tell the preimage again. */
    @Test
    void whatWasPaidOnIsClaimedOnChainFromAPayerWhoStaysAway() {
        paidOn();
        in.disconnect();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.exchange();
        carry();
        assertThat(out.bob.commitments().localMsat()).as("what the hub has paid").isEqualTo(AMOUNT - 1_000);
        in.bob.journal.forgetLast();

        untilItIsTimeToClaim();
        assertThat(in.bob.commitments().received().get(0).orElseThrow().preimage()).contains(Onions.preimage(1));
        assertThat(in.bob.state()).isInstanceOf(OnChain.class);
    }

    /** The standby may lack a revocation too. The payer then closes, with a commitment that is known here. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatWasPaidOnIsClaimedByAChannelThatHasLostData(boolean lacksRevocation) {
        paidOn();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.exchange();
        in.hold = true;
        in.pay(in.bob, 2, 1_000);
        in.exchange();
        in.disconnect();
        carry();
        in.bob.journal.forgetLast();
        if (lacksRevocation) {
            in.bob.journal.forgetLast();
        }
        in.bob.crash();
        in.connect();
        in.deliver(in.alice);
        in.disconnect();
        in.bob.effects.clear();
        assertThat(in.bob.state() instanceof DataLost).isEqualTo(lacksRevocation);

        Bytes theirs = CommitmentTransactions.signedLocal(in.alice.commitments(), in.alice.node.signer(in.alice.ref));
        in.bob.tell(new Command.OutputSpent(in.funding, theirs, TestNode.HEIGHT, Onions.hash(9)));
        assertThat(((OnChain) in.bob.state()).spend().orElseThrow()).isInstanceOf(FundingSpend.Peers.class);
        untilItIsTimeToClaim();
        assertThat(in.bob.commitments().received().get(0).orElseThrow().preimage()).contains(Onions.preimage(1));
        assertThat(((OnChain) in.bob.state()).claims()).flatMap(PublishedClaim::outputs)
                .as("the balance and the HTLC").hasSize(2);
    }

    /** The payer is back for a moment. Of the two answers to the repeated offer the second may get lost. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsKnownToBeTakenIsAskedForToo(boolean outcomeGetsLost) {
        paidOn();
        in.disconnect();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.exchange();
        carry();
        in.bob.journal.forgetLast();
        in.bob.crash();
        in.reconnect();
        out.alice.tell(new Command.OfferHtlc(in.bob.last(Effect.OfferTo.class).orElseThrow().offer()));
        in.bob.effects.clear();
        out.alice.effects.removeIf(effect -> outcomeGetsLost && effect instanceof Effect.SettleUpstream);
        carry();
        in.disconnect();

        untilItIsTimeToClaim();
        assertThat(in.bob.commitments().received().get(0).orElseThrow().preimage()).contains(Onions.preimage(1));
        assertThat(in.bob.state()).isInstanceOf(OnChain.class);
    }

    /**
     * The outgoing channel's write waits some seconds for a connection, and gets one to the standby. What the incoming
     * channel has acknowledged just before the failover may wait behind that write.
     */
    @Test
    @Tag("found")
    void anAcknowledgementThatHasWaitedOutTheFailoverIsOld() {
        whatWasAcknowledgedBeforeTheFailoverIsCollected(true);
    }

    @Test
    void soIsOneThatWasHeardBeforeIt() {
        whatWasAcknowledgedBeforeTheFailoverIsCollected(false);
    }

    private void whatWasAcknowledgedBeforeTheFailoverIsCollected(boolean waitsBehindTheWrite) {
        paidOn();
        in.disconnect();
        out.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        out.bob.sign();
        out.deliver(out.bob);
        in.bob.tell(new Command.Settle(0, out.alice.last(Effect.SettleUpstream.class).orElseThrow().settlement(),
                Optional.of(out.alice.ref)));
        out.alice.effects.clear();
        if (!waitsBehindTheWrite) {
            carry();
        }
        in.bob.journal.forgetLast();
        out.deliver(out.bob);
        out.alice.node.nowMs += 4_000;
        carry();
        out.exchange();
        carry();
        assertThat(out.bob.commitments().localMsat()).as("what the hub has paid").isEqualTo(AMOUNT - 1_000);

        in.bob.crash();
        in.reconnect();
        carry();
        in.exchange();
        assertThat(in.bob.commitments().localMsat()).isEqualTo(Pair.CAPACITY_SAT / 2 * 1000 + AMOUNT);
    }

    /** The state may be an old one, in which nobody would pay us for that HTLC. */
    @Test
    void toAskForItBeginsNoHtlc() {
        forwarded(EXPIRY);
        in.bob.effects.clear();
        in.bob.crash();
        in.bob.node.height = (int) EXPIRY - in.bob.node.policy.fulfillSafetyBlocks();
        in.bob.tell(new Command.PayDebts());
        assertThat(in.bob.last(Effect.OfferTo.class).orElseThrow().offer().untilMs()).isZero();
    }

    private void untilItIsTimeToClaim() {
        TestNode hub = in.bob.node;
        for (hub.height++; hub.height < EXPIRY - hub.policy.fulfillSafetyBlocks() + 2; hub.height++) {
            tellIncoming(new Command.NewBlock(hub.height));
            tellIncoming(new Command.PayDebts());
            out.alice.tell(new Command.PayDebts());
            carry();
        }
    }

    private void paidOn() {
        forwarded(EXPIRY);
        carry();
        out.exchange();
    }

    @Override
    void tellIncoming(Command command) {
        try {
            in.bob.tell(command);
        } catch (IllegalStateException fenced) {
            assertThat(fenced).hasMessage("fenced");
            in.bob.crash();
        }
    }
}
