package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What sets a channel with zero_fee_commitments apart (BOLT 2, BOLT 3). Alice is the funder. */
class ZeroFeeChannelTest {
    private static final CommitmentFormat FORMAT = CommitmentFormat.ZERO_FEE;
    private static final long HALF_MSAT = Pair.CAPACITY_SAT * 500;

    private final Pair pair = new Pair();

    private static Command.PeerFeatures offering(Features features) {
        return new Command.PeerFeatures(true, true, true, true, features);
    }

    private void negotiate(UnaryOperator<OpenChannel> change) {
        pair.negotiate(FORMAT, Pair.CAPACITY_SAT, 0, open -> change.apply((OpenChannel) open));
    }

    private static void assertRefused(End end, String reason) {
        assertThat(Expect.text(end.sent.getLast())).contains(reason);
        assertThat(end.journal.size()).isZero();
        assertThat(end.entity.link.negotiation()).isEmpty();
    }

    // --- opening ---

    /** Bit 40, with 46 for option_scid_alias and 50 for option_zeroconf; neither 12 nor 22. */
    @ParameterizedTest
    @CsvSource({"false, false, 010000000000", "true, false, 410000000000", "false, true, 04010000000000",
        "true, true, 04410000000000"})
    void channelTypeIsBit40AndItsVariations(boolean aliasOnly, boolean zeroConf, String bits) {
        pair.features = offering(Features.of(Features.ZERO_FEE_COMMITMENTS, Features.SCID_ALIAS, Features.ZEROCONF));
        pair.bob.terms = zeroConf ? FundeeTerms.TRUSTED : FundeeTerms.AS_ALWAYS;
        pair.connect();
        pair.alice.tell(new Command.Open(pair.alice.ref, pair.bob.node.id, Onions.hash(1),
                new OpenRequest(Pair.CAPACITY_SAT, 0, false, OptionalInt.empty(), aliasOnly, zeroConf, OpenLimits.NONE),
                FORMAT, pair.alice.node.closeScript(pair.alice.ref)));
        pair.exchange();
        pair.fund();
        pair.exchange();
        OpenChannel open = pair.alice.sent(OpenChannel.class).getFirst();
        assertThat(open.feeratePerKw()).isZero();
        assertThat(List.of(open.tlvs(), pair.bob.sent(AcceptChannel.class).getFirst().tlvs())).allSatisfy(tlvs ->
                assertThat(ChannelTlvs.channelType(tlvs).orElseThrow().bits().toHex()).isEqualTo(bits));
        assertThat(List.of(pair.alice, pair.bob)).allMatch(end -> end.commitments().params().format() == FORMAT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"010000001000", "010000401000"})
    void bit40TogetherWithAnOlderTypeIsRefused(String bits) {
        negotiate(open -> Records.with(open, "tlvs",
                ChannelTlvs.opening(Optional.of(Bytes.EMPTY), new Features(Bytes.fromHex(bits)))));
        assertRefused(pair.bob, "channel_type " + bits + " is not one of");
    }

    @Test
    void isNotProposedUnlessNegotiated() {
        pair.features = offering(Features.EMPTY);
        negotiate(UnaryOperator.identity());
        assertThat(pair.alice.sent).isEmpty();
        assertThat(pair.alice.last(Effect.Answer.class).orElseThrow().outcome())
                .isEqualTo(new Effect.Outcome.Refused("the peer does not support zero_fee_commitments"));
    }

    @Test
    void isNotAcceptedUnlessNegotiated() {
        negotiate(open -> {
            pair.bob.tell(new Command.Connected(offering(Features.EMPTY)));
            return open;
        });
        assertRefused(pair.bob, "zero_fee_commitments, which was not negotiated");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "253, 253", "-1, 4294967295"})
    void aFeerateOtherThanZeroIsRefused(int feeratePerKw, String named) {
        negotiate(open -> Records.with(open, "feeratePerKw", feeratePerKw));
        assertRefused(pair.bob, "feerate_per_kw " + named + " is not 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {115, 483})
    void openChannelWithMoreThan114HtlcsIsRefused(int htlcs) {
        negotiate(open -> Records.with(open, "maxAcceptedHtlcs", htlcs));
        assertRefused(pair.bob, "max_accepted_htlcs " + htlcs + " is not between 1 and 114");
    }

    @ParameterizedTest
    @ValueSource(ints = {115, 483})
    void acceptChannelWithMoreThan114HtlcsIsRefused(int htlcs) {
        negotiate(UnaryOperator.identity());
        pair.alice.receive(Records.with((AcceptChannel) End.decode(pair.bob.wire.remove()), "maxAcceptedHtlcs", htlcs));
        assertRefused(pair.alice, "max_accepted_htlcs " + htlcs + " is not between 1 and 114");
        assertThat(pair.alice.effects(Effect.FundChannel.class)).isEmpty();
    }

    /** @param acceptors what a channel acceptor asks for, 0 if nothing */
    @ParameterizedTest
    @CsvSource({"483, 0, 114, 114", "115, 0, 114, 114", "30, 0, 30, 30", "30, 483, 30, 114", "483, 113, 114, 113"})
    void ourLimitIsAtMost114(int policy, int acceptors, int inOpen, int inAccept) {
        for (End end : List.of(pair.alice, pair.bob)) {
            end.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", policy);
        }
        pair.bob.terms = new FundeeTerms(0, 0, 0, acceptors, 0, 0);
        negotiate(UnaryOperator.identity());
        assertThat(pair.alice.sent(OpenChannel.class).getFirst().maxAcceptedHtlcs()).isEqualTo(inOpen);
        assertThat(pair.bob.sent(AcceptChannel.class).getFirst().maxAcceptedHtlcs()).isEqualTo(inAccept);
    }

    // --- in use ---

    @ParameterizedTest
    @ValueSource(ints = {253, 5_000, 50_000})
    void weNeverSendUpdateFee(int feeratePerKw) {
        pair.opened(FORMAT, Pair.CAPACITY_SAT, HALF_MSAT);
        for (End end : List.of(pair.alice, pair.bob)) {
            end.node.feeratePerKw = feeratePerKw;
            end.node.mempoolMinimum = feeratePerKw;
            assertThat(CommitmentFeerate.due(end.state(), end.node.context(end.ref))).isEmpty();
            end.tell(new Command.NewBlock(++end.node.height));
            end.tell(new Command.ChangeFeerate(feeratePerKw));
        }
        pair.reconnect();
        Expect.healthy(pair);
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.sent(UpdateFee.class)).isEmpty();
            assertThat(end.commitments().feeratePerKw()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1000", "false, 1000"})
    void thePeersUpdateFeeGetsAWarning(boolean fromFunder, int feeratePerKw) {
        pair.opened(FORMAT, Pair.CAPACITY_SAT, HALF_MSAT);
        End end = fromFunder ? pair.bob : pair.alice;
        Expect.warns(end, new UpdateFee(end.commitments().params().channelId(), feeratePerKw, TlvStream.EMPTY),
                "update_fee on a zero-fee channel");
        pair.reconnect();
        Expect.healthy(pair);
    }

    /** The reserve is 1% of the capacity. Nothing is kept for a fee, an anchor or a fee spike. */
    @ParameterizedTest
    @CsvSource({"490000000, 10000000", "490000001, 500000000"})
    void theFunderCanSpendDownToItsReserve(long amountMsat, long leftMsat) {
        pair.opened(FORMAT, Pair.CAPACITY_SAT, HALF_MSAT);
        pair.pay(pair.alice, 1, amountMsat);
        pair.exchange();
        assertThat(pair.alice.commitments().localMsat()).isEqualTo(leftMsat);
        pair.pay(pair.bob, 2, 1_000_000);
        pair.exchange();
        assertThat(pair.alice.commitments().localMsat()).as("and still receives").isEqualTo(leftMsat + 1_000_000);
    }

    /** BIP 431: a heavier one is not relayed. */
    @Test
    void aFullCommitmentStaysWithin40000WeightUnits() {
        pair.checksTransactions = false;
        pair.hold = true;
        pair.opened(FORMAT, 10_000_000, 5_000_000_000L);
        for (int payment = 1; payment <= 115; payment++) {
            pair.pay(pair.alice, payment, 20_000_000);
            pair.pay(pair.bob, 200 + payment, 20_000_000);
        }
        pair.exchange();
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.commitments().offered().htlcs()).hasSize(114);
            Bytes signed = Signed.localCommitment(end.commitments(), end.node.signer(end.ref));
            assertThat(ChainTransaction.parse(signed).outputs()).as("HTLCs, balances and the anchor").hasSize(231);
            assertThat(Interpreter.parse(signed).weight()).isLessThanOrEqualTo(40_000);
        }
    }

    // --- closing ---

    /** Whoever publishes pays all, so a peer's error must not cost us more than we get. Alice is gone. */
    @ParameterizedTest
    @CsvSource({"0, false, false, false", "0, false, true, false", "0, true, false, true", "0, true, true, true",
        "1000000, false, false, true", "1000000, false, true, true"})
    void aChildIsPaidForOurBalanceOrForTheOperator(long bobSat, boolean byOperator, boolean restart, boolean child) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(FORMAT, ledger, TestWallet.AMPLE, TestNode.shortDelay(), bobSat);
        chained.alice.mute = true;
        // With a restart, the child is made from the journal alone.
        chained.bob.deafToWallet = restart;
        chained.bob.tell(byOperator ? new Command.ForceClose(OnChain.BY_OPERATOR)
                : new Command.PeerError(OnChain.BY_OPERATOR));
        assertThat(chained.bob.end.state()).isInstanceOf(OnChain.class);
        if (restart) {
            assertThat(ledger.isMempoolEmpty()).isTrue();
            chained.bob.deafToWallet = false;
            chained.bob.restart();
        }
        chained.mine(10);
        assertThat(chained.spender().isPresent()).as("the commitment is confirmed").isEqualTo(child);
        assertThat(chained.book.feesSat(chained.pair.bob.node) > 0).as("the wallet has paid").isEqualTo(child);
        assertThat(chained.bob.keptForFees()).isEmpty();
    }

    /** A mutual close has a fee like any other, and the funder pays it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closesMutually(boolean byFunder) {
        ChainedPair chained = ChainedPair.open(FORMAT, new SimLedger(TestNode.HEIGHT));
        (byFunder ? chained.alice : chained.bob).tell(new Command.Close());
        chained.pair.exchange();
        Expect.closed(chained.pair);
        chained.ends().forEach(ChainEnd::react);
        chained.ends().forEach(end -> chained.mineUntilClosed(end, 20));
        ChainTransaction close = chained.spender().orElseThrow();
        assertThat(close.version()).isEqualTo(2);
        assertThat(close.outputs()).hasSize(2);
        assertThat(chained.book.refusals).isEmpty();
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(5_000_000);
        assertThat(5_000_000 - chained.gainedSat(chained.alice)).as("the fee at 1,000 sat/kw").isBetween(650L, 750L);
    }
}
