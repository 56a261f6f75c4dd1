package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SpliceCheater;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.TxInitRbf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a peer gains by aborting splices and proposing them again. Bob is that peer. */
class SpliceAbortTest {
    private final SplicedPair channel = new SplicedPair();
    private final SplicedPair.Side alice = channel.alice;
    private final SplicedPair.Side bob = channel.bob;

    /** Bob keeps Alice's commitment_signed for the splice that one of them has asked for. */
    private SpliceCheater abort() {
        bob.prepares = false;
        channel.exchange();
        assertThat(SpliceCheater.canAbort(bob)).isTrue();
        SpliceCheater cheater = SpliceCheater.abort(channel, bob);
        bob.prepares = true;
        channel.exchange();
        return cheater;
    }

    private static Arguments row(String name, boolean restart, Consumer<SplicedPair> splice) {
        return Arguments.of(name, restart, splice);
    }

    static Stream<Arguments> repetitions() {
        return Stream.of(false, true).flatMap(restart -> Stream.of(
                row("the peer's splice-in", restart, channel -> channel.bob.spliceIn(1_000_000)),
                row("the peer's splice-out", restart, channel -> channel.bob.spliceOut(100_000)),
                row("our splice-out", restart, channel -> channel.alice.spliceOut(100_000)),
                row("the peer's replacement", restart, channel -> {
                    channel.bob.spliceOut(100_000);
                    channel.exchange();
                    channel.bob.bump();
                })));
    }

    @ParameterizedTest(name = "{0}, after a restart: {1}")
    @MethodSource("repetitions")
    void aTxidIsNeverNegotiatedAgain(String name, boolean restart, Consumer<SplicedPair> splice) {
        channel.pair.hold = true;
        channel.pair.pay(alice.end, 1, 200_000_000, TestNode.HEIGHT + 200);
        channel.exchange();
        splice.accept(channel);
        SpliceCheater cheater = abort();
        bob.chain.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        channel.exchange();
        if (restart) {
            alice.restart();
            channel.reconnect();
        }
        int signatures = alice.end.sent(CommitmentSigned.class).size();

        cheater.repeat();
        Class<? extends Message> proposal = bob.funded().splices().pending().isPresent() ? TxInitRbf.class
                : SpliceInit.class;
        channel.exchangeUntil(bob, proposal);
        alice.end.receive(cheater.rewritten(End.decode(bob.end.wire.remove())));
        channel.exchange();

        assertThat(bob.refusal()).contains("already signed for " + cheater.funding().txid().reversed());
        assertThat(alice.end.sent(CommitmentSigned.class)).hasSize(signatures);
        Expect.healthy(channel.pair);
    }

    @ParameterizedTest(name = "{0} blocks later")
    @ValueSource(ints = {0, 1})
    void ourOwnRetriesHaveOtherTxids(int blocks) {
        for (int attempt = 0; attempt < 3; attempt++) {
            alice.spliceOut(100_000);
            abort();
            channel.mine(attempt == 1 ? blocks : 0);
        }
        alice.spliceOut(100_000);
        channel.exchange();

        assertThat(channel.fundings).hasSize(5);
        assertThat(channel.published).containsOnlyKeys(List.of(channel.fundings.getLast().txid()));
    }

    @Test
    void afterAHundredAbortsOnlyASpliceOfOursIsNegotiatedUntilItLocks() {
        for (int attempt = 0; attempt < 100; attempt++) {
            bob.spliceOut(100_000 + attempt);
            abort();
            channel.mine(attempt % 5 == 4 ? 1 : 0);
        }
        bob.spliceOut(50_000);
        channel.exchange();
        assertThat(bob.refusal()).contains("100 splices were signed");

        alice.spliceOut(50_000);
        channel.exchange();
        assertThat(alice.funded().splices().used()).hasSize(101);
        channel.mine(6);
        assertThat(alice.funded().splices().used()).isEmpty();
        bob.spliceOut(50_000);
        channel.exchange();
        assertThat(channel.published).hasSize(2);
    }

    @Test
    void proposalsBeyondFiveInABlockCostNoWrite() {
        for (int attempt = 0; attempt < 5; attempt++) {
            bob.spliceOut(100_000 + attempt);
            abort();
        }
        channel.reconnect();
        long writes = alice.end.journal.size();
        bob.spliceOut(50_000);
        channel.exchange();
        assertThat(bob.refusal()).contains("more than 5 splices were proposed in this block");
        assertThat(alice.end.journal.size()).isEqualTo(writes);
        assertThat(channel.fundings).hasSize(6);

        channel.mine(1);
        bob.spliceOut(50_000);
        channel.exchange();
        assertThat(channel.published).hasSize(1);
    }
}
