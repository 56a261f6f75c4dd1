package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TransactionCheck;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingOutputs;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The close with option_simple_close between two channels. Alice is the funder. */
class SimpleCloseTest {
    private static final long HALF_SAT = Pair.CAPACITY_SAT / 2;
    /** Of a close with two P2WPKH outputs. */
    private static final int VBYTES = 169;
    private static final Bytes OTHER_SCRIPT = Bytes.fromHex("0020" + "07".repeat(32));
    private static final Bytes OP_RETURN = Bytes.fromHex("6a06" + "00".repeat(6));

    private Pair pair;
    private End alice;
    private End bob;

    SimpleCloseTest() {
        open(HALF_SAT);
    }

    private void open(long bobSat) {
        pair = new Pair();
        pair.features = TestNode.SIMPLE_CLOSE.withoutUpfrontShutdown();
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, bobSat * 1000);
        alice = pair.alice;
        bob = pair.bob;
    }

    private static Command.Close at(int satPerVbyte) {
        return new Command.Close(OptionalInt.of(250 * satPerVbyte));
    }

    private void close(End closer, int satPerVbyte) {
        closer.tell(at(satPerVbyte));
        pair.exchange();
    }

    /** Bob has asked for the close; his closing_complete is lost, and Alice waits for it. */
    private void negotiating() {
        bob.tell(new Command.Close());
        pair.deliver(bob);
        pair.deliver(alice);
        bob.wire.clear();
        assertThat(alice.state()).isInstanceOf(NegotiatingClose.class);
    }

    private static Bytes script(End end) {
        return end.node.closeScript(end.ref);
    }

    private static Bytes transaction(End end) {
        return ((Closing) end.state()).transaction();
    }

    private static long paidSat(End end) {
        return ChainTransaction.parse(transaction(end)).outputs().stream()
                .filter(output -> output.scriptPubkey().equals(script(end)))
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    private void assertBothHave(long aliceSat, long bobSat) {
        Expect.closed(pair);
        assertThat(transaction(alice)).isEqualTo(transaction(bob));
        assertThat(List.of(paidSat(alice), paidSat(bob))).containsExactly(aliceSat, bobSat);
        for (End end : List.of(alice, bob)) {
            assertThat(end.effects(Effect.PublishTx.class)).contains(new Effect.PublishTx(transaction(end)));
            assertThat(end.last(Effect.Answer.class).orElseThrow().outcome())
                    .isEqualTo(new Effect.Outcome.ClosePublished(ChainTransaction.parse(transaction(end)).txid()));
        }
    }

    private static String refusal(End end) {
        return ((Effect.Outcome.Refused) end.last(Effect.Answer.class).orElseThrow().outcome()).reason();
    }

    private static void tickAfter(End end, long seconds) {
        end.node.nowMs += seconds * 1000;
        end.tell(new Command.PayDebts());
    }

    /** A closing_complete of Bob's, signed for the given amounts; -1: no such output. */
    private ClosingComplete bobs(Bytes script, long feeSat, long lockTime, ClosingOutputs field, long bobSat,
            long aliceSat) {
        Funding funding = bob.commitments().funding();
        ClosingTransaction closing = ClosingTransaction.simple(funding.outPoint(), funding.capacitySat(),
                funding.localKey(), funding.remoteKey(),
                Optional.of(bobSat).filter(sat -> sat >= 0).map(sat -> new TransactionOutput(sat, script)),
                Optional.of(aliceSat).filter(sat -> sat >= 0).map(sat -> new TransactionOutput(sat, script(alice))),
                lockTime);
        return new ClosingComplete(bob.commitments().params().channelId(), script, script(alice), feeSat, lockTime,
                ClosingOutputs.tlvs(Map.of(field, Signed.closing(bob, closing))));
    }

    private ClosingComplete bobs(Bytes script, long feeSat, long lockTime) {
        return bobs(script, feeSat, lockTime, ClosingOutputs.BOTH, HALF_SAT - feeSat, HALF_SAT);
    }

    // --- who proposes ---

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whoAsksPaysAndTheOtherProposesNothing(boolean funder) {
        End closer = funder ? alice : bob;
        close(closer, 5);
        assertBothHave(HALF_SAT - (funder ? 5 * VBYTES : 0), HALF_SAT - (funder ? 0 : 5 * VBYTES));
        tickAfter(pair.peerOf(closer), 7_200);
        assertThat(pair.peerOf(closer).sent(ClosingComplete.class)).isEmpty();
        ChainTransaction close = ChainTransaction.parse(transaction(closer));
        assertThat(close.inputs().getFirst().sequence()).isEqualTo(0xFFFFFFFD);
        assertThat(close.lockTime()).isEqualTo(funder ? TestNode.HEIGHT : TestNode.HEIGHT - 1);
    }

    @Test
    void proposalsThatCrossAreBothSignedAndTheDearerIsKept() {
        alice.tell(at(9));
        close(bob, 3);
        assertBothHave(HALF_SAT - 9 * VBYTES, HALF_SAT);
        assertThat(alice.sent(ClosingSig.class)).hasSize(1);
    }

    @Test
    void itWaitsForTheLastHtlc() {
        pair.hold = true;
        pair.pay(alice, 1, 10_000_000);
        pair.exchange();
        close(alice, 5);
        assertThat(alice.sent(ClosingComplete.class)).isEmpty();
        pair.hold = false;
        pair.exchange();
        assertBothHave(HALF_SAT - 10_000 - 5 * VBYTES, HALF_SAT + 10_000);
    }

    @ParameterizedTest
    @CsvSource({"true, 60", "false, 3600"})
    void wePayWhenThePeersVersionDoesNotCome(boolean funder, long seconds) {
        End us = funder ? alice : bob;
        End peer = pair.peerOf(us);
        peer.tell(new Command.Close());
        pair.deliver(peer);
        pair.deliver(us);
        peer.wire.clear();
        tickAfter(us, seconds - 1);
        assertThat(us.sent(ClosingComplete.class)).isEmpty();
        tickAfter(us, 1);
        pair.exchange();
        assertThat(paidSat(us)).isEqualTo(HALF_SAT - 4 * VBYTES);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # Bob has, closer, sat/vB, signatures offered,  Alice gets, Bob gets
            0,         bob,    5,      '',                  999448,     0
            0,         alice,  5,      CLOSER_ONLY,         999310,     0
            293,       alice,  5,      CLOSER_ONLY,         999017,     0
            294,       alice,  5,      CLOSER_ONLY BOTH,    998861,     294
            # No feerate leaves Bob an output, so he offers all. Alice's version pays more.
            500,       bob,    5,      CLOSEE_ONLY,         998824,     500
            2000,      bob,    5,      BOTH,                998000,     1155
            # Never the peer's balance exactly, see SimpleCloseTerms.proposal.
            499662,    alice,  4,      CLOSER_ONLY BOTH,    499661,     499662
            """)
    void theOutputsFollowTheBalances(long bobSat, String who, int rate, String offered, long aliceGets, long bobGets) {
        open(bobSat);
        End closer = who.equals("alice") ? alice : bob;
        close(closer, rate);
        assertThat(closer.sent(ClosingComplete.class).stream().flatMap(proposal -> Stream.of(ClosingOutputs.values())
                .filter(outputs -> outputs.signatureIn(proposal.tlvs()).isPresent())).map(Enum::name)
                .collect(Collectors.joining(" "))).isEqualTo(offered);
        assertBothHave(aliceGets, bobGets);
    }

    /** The peer's script is not known yet, so the highest rate is that for a long one. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # simple, closer, has,   asked for, estimate, highest
            true,     bob,    15000, 160,       4,        80
            true,     bob,    15000, 81,        4,        80
            true,     bob,    1000,  5,         4,        3
            true,     bob,    15000,   ,        160,      80
            true,     alice,  15000, 160,       4,        80
            false,    alice,  15000, 160,       4,        80
            false,    alice,  15000,   ,        160,      80
            """)
    void aRateThatWouldTakeOurOutputIsRefusedWithTheHighestThatDoesNot(boolean simple, String who, long hasSat,
            Integer rate, int estimate, int highest) {
        open(who.equals("bob") ? hasSat : Pair.CAPACITY_SAT - hasSat);
        End closer = who.equals("alice") ? alice : bob;
        if (!simple) {
            pair.features = TestNode.FEATURES;
            pair.reconnect();
        }
        closer.node.feeratePerKw = 250 * estimate;
        assertThat(closer.tell(rate == null ? new Command.Close() : at(rate)).events()).isEmpty();
        assertThat(closer.wire).isEmpty();
        assertThat(refusal(closer)).contains("balance of " + hasSat, "at most " + highest + " sat per virtual byte");

        close(closer, highest);
        assertThat(paidSat(closer)).isEqualTo(hasSat - highest * VBYTES);
    }

    @Test
    void aReplacementKeepsOurOutputToo() {
        open(15_000);
        close(bob, 5);
        assertThat(bob.tell(at(87)).events()).isEmpty();
        assertThat(refusal(bob)).contains("at most 86 sat per virtual byte");
        close(bob, 86);
        assertBothHave(Pair.CAPACITY_SAT - 15_000, 15_000 - 86 * VBYTES);
    }

    @Test
    void aVersionThatNobodyAskedForTakesAtMostHalfOfOurBalance() {
        open(15_000);
        bob.node.feeratePerKw = 160 * 250;
        alice.tell(new Command.Close());
        pair.deliver(alice);
        pair.deliver(bob);
        alice.wire.clear();
        tickAfter(bob, 3_600);
        pair.exchange();
        assertThat(paidSat(bob)).isEqualTo(7_500);
    }

    @Test
    void theFirstVersionKeepsTheOperatorsLimitAndWaitsWhileThatDoesNotRelay() {
        alice.node.mempoolMinimum = 750;
        alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(500)));
        pair.exchange();
        assertThat(alice.sent(ClosingComplete.class)).isEmpty();
        alice.node.mempoolMinimum = 253;
        tickAfter(alice, 5);
        pair.exchange();
        assertBothHave(HALF_SAT - 2 * VBYTES, HALF_SAT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unable to disable channel: edge not found: op=00:1", "unexpected protocol message"})
    void anErrorOfLndsCloserCostsOnlyTheConnection(String error) {
        alice.tell(at(5));
        alice.tell(new Command.PeerError(error));
        assertThat(alice.wantsDisconnect).isTrue();
        pair.reconnect();
        assertBothHave(HALF_SAT - 5 * VBYTES, HALF_SAT);
    }

    // --- replacements ---

    @Test
    void eachSideReplacesAtItsOwnCost() {
        close(alice, 5);
        close(bob, 6);
        assertBothHave(HALF_SAT, HALF_SAT - 6 * VBYTES);
        alice.crash();
        pair.reconnect();
        close(alice, 7);
        assertBothHave(HALF_SAT - 7 * VBYTES, HALF_SAT);
        pair.reconnect();
        assertThat(alice.sent(ClosingComplete.class)).hasSize(2);
        assertThat(bob.sent(ClosingComplete.class)).hasSize(1);
    }

    static Stream<Arguments> refusedReplacements() {
        Consumer<SimpleCloseTest> nothing = _ -> { };
        return Stream.of(
                arguments(nothing, at(5), "ask for at least 6 sat per virtual byte"),
                arguments(nothing, new Command.Close(OptionalInt.of(1_499 - 4)), "as a replacement"),
                arguments(nothing, at(3_000), "ask for at most 2956 sat per virtual byte"),
                arguments(nothing, new Command.Close(OptionalInt.of(5_000), OptionalInt.of(2_500)),
                        "max_fee_rate of 10"),
                arguments(nothing, new Command.Close(OptionalInt.of(5_000), OptionalInt.empty(),
                        Optional.of(OTHER_SCRIPT)), "another address"),
                arguments((Consumer<SimpleCloseTest>) it -> it.alice.node.mempoolMinimum = 5_000, at(10),
                        "at least 20 sat"),
                arguments((Consumer<SimpleCloseTest>) it -> it.pair.disconnect(), at(10), "not connected"),
                arguments((Consumer<SimpleCloseTest>) it -> it.alice.tell(at(8)), at(10), "has not answered"),
                arguments((Consumer<SimpleCloseTest>) it -> {
                    it.pair.features = TestNode.FEATURES;
                    it.pair.reconnect();
                }, at(10), "without option_simple_close"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("refusedReplacements")
    void aReplacementThatCannotBeHadIsRefusedWithItsCause(Consumer<SimpleCloseTest> before, Command.Close order,
            String cause) {
        close(alice, 5);
        before.accept(this);
        assertThat(alice.tell(order).events()).isEmpty();
        assertThat(refusal(alice)).contains(cause);
    }

    @Test
    void theOperatorsRateOutlastsACrash() {
        close(alice, 5);
        alice.tell(at(10));
        alice.crash();
        pair.reconnect();
        assertBothHave(HALF_SAT - 10 * VBYTES, HALF_SAT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefusalIsToldAndTheProposalRepeatedThreeBlocksLater(boolean byError) {
        close(alice, 5);
        alice.tell(at(10));
        alice.wire.clear();
        alice.tell(byError ? new Command.PeerError("too soon") : new Command.PeerWarning("too soon"));
        assertThat(refusal(alice)).contains("too soon", "block " + (TestNode.HEIGHT + 3));
        alice.node.height += 2;
        tickAfter(alice, 120);
        assertThat(alice.wire).isEmpty();
        bob.node.height = ++alice.node.height;
        tickAfter(alice, 5);
        pair.exchange();
        assertBothHave(HALF_SAT - 10 * VBYTES, HALF_SAT);
    }

    @Test
    void aSignatureBehindAWarningStillCounts() {
        close(alice, 5);
        alice.tell(at(10));
        alice.tell(new Command.PeerWarning("something else"));
        pair.exchange();
        assertBothHave(HALF_SAT - 10 * VBYTES, HALF_SAT);
    }

    @Test
    void aProposalWithoutAnswerIsRepeatedOnlyOverANewConnection() {
        close(alice, 5);
        alice.tell(at(10));
        alice.wire.clear();
        tickAfter(alice, 59);
        assertThat(alice.wire).isEmpty();
        tickAfter(alice, 1);
        assertThat(alice.wantsDisconnect).isTrue();
        assertThat(refusal(alice)).contains("has not answered");
        pair.reconnect();
        assertBothHave(HALF_SAT - 10 * VBYTES, HALF_SAT);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # asked by, who waits, blocks, connected, pays by
            alice,      alice,     5,      true,      nothing
            alice,      alice,     6,      true,      replacement
            alice,      alice,     6,      false,     child
            bob,        bob,       6,      true,      replacement
            bob,        alice,     6,      true,      replacement
            alice,      bob,       6,      true,      nothing
            alice,      bob,       144,    true,      replacement
            """)
    void aCloseThatDoesNotConfirmIsReplacedRatherThanGivenAChild(String asker, String who, int blocks,
            boolean connected, String paysBy) {
        (asker.equals("alice") ? alice : bob).tell(new Command.Close());
        pair.exchange();
        End us = who.equals("alice") ? alice : bob;
        tickAfter(us, 5);
        if (!connected) {
            pair.disconnect();
        }
        us.node.feeratePerKw = 2_500;
        us.node.dayPerKw = 2_500;
        alice.node.height += blocks;
        bob.node.height += blocks;
        us.tell(new Command.NewBlock(us.node.height));
        pair.exchange();
        assertThat(paidSat(us) == HALF_SAT - 10 * VBYTES).isEqualTo(paysBy.equals("replacement"));
        assertThat(us.last(Effect.PublishClaimAgain.class).isPresent()).isEqualTo(paysBy.equals("child"));
    }

    // --- as closee ---

    private static Arguments row(String name, Function<SimpleCloseTest, ClosingComplete> proposal, Object expected) {
        return arguments(name, proposal, expected);
    }

    static Stream<Arguments> signed() {
        return Stream.of(
                row("lock time 0, as lnd's", it -> it.bobs(script(it.bob), 1_000, 0), true),
                row("a lock time with a commitment's mark", it -> it.bobs(script(it.bob), 1_000, 0x20123456), true),
                row("another script", it -> it.bobs(OTHER_SCRIPT, 1_000, 0), true),
                row("OP_RETURN", it -> it.bobs(OP_RETURN, 1_000, 0, ClosingOutputs.BOTH, 0, HALF_SAT), true),
                row("OP_RETURN of 80 bytes", it -> it.bobs(Bytes.fromHex("6a4c50" + "00".repeat(80)), 1_000, 0,
                        ClosingOutputs.BOTH, 0, HALF_SAT), true),
                row("our output only",
                        it -> it.bobs(script(it.bob), HALF_SAT, 0, ClosingOutputs.CLOSEE_ONLY, -1, HALF_SAT), true),
                row("a later block", it -> it.bobs(script(it.bob), 9_000, TestNode.HEIGHT + 1), false),
                row("a later time", it -> it.bobs(script(it.bob), 9_000, 0xFFFFFFFFL), false),
                row("no fee", it -> it.bobs(script(it.bob), 0, 0), false),
                row("a dust output", it -> it.bobs(script(it.bob), HALF_SAT - 1, 0), false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("signed")
    void whatBoltAllowsIsSignedAndKeptIfItRelays(String name, Function<SimpleCloseTest, ClosingComplete> proposal,
            boolean kept) {
        negotiating();
        ClosingComplete message = proposal.apply(this);
        Decision decision = alice.tell(new Command.FromPeer(message));
        ClosingSig answer = alice.sent(ClosingSig.class).getFirst();
        assertThat(decision.effects().getFirst()).isEqualTo(new Effect.SendBinding(message.answer(answer.tlvs())));
        assertThat(answer.tlvs().records()).extracting(TlvStream.Tlv::type)
                .containsExactly(message.tlvs().records().getFirst().type());
        assertThat(((Live) alice.state()).funded().remoteShutdown()).contains(message.closerScript());
        assertThat(alice.state() instanceof Closing).isEqualTo(kept);
        if (kept) {
            TransactionCheck.spendsFunding(transaction(alice), alice.commitments().funding());
            assertThat(paidSat(alice)).isEqualTo(HALF_SAT);
        }
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                row("more than it has",
                        it -> it.bobs(script(it.bob), HALF_SAT + 1, 0, ClosingOutputs.CLOSEE_ONLY, -1, HALF_SAT),
                        "more than the closer has"),
                row("without our output",
                        it -> it.bobs(script(it.bob), 1_000, 0, ClosingOutputs.CLOSER_ONLY, HALF_SAT - 1_000, -1),
                        "no signature for the outputs"),
                row("at our cost",
                        it -> it.bobs(script(it.bob), 1_000, 0, ClosingOutputs.BOTH, HALF_SAT, HALF_SAT - 1_000),
                        "invalid signature"),
                row("OP_RETURN with an amount", it -> it.bobs(OP_RETURN, 1_000, 0), "invalid signature"),
                row("OP_RETURN of 5 bytes", it -> it.bobs(Bytes.fromHex("6a050000000000"), 1_000, 0), "accepted form"),
                row("OP_RETURN with a needless OP_PUSHDATA1",
                        it -> it.bobs(Bytes.fromHex("6a4c4b" + "00".repeat(75)), 1_000, 0), "accepted form"),
                row("to another script of ours", it -> {
                    ClosingComplete valid = it.bobs(script(it.bob), 1_000, 0);
                    return new ClosingComplete(valid.channelId(), valid.closerScript(), OTHER_SCRIPT, 1_000, 0,
                            valid.tlvs());
                }, "closee_scriptpubkey"),
                row("against its upfront_shutdown_script", it -> {
                    it.pair = new Pair();
                    it.pair.features = TestNode.SIMPLE_CLOSE;
                    it.alice = it.pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, HALF_SAT * 1000).alice;
                    it.bob = it.pair.bob;
                    it.negotiating();
                    return it.bobs(OTHER_SCRIPT, 1_000, 0);
                }, "upfront_shutdown_script"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refused")
    void whatBoltForbidsIsNotSigned(String name, Function<SimpleCloseTest, ClosingComplete> proposal, String warning) {
        negotiating();
        ClosingComplete message = proposal.apply(this);
        Expect.warns(alice, message, warning);
        assertThat(alice.sent(ClosingSig.class)).isEmpty();
    }

    @Test
    void nothingIsSignedWhileTheChannelIsOpen() {
        Expect.warns(alice, bobs(script(bob), 1_000, 0), "unexpected message");
    }

    @Test
    void nothingIsSignedAfterTheNegotiationWasLost() {
        close(bob, 5);
        alice.entity.state = new Closing(((Live) alice.state()).funded(), transaction(alice), true);
        assertThat(alice.tell(new Command.FromPeer(bobs(script(bob), 9_000, 0))).events()).isEmpty();
        assertThat(alice.tell(at(50)).events()).isEmpty();
        assertThat(refusal(alice)).contains("lost data");
    }

    @Test
    void aPeerGetsTenSignaturesABlock() {
        negotiating();
        long records = alice.journal.size();
        for (int i = 0; i < 30; i++) {
            alice.receive(bobs(script(bob), 1_000 + 200 * i, 0));
        }
        assertThat(alice.journal.size() - records).as("one before each signature, and one with it").isEqualTo(20);
        assertThat(alice.wantsDisconnect).isFalse();
        alice.node.height++;
        alice.receive(bobs(script(bob), 9_000, 0));
        assertThat(alice.sent(ClosingSig.class)).hasSize(11);
    }

    @ParameterizedTest
    @CsvSource({"fee, does not match", "none, one signature", "two, one signature", "ours, invalid signature"})
    void aWrongClosingSigIsRefused(String fault, String warning) {
        alice.tell(at(5));
        pair.deliver(alice);
        pair.deliver(bob);
        pair.deliver(alice);
        ClosingComplete ours = alice.sent(ClosingComplete.class).getFirst();
        Signature signature = ClosingOutputs.BOTH.signatureIn(ours.tlvs()).orElseThrow();
        Expect.warns(alice, switch (fault) {
            case "fee" -> new ClosingSig(ours.channelId(), ours.closerScript(), ours.closeeScript(), ours.feeSat() + 1,
                    ours.lockTime(), bob.sent(ClosingSig.class).getFirst().tlvs());
            case "none" -> ours.answer(TlvStream.EMPTY);
            case "two" -> ours.answer(ours.tlvs());
            default -> ours.answer(ClosingOutputs.tlvs(Map.of(ClosingOutputs.BOTH, signature)));
        }, warning);
    }

    @Test
    void ourNextVersionPaysThePeersLatestScript() {
        negotiating();
        alice.receive(bobs(OTHER_SCRIPT, 1_000, 0));
        alice.tell(at(20));
        assertThat(alice.sent(ClosingComplete.class).getLast().closeeScript()).isEqualTo(OTHER_SCRIPT);
        pair.reconnect();
        assertBothHave(HALF_SAT - 20 * VBYTES, HALF_SAT);
    }

    // --- from one protocol to the other ---

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCloseEndsInTheOtherProtocolWhereverItsConnectionBreaks(boolean simpleFirst) {
        for (int run = 0; run < 2 * 6; run++) {
            open(HALF_SAT);
            pair.features = simpleFirst ? TestNode.SIMPLE_CLOSE : TestNode.FEATURES;
            pair.reconnect();
            (run % 2 == 0 ? alice : bob).tell(new Command.Close());
            for (int step = 0; step < run / 2; step++) {
                pair.step();
            }
            pair.features = simpleFirst ? TestNode.FEATURES : TestNode.SIMPLE_CLOSE;
            pair.reconnect();
            for (int minute = 0; minute < 2; minute++) {
                tickAfter(alice, 60);
                tickAfter(bob, 60);
                pair.exchange();
            }
            // A side that has missed the last signature, and is not to pay, finds the close in the mempool.
            End has = alice.state() instanceof Closing ? alice : bob;
            pair.peerOf(has).tell(new Command.OutputSpentUnconfirmed(pair.funding, transaction(has)));
            Expect.closed(pair);
            assertThat(alice.wantsDisconnect || bob.wantsDisconnect).isFalse();
        }
    }

    @Test
    void aPeerThatStaysInItsLegacyNegotiationGetsClosingSigned() {
        alice.tell(new Command.Close());
        pair.deliver(alice);
        pair.deliver(bob);
        alice.wire.clear();
        tickAfter(alice, 60);
        pair.exchange();
        assertThat(alice.sent(ClosingSigned.class)).hasSize(1);
        Expect.closed(pair);
    }

    // --- on chain ---

    @ParameterizedTest
    @ValueSource(strings = {"replaced", "to a former script", "never seen"})
    void whicheverVersionConfirmsIsAMutualCloseAlsoAfterARestartAndAReorganisation(String version) {
        Bytes confirming;
        if (version.equals("never seen")) {
            alice.tell(at(5));
            pair.deliver(alice);
            pair.deliver(bob);
            pair.deliver(alice);
            confirming = transaction(bob);
        } else {
            negotiating();
            alice.receive(bobs(version.equals("replaced") ? script(bob) : OTHER_SCRIPT, 1_000, TestNode.HEIGHT));
            confirming = transaction(alice);
            alice.receive(bobs(script(bob), 2_000, TestNode.HEIGHT));
            assertThat(transaction(alice)).isNotEqualTo(confirming);
        }
        alice.crash();
        alice.tell(new Command.OutputSpent(pair.funding, confirming, TestNode.HEIGHT + 1, Bytes32.ZEROES));
        assertThat(((OnChain) alice.state()).isMutual()).isTrue();

        alice.tell(new Command.BlocksUndone(TestNode.HEIGHT + 1));
        assertThat(((OnChain) alice.state()).publishesMutualClose()).isTrue();
        pair.reconnect();
        assertThat(alice.sent(ErrorMessage.class)).isEmpty();

        alice.tell(new Command.OutputSpent(pair.funding, confirming, TestNode.HEIGHT + 2, Bytes32.ZEROES));
        assertThat(((OnChain) alice.state()).isMutual()).isTrue();
        assertThat(((OnChain) alice.state()).lost()).isFalse();
        assertThat(alice.effects(Effect.Alert.class)).isEmpty();
    }

    @Test
    void aSpendThatTakesOurBalanceIsNoMutualClose() {
        negotiating();
        Funding funding = alice.commitments().funding();
        ClosingTransaction theft = ClosingTransaction.simple(funding.outPoint(), funding.capacitySat(),
                funding.localKey(), funding.remoteKey(), Optional.empty(),
                Optional.of(new TransactionOutput(HALF_SAT + 1, OTHER_SCRIPT)), 0);
        Bytes signed = theft.signed(Signed.closing(alice, theft),
                Signed.closing(bob, theft));
        alice.tell(new Command.OutputSpent(pair.funding, signed, TestNode.HEIGHT + 1, Bytes32.ZEROES));
        assertThat(alice.last(Effect.Alert.class).orElseThrow().text()).contains("none that we know");
    }

    @Test
    void aChannelThatHasLostItsDataKeepsASimpleCloseFromTheMempool() {
        ChannelState open = alice.state();
        close(alice, 5);
        alice.entity.state = open;
        alice.tell(new Command.OutputSpentUnconfirmed(pair.funding, transaction(bob)));
        assertThat(((DataLost) alice.state()).close()).contains(transaction(bob));
    }
}
