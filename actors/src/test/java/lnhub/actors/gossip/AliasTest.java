package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipSigning;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Both ends of a channel that is not public speak of it by the alias that the other one gave (BOLT 7, "The
 * channel_update Message"). Core Lightning, LDK and Eclair do so once they have one.
 */
class AliasTest extends GossipFixture {
    private static final ShortChannelId OURS = ShortChannelId.of(5_000_000, 1, 2);
    private static final ShortChannelId THEIRS = ShortChannelId.of(16_000_000, 3, 4);
    private static final ChannelRef REF = new ChannelRef(Bytes32.ZEROES);
    private static final ShortChannelId UNCONFIRMED = ChannelParams.aliasOf(REF);

    private TestNode us;
    private RawPeer alice;

    @BeforeEach
    void connect() {
        us = node(US);
        us.aliases.put(OURS, ID);
        alice = peer(us, A);
        alice.settled();
    }

    private void usable() {
        us.gossip.tell(new GossipCommand.LocalChannelUpdate(new ChannelRef(Bytes32.ZEROES), ID, Optional.of(THEIRS),
                A.id(), Party.CAPACITY_SAT, false, true, Party.POLICY, Optional.of(alice.connection())));
    }

    /** Eclair knows it by the alias only that it gave, Core Lightning before 24.02 by its own id only. */
    @Test
    void thePeerHearsOfItByEitherName() {
        usable();
        List<ChannelUpdate> told = updates(alice.settled());
        assertThat(told).extracting(ChannelUpdate::shortChannelId).containsExactly(ID, THEIRS);
        assertThat(told).allMatch(
                update -> Secp256k1.verify(GossipSigning.signedHash(update), update.signature(), US.id()));
        assertThat(us.graph.ownUpdate(ID, US.id())).hasValueSatisfying(
                update -> assertThat(update.shortChannelId()).isEqualTo(ID));
    }

    @Test
    void whatThePeerSaysByOurAliasCountsForTheChannelAndGoesNoFurther() {
        RawPeer carol = peer(us, C);
        carol.wants(0);
        usable();
        alice.sends(A.updates(OURS, US, NOW));
        alice.settled();
        assertThat(us.graph.peerUpdate(ID)).map(ChannelUpdate::shortChannelId).contains(ID);
        assertThat(us.graph.peerUpdate(ID)).map(ChannelUpdate::feeBaseMsat).contains(Party.POLICY.feeBaseMsat());
        assertThat(flushed(carol)).isEmpty();
    }

    /**
     * lnd and LDK pass on a channel_update with dont_forward for a public channel: with one signed by us the peer would
     * tell the network that nothing fits through it.
     */
    @Test
    void nobodyGetsOurSignatureUnderTheNameOfAPublicChannel() {
        ShortChannelId hidden = ShortChannelId.of(TestChain.HEIGHT - 30, 1, 0);
        us.has(ID, B, true, true, Party.POLICY, Optional.empty());
        us.announces(ID, B);
        alice.settled();
        us.gossip.tell(new GossipCommand.LocalChannelUpdate(new ChannelRef(Bytes32.ZEROES), hidden, Optional.of(ID),
                A.id(), Party.CAPACITY_SAT, false, true, new RelayPolicy(1_000, 100, 80, 1, 1),
                Optional.of(alice.connection())));
        assertThat(updates(alice.settled())).filteredOn(update -> update.htlcMaximumMsat() == 1)
                .extracting(ChannelUpdate::shortChannelId).containsExactly(hidden);
    }

    /** It follows channel_ready at once, and may overtake what the channel's own process tells us. */
    @Test
    void itMaySayItBeforeWeKnowOfTheChannel() {
        alice.sends(A.updates(OURS, US, NOW));
        alice.settled();
        usable();
        flushed(alice);
        assertThat(us.graph.peerUpdate(ID)).map(ChannelUpdate::shortChannelId).contains(ID);
    }

    /** The second alias is like LDK's, which cannot be told from a real id. */
    @ParameterizedTest
    @CsvSource({"true, 16000000", "true, 700000", "false, 16000000", "false, 700000"})
    void anUnconfirmedChannelIsToldUnderThePeersAliasOnly(boolean announced, int aliasHeight) {
        ShortChannelId alias = ShortChannelId.of(aliasHeight, 3, 1);
        zeroConf(UNCONFIRMED, alias, announced);
        assertThat(updates(alice.settled())).singleElement().satisfies(update -> {
            assertThat(update.shortChannelId()).isEqualTo(alias);
            assertThat(update.messageFlags()).as("dont_forward").isEqualTo(3);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePeersPolicyMovesToTheRealIdWhenTheChannelConfirms(boolean announced) {
        zeroConf(UNCONFIRMED, THEIRS, announced);
        alice.sends(A.updates(UNCONFIRMED, US, NOW));
        long before = updates(alice.settled()).getLast().timestamp();
        zeroConf(ID, THEIRS, announced);
        us.gossip.tell(new GossipCommand.LocalChannelClosed(UNCONFIRMED));
        List<ChannelUpdate> told = new ArrayList<>(updates(alice.settled()));
        passes(OwnChannels.ANNOUNCEMENT_WAIT);
        told.addAll(updates(alice.settled()));
        assertThat(told).isNotEmpty().allMatch(update -> update.timestamp() > before);
        assertThat(us.graph.peerUpdate(ID)).map(RelayPolicy::of).contains(Party.POLICY);
        assertThat(us.graph.peerUpdate(UNCONFIRMED)).isEmpty();
    }

    /** lnd rejects all our updates of a channel after one that arrived while it was announcing it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstUpdateOfAPublicChannelWaitsForItsAnnouncement(boolean peerAnnounces) {
        us.gossip.tell(new GossipCommand.LocalChannelUpdate(REF, ID, Optional.of(THEIRS), A.id(), Party.CAPACITY_SAT,
                true, true, Party.POLICY, Optional.of(alice.connection())));
        assertThat(updates(alice.settled())).isEmpty();

        if (peerAnnounces) {
            us.announces(ID, A);
        } else {
            passes(OwnChannels.ANNOUNCEMENT_WAIT);
        }

        List<ChannelUpdate> told = new ArrayList<>();
        kit.createTestProbe().awaitAssert(Duration.ofSeconds(60), () -> {
            told.addAll(updates(alice.settled()));
            return assertThat(told).extracting(ChannelUpdate::shortChannelId).containsOnly(ID);
        });
    }

    private void zeroConf(ShortChannelId id, ShortChannelId alias, boolean announced) {
        us.gossip.tell(new GossipCommand.LocalChannelUpdate(REF, id, Optional.of(alias), A.id(), Party.CAPACITY_SAT,
                announced, true, Party.POLICY, Optional.of(alice.connection())));
    }

    @Test
    void nobodyElseSpeaksForIt() {
        usable();
        RawPeer carol = peer(us, C);
        carol.sends(C.updates(OURS, US, NOW));
        carol.sends(A.updates(OURS, US, NOW));
        carol.settled();
        assertThat(us.graph.peerUpdate(ID)).isEmpty();
    }
}
