package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** What every chain backend must do, whatever is behind it. */
abstract class ChainContract extends MempoolContract {
    @Test
    void knowsTheGenesisBlockAndTheTip() throws Exception {
        Block genesis = block(0);
        assertThat(genesis.hash().reversed().toHex())
                .isEqualTo("0f9188f13cb7b2c71f2a335e3a4fc328bf5beb436012afca590b1a11466e2206");
        assertThat(genesis.previousHash()).isEqualTo(Bytes32.ZEROES);
        Bytes32 last = mine(1);
        assertThat(tip().hash()).isEqualTo(last);
        assertThat(block(tip().height()).hash()).isEqualTo(last);
        assertThat(block(tip().height()).transactions().getFirst().isCoinbase()).isTrue();
        assertThat(get(chain.block(tip().height() + 1))).isEmpty();
    }

    @Test
    void tellsEveryBlockFromAnOldHeightOn() throws Exception {
        Recording told = new Recording();
        chain.subscribe(0, told);
        Block previous = told.connected();
        assertThat(previous.height()).isZero();
        int last = tip().height();
        for (int height = 1; height <= last + 3; height++) {
            if (height > last) {
                mine(1);
            }
            Block block = told.connected();
            assertThat(block.height()).isEqualTo(height);
            assertThat(block.previousHash()).isEqualTo(previous.hash());
            previous = block;
        }
        assertThat(told.blocks).isEmpty();
    }

    @Test
    void saysAgainAndAgainThatThereIsNothingNew() throws Exception {
        Recording told = new Recording();
        int blocks = 10;
        chain.subscribe(tip().height() + 1 - blocks, told);
        for (int i = 0; i < 3; i++) {
            assertThat(Recording.next(told.upToDate)).isEqualTo(blocks);
        }
        told.connectedUpTo(mine(2));
        told.upToDate.clear();
        assertThat(Recording.next(told.upToDate)).isZero();
        assertThat(told.interruptions).isEmpty();
    }

    @Test
    void waitsForAHeightThatIsNotReachedYet() throws Exception {
        Recording told = new Recording();
        int height = tip().height() + 3;
        chain.subscribe(height, told);
        Bytes32 last = mine(3);
        assertThat(told.connected().hash()).isEqualTo(last);
    }

    @Test
    void tellsAReorganisationTipFirst() throws Exception {
        Recording told = new Recording();
        Tip fork = tip();
        chain.resume(fork, told);
        List<Block> abandoned = new ArrayList<>();
        mine(3);
        for (int i = 0; i < 3; i++) {
            abandoned.addFirst(told.connected());
        }
        judge("invalidateblock", abandoned.getLast().hash());
        Bytes32 last = mine(4, TestMoney.ELSEWHERE);
        for (Block block : abandoned) {
            assertThat(told.disconnected()).isEqualTo(block);
        }
        assertThat(told.connected().previousHash()).isEqualTo(fork.hash());
        told.connectedUpTo(last);
        assertThat(told.blocks).isEmpty();
    }

    @Test
    void tellsWhatWasReorganisedWhileNobodyListened() throws Exception {
        Tip fork = tip();
        mine(5);
        Tip seen = tip();
        judge("invalidateblock", block(fork.height() + 1).hash());
        Bytes32 last = mine(2, TestMoney.ELSEWHERE);
        Recording told = new Recording();
        chain.resume(seen, told);
        for (int height = seen.height(); height > fork.height(); height--) {
            assertThat(told.disconnected().height()).isEqualTo(height);
        }
        assertThat(told.connected().parent()).isEqualTo(fork);
        assertThat(told.connected().hash()).isEqualTo(last);
    }

    @Test
    void doesNotTellOfBlocksBelowTheFirst() throws Exception {
        Tip before = tip();
        Recording told = new Recording();
        chain.subscribe(before.height() + 3, told);
        mine(3);
        Block first = told.connected();
        judge("invalidateblock", block(before.height() + 1).hash());
        Bytes32 last = mine(4, TestMoney.ELSEWHERE);
        assertThat(told.disconnected()).isEqualTo(first);
        assertThat(told.connected().height()).isEqualTo(before.height() + 3);
        assertThat(told.connected().hash()).isEqualTo(last);
    }

    @Test
    void tellsABlockAgainUntilItIsTaken() throws Exception {
        List<Integer> heights = new ArrayList<>();
        CompletableFuture<Void> second = new CompletableFuture<>();
        int from = tip().height() - 1;
        chain.subscribe(from, new Recording() {
            @Override
            public CompletionStage<?> connected(Block block) {
                heights.add(block.height());
                if (heights.size() == 1) {
                    throw new IllegalStateException("deliberate: thrown");
                }
                if (heights.size() == 2) {
                    return CompletableFuture.failedFuture(new IllegalStateException("deliberate: failed stage"));
                }
                if (heights.size() == 4) {
                    second.complete(null);
                }
                return CompletableFuture.completedFuture(null);
            }
        });
        get(second);
        assertThat(heights).containsExactly(from, from, from, from + 1);
    }

    /** A block is the largest thing that a hub reads, and without the next ones nobody sees a cheater. */
    @Test
    void goesOnAfterAMomentWithoutMemory() throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        Recording told = new Recording() {
            @Override
            public CompletionStage<?> connected(Block block) {
                if (first.getAndSet(false)) {
                    throw new OutOfMemoryError("deliberate");
                }
                return super.connected(block);
            }
        };
        chain.resume(tip(), told);
        told.connectedUpTo(mine(2));
    }

    @Test
    void doesNotGoOnBeforeABlockIsTakenNorAfterTheEnd() throws Exception {
        CompletableFuture<Void> taken = new CompletableFuture<>();
        Recording told = new Recording() {
            @Override
            public CompletionStage<?> connected(Block block) {
                super.connected(block);
                return taken;
            }
        };
        Subscription subscription = chain.subscribe(0, told);
        told.connected();
        Recording other = new Recording();
        chain.subscribe(0, other);
        other.connectedUpTo(tip().hash());
        assertThat(told.blocks).isEmpty();
        subscription.close();
        taken.complete(null);
        other.connectedUpTo(mine(1));
        assertThat(told.blocks).isEmpty();
    }

    @Test
    void showsTheSameChainToTwoClients() throws Exception {
        try (Chain other = new BitcoindChain(node())) {
            Recording here = new Recording();
            Recording there = new Recording();
            chain.resume(tip(), here);
            other.resume(tip(), there);
            List<CompletableFuture<Published>> published = new ArrayList<>();
            Transaction first = spendReward(1_000);
            Transaction second = spendReward(1_001);
            Thread mine = Thread.ofVirtual().start(() ->
                    published.add(chain.publish(TestMoney.raw(first)).toCompletableFuture()));
            Published theirs = get(other.publish(TestMoney.raw(second)));
            mine.join();
            Published ours = get(published.getFirst());
            assertThat(List.of(ours, theirs)).filteredOn(Published.Accepted.class::isInstance).hasSize(1);
            Bytes32 last = mine(4);
            here.connectedUpTo(last);
            there.connectedUpTo(last);
            assertThat(get(other.tip())).isEqualTo(tip());
        }
    }

    @Test
    void answersNothingOnceClosed() throws Exception {
        chain.close();
        assertThatThrownBy(() -> get(chain.tip())).isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(ChainException.class);
    }
}
