package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Channels with the variations of channel_type, which only a peer opens. Bob is the hub. */
class ZeroConfTest {
    private static final Features ZERO_CONF = Features.of(Features.ZEROCONF);
    private static final Features ALIAS = Features.of(Features.SCID_ALIAS);
    private static final long PUSHED_MSAT = 400_000_000;

    private final Pair pair = new Pair();

    @BeforeEach
    void offerAliases() {
        offer(ALIAS.or(ZERO_CONF));
    }

    private void offer(Features features) {
        pair.features = new Command.PeerFeatures(true, true, true, true, features);
    }

    /** Alice cannot ask for a variation: it is put into her open_channel. */
    private Message answerTo(Features variation, boolean announced, FundeeTerms terms) {
        pair.announced = announced;
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, PUSHED_MSAT, UnaryOperator.identity());
        pair.bob.wire.clear();
        OpenChannel open = pair.alice.sent(OpenChannel.class).getLast();
        pair.bob.tell(new Command.Accept(pair.bob.ref, pair.alice.node.id, Records.with(open, "tlvs", type(variation)),
                pair.bob.node.closeScript(pair.bob.ref), terms));
        return End.decode(pair.bob.wire.remove());
    }

    private static TlvStream type(Features variation) {
        return ChannelTlvs.opening(Optional.of(Bytes.EMPTY),
                Opening.channelType(CommitmentFormat.ANCHORS).or(variation));
    }

    /** Alice is ready at once, as a funder may be. Bob has seen no block with the funding. */
    private void openOnTrust(boolean announced) {
        AcceptChannel accept = (AcceptChannel) answerTo(ZERO_CONF, announced, FundeeTerms.TRUSTED);
        pair.alice.receive(Records.with(accept, "tlvs", type(Features.EMPTY)));
        pair.fund();
        pair.exchange();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingUnconfirmed());
        pair.bob.tell(new Command.CaughtUp(TestNode.HEIGHT));
        pair.exchange();
    }

    private Funded funded() {
        return ((Live) pair.bob.state()).funded();
    }

    private void blocks(int sinceTheOpening) {
        pair.bob.node.height = TestNode.HEIGHT + sinceTheOpening;
        pair.bob.tell(new Command.NewBlock(pair.bob.node.height));
    }

    static Stream<Arguments> refused() {
        FundeeTerms wary = FundeeTerms.TRUSTED.and(new FundeeTerms(0, 0, 0, 0, 0, 6)).orElseThrow();
        return Stream.of(Arguments.of(ZERO_CONF, FundeeTerms.AS_ALWAYS, "option_zeroconf"),
                Arguments.of(ZERO_CONF, wary, "option_zeroconf"),
                Arguments.of(ALIAS, FundeeTerms.TRUSTED, "public channel has option_scid_alias"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void whatIsNotAllowedIsRefusedByName(Features variation, FundeeTerms terms, String reason) {
        assertThat(Expect.text(answerTo(variation, true, terms))).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aTrustedPeerGetsTheTypeThatItAsksFor(boolean aliasOnly, boolean zeroConf) {
        Features variation = Opening.variations(aliasOnly, zeroConf);

        AcceptChannel accept = (AcceptChannel) answerTo(variation, false, FundeeTerms.TRUSTED);

        assertThat(ChannelTlvs.channelType(accept.tlvs())).isEqualTo(ChannelTlvs.channelType(type(variation)));
        assertThat(accept.minimumDepth()).isZero();
    }

    /** LDK asks for no variation, and goes by minimum_depth. Without an alias nothing could be routed. */
    @ParameterizedTest
    @CsvSource({"true, true, 0", "true, false, 3", "false, true, 3"})
    void aChannelOfTheBasicTypeIsReadyAtOnceOnlyOnTrust(boolean trusted, boolean aliases, int depth) {
        offer(aliases ? ALIAS : Features.EMPTY);
        AcceptChannel accept =
                (AcceptChannel) answerTo(Features.EMPTY, true, trusted ? FundeeTerms.TRUSTED : FundeeTerms.AS_ALWAYS);
        assertThat(accept.minimumDepth()).isEqualTo(depth);
        pair.alice.receive(accept);
        pair.fund();
        pair.exchange();
        assertThat(pair.bob.sent(ChannelReady.class)).hasSize(depth == 0 ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"false, true, false, 1", "false, false, false, 0", "true, true, false, 0", "false, true, true, 0"})
    void aUsedPrivateChannelRepeatsItsAliasAfterEachReestablish(boolean announced, boolean aliases, boolean closing,
            int repeated) {
        offer(Features.EMPTY);
        pair.announced = announced;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        pair.hold = true;
        pair.pay(pair.alice, 1, 5_000_000);
        pair.exchange();
        if (closing) {
            pair.bob.tell(new Command.Close());
            pair.exchange();
        }
        offer(aliases ? ALIAS : Features.EMPTY);
        ChannelReady first = pair.bob.sent(ChannelReady.class).getFirst();
        pair.reconnect();
        pair.reconnect();
        assertThat(pair.bob.sent(ChannelReady.class)).hasSize(1 + 2 * repeated).allMatch(first::equals);
        assertThat(ChannelTlvs.alias(first.tlvs()).isPresent()).isEqualTo(!announced);
    }

    @Test
    void aPublicChannelHasAnAliasWhereThatIsNegotiated() {
        pair.features = new Command.PeerFeatures(true, true, true, true, ALIAS);

        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);

        assertThat(funded().remoteAlias()).contains(pair.alice.commitments().params().alias());
    }

    @Test
    void itCarriesPaymentsUnderItsAliasAlsoAfterARestart() {
        openOnTrust(false);
        pair.bob.crash();
        pair.connect();
        pair.bob.tell(new Command.FundingUnconfirmed());
        pair.exchange();

        assertThat(funded().routingId()).contains(funded().params().alias());
        Expect.healthy(pair);
    }

    @Test
    void onceItsFundingIsDeepItIsAnnouncedAndStaysOpen() {
        openOnTrust(true);
        assertThat(pair.bob.sent(AnnouncementSignatures.class)).isEmpty();

        pair.bob.tell(new Command.FundingDeep(pair.scid));
        blocks(5_000);

        assertThat(funded().routingId()).contains(pair.scid);
        assertThat(pair.bob.last(Effect.AnnounceChannel.class)).isPresent();
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }

    @Test
    void oneThatIsNeverFundedIsClosedAndLaterForgottenWithItsHtlcsFailed() {
        openOnTrust(false);
        pair.alice.node.height += 2_115;
        blocks(2_115);
        pair.hold = true;
        pair.pay(pair.bob, 1, 5_000_000);
        pair.exchange();
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);

        blocks(2_116);
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
        blocks(4_131);
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
        blocks(4_132);

        assertThat(((Closed) pair.bob.state()).debts().upstream().values()).singleElement()
                .isInstanceOf(Settlement.Rejected.class);
    }
}
