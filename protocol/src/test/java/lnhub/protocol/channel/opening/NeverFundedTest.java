package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Strangers open channels that they never fund, and bring them to an end at once: that costs them nothing, nor us. */
@Tag("proof")
class NeverFundedTest {
    private static final int TWO_WEEKS = 2016;
    private static final int MATURITY = 100;
    private static final int DEPTH = ChannelPolicy.DEFAULT.minimumDepth();

    private final Pair pair = signed();

    private static Pair signed() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000, message -> message);
        pair.exchange();
        pair.fund();
        pair.exchange();
        return pair;
    }

    static Stream<Consumer<Pair>> ends() {
        return Stream.of(
                pair -> { },
                pair -> pair.bob.tell(new Command.PeerError("no")),
                pair -> {
                    pair.alice.tell(new Command.Close());
                    pair.deliver(pair.alice);
                },
                pair -> {
                    pair.alice.tell(new Command.Close());
                    pair.exchange();
                });
    }

    private void blocks(int count) {
        for (int i = 0; i < count; i++) {
            pair.bob.node.height++;
            pair.bob.tell(new Command.NewBlock(pair.bob.node.height));
        }
    }

    private List<SweepRequest> requests() {
        return pair.bob.effects(Effect.RequestSweeps.class).stream()
                .flatMap(effect -> effect.sweeps().requests().stream()).toList();
    }

    @ParameterizedTest
    @MethodSource("ends")
    void whateverBecameOfItAChannelWithoutFundingIsForgotten(Consumer<Pair> end) {
        pair.bob.tell(new Command.CaughtUp(pair.bob.node.height));
        end.accept(pair);
        blocks(TWO_WEEKS + MATURITY - 1);
        assertThat(pair.bob.state()).isInstanceOf(Live.class);
        blocks(1);
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
        assertThat(requests()).isEmpty();
    }

    /** Half of it is ours. BOLT 2 lets us forget it only where no block has its funding within two weeks. */
    @ParameterizedTest
    @ValueSource(ints = {TWO_WEEKS - 1, TWO_WEEKS})
    void aFundingThatIsInTimeHasTimeToGetDeep(int minedAfter) {
        pair.bob.tell(new Command.CaughtUp(pair.bob.node.height));
        // In the block that makes it deep, that is told first.
        blocks(minedAfter + DEPTH - 2);
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        blocks(DEPTH);
        assertThat(pair.bob.state()).isInstanceOf(AwaitingReady.class);
    }

    /** A block's reward is told of only when it can be spent. */
    @ParameterizedTest
    @ValueSource(ints = {TWO_WEEKS - MATURITY, TWO_WEEKS})
    void soHasOneThatIsTheRewardOfItsBlock(int minedAfter) {
        pair.bob.tell(new Command.CaughtUp(pair.bob.node.height));
        blocks(minedAfter + MATURITY - 2);
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        assertThat(pair.bob.state()).isInstanceOf(AwaitingReady.class);
    }

    @Test
    void oneThatHasNothingOfOursIsForgottenSooner() {
        Pair empty = new Pair();
        empty.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, message -> message);
        empty.exchange();
        empty.fund();
        empty.exchange();
        empty.bob.tell(new Command.CaughtUp(empty.bob.node.height));
        empty.bob.node.height += TWO_WEEKS + DEPTH;
        empty.bob.tell(new Command.NewBlock(empty.bob.node.height));
        assertThat(empty.bob.state()).isInstanceOf(Closed.class);
    }

    /** As fundee we do not know whether there is anything behind our commitment. */
    @Test
    void noCoinsPayForACommitmentBeforeItsFundingIsDeep() {
        pair.bob.node.feeratePerKw = 10_000;
        pair.bob.tell(new Command.PeerError("no"));
        blocks(10);
        assertThat(requests()).isEmpty();
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        blocks(1);
        assertThat(requests()).isNotEmpty();
        blocks(TWO_WEEKS);
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
    }

    /** An older database knows of no funding that came later; on a pruned bitcoind the chain may not tell either. */
    @Test
    void whoHasLostDataForgetsNoChannel() {
        pair.bob.tell(new Command.DeclareLost("an older backup"));
        pair.bob.tell(new Command.CaughtUp(pair.bob.node.height));
        blocks(TWO_WEEKS + MATURITY);
        assertThat(pair.bob.state()).isInstanceOf(DataLost.class);
    }

    @ParameterizedTest
    @MethodSource("ends")
    void aChannelIsNotForgottenBeforeTheChainWasAsked(Consumer<Pair> end) {
        end.accept(pair);
        pair.bob.crash();
        pair.bob.node.height += 2 * TWO_WEEKS;
        blocks(1);
        assertThat(pair.bob.state()).isInstanceOf(Live.class);
    }

    /** Nobody but us can publish: all its money would stay for ever in an output that needs both signatures. */
    @Test
    void aFunderThatHasLostItsDataBeforeTheFundingWasDeepGetsItsMoneyBack() {
        Pair young = new Pair();
        young.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, message -> message);
        young.exchange();
        young.fund();
        young.exchange();
        young.disconnect();
        young.alice.tell(new Command.DeclareLost("a backup was restored"));
        young.connect();
        young.exchange();
        assertThat(young.alice.state()).isInstanceOf(DataLost.class);
        assertThat(young.bob.effects(Effect.PublishTx.class)).hasSize(1);
        assertThat(young.bob.state()).as("what is published until it is in a block").isInstanceOf(OnChain.class);
    }
}
