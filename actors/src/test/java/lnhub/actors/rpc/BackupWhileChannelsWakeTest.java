package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import lnhub.actors.backup.ChannelBackups.Backups;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.services.Refusals;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each try gathers all channels and reads the directory. After a start more wake up meanwhile, and it fails. */
@Tag("ci")
class BackupWhileChannelsWakeTest {
    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private Consumer<ChannelNews> feed;
    private int tries;

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void itIsTriedOnlyEveryFiveSeconds() {
        var following = new BackupFeed(kit.system(), listener -> {
            feed = listener::accept;
            return () -> { };
        }, this::anotherWakesUp).follow(new RecordedUpdates<>());

        for (int second = 0; second < 20; second++) {
            ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(1));
        }

        following.cancel();
        assertThat(tries).as("tries in 20 s").isBetween(4, 5);
    }

    private CompletionStage<Optional<Backups>> anotherWakesUp() {
        feed.accept(new ChannelNews.Active(TestStates.funding(++tries), false));
        return CompletableFuture.failedFuture(Refusals.unavailable("channels are still waking up"));
    }
}
