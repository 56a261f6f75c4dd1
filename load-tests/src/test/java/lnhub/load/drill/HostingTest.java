package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MemberShards;
import org.junit.jupiter.api.Test;

class HostingTest {
    private final List<CompletableFuture<List<Member>>> asked = new ArrayList<>();
    private long nanos;
    private boolean doubted = true;
    private final Hosting hosting = new Hosting(() -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
    }, 12, () -> doubted, () -> nanos);

    @Test
    void aQuestionThatHangsHidesNeitherTheLossNorTheTakeover() {
        assertThat(aSecondLater()).isTrue();
        assertThat(aSecondLater()).isFalse();
        asked.getLast().complete(hosts(8));
        assertThat(aSecondLater()).isFalse();
        asked.getLast().complete(hosts(12));
        assertThat(aSecondLater()).isTrue();
        asked.getFirst().complete(List.of());
        assertThat(hosting.isComplete()).isTrue();
    }

    @Test
    void theHubIsAskedFromTheFirstDoubtUntilEveryChannelHasAProcess() {
        doubted = false;
        aSecondLater();
        assertThat(asked).isEmpty();

        doubted = true;
        aSecondLater();
        doubted = false;
        asked.getLast().complete(hosts(8));
        assertThat(aSecondLater()).isFalse();
        asked.getLast().complete(hosts(12));
        assertThat(aSecondLater()).isTrue();
        assertThat(asked).hasSize(2);
    }

    @Test
    void aChannelThatHasAProcessIsNotRecoveredUntilItIsRead() {
        List<Integer> read = new ArrayList<>(List.of(8, 12));
        Recovery recovery = new Recovery(() -> CompletableFuture.completedFuture(read.removeFirst()), 12,
                () -> nanos += 1_000_000_000);
        assertThat(recovery.isComplete(false)).isFalse();
        assertThat(recovery.isComplete(true)).as("while four wait for their turn").isFalse();
        assertThat(recovery.isComplete(true)).isTrue();
        assertThat(recovery.isComplete(true)).as("without another question").isTrue();
    }

    private boolean aSecondLater() {
        nanos += 1_000_000_000;
        return hosting.isComplete();
    }

    private static List<Member> hosts(int channels) {
        return List.of(Member.newBuilder().setHosted(MemberShards.newBuilder().setChannels(channels)).build());
    }
}
