package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.channel.Command;
import lnhub.protocol.claims.ChainTransaction;
import org.junit.jupiter.api.Test;

/** Questions of a channel, their answers and the news of a reorganisation cross each other. */
class UndoneDuringALookUpTest extends ChainWatcherHarness {
    private static final Duration A_WHILE = Duration.ofMillis(200);

    private final ChainTransaction other = ScriptedChain.transaction("other", funding.outPoint(0));

    /** Told of a height it fails HTLCs upstream, whose preimages may be in the blocks that are still searched. */
    @Test
    void aChannelThatWasOnChainBeforeTheStartStillWaitsWhenALaterBlockIsUndone() throws Exception {
        ChainTransaction ours = ScriptedChain.transaction("ours");
        chain.add(funding);
        Block seen = chain.add(close);
        chain.add(claim, ours);
        chain.add();
        start();
        CompletableFuture<Void> first = chain.holdBlocks();
        watchSpent(seen, close.outPoint(0));
        chain.undo();
        assertThat(next()).isInstanceOf(Command.BlocksUndone.class);
        first.complete(null);
        told.expectNoMessage(A_WHILE);
        CompletableFuture<Void> second = chain.holdBlocks();
        watchSpent(seen, close.outPoint(0));
        watchSpent(seen, ours.outPoint(0));
        told.expectNoMessage(A_WHILE);
        second.complete(null);
        expectSpent(claim, seen.height() + 1);
        expectCaughtUp();
        expectNothingBut();
    }

    @Test
    void aQuestionForACloseThatIsGoneHoldsNoBlocksBackWhenItFails() throws Exception {
        chain.add(funding);
        start();
        watchFunding();
        expectCaughtUp();
        Block seen = chain.add(close);
        chain.connect(seen);
        expectSpent(close, seen.height());
        chain.undo();
        assertThat(next()).isEqualTo(new Command.BlocksUndone(seen.height()));
        chain.reachable(false);
        watchSpent(seen, close.outPoint(0));
        told.expectNoMessage(A_WHILE);
        chain.reachable(true);
        watchFunding();
        expectCaughtUp();
        expectNothingBut();
    }

    /** It would not claim that output any more, and nobody says that a block is undone of which he has never told. */
    @Test
    void whatWasFoundInABlockThatIsGoneBeforeItWasToldHasTakenNothing() throws Exception {
        chain.add(funding);
        Block seen = chain.add(close);
        start();
        chain.add(claim);
        CompletableFuture<Void> search = chain.holdBlocks();
        watchOutputs(close.outPoint(0), seen.height(), Map.of());
        told.awaitAssert(Duration.ofSeconds(60), () -> assertThat(chain.blocksFetched()).isPositive());
        chain.drop();
        chain.mine();
        search.complete(null);
        expectCaughtUp();
    }

    /** Its funder has spent the coins elsewhere. That its block is gone was heard before that it was in there. */
    @Test
    void aFundingIsNotDeepByABlockThatWasUndoneWhileItWasRead() throws Exception {
        chain.add(funding);
        chain.add();
        start();
        CompletableFuture<Void> read = chain.holdBlocks();
        watchFunding();
        told.awaitAssert(Duration.ofSeconds(60), () -> assertThat(chain.blocksFetched()).isPositive());
        chain.undo();
        chain.undo();
        for (int i = 0; i < DEPTH; i++) {
            chain.mine();
        }
        read.complete(null);
        expectNothingBut(new Command.BlocksUndone(START + 2), new Command.BlocksUndone(START + 1));
    }

    /** It has asked once more before it heard that its close is gone. The other one may be a revoked commitment. */
    @Test
    void anotherCloseInAnEarlierBlockIsFoundAfterAQuestionThatCameLate() throws Exception {
        chain.add(funding);
        chain.add();
        Block seen = chain.add(close);
        chain.drop();
        chain.drop();
        Block instead = chain.add(other);
        chain.add();
        start();
        watchSpent(seen, close.outPoint(0));
        assertThat(next()).isEqualTo(new Command.BlocksUndone(seen.height()));
        watchSpent(seen, close.outPoint(0));
        watchFunding();
        told.fishForMessage(Duration.ofSeconds(60), command -> command.equals(new Command.OutputSpent(
                funding.outPoint(0), other.raw(), instead.height(), instead.hash())) ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());
    }
}
