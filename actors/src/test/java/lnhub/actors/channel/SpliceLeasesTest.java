package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.wire.TxComplete;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** For how long the UTXO of a splice-in is kept from everything else. */
class SpliceLeasesTest {
    static Stream<Arguments> stages() {
        Consumer<SplicedPair> signed = SplicedPair::exchange;
        Consumer<SplicedPair> closed = signed.andThen(channel -> {
            channel.ledger.crash();
            channel.alice.chain.tell(new Command.ForceClose("asked"));
            channel.chain.mine(1);
        });
        Consumer<SplicedPair> negotiated = channel -> channel.exchangeUntil(channel.alice, TxComplete.class);
        return Stream.of(Arguments.of("negotiated", negotiated, true),
                Arguments.of("forgotten", negotiated.andThen(SplicedPair::reconnect), false),
                Arguments.of("signed", signed, true),
                Arguments.of("locked", signed.andThen(channel -> channel.mine(5)), true),
                Arguments.of("buried", signed.andThen(channel -> channel.mine(6)), false),
                Arguments.of("outdone by a close", closed, true),
                Arguments.of("that close is buried", closed.andThen(channel -> channel.chain.mine(6)), false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("stages")
    void aUtxoIsInUseWhileACandidateCanSpendIt(String stage, Consumer<SplicedPair> steps, boolean inUse) {
        SplicedPair channel = new SplicedPair();
        channel.alice.spliceIn(1_000_000);

        steps.accept(channel);

        assertThat(SpliceLeases.inUse(channel.alice.end.state(), channel.ledger.height())).hasSize(inUse ? 1 : 0);
    }
}
