package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.SpliceAck;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.Stfu;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxAbort;
import lnhub.protocol.wire.TxAckRbf;
import lnhub.protocol.wire.TxAddOutput;
import lnhub.protocol.wire.TxComplete;
import lnhub.protocol.wire.TxInitRbf;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which splices are refused, by the side that asks and by its peer. */
class SpliceRulesTest {
    private static Arguments row(String cause, Consumer<SplicedPair> steps) {
        return Arguments.of(cause, steps);
    }

    private static void splice(SplicedPair channel) {
        channel.alice.spliceOut(100_000);
        channel.exchange();
    }

    static Stream<Arguments> ownRequests() {
        return Stream.of(
                row("more than our balance", channel -> channel.alice.spliceOut(5_000_000)),
                row("the channel reserve with the commitment's fee needs",
                        channel -> channel.alice.spliceOut(4_900_000)),
                row("may have 20000 to 1000000000 sat", channel -> channel.alice.spliceIn(990_000_001)),
                row("below the dust limit", channel -> channel.alice.spliceOut(300)),
                row("too low for the mempool", channel -> channel.alice.ask(false, 100, channel.alice.in(1, 100))),
                row("must pay the 6-block feerate", channel -> {
                    channel.alice.end.node.feeratePerKw = 50_000;
                    channel.alice.ask(false, 40_000, channel.alice.in(100_000, 40_000));
                }),
                row("the peer is not connected", channel -> {
                    channel.pair.disconnect();
                    channel.alice.spliceOut(100_000);
                }),
                row("before the peer answered the proposal", channel -> {
                    channel.alice.spliceOut(100_000);
                    channel.exchangeUntil(channel.alice, SpliceInit.class);
                    channel.pair.disconnect();
                    channel.alice.chain.react();
                }),
                row("the peer cannot splice", channel -> {
                    channel.pair.features = TestNode.FEATURES;
                    channel.reconnect();
                    channel.alice.spliceOut(100_000);
                }),
                row("the channel is closing", channel -> {
                    channel.alice.chain.tell(new Command.Close());
                    channel.alice.spliceOut(100_000);
                }),
                row("no splice is pending", channel -> channel.alice.ask(true, 2_000, channel.alice.in(1, 2_000))),
                row("the next must wait", channel -> {
                    splice(channel);
                    channel.alice.spliceOut(50_000);
                }),
                row("it takes 1250 sat/kw (5 sat/vB)", channel -> {
                    splice(channel);
                    channel.alice.ask(true, 1_249, SplicePlan.replacing(channel.alice.funded(), List.of(), 1_249));
                }),
                row("only the side that began", channel -> {
                    channel.bob.spliceOut(100_000);
                    channel.exchange();
                    channel.alice.bump();
                }),
                row("the splice has confirmed", channel -> {
                    splice(channel);
                    channel.mine(1);
                    channel.alice.bump();
                }),
                row("a reorganisation has undone", channel -> {
                    splice(channel);
                    channel.mine(3);
                    channel.alice.spliceOut(50_000);
                    channel.exchangeUntil(channel.bob, SpliceAck.class);
                    channel.chain.undo(3);
                    channel.exchange();
                }),
                row("has 10 candidates already", channel -> {
                    channel.ledger.keptOut = transaction -> channel.isFunding(transaction.txid());
                    splice(channel);
                    for (int candidates = 1; candidates <= PendingSplice.MAX_CANDIDATES; candidates++) {
                        channel.mine(1);
                        channel.alice.bump();
                        channel.exchange();
                    }
                }),
                row("close it when the splice is locked", channel -> {
                    splice(channel);
                    channel.alice.chain.tell(new Command.Close());
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ownRequests")
    void aRequestIsRefusedWithItsCauseAndWithoutAPause(String cause, Consumer<SplicedPair> steps) {
        SplicedPair channel = new SplicedPair();

        steps.accept(channel);

        assertThat(channel.alice.refusal()).contains(cause);
        assertThat(channel.alice.end.entity.link.quiescence().isActive()).isFalse();
    }

    @Test
    void aChannelWithoutAnchorsIsNotSpliced() {
        SplicedPair channel = new SplicedPair(CommitmentFormat.STATIC_REMOTE_KEY);

        channel.alice.spliceOut(100_000);

        assertThat(channel.alice.refusal()).contains("only channels with anchors");
    }

    @Test
    void aPeersSpliceOfAZeroFeeChannelIsAborted() {
        SplicedPair channel = new SplicedPair(CommitmentFormat.ZERO_FEE);
        channel.bob.end.acceptsZeroFeeSplices = false;
        splice(channel);

        assertThat(channel.alice.refusal()).contains("a zero-fee channel accepts no splice from the peer");
        Expect.healthy(channel.pair);
    }

    @ParameterizedTest(name = "zero-fee: {0}")
    @ValueSource(booleans = {false, true})
    void aPeerAddsAnOutputToOurSpliceOnlyIfTheChannelHasAnchors(boolean zeroFee) {
        SplicedPair channel = new SplicedPair(zeroFee ? CommitmentFormat.ZERO_FEE : CommitmentFormat.ANCHORS);
        channel.alice.spliceOut(100_000);
        SpliceAck ack = channel.exchangeUntil(channel.bob, SpliceAck.class);
        channel.bob.end.wire.clear();
        channel.alice.end.receive(Records.with(ack, "contributionSat", -11_000L));
        channel.alice.end.receive(new TxAddOutput(ack.channelId(), 1, 10_000, channel.bob.end.node.coinScript(),
                TlvStream.EMPTY));
        for (int turn = 0; turn < 2; turn++) {
            channel.alice.end.receive(new TxComplete(ack.channelId(), TlvStream.EMPTY));
        }
        channel.alice.chain.react();

        assertThat(channel.alice.preparing.isPresent()).isEqualTo(!zeroFee);
        if (zeroFee) {
            assertThat(channel.alice.refusal()).contains("may add no output");
        }
    }

    @Test
    void aZeroConfChannelLocksOnlyAtDepthAndTakesNoReplacement() {
        SplicedPair channel = new SplicedPair();
        for (SplicedPair.Side side : channel.sides()) {
            ChannelParams params = side.funded().params();
            params = Records.with(Records.with(params, "minimumDepth", 0), "zeroConf", true);
            side.end.entity.state = new Normal(side.funded().with(Records.with(side.end.commitments(), "params",
                    params)));
        }
        splice(channel);

        channel.alice.bump();
        assertThat(channel.alice.refusal()).contains("zero-conf channel cannot be replaced");
        Bytes32 id = channel.bob.funded().params().channelId();
        channel.alice.end.wire.add(MessageCodec.encode(new Stfu(id, true, TlvStream.EMPTY)));
        channel.deliver(channel.alice);
        Expect.warns(channel.bob.end, new TxInitRbf(id, 0, 5_000, TlvStream.EMPTY), "zero-conf");

        channel.reconnect();
        channel.mine(2);
        assertThat(channel.bob.end.sent(SpliceLocked.class)).isEmpty();
        channel.mine(1);
        assertThat(channel.bob.end.sent(SpliceLocked.class)).hasSize(1);
    }

    static Stream<Arguments> peersProposals() {
        return Stream.of(Arguments.of("too low for the mempool", "feeratePerKw", 100),
                Arguments.of("is ahead of block", "lockTime", TestNode.HEIGHT + 3L),
                Arguments.of("exactly one funding output", "contributionSat", -1L));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("peersProposals")
    void thePeersSpliceIsAborted(String cause, String field, Object value) {
        SplicedPair channel = new SplicedPair();
        channel.alice.spliceOut(100_000);
        SpliceInit init = channel.exchangeUntil(channel.alice, SpliceInit.class);
        channel.alice.end.wire.clear();

        channel.bob.end.receive(Records.with(init, field, value));
        channel.exchange();

        assertThat(channel.alice.refusal()).contains("the peer has aborted the splice", cause);
        assertThat(channel.sides()).allMatch(side -> side.funded().splices().pending().isEmpty());
        Expect.healthy(channel.pair);
    }

    @ParameterizedTest(name = "from {0} to {1} sat/kw")
    @CsvSource({"253, 263, false", "253, 277, false", "253, 278, true", "2400, 2499, false", "2400, 2500, true"})
    void thePeersReplacementPays25SatPerKwAndA24thMore(int firstPerKw, int nextPerKw, boolean accepted) {
        SplicedPair channel = new SplicedPair();
        channel.alice.ask(false, firstPerKw, channel.alice.in(100_000, firstPerKw));
        channel.exchange();
        channel.alice.bump();
        TxInitRbf init = channel.exchangeUntil(channel.alice, TxInitRbf.class);

        channel.bob.end.receive(Records.with(init, "feeratePerKw", nextPerKw));

        assertThat(channel.bob.end.sent.getLast()).isInstanceOf(accepted ? TxAckRbf.class : TxAbort.class);
    }

    /** Core Lightning's count: 42 for the common fields, 387 for the funding input, 172 and 124 for the outputs. */
    @ParameterizedTest(name = "{0} sat/kw")
    @ValueSource(ints = {253, 1_000, 1_250, 25_000})
    void ourSplicesPayForTheWeightThatAnyPeerCounts(int feeratePerKw) {
        SplicedPair.Side alice = new SplicedPair().alice;
        long weight = 42 + 387 + 172 + 124;
        Contribution tooCheap = alice.in(100_000, feeratePerKw - 100);

        Contribution out = SplicePlan.out(new TransactionOutput(100_000, alice.end.node.coinScript()), feeratePerKw);
        Contribution in = SplicePlan.in(alice.funded(), tooCheap, feeratePerKw);

        assertThat(-out.sat() - 100_000).isEqualTo(Math.ceilDiv(weight * feeratePerKw, 1000));
        assertThat(in.sat()).isEqualTo(100_000);
        assertThat(alice.earnedSat - in.sat() - in.outputs().getFirst().amountSat())
                .isEqualTo(Math.ceilDiv((weight + FeeInput.P2WPKH_WEIGHT) * feeratePerKw, 1000));
    }

    /** Bob is shown a channel in which Alice has less than she thinks. */
    @Test
    void aPeerMustKeepItsReserve() {
        SplicedPair channel = new SplicedPair();
        Commitments known = channel.bob.end.commitments();
        channel.bob.end.entity.state = new Normal(channel.bob.funded().with(Records.with(
                Records.with(known, "remoteMsat", 150_000_000L), "localMsat", 9_850_000_000L)));

        splice(channel);

        assertThat(channel.alice.refusal()).contains("its channel reserve needs");
    }

    @Test
    void aChannelThatHasGrownCarriesMoreThanItsFirstCapacity() {
        SplicedPair channel = new SplicedPair();
        channel.alice.spliceIn(20_000_000);
        channel.exchange();
        channel.mine(6);

        channel.pair.pay(channel.alice.end, 1, 15_000_000_000L);
        channel.exchange();

        assertThat(channel.alice.chain.outcomes.values()).singleElement().matches(Settlement::isFulfilled);
    }

    @Test
    void anHtlcMustBeAffordableOnEveryCandidate() {
        SplicedPair channel = new SplicedPair();
        channel.bob.spliceOut(4_000_000);
        channel.exchange();

        channel.pair.pay(channel.bob.end, 1, 1_000_000_000);
        assertThat(channel.bob.end.sent(UpdateAddHtlc.class)).isEmpty();
        channel.pair.payUnchecked(channel.bob.end, 2, 1_000_000_000);

        Expect.warns(channel.alice.end, channel.bob.end.sent(UpdateAddHtlc.class).getLast(), "cannot afford");
    }
}
