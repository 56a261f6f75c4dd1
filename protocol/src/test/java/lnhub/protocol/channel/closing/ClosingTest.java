package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.simulation.Interleavings;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Shutdown;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** BOLT 2, "Closing Initiation". */
class ClosingTest {
    private final Pair pair = Pair.open();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closes(boolean funderAsks) {
        (funderAsks ? pair.alice : pair.bob).tell(new Command.Close());
        pair.exchange();
        Expect.closed(pair);
        assertThat(((Closing) pair.alice.state()).transaction())
                .isEqualTo(((Closing) pair.bob.state()).transaction());
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.journal.has(Event.ClosingAgreed.class)).isTrue();
            assertThat(end.effects(Effect.PublishTx.class)).contains(
                    new Effect.PublishTx(((Closing) end.state()).transaction()));
        }
    }

    /** BOLT 2: a node MAY send shutdown before channel_ready; at a cut it is sent again. */
    @ParameterizedTest
    @CsvSource({"true, false, false", "false, false, true", "true, true, true", "false, true, false"})
    void closesBeforeItIsOpen(boolean funderAsks, boolean oneIsReady, boolean cut) {
        Pair fresh = new Pair();
        fresh.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000,
                UnaryOperator.identity());
        fresh.exchange();
        fresh.fund();
        fresh.exchange();
        if (oneIsReady) {
            fresh.bob.tell(new Command.FundingDeep(fresh.scid));
            fresh.exchange();
        }
        assertThat(fresh.alice.state()).isInstanceOf(AwaitingReady.class);
        (funderAsks ? fresh.alice : fresh.bob).tell(new Command.Close());
        if (cut) {
            fresh.disconnect();
            fresh.connect();
        }
        fresh.exchange();
        Expect.closed(fresh);
        fresh.alice.tell(new Command.FundingDeep(fresh.scid));
        assertThat(fresh.alice.state()).isInstanceOf(Closing.class);
    }

    @Test
    void bothMayAskAtOnce() {
        pair.alice.tell(new Command.Close());
        pair.bob.tell(new Command.Close());
        pair.exchange();
        Expect.closed(pair);
        assertThat(pair.alice.sent(Shutdown.class)).hasSize(1);
        assertThat(pair.bob.sent(Shutdown.class)).hasSize(1);
    }

    /** HTLCs in flight are settled first, the ones that come too late are failed. */
    @Test
    void waitsForHtlcs() {
        pair.hold = true;
        pair.pay(pair.alice, 1, 10_000_000);
        pair.pay(pair.bob, 2, 20_000_000);
        pair.exchange();
        pair.alice.tell(new Command.Close());
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        assertThat(pair.alice.sent(ClosingSigned.class)).isEmpty();
        pair.hold = false;
        pair.exchange();
        Expect.closed(pair);
        assertThat(pair.outcomes.values()).hasSize(2).allMatch(Settlement::isFulfilled);
    }

    /** lnd before 0.18 forgets a shutdown that comes while there are HTLCs, and goes on with them. */
    @ParameterizedTest
    @ValueSource(strings = {"link failed to shutdown", "cannot co-op close channel w/ active htlcs"})
    void whoTakesNoShutdownWithHtlcsIsAskedAgainWithoutThem(String refusal) {
        pair.hold = true;
        pair.pay(pair.alice, 1, 10_000_000);
        pair.pay(pair.bob, 2, 20_000_000);
        pair.exchange();
        pair.alice.tell(new Command.Close());
        pair.alice.wire.clear();
        pair.alice.tell(new Command.PeerError(refusal));
        assertThat(pair.alice.wantsDisconnect).as("the HTLCs would never come to an end").isFalse();
        pair.hold = false;
        pair.exchange();
        Expect.closed(pair);
        assertThat(pair.outcomes.values()).hasSize(2).allMatch(Settlement::isFulfilled);
        assertThat(pair.alice.sent(Shutdown.class)).hasSize(2);
    }

    /** At each connection our shutdown would cross the same HTLC again, and cut off the peer's other channels. */
    @Test
    void anHtlcThatIsNotSignedYetPostponesAShutdownToo() {
        pair.pay(pair.bob, 1, 20_000_000);
        pair.deliver(pair.bob);
        pair.alice.tell(new Command.Close());
        pair.alice.wire.clear();
        pair.alice.tell(new Command.PeerError("link failed to shutdown"));
        assertThat(pair.alice.wantsDisconnect).isFalse();
        pair.exchange();
        Expect.closed(pair);
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
    }

    /** BOLT 2: a shutdown MUST NOT leave while updates are pending on the receiver's commitment. */
    @Test
    void unsignedUpdatesGoFirst() {
        pair.hold = true;
        pair.pay(pair.bob, 1, 10_000_000);
        pair.exchange();
        pair.alice.tell(new Command.Settle(pair.alice.last(Effect.Deliver.class).orElseThrow().htlcId(),
                new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        pair.alice.tell(new Command.Close());
        assertThat(pair.alice.sent(Shutdown.class)).isEmpty();
        pair.alice.sign();
        assertThat(pair.alice.sent(Shutdown.class)).hasSize(1);
        pair.exchange();
        Expect.closed(pair);
    }

    /** Inside lnd a shutdown overtakes HTLCs that came before it, and it ends the connection for them. */
    @Test
    void newHtlcsAreRevokedForFirst() {
        pair.pay(pair.alice, 1, 10_000_000);
        pair.alice.tell(new Command.Close());
        pair.alice.sign();
        assertThat(pair.alice.sent(Shutdown.class)).isEmpty();
        pair.disconnect();
        pair.connect();
        while (pair.alice.sent(CommitmentSigned.class).size() < 2) {
            pair.step();
        }
        assertThat(pair.alice.sent(Shutdown.class)).as("nor over a new connection").isEmpty();
        pair.exchange();
        assertThat(pair.alice.sent(Shutdown.class)).isNotEmpty();
        Expect.closed(pair);
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
    }

    /** The operator has no reason to ask again. */
    @Test
    void aConnectionThatBreaksFirstOnlyDelaysTheClose() {
        pair.pay(pair.alice, 1, 10_000_000);
        pair.alice.tell(new Command.Close());
        pair.disconnect();
        assertThat(pair.alice.sent(Shutdown.class)).isEmpty();
        pair.connect();
        pair.exchange();
        Expect.closed(pair);
    }

    // --- connections ---

    private static final List<Consumer<Pair>> CLOSE = List.of(
            pair -> pair.pay(pair.alice, 1, 10_000_000),
            pair -> pair.pay(pair.bob, 2, 20_000_000),
            pair -> pair.bob.tell(new Command.Close()),
            pair -> pair.alice.tell(new Command.Close()));

    /** A wish to close that was not sent yet is lost with the connection, and the user told so. */
    private static void closeAgain(Pair pair) {
        pair.alice.tell(new Command.Close());
    }

    @Test
    void cutsHeal() {
        new Interleavings(CommitmentFormat.ANCHORS, CLOSE, ClosingTest::closeAgain).all(5, Expect::closed);
    }

    @Tag("proof")
    @ParameterizedTest
    @EachFormat
    void everyCutHeals(CommitmentFormat format) {
        new Interleavings(format, CLOSE, ClosingTest::closeAgain).all(1, Expect::closed);
    }

    /** Once buried it is over; what is still owed to others is told on request. */
    @Test
    void endsWhenBuried() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        Bytes close = pair.alice.last(Effect.PublishTx.class).orElseThrow().transaction();
        pair.alice.tell(new Command.CaughtUp(1_010));
        pair.alice.tell(new Command.OutputSpent(pair.alice.commitments().funding().outPoint(), close, 1_010,
                Hashes.sha256(new byte[] {1})));
        pair.alice.node.height = 1_014;
        pair.alice.tell(new Command.NewBlock(1_014));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
        pair.alice.node.height = 1_015;
        pair.alice.tell(new Command.NewBlock(1_015));
        assertThat(pair.alice.state()).isInstanceOf(Closed.class);
        assertThat(pair.alice.journal.replay()).isEqualTo(pair.alice.state());
    }

    // --- alone ---

    @Test
    void anErrorOfThePeerClosesOnChain() {
        pair.pay(pair.alice, 1, 10_000_000);
        pair.exchange();
        Expect.failed(pair.alice, pair.alice.tell(new Command.PeerError("go away")));
    }

    /** Fees have risen since, and no mempool takes what was agreed. */
    @Test
    void whatWasAgreedAndDoesNotConfirmMayBeClosedAlone() {
        pair.alice.tell(new Command.Close());
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        Expect.failed(pair.alice, pair.alice.tell(new Command.ForceClose("it does not confirm")));
    }

    @Test
    void theOperatorMayCloseAlone() {
        pair.pay(pair.alice, 1, 10_000_000);
        Expect.failed(pair.alice, pair.alice.tell(new Command.ForceClose("impatience")));
        assertThat(pair.alice.tell(new Command.ForceClose("again")).effects()).isEmpty();
        pair.alice.crash();
        assertThat(pair.alice.tell(new Command.PayDebts()).effects())
                .anyMatch(Effect.PublishAgain.class::isInstance);
    }

    /** An HTLC that we could claim must be on chain before its expiry; one that we offered soon after. */
    @Test
    void deadlinesCloseOnChain() {
        pair.hold = true;
        pair.pay(pair.alice, 1, 10_000_000);
        pair.exchange();
        assertThat(pair.alice.tell(new Command.NewBlock(1_201)).effects()).isEmpty();
        Expect.failed(pair.alice, pair.alice.tell(new Command.NewBlock(1_202)));
        assertThat(pair.bob.tell(new Command.NewBlock(1_182)).effects()).isEmpty();
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        assertThat(pair.bob.tell(new Command.NewBlock(1_181)).effects()).isEmpty();
        Expect.failed(pair.bob, pair.bob.tell(new Command.NewBlock(1_182)));
    }
}
