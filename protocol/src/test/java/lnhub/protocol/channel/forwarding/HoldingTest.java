package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.UpdateFailHtlc;
import org.junit.jupiter.api.Test;

/** HTLCs wait for somebody outside the node, who decides whether they go on. Bob is the hub. */
class HoldingTest {
    private static final long AMOUNT = 1_000_000;
    private static final long FORWARDED = AMOUNT - 1_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final ShortChannelId WANTED = ShortChannelId.of(1, 2, 3);

    private final Pair pair = Pair.open();
    private final ChannelRef next = pair.bob.node.ref(7);
    private final BuiltOnion onion = onion(1);
    private boolean holding = true;
    private boolean backSoon;

    HoldingTest() {
        pair.bob.node.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
                    int height) {
                return TestNode.always(next).choose(incoming, payload, refused, height);
            }

            @Override
            public boolean isHolding() {
                return holding;
            }

            @Override
            public boolean mayHoldAgain() {
                return holding || backSoon;
            }
        };
        offer(1, onion);
    }

    private BuiltOnion onion(long payment) {
        return Onions.build(payment, List.of(Onions.between(pair.bob.node, WANTED, FORWARDED, EXPIRY - 40),
                Onions.last(new TestNode(5), FORWARDED, EXPIRY - 40, payment)));
    }

    private void offer(long payment, BuiltOnion built) {
        pair.offer(pair.alice, payment, AMOUNT, EXPIRY, built.onion());
        pair.exchange();
    }

    private List<HeldForward> asked() {
        return pair.bob.effects.stream().filter(Effect.Hold.class::isInstance)
                .map(effect -> ((Effect.Hold) effect).forward()).toList();
    }

    private List<Effect.OfferTo> offered() {
        return pair.bob.effects.stream().filter(Effect.OfferTo.class::isInstance).map(Effect.OfferTo.class::cast)
                .toList();
    }

    private void tell(Command command) {
        pair.bob.tell(command);
        pair.exchange();
    }

    private FailureMessage failure() {
        return FailureOnion.unwrap(onion.sharedSecrets(), ((Settlement.Failed) pair.outcomes.get(1L)).reason())
                .orElseThrow().failure();
    }

    @Test
    void itIsAskedForAndNothingIsSaidToAnybodyElse() {
        assertThat(offered()).isEmpty();
        assertThat(pair.outcomes).isEmpty();
        assertThat(asked()).singleElement().satisfies(held -> {
            assertThat(held.place().incoming()).isEqualTo(pair.bob.ref);
            assertThat(held.place().htlcId()).isZero();
            assertThat(held.incoming()).isEqualTo(pair.scid);
            assertThat(held.wanted()).isEqualTo(WANTED);
            assertThat(held.amountInMsat()).isEqualTo(AMOUNT);
            assertThat(held.amountOutMsat()).isEqualTo(FORWARDED);
            assertThat(held.expiryOut()).isEqualTo(EXPIRY - 40);
            assertThat(held.records()).isEqualTo(Map.of());
            assertThat(held.onion().length()).isEqualTo(1_366);
            assertThat(held.failedAt()).isEqualTo((int) EXPIRY - 20);
        });
    }

    @Test
    void itGoesOnOnceHeSaysSoAndOnlyOnce() {
        tell(new Command.ResumeHeld(0, 0));
        tell(new Command.ResumeHeld(0, 5));
        tell(new Command.EndHeld(0, new Settlement.Fulfilled(Onions.preimage(1))));
        tell(new Command.EndHeld(0, new Settlement.Rejected(Relay.BUSY.encode())));
        assertThat(offered()).singleElement().satisfies(offer -> {
            assertThat(offer.outgoing()).isEqualTo(next);
            assertThat(offer.offer().amountMsat()).isEqualTo(FORWARDED);
        });
        assertThat(pair.outcomes).isEmpty();
    }

    @Test
    void anAmountOfHisIsTheSameWheneverTheHtlcIsOfferedAgain() {
        tell(new Command.ResumeHeld(0, 700_000));
        tell(new Command.PayDebts());
        assertThat(offered()).hasSize(2).allMatch(offer -> offer.offer().amountMsat() == 700_000);
    }

    @Test
    void heTakesItForAPreimageThatFitsOnly() {
        tell(new Command.EndHeld(0, new Settlement.Fulfilled(Onions.preimage(2))));
        assertThat(pair.outcomes).isEmpty();
        tell(new Command.EndHeld(0, new Settlement.Fulfilled(Onions.preimage(1))));
        assertThat(pair.outcomes.get(1L).withoutAttribution()).isEqualTo(new Settlement.Fulfilled(Onions.preimage(1)));
        assertThat(offered()).isEmpty();
    }

    /** The peer may have heard of it, and be asked for it by nobody any more. */
    @Test
    void aPreimageIsKeptThoughThePeerIsAway() {
        pair.disconnect();
        pair.bob.tell(new Command.EndHeld(0, new Settlement.Fulfilled(Onions.preimage(1))));
        holding = false;
        pair.connect();
        pair.exchange();
        assertThat(pair.outcomes.get(1L).withoutAttribution()).isEqualTo(new Settlement.Fulfilled(Onions.preimage(1)));
        assertThat(offered()).isEmpty();
    }

    @Test
    void heFailsItInOurNameOrInThatOfTheNextNode() {
        tell(new Command.EndHeld(0, new Settlement.Rejected(Relay.BUSY.encode())));
        assertThat(failure()).isEqualTo(Relay.BUSY);
        BuiltOnion second = onion(2);
        offer(2, second);
        Bytes reason = FailureOnion.create(second.sharedSecrets().get(1), new FailureMessage.MppTimeout());
        tell(new Command.EndHeld(1, new Settlement.Failed(reason)));
        assertThat(FailureOnion.unwrap(second.sharedSecrets(), ((Settlement.Failed) pair.outcomes.get(2L)).reason()))
                .contains(new FailureOnion.Attributed(1, new FailureMessage.MppTimeout()));
    }

    @Test
    void heIsAskedAgainEachMinuteAndAfterTheConnectionWasLost() {
        for (int i = 0; i < 12; i++) {
            pair.bob.node.nowMs += 5_000;
            tell(new Command.PayDebts());
        }
        assertThat(asked()).hasSize(2);
        pair.reconnect();
        assertThat(asked()).hasSizeGreaterThan(2);
        assertThat(offered()).isEmpty();
    }

    @Test
    void whenHeHasGoneAllGoesOn() {
        holding = false;
        tell(new Command.PayDebts());
        assertThat(offered()).hasSize(1);
    }

    /** Or the process that he was connected with has died. */
    @Test
    void whenHisConnectionBreaksItWaitsForHimAndWhatIsNewGoesOn() {
        holding = false;
        backSoon = true;
        pair.reconnect();
        tell(new Command.PayDebts());
        assertThat(offered()).isEmpty();
        offer(2, onion(2));
        assertThat(offered()).hasSize(1);
        holding = true;
        requireItIsStillHis();
    }

    /** The peer need only stay away, and have the channel closed, to get back what he has paid for. */
    @Test
    void afterARestartHeIsAskedThoughThePeerIsAway() {
        pair.disconnect();
        pair.bob.crash();
        int before = asked().size();
        for (int i = 0; i < 12; i++) {
            pair.bob.node.nowMs += 5_000;
            pair.bob.tell(new Command.PayDebts());
        }
        assertThat(asked()).hasSize(before + 1);
        assertThat(offered()).isEmpty();
    }

    @Test
    void itIsFailedBeforeItsChannelHasToBeClosed() {
        pair.bob.node.height = (int) EXPIRY - 21;
        tell(new Command.PayDebts());
        assertThat(pair.outcomes).isEmpty();
        pair.bob.node.height++;
        tell(new Command.PayDebts());
        assertThat(failure()).isEqualTo(Relay.BUSY);
        assertThat(offered()).isEmpty();
    }

    /** He may have paid for it: the peer would have that for nothing. */
    private void requireItIsStillHis() {
        for (int i = 0; i < 12; i++) {
            pair.bob.node.nowMs += 5_000;
            tell(new Command.PayDebts());
        }
        assertThat(pair.outcomes).isEmpty();
        tell(new Command.EndHeld(0, new Settlement.Fulfilled(Onions.preimage(1))));
        assertThat(pair.outcomes.get(1L).withoutAttribution()).isEqualTo(new Settlement.Fulfilled(Onions.preimage(1)));
    }

    @Test
    void aPeerThatClosesDoesNotGetItBack() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        requireItIsStillHis();
    }

    @Test
    void inAClosingChannelItDoesNotGoOn() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        tell(new Command.ResumeHeld(0, 0));
        assertThat(offered()).isEmpty();
        assertThat(failure()).isEqualTo(Relay.BUSY);
    }

    @Test
    void anOutageOfTheChainDoesNotEndIt() {
        pair.bob.node.silentBlocks = 1_000_000;
        pair.reconnect();
        requireItIsStillHis();
    }

    @Test
    void wantOfRoomDoesNotEndIt() {
        pair.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 0L);
        pair.bob.node.feeratePerKw = 50_000;
        requireItIsStillHis();
    }

    /** Whoever made the onion can bring it twice, once the node has forgotten the first one. */
    @Test
    void aCopyOfItsOnionDoesNotEndIt() {
        pair.bob.node.forgetOnions();
        pair.bob.node.context(next).nodeKey().peel(next, 5, onion.onion(), Onions.hash(1), Optional.empty());
        requireItIsStillHis();
    }

    /** He would pay for what miners get when the peer closes by force. */
    @Test
    void whatThereWasNoRoomForDoesNotBecomeHisByACrash() {
        pair.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 0L);
        pair.bob.node.feeratePerKw = 50_000;
        pair.offer(pair.alice, 2, AMOUNT, EXPIRY, onion(2).onion());
        while (pair.bob.wire.stream().map(End::decode).noneMatch(UpdateFailHtlc.class::isInstance)) {
            assertThat(pair.step()).as("until it is refused").isTrue();
        }
        pair.bob.crash();
        pair.reconnect();
        tell(new Command.EndHeld(1, new Settlement.Fulfilled(Onions.preimage(2))));
        assertThat(pair.outcomes.get(2L)).isInstanceOf(Settlement.Failed.class);
        assertThat(asked()).noneMatch(held -> held.place().htlcId() == 1);
    }

    /** He connects for the first time after the crash, or the operator has required him with this start. */
    @Test
    void whatWasRefusedBeforeHeCameDoesNotBecomeHisByACrash() {
        holding = false;
        pair.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 0L);
        pair.bob.node.feeratePerKw = 50_000;
        pair.offer(pair.alice, 2, AMOUNT, EXPIRY, onion(2).onion());
        while (pair.bob.wire.stream().map(End::decode).noneMatch(UpdateFailHtlc.class::isInstance)) {
            assertThat(pair.step()).as("until it is refused").isTrue();
        }
        pair.bob.crash();
        holding = true;
        pair.reconnect();
        assertThat(asked()).noneMatch(held -> held.place().htlcId() == 1);
    }

    /** What goes on is judged by all that is in the channel then, whatever there was room for when it came. */
    @Test
    void whatThereIsNoRoomForIsFailedThoughHeLetsItGo() {
        pair.bob.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 0L);
        pair.bob.node.feeratePerKw = 50_000;
        tell(new Command.ResumeHeld(0, 0));
        assertThat(offered()).isEmpty();
        assertThat(failure()).isEqualTo(Relay.BUSY);
    }

    @Test
    void afterACrashItStillWaits() {
        pair.bob.crash();
        pair.disconnect();
        pair.connect();
        pair.exchange();
        tell(new Command.ResumeHeld(0, 0));
        assertThat(offered()).hasSize(1);
    }
}
