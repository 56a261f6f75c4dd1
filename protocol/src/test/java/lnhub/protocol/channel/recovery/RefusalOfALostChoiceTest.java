package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One channel has refused an HTLC and a second one carries it. A standby takes over that lacks the incoming channel's
 * record of that, and the payer closes. When it is time to claim, the first one is asked, and refuses again.
 */
class RefusalOfALostChoiceTest {
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair in = Pair.open();
    private final TestNode next = new TestNode(2);
    private final Pair first = outgoing(1);
    private final Pair second = outgoing(2);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatTheSecondIsPaidForBeforeThatIsClaimed(boolean lacksRevocation) {
        assertClaimed(lacksRevocation, in.bob.node.policy.fulfillSafetyBlocks() + 1);
    }

    @Test
    void soIsWhatItIsPaidForAfterwards() {
        assertClaimed(true, in.bob.node.policy.fulfillSafetyBlocks() - 1);
    }

    @Test
    void alsoWhereNothingShowsTheLoss() {
        assertClaimed(false, in.bob.node.policy.fulfillSafetyBlocks() - 1);
    }

    /** The state may be an old one, in which nobody would pay us for that HTLC. */
    @Test
    void toAskForTheOutcomeBeginsNoHtlc() {
        refusedAgain(false, in.bob.node.policy.fulfillSafetyBlocks() + 1);
        in.bob.node.height++;
        in.bob.tell(new Command.PayDebts());
        assertThat(in.bob.last(Effect.OfferTo.class).orElseThrow().offer().untilMs()).isZero();
    }

    @Test
    void theFirstIsNotAskedAgain() {
        refusedAgain(false, in.bob.node.policy.fulfillSafetyBlocks() - 1);

        assertThat(in.bob.tell(new Command.PayDebts()).effects()).noneMatch(Effect.OfferTo.class::isInstance);
    }

    @Test
    void theChannelWaitsForAPreimageUntilTheHtlcHasExpiredAndNoLonger() {
        refusedAgain(false, in.bob.node.policy.fulfillSafetyBlocks() - 1);
        in.bob.sweep();
        PublishedClaim balance = ((OnChain) in.bob.state()).claims().getFirst();
        in.bob.tell(new Command.OutputSpent(balance.outputs().getFirst(), balance.transaction(), TestNode.HEIGHT + 1,
                Onions.hash(10)));

        assertThat(stateAt((int) EXPIRY)).isInstanceOf(OnChain.class);
        assertThat(stateAt((int) EXPIRY + in.bob.node.policy.buriedDepth())).isInstanceOf(Closed.class);
    }

    private ChannelState stateAt(int height) {
        in.bob.node.height = height;
        in.bob.tell(new Command.CaughtUp(height));
        in.bob.tell(new Command.NewBlock(height));
        return in.bob.state();
    }

    /** @param blocksLeft when the hub is back from an outage, and the next node with it */
    private void refusedAgain(boolean lacksRevocation, int blocksLeft) {
        forwardOverTheSecond();
        in.bob.journal.forgetLast();
        if (lacksRevocation) {
            in.bob.journal.forgetLast();
        }
        in.bob.crash();
        if (lacksRevocation) {
            in.connect();
            in.deliver(in.alice);
            in.disconnect();
        }
        assertThat(in.bob.state() instanceof DataLost).isEqualTo(lacksRevocation);
        Bytes theirs = Signed.localCommitment(in.alice.commitments(), in.alice.node.signer(in.alice.ref));
        in.bob.tell(new Command.OutputSpent(in.funding, theirs, TestNode.HEIGHT, Onions.hash(9)));

        in.bob.node.height = (int) EXPIRY - blocksLeft;
        in.bob.tell(new Command.PayDebts());
        carry();
    }

    private void assertClaimed(boolean lacksRevocation, int blocksLeft) {
        refusedAgain(lacksRevocation, blocksLeft);
        second.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        second.exchange();
        carry();

        assertThat(second.bob.commitments().localMsat()).as("what the hub has paid").isEqualTo(AMOUNT - 1_000);
        assertThat(in.bob.commitments().received().get(0).orElseThrow().preimage()).contains(Onions.preimage(1));
        in.bob.sweep();
        assertThat(((OnChain) in.bob.state()).claims()).flatMap(PublishedClaim::outputs)
                .as("the balance and the HTLC").hasSize(2);
    }

    private Pair outgoing(int number) {
        Pair pair = new Pair(in.bob.node, next, number)
                .opened(in.bob.commitments().params().format(), Pair.CAPACITY_SAT, 0);
        pair.hold = true;
        return pair;
    }

    private void forwardOverTheSecond() {
        first.disconnect();
        in.bob.node.relay = TestNode.first(List.of(first.alice.ref, second.alice.ref));
        Bytes onion = Onions.build(1, List.of(
                Onions.between(in.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(next, AMOUNT - 1_000, EXPIRY - 40, 1))).onion();
        in.offer(in.alice, 1, AMOUNT, EXPIRY, onion);
        in.exchange();
        in.hold = true;
        in.pay(in.bob, 2, 1_000);
        in.exchange();
        in.disconnect();
        carry();
        second.exchange();
        second.alice.effects.clear();
    }

    /** What the hub's channels have to tell each other arrives. */
    private void carry() {
        while (!in.bob.effects.isEmpty() || !first.alice.effects.isEmpty() || !second.alice.effects.isEmpty()) {
            for (End out : List.of(first.alice, second.alice)) {
                while (!out.effects.isEmpty()) {
                    switch (out.effects.removeFirst()) {
                        case Effect.SettleUpstream settle ->
                                in.bob.tell(new Command.Settle(0, settle.settlement(), Optional.of(out.ref)));
                        case Effect.TellRefused refused ->
                                in.bob.tell(new Command.OfferRefused(0, out.ref, refused.failure()));
                        default -> { }
                    }
                }
            }
            if (!in.bob.effects.isEmpty() && in.bob.effects.removeFirst() instanceof Effect.OfferTo to) {
                (to.outgoing().equals(first.alice.ref) ? first : second).alice.tell(new Command.OfferHtlc(to.offer()));
            }
        }
    }
}
