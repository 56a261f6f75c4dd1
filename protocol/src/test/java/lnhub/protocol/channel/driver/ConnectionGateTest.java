package lnhub.protocol.channel.driver;

import static lnhub.protocol.channel.driver.GateScenario.Numbers.AHEAD_WITHOUT_PROOF;
import static lnhub.protocol.channel.driver.GateScenario.Numbers.FITTING;
import static lnhub.protocol.channel.driver.GateScenario.Numbers.LDK_ZEROS;
import static lnhub.protocol.channel.driver.GateScenario.Numbers.PROOF_OF_LOSS;
import static lnhub.protocol.channel.driver.GateScenario.Numbers.ZEROS;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** When a channel uses a connection, acts on the peer's errors, and signs for a silent peer. */
class ConnectionGateTest {
    private static final String PING_NEW = "ping the new connection";
    private static final String USE_NEW = "use the new connection";
    private static final String CLOSE_NEW = "close the new connection";
    private static final String PING = "ping";
    private static final String REESTABLISH = "ChannelReestablish";
    /** BOLT 2: repeated once the peer's channel_reestablish has next_commitment_number 1. */
    private static final String READY = "ChannelReady";
    private static final String SIGNED = "CommitmentSigned";

    private static final String FATAL = "We can't be together anymore.";
    /** For this one the channel disconnects, and stays open. */
    private static final String TEMPORARY = "internal error";
    private static final Duration OVER_A_DAY = Duration.ofHours(25);

    private static DynamicTest row(String name, Consumer<GateScenario> steps) {
        return DynamicTest.dynamicTest(name, () -> steps.accept(new GateScenario()));
    }

    @TestFactory
    Stream<DynamicTest> aNewConnectionWaitsForItsPongAndTheChain() {
        return Stream.of(
                // Numbers that have stalled on a dead connection may fit a database that has lost records.
                row("fitting numbers wait for the pong", s -> s.caughtUp().opened().early(FITTING)
                        .expectOutput(PING_NEW).expectUp(false)
                        .pongOverNew().expectOutput(USE_NEW, REESTABLISH, READY).expectUp(true)),
                row("a pong waits for the chain, and no message is lost", s -> s.connected().early(FITTING)
                        .expectOutput(PING_NEW)
                        .caughtUp().expectOutput(USE_NEW, REESTABLISH, READY)),
                row("the chain alone is not enough", s -> s.opened().early(FITTING).caughtUp().expectOutput(PING_NEW)),
                row("a pong over the connection in use does not count", s -> s.caughtUp().resumed()
                        .opened().early(FITTING).pong().expectOutput(PING_NEW)),
                row("after a restart the chain is awaited again", s -> s.caughtUp().resumed().restart()
                        .connected().expectOutput(PING_NEW)
                        .caughtUp().expectOutput(USE_NEW, REESTABLISH)),
                row("a channel that was closed meanwhile sends an error", s -> s.connected().early(FITTING)
                        .peersCommitmentConfirms().expectOutput(PING_NEW)
                        .caughtUp().expectOutput(USE_NEW, "ErrorMessage").expectState(OnChain.class)),
                row("the ping is repeated every 3 s", s -> s.caughtUp().opened().expectOutput(PING_NEW)
                        .afterMs(2_999).tick().expectNoOutput()
                        .afterMs(1).tick().expectOutput(PING_NEW)
                        .afterMs(2_999).tick().expectNoOutput()
                        .afterMs(1).tick().expectOutput(PING_NEW)),
                row("an answered ping is not repeated", s -> s.connected().afterMs(3_000).tick()
                        .expectOutput(PING_NEW)),
                row("the gate is idle only when it awaits neither", s -> s.expectIdle(false)
                        .caughtUp().expectIdle(true)
                        .opened().expectIdle(false)
                        .pongOverNew().expectIdle(true)));
    }

    @TestFactory
    Stream<DynamicTest> onlyTheLatestNewConnectionCounts() {
        return Stream.of(
                row("the messages of a replaced one are dropped", s -> s.connected().early(FITTING)
                        .connected().stale(FITTING).expectOutput(PING_NEW, PING_NEW)
                        .caughtUp().expectOutput(USE_NEW, REESTABLISH)
                        .received(FITTING).expectOutput(READY)),
                row("the pong of a replaced or repeated one is dropped", s -> s.connected().opened().caughtUp()
                        .expectOutput(PING_NEW, PING_NEW)
                        .pongOverNew().expectOutput(USE_NEW, REESTABLISH)),
                row("one that has ended is forgotten", s -> s.connected().early(FITTING).closedEarly().caughtUp()
                        .expectOutput(PING_NEW)
                        .connected().expectOutput(PING_NEW, USE_NEW, REESTABLISH)),
                row("the connection in use serves until the new one has answered", s -> s.caughtUp().resumed()
                        .opened().addHtlc().sign().expectOutput(PING_NEW, "UpdateAddHtlc", SIGNED)
                        .pongOverNew().expectOutput(USE_NEW, REESTABLISH).expectUp(false)),
                row("the connection in use outlasts one that ends early", s -> s.caughtUp().resumed()
                        .opened().closedEarly().expectOutput(PING_NEW).expectUp(true)));
    }

    /** A peer needs no real funding to have a thousand channels that hold its messages. */
    @TestFactory
    Stream<DynamicTest> earlyMessagesAreLimited() {
        return Stream.of(
                row("16 messages", s -> s.caughtUp().opened().earlyMessages(16).expectOutput(PING_NEW)
                        .earlyMessages(1).expectOutput(CLOSE_NEW)),
                row("4,096 bytes are held", s -> s.caughtUp().opened().earlyBytes(4_096).expectOutput(PING_NEW)),
                row("4,097 bytes in one message are not", s -> s.caughtUp().opened().earlyBytes(4_097)
                        .expectOutput(PING_NEW, CLOSE_NEW)),
                row("4,097 bytes in two messages are not", s -> s.caughtUp().opened().earlyBytes(2_048)
                        .earlyBytes(2_049).expectOutput(PING_NEW, CLOSE_NEW)),
                row("the limit holds while only the chain is awaited", s -> s.connected().earlyMessages(17)
                        .caughtUp().expectOutput(PING_NEW, CLOSE_NEW)),
                row("each connection has its own limit", s -> s.caughtUp().opened().earlyMessages(16)
                        .opened().earlyMessages(16).expectOutput(PING_NEW, PING_NEW)));
    }

    /** Core Lightning sends no pong, and disconnects after init, while it has an error for one of its channels. */
    @TestFactory
    Stream<DynamicTest> zerosNeedNoPong() {
        return Stream.of(
                row("they close the channel", s -> s.opened().caughtUp().early(ZEROS).error(FATAL).disconnected()
                        .expectState(OnChain.class)),
                row("they still wait for the chain", s -> s.opened().early(ZEROS).expectState(Normal.class)
                        .caughtUp().expectState(OnChain.class)),
                row("they go before an error that has overtaken them", s -> s.opened().caughtUp().error(TEMPORARY)
                        .early(ZEROS).expectState(OnChain.class)),
                row("only as the first message of a connection", s -> s.opened().caughtUp().earlyButNotFirst(ZEROS)
                        .error(FATAL).closedEarly().expectState(Normal.class)
                        .opened().early(ZEROS).expectState(OnChain.class)),
                row("LDK's do not let an error close the channel", s -> s.opened().caughtUp().early(LDK_ZEROS)
                        .error(FATAL).disconnected().expectState(Normal.class)));
    }

    /** Otherwise the next force close would publish a revoked commitment. */
    @TestFactory
    Stream<DynamicTest> aProofOfDataLossCountsOverAnyConnection() {
        return Stream.of(
                row("without a pong", s -> s.opened().caughtUp().early(PROOF_OF_LOSS).expectState(DataLost.class)),
                row("before the chain is caught up", s -> s.opened().early(PROOF_OF_LOSS).closedEarly().caughtUp()
                        .forceClose().expectState(DataLost.class)),
                row("after its connection has ended", s -> s.opened().caughtUp().closedEarly().stale(PROOF_OF_LOSS)
                        .forceClose().expectState(DataLost.class)),
                row("after our force close", s -> s.opened().caughtUp().forceClose().closedEarly()
                        .stale(PROOF_OF_LOSS).expectOurCommitmentWithdrawn()),
                row("before an error that has overtaken it", s -> s.caughtUp().resumed().opened().error(FATAL)
                        .early(PROOF_OF_LOSS).expectState(DataLost.class)),
                row("behind a temporary error", s -> s.caughtUp().connected().error("link shutting down")
                        .received(PROOF_OF_LOSS).forceClose().expectState(DataLost.class)),
                row("behind a lost message", s -> s.caughtUp().connected().stale(PROOF_OF_LOSS).forceClose()
                        .expectState(DataLost.class)),
                row("numbers without our secret are no proof", s -> s.opened().caughtUp().closedEarly()
                        .stale(AHEAD_WITHOUT_PROOF).expectState(Normal.class)));
    }

    @TestFactory
    Stream<DynamicTest> anErrorClosesTheChannelOnlyAfterFittingNumbers() {
        return Stream.of(
                row("over the connection in use", s -> s.caughtUp().resumed().error(FATAL).expectState(OnChain.class)),
                row("both wait for the chain, in order", s -> s.connected().early(FITTING).error(FATAL)
                        .expectState(Normal.class)
                        .caughtUp().expectState(OnChain.class)),
                row("numbers without a pong do not count", s -> s.caughtUp().opened().early(FITTING).error(FATAL)
                        .closedEarly().expectState(Normal.class)),
                row("those of an earlier connection do, when the new one ends", s -> s.caughtUp().resumed()
                        .opened().error(FATAL).expectState(Normal.class)
                        .closedEarly().expectState(OnChain.class)),
                row("the error outlasts a new connection that is replaced", s -> s.caughtUp().resumed()
                        .opened().error(FATAL).opened().expectState(Normal.class)
                        .closedEarly().expectState(OnChain.class)));
    }

    /** Such an error closes the channel without any numbers, but it may have overtaken some that prove a loss. */
    @TestFactory
    Stream<DynamicTest> anErrorRepeatedAfterADayWaitsForChannelReestablish() {
        return Stream.of(
                row("a proof goes first before the pong", s -> aDayAfterAnError(s).opened().error(FATAL)
                        .early(PROOF_OF_LOSS).expectState(DataLost.class)),
                row("a proof goes first after the pong", s -> aDayAfterAnError(s).connected().error(FATAL)
                        .received(PROOF_OF_LOSS).expectState(DataLost.class)),
                row("a proof goes first after the disconnect", s -> aDayAfterAnError(s).connected().error(FATAL)
                        .disconnected().expectState(Normal.class)
                        .stale(PROOF_OF_LOSS).expectState(DataLost.class)),
                row("for a minute, however often it comes", s -> aDayAfterAnError(s).connected().error(FATAL)
                        .tick().disconnected().expectIdle(false)
                        .afterMs(30_000).error(FATAL).tick()
                        .afterMs(29_999).tick().expectState(Normal.class)
                        .afterMs(1).tick().expectState(OnChain.class).expectIdle(true)),
                row("after fitting numbers only for the next tick", s -> aDayAfterAnError(s).connected().error(FATAL)
                        .received(FITTING).tick().expectState(OnChain.class)),
                row("another text starts another day", s -> aDayAfterAnError(s).opened().error("unknown channel")
                        .closedEarly().afterMs(120_000).tick().expectState(Normal.class)),
                row("a jump of the wall clock is no day", s -> s.caughtUp().opened().error(FATAL).closedEarly()
                        .wallClockJumps(OVER_A_DAY).error(FATAL).tick()
                        .afterMs(120_000).tick().expectState(Normal.class)));
    }

    private static GateScenario aDayAfterAnError(GateScenario s) {
        return s.caughtUp().opened().error(FATAL).closedEarly().expectState(Normal.class).after(OVER_A_DAY);
    }

    /** An error may be lost between processes, so the connection repeats the last one. */
    @TestFactory
    Stream<DynamicTest> theLastErrorOfAConnectionCountsIfItWasMissed() {
        return Stream.of(
                row("on each connection, by channel_id or by zeros", s -> s.caughtUp().resumed()
                        .lastError(TEMPORARY).expectUp(false)
                        .resumed().lastError(Bytes32.ZEROES, TEMPORARY).expectUp(false)),
                row("after a new connection that ended early", s -> s.caughtUp().resumed().opened().closedEarly()
                        .lastError(TEMPORARY).expectUp(false)),
                row("not with another channel_id", s -> s.caughtUp().resumed().lastError(Onions.hash(77), TEMPORARY)
                        .expectUp(true)),
                row("not if it has arrived", s -> s.caughtUp().connected().error(FATAL).received(FITTING)
                        .lastError(FATAL).expectState(Normal.class)),
                row("not if it has arrived before a connection that ended early", s -> s.caughtUp().connected()
                        .error(FATAL).received(FITTING).opened().closedEarly()
                        .lastError(FATAL).expectState(Normal.class)));
    }

    @TestFactory
    Stream<DynamicTest> anErrorOfTheReplacedConnectionDoesNotCountOverTheNewOne() {
        return Stream.of("unknown channel", TEMPORARY).flatMap(text -> Stream.of(
                row(text + ", sent once", s -> s.caughtUp().connected().error(text).opened().early(FITTING)
                        .pongOverNew().expectState(Normal.class).expectUp(true)),
                row(text + ", repeated", s -> s.caughtUp().connected().error(text).opened().early(FITTING)
                        .lastError(text).pongOverNew().expectState(Normal.class).expectUp(true))));
    }

    /** A signed HTLC cannot be taken back from a peer that has gone. */
    @TestFactory
    Stream<DynamicTest> aSilentPeerIsPingedBeforeCommitmentSigned() {
        return Stream.of(
                row("not within 10 s of its last message", s -> withAnHtlc(s).afterMs(9_999).sign()
                        .expectOutput(SIGNED)),
                row("after 10 s, and the pong brings the signature", s -> withAnHtlc(s).afterMs(10_000).sign()
                        .expectOutput(PING)
                        .pong().expectOutput(SIGNED)),
                row("any pong ends the silence", s -> withAnHtlc(s).afterMs(10_000).pong().expectNoOutput()
                        .sign().expectOutput(SIGNED)),
                row("after the wall clock was set back", s -> withAnHtlc(s).wallClockJumps(Duration.ofHours(-1))
                        .sign().expectOutput(PING)),
                row("a lost pong is awaited for 90 s", s -> withAnHtlc(s).afterMs(10_000).sign().expectOutput(PING)
                        .afterMs(89_999).tick().expectNoOutput()
                        .afterMs(1).tick().expectOutput(SIGNED)),
                row("not without a connection", s -> withAnHtlc(s).disconnected().afterMs(10_000).sign()
                        .expectNoOutput()));
    }

    private static GateScenario withAnHtlc(GateScenario s) {
        return s.caughtUp().resumed().addHtlc().expectOutput("UpdateAddHtlc");
    }

    /** If that signature is lost it must be sent again, and LDK closes for it where feerates have risen meanwhile. */
    @TestFactory
    Stream<DynamicTest> aLowerFeerateNeedsAFreshPong() {
        return Stream.of(
                row("not within 1 s of the peer's last message", s -> withALowerFeerate(s).afterMs(999).sign()
                        .expectOutput(SIGNED)),
                row("after 1 s", s -> withALowerFeerate(s).afterMs(1_000).sign().expectOutput(PING)
                        .pong().expectOutput(SIGNED)),
                // The ping of a new connection is repeated, so two pongs may come.
                row("a pong that was not asked for signs nothing", s -> withALowerFeerate(s).pong().expectNoOutput()),
                row("nor does the pong of a ping from before update_fee", s -> s.caughtUp().resumed()
                        .afterMs(10_000).sign().lowerFeerate().expectOutput(PING, "UpdateFee")
                        .pong().expectNoOutput()
                        .sign().expectOutput(SIGNED)));
    }

    private static GateScenario withALowerFeerate(GateScenario s) {
        return s.caughtUp().resumed().lowerFeerate().expectOutput("UpdateFee");
    }
}
