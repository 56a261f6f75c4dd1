package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Channels with aliases and the variations of channel_type. Alice funds them. */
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

    /** The variation is put into Alice's open_channel, so that she may ask for what the hub never would. */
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePeersFirstAliasIsKeptWheneverItComes(boolean beforeReestablish) {
        pair.announced = false;
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        ChannelReady ready = (ChannelReady) End.decode(pair.alice.wire.remove());
        pair.bob.receive(Records.with(ready, "tlvs", TlvStream.EMPTY));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        assertThat(funded().remoteAlias()).isEmpty();
        if (beforeReestablish) {
            pair.bob.tell(new Command.Connected(pair.features));
        }
        pair.bob.receive(ready);
        pair.bob.receive(Records.with(ready, "tlvs", ChannelTlvs.ofAlias(pair.scid)));
        pair.bob.crash();
        assertThat(funded().remoteAlias()).contains(pair.alice.commitments().params().alias());
    }

    // --- the hub as funder ---

    private void ask(boolean announced, boolean aliasOnly, boolean zeroConf) {
        pair.alice.tell(new Command.Connected(pair.features));
        pair.bob.tell(new Command.Connected(pair.features));
        pair.alice.tell(new Command.Open(pair.alice.ref, pair.bob.node.id, Onions.hash(1), new OpenRequest(
                Pair.CAPACITY_SAT, 0, announced, OptionalInt.empty(), aliasOnly, zeroConf, OpenLimits.NONE),
                CommitmentFormat.ANCHORS, pair.alice.node.closeScript(pair.alice.ref)));
    }

    private AcceptChannel accepted(FundeeTerms terms) {
        pair.bob.tell(new Command.Accept(pair.bob.ref, pair.alice.node.id,
                (OpenChannel) End.decode(pair.alice.wire.remove()), pair.bob.node.closeScript(pair.bob.ref), terms));
        return (AcceptChannel) End.decode(pair.bob.wire.remove());
    }

    private void open(boolean aliasOnly, boolean zeroConf) {
        ask(false, aliasOnly, zeroConf);
        pair.alice.receive(accepted(zeroConf ? FundeeTerms.TRUSTED : FundeeTerms.AS_ALWAYS));
        pair.fund();
        pair.exchange();
    }

    private String refusal() {
        return ((Effect.Outcome.Refused) pair.alice.last(Effect.Answer.class).orElseThrow().outcome()).reason();
    }

    @ParameterizedTest
    @CsvSource({"true, true, Normal", "true, false, AwaitingReady", "false, true, Normal"})
    void theFunderGetsTheTypeThatItAsksFor(boolean aliasOnly, boolean zeroConf, String state) {
        open(aliasOnly, zeroConf);
        assertThat(List.of(pair.alice, pair.bob)).allSatisfy(end -> {
            assertThat(end.state().name()).isEqualTo(state);
            assertThat(end.commitments().params().aliasOnly()).isEqualTo(aliasOnly);
            assertThat(end.commitments().params().zeroConf()).isEqualTo(zeroConf);
        });
    }

    @ParameterizedTest
    @CsvSource({"false, false, true, false, does not support option_scid_alias",
        "false, false, false, true, does not support option_zeroconf", "true, true, true, false, only a private"})
    void theFunderAsksForNothingThatCannotBe(boolean offered, boolean announced, boolean aliasOnly, boolean zeroConf,
            String reason) {
        offer(offered ? ALIAS.or(ZERO_CONF) : Features.EMPTY);
        ask(announced, aliasOnly, zeroConf);
        assertThat(refusal()).contains(reason);
        assertThat(pair.alice.wire).isEmpty();
    }

    static Stream<Arguments> wrongAnswers() {
        return Stream.of(Arguments.of("minimumDepth", 1L, "minimum_depth"),
                Arguments.of("tlvs", type(Features.EMPTY), "channel_type"));
    }

    @ParameterizedTest
    @MethodSource("wrongAnswers")
    void theFunderPaysForNoOtherChannelThanItAskedFor(String field, Object value, String reason) {
        ask(false, false, true);
        pair.alice.receive(Records.with(accepted(FundeeTerms.TRUSTED), field, value));
        assertThat(refusal()).contains(reason);
        assertThat(pair.alice.last(Effect.FundChannel.class)).isEmpty();
    }

    /** Its funding may confirm at any time, and only the channel could get the money back. */
    @Test
    void theFunderNeverForgetsAnUnconfirmedChannel() {
        open(false, true);
        pair.alice.tell(new Command.CaughtUp(TestNode.HEIGHT));
        pair.alice.node.height += 5_000;
        pair.alice.tell(new Command.NewBlock(pair.alice.node.height));
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.alice.tell(new Command.ForceClose("the operator"));
        pair.alice.tell(new Command.NewBlock(++pair.alice.node.height));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }
}
