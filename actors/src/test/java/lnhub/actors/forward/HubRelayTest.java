package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.Relay.Choice;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.MessageCodec;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.LocalGossip;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What payers are told who go by an older channel_update, and for how long they may. */
class HubRelayTest {
    private static final int HEIGHT = 800_000;
    private static final long OUT_MSAT = 10_000_000;
    private static final RelayPolicy FREE = new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE);
    private static final PrivateKey KEY = PrivateKey.wrap(TestStates.bytes32(1).toArray());

    private final AtomicLong nanos = new AtomicLong();
    private final NodeChannels channels = new NodeChannels(FREE, nanos::get);
    private Optional<ChannelUpdate> update = Optional.empty();
    private boolean awake = true;
    private final HubRelay relay = new HubRelay(channels, new ForwardLimits(6, ForwardLimits.MAX_HTLC_CLTV),
            shortChannelId -> update.filter(ours -> ours.shortChannelId().equals(shortChannelId)), () -> awake);

    @BeforeEach
    void open() {
        channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
    }

    @Test
    void aChannelIsToldHowManyBlocksMustBeLeft() {
        Relay ofNode = new HoldingRelay(new NotingRelay(relay, channels.forwards()), () -> false, () -> false);

        assertThat(ofNode.from(TestStates.ref(1)).minimumBlocksLeft()).isEqualTo(6);
    }

    @Test
    void nothingIsForwardedWhileRejectHtlcIsOn() {
        channels.rejectHtlc().setStored(true);
        assertThat(choose(0, 40)).isEqualTo(new Choice.Decline(relay.busy(TestStates.id(1))));
        channels.rejectHtlc().setStored(false);
        assertThat(choose(0, 40)).isEqualTo(new Choice.Via(TestStates.ref(1)));
    }

    @Test
    void theIdFromBeforeASpliceForwardsUntilItsLastBlock() {
        SplicedPair spliced = new SplicedPair();
        spliced.alice.spliceOut(100_000);
        spliced.exchange();
        spliced.mine(3);
        channels.update(spliced.alice.end.ref, spliced.alice.end.state(), true, 1);
        FormerFunding former = spliced.alice.funded().splices().former().getFirst();
        IntFunction<Choice> at = height -> relay.choose(new Htlc.Received(0, OUT_MSAT, TestStates.bytes32(7),
                height + 140, Bytes.EMPTY, Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(), 0,
                Optional.empty()), new HopPayload.Forward(former.shortChannelId(), OUT_MSAT, height + 100), List.of(),
                height);

        assertThat(at.apply(former.forwardsUntil())).isEqualTo(new Choice.Via(spliced.alice.end.ref));
        assertThat(at.apply(former.forwardsUntil() + 1))
                .isEqualTo(new Choice.Decline(new FailureMessage.UnknownNextPeer()));
    }

    private static RelayPolicy fee(long baseMsat) {
        return new RelayPolicy(baseMsat, 0, 40, 1, Long.MAX_VALUE);
    }

    private void ask(RelayPolicy policy) {
        channels.setStored(TestStates.ref(1), StoredPolicy.pinned(policy));
        update = Optional.of(LocalGossip.channelUpdate(TestStates.bytes32(9), TestStates.id(1),
                new LocalNodeSigner(KEY), TestStates.PEER,
                channels.get(TestStates.ref(1)).orElseThrow().policy(), true, false, 1_700_000_000));
    }

    private Choice choose(long feeMsat, int delta) {
        return choose(OUT_MSAT, feeMsat, delta, HEIGHT + 100);
    }

    private Choice choose(long outMsat, long feeMsat, int delta, int outExpiry) {
        Htlc.Received incoming = new Htlc.Received(0, outMsat + feeMsat, TestStates.bytes32(7), outExpiry + delta,
                Bytes.EMPTY, Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(), 0,
                Optional.empty());
        return relay.choose(incoming, new HopPayload.Forward(TestStates.id(1), outMsat, outExpiry), List.of(), HEIGHT);
    }

    /** Whichever it goes on by; and ten minutes longer than it is told. */
    @Test
    void aDiscountIsForWhatComesByTheChannel() {
        channels.update(TestStates.ref(2), TestStates.normal(2), true, 1);
        ask(fee(2_000));
        nanos.addAndGet(FormerPolicies.ACCEPTED_FOR.toNanos());
        channels.setStored(TestStates.ref(2),
                StoredPolicy.pinned(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE, new InboundFee(-500, 0))));
        Relay fromSecond = new HoldingRelay(new NotingRelay(relay, channels.forwards()), () -> false, () -> false)
                .from(TestStates.ref(2));
        assertThat(choose(fromSecond, 1_500)).isEqualTo(new Choice.Via(TestStates.ref(1)));
        assertThat(choose(fromSecond, 1_499)).isInstanceOf(Choice.Decline.class);
        assertThat(choose(relay, 1_500)).isInstanceOf(Choice.Decline.class);
        channels.setStored(TestStates.ref(2), StoredPolicy.pinned(FREE));
        assertThat(choose(fromSecond, 1_500)).isEqualTo(new Choice.Via(TestStates.ref(1)));
        nanos.addAndGet(FormerPolicies.ACCEPTED_FOR.toNanos());
        assertThat(choose(fromSecond, 1_500)).isInstanceOf(Choice.Decline.class);
    }

    @Test
    void nothingGoesOnThatCouldNotBeClaimed() {
        assertThat(choose(relay.unless(() -> false).from(TestStates.ref(2)), 0)).isInstanceOf(Choice.Via.class);
        assertThat(choose(relay.unless(() -> true).from(TestStates.ref(2)), 0))
                .isEqualTo(new Choice.Decline(relay.busy(TestStates.id(1))));
    }

    private static Choice choose(Relay from, long feeMsat) {
        Htlc.Received incoming = new Htlc.Received(0, OUT_MSAT + feeMsat, TestStates.bytes32(7), HEIGHT + 140,
                Bytes.EMPTY, Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(), 0,
                Optional.empty());
        return from.choose(incoming, new HopPayload.Forward(TestStates.id(1), OUT_MSAT, HEIGHT + 100),
                List.of(TestStates.ref(2)), HEIGHT);
    }

    /** In invoices of Eclair and LDK, for a channel that is not public. */
    @Test
    void aPayerMayNameAChannelByTheAliasThatItsPeerWasGiven() {
        channels.update(TestStates.ref(2), TestStates.notPublic(2), true, 1);
        ShortChannelId alias = channels.get(TestStates.ref(2)).map(channel -> channel.params().alias())
                .orElseThrow();
        Htlc.Received incoming = new Htlc.Received(0, OUT_MSAT, TestStates.bytes32(7), HEIGHT + 140, Bytes.EMPTY,
                Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(), 0, Optional.empty());
        assertThat(relay.choose(incoming, new HopPayload.Forward(alias, OUT_MSAT, HEIGHT + 100), List.of(), HEIGHT))
                .isEqualTo(new Choice.Via(TestStates.ref(2)));
        channels.left(TestStates.ref(2));
        assertThat(channels.get(alias)).isEmpty();
        assertThat(channels.idOf(alias)).as("on its way to another process").isEqualTo(TestStates.id(2));
    }

    @Test
    void aChannelWithOptionScidAliasDoesNotShowUnderItsShortChannelId() {
        channels.update(TestStates.ref(2), TestStates.aliasOnly(2), true, 1);
        Htlc.Received incoming = new Htlc.Received(0, OUT_MSAT, TestStates.bytes32(7), HEIGHT + 140, Bytes.EMPTY,
                Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(), 0, Optional.empty());

        assertThat(Stream.of(TestStates.params(2).alias(), TestStates.id(2)).map(name ->
                relay.choose(incoming, new HopPayload.Forward(name, OUT_MSAT, HEIGHT + 100), List.of(), HEIGHT)))
                .containsExactly(new Choice.Via(TestStates.ref(2)),
                        new Choice.Decline(new FailureMessage.UnknownNextPeer()));
        channels.left(TestStates.ref(2));
        assertThat(relay.busy(TestStates.id(2))).isEqualTo(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY));
    }

    private static FailureMessage failure(Choice choice) {
        return ((Choice.Decline) choice).failure();
    }

    /** lnd skips the type 258 if it is there; without an update it blames the whole node for these four. */
    @Test
    void lndIsToldTheTermsThatItMissed() {
        ask(new RelayPolicy(2_000, 0, 50, 1_000_000, Long.MAX_VALUE));
        nanos.addAndGet(FormerPolicies.ACCEPTED_FOR.toNanos());
        Bytes ours = Bytes.wrap(MessageCodec.encode(update.orElseThrow()));
        assertThat(ours.slice(0, 2)).isEqualTo(Bytes.fromHex("0102"));
        assertThat(failure(choose(1_999, 50)))
                .isEqualTo(new FailureMessage.FeeInsufficient(OUT_MSAT + 1_999, ours));
        assertThat(failure(choose(2_000, 49)))
                .isEqualTo(new FailureMessage.IncorrectCltvExpiry(HEIGHT + 100, ours));
        assertThat(failure(choose(999_999, 2_000, 50, HEIGHT + 100)))
                .isEqualTo(new FailureMessage.AmountBelowMinimum(999_999, ours));
        assertThat(failure(choose(OUT_MSAT, 2_000, 50, HEIGHT + 5))).isEqualTo(new FailureMessage.ExpiryTooSoon(ours));
        assertThat(failure(choose(1_999, 50)).encode().length()).as("padded to 256, as all failures").isLessThan(256);
    }

    /**
     * The channel itself had no room. Eclair 0.9 and 0.10 cannot read a failure with an empty channel_update, and leave
     * out every node on the way for the rest of the payment (FailureMessage.scala: channelUpdateWithLengthCodec).
     */
    @Test
    void ourTermsAreToldAlsoWhenTheChannelItselfHasRefused() {
        ask(fee(0));
        Htlc.Received incoming = new Htlc.Received(0, OUT_MSAT, TestStates.bytes32(7), HEIGHT + 140,
                Bytes.EMPTY, Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(), 0,
                Optional.empty());
        assertThat(failure(relay.choose(incoming, new HopPayload.Forward(TestStates.id(1), OUT_MSAT, HEIGHT + 100),
                List.of(TestStates.ref(1)), HEIGHT))).isEqualTo(new FailureMessage.TemporaryChannelFailure(
                        Bytes.wrap(MessageCodec.encode(update.orElseThrow()))));
    }

    @Test
    void whileWeHaveNoUpdateLndIsToldWhatItCanReadWithoutOne() {
        ask(fee(2_000));
        update = Optional.empty();
        nanos.addAndGet(FormerPolicies.ACCEPTED_FOR.toNanos());
        assertThat(failure(choose(0, 40))).isEqualTo(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY));
    }

    /** After unknown_next_peer lnd avoids the pair of nodes for all amounts. */
    @Test
    void aChannelThatIsOnItsWayToAnotherProcessOrWakesUpIsNotUnknown() {
        ask(fee(0));
        Bytes ours = Bytes.wrap(MessageCodec.encode(update.orElseThrow()));
        channels.left(TestStates.ref(1));
        assertThat(failure(choose(0, 40))).isEqualTo(new FailureMessage.TemporaryChannelFailure(ours));
        update = Optional.empty();
        awake = false;
        assertThat(failure(choose(0, 40))).isEqualTo(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY));
        awake = true;
        assertThat(failure(choose(0, 40))).isEqualTo(new FailureMessage.UnknownNextPeer());
    }

    @Test
    void whoeverHasNotHeardOfNewTermsPaysByTheOldOnesForTenMinutes() {
        for (int changes = 1; changes <= 20; changes++) {
            ask(fee(changes * 1_000));
            nanos.addAndGet(Duration.ofSeconds(20).toNanos());
        }
        assertThat(choose(0, 40)).as("what we asked before the first change").isInstanceOf(Choice.Via.class);
        nanos.addAndGet(FormerPolicies.ACCEPTED_FOR.toNanos() - Duration.ofSeconds(401).toNanos());
        assertThat(choose(0, 40)).isInstanceOf(Choice.Via.class);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(failure(choose(999, 40))).isInstanceOf(FailureMessage.FeeInsufficient.class);
        assertThat(choose(1_000, 40)).as("it ended 20 s later").isInstanceOf(Choice.Via.class);
    }

    @Test
    void termsThatChangeAllTheTimeAreNotAllKept() {
        for (int changes = 1; changes <= 1_000; changes++) {
            ask(fee(changes));
            ask(fee(changes % 2));
        }
        assertThat(channels.accepted(channels.get(TestStates.ref(1)).orElseThrow()))
                .hasSize(1 + FormerPolicies.MOST);
    }

    /** LDK lets a tenth of the capacity be in flight, the peer of these tests nine tenths. */
    @Test
    void noHtlcIsLargerThanThePeerLetsBeInFlight() {
        long mostMsat = 900_000_000;
        assertThat(channels.get(TestStates.ref(1)).orElseThrow().policy().htlcMaximumMsat()).isEqualTo(mostMsat);
        ask(fee(0));
        assertThat(update.orElseThrow().htlcMaximumMsat()).isEqualTo(mostMsat);
        assertThat(failure(choose(mostMsat + 1, 0, 40, HEIGHT + 100)))
                .isInstanceOf(FailureMessage.TemporaryChannelFailure.class);
    }

    private static ChannelState withPeer(int channel, PublicKey peer) {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(channel));
        Event.FundingCreatedSent first = (Event.FundingCreatedSent) events.removeFirst();
        ChannelParams p = first.params();
        events.addFirst(new Event.FundingCreatedSent(new ChannelParams(p.ref(), p.channelId(), p.localNodeId(), peer,
                p.funder(), p.announced(), p.format(), p.local(), p.remote(),
                p.minimumDepth(), p.anySegwit(), p.closeScript()), first.funding(), first.opened(), first.fundingTx()));
        return ChannelState.NEW.apply(new Event.Recorded(events));
    }

    /** So their names end alike; whoever wants that looks for such a node id. */
    @Test
    void peersWhoseNodeIdsEndAlikeAreStillTwo() {
        ChannelRef[] refs = new ChannelRef[3];
        for (int i = 0; i < refs.length; i++) {
            refs[i] = ChannelRef.with(TestStates.PEER.toArray(), Hashes.sha256(new byte[] {(byte) i}));
        }
        channels.update(refs[0], TestStates.normal(2), true, 1);
        channels.update(refs[1], TestStates.normal(3), true, 1);
        channels.update(refs[2], withPeer(4, KEY.publicKey()), true, 1);
        assertThat(relay.haveSamePeer(refs[0], refs[1])).isTrue();
        assertThat(relay.haveSamePeer(refs[0], refs[2])).isFalse();
        assertThat(relay.haveSamePeer(refs[2], refs[2])).isTrue();
    }

    @Test
    void aForwardThatFindsNoRoomCountsAgainstItsOtherPeer() {
        PublicKey other = TestStates.key(3);
        channels.update(TestStates.ref(2), TestStates.normal(2, other), true, 1);
        channels.reputations().settled(TestStates.PEER, TestStates.PEER, 1_000, Duration.ZERO);
        Relay ofChannel = new HoldingRelay(new NotingRelay(relay, channels.forwards()), () -> false, () -> false)
                .from(TestStates.ref(1));
        List<Usage> beyondCommon = List.of(new Usage(70, 0, 30));

        assertThat(ofChannel.admits(TestStates.ref(2), beyondCommon)).isFalse();
        assertThat(channels.reputations().refused(other)).isOne();
        channels.reputations().settled(other, other, 1_000, Duration.ZERO);
        assertThat(ofChannel.admits(TestStates.ref(2), beyondCommon)).isTrue();
    }
}
