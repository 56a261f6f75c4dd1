package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.persistence.journal.LatestPrimary.Answer;
import lnhub.persistence.journal.LatestPrimary.Server;
import org.junit.jupiter.api.Test;

/** Which of two servers that can write a process takes when it starts, in whatever order the URL has them. */
class LatestPrimaryTest {
    @Test
    void anUpgradedServerSucceedsTheOldOneThoughItsTimelineIsLower() throws SQLException {
        Answer upgraded = answer(18, 1, 10, 50);
        Answer startedAgain = answer(17, 3, 20, 50);
        assertTaken(upgraded, startedAgain);
        assertThat(startedAgain.server().succeeds(upgraded.server())).isFalse();
    }

    @Test
    void anUpgradeThatIsTriedOutDoesNot() throws SQLException {
        assertTaken(answer(17, 3, 10, 51), answer(18, 1, 20, 50));
    }

    /** The old primary may have been cut off and not shut off: the node's other processes then go to the new one. */
    @Test
    void noneWhileTheNodeHasGoneOnWithNeither() {
        assertThatThrownBy(() -> LatestPrimary.best(List.of(answer(17, 1, 10, 50), answer(17, 2, 20, 50)),
                Optional.empty())).hasMessageContaining("shut one off");
    }

    @Test
    void ofTwoWithTheSameTimelineTheOneThatTheNodeHasWorkedWith() throws SQLException {
        assertTaken(answer(17, 2, 10, 51), answer(17, 2, 20, 50));
        assertTaken(answer(17, 2, 20, 51), answer(17, 2, 10, 50));
    }

    /** It shows the commits that were waiting for the standby. */
    @Test
    void notAnOldPrimaryThatHasStartedAgainThoughItsEpochIsHigher() throws SQLException {
        assertTaken(answer(17, 2, 10, 50), answer(17, 1, 20, 51));
    }

    private static Answer answer(int release, long timeline, long startedS, long epoch) {
        Instant started = Instant.ofEpochSecond(startedS);
        return new Answer(new Server(release, timeline, started), started, epoch, null);
    }

    private static void assertTaken(Answer taken, Answer other) throws SQLException {
        assertThat(LatestPrimary.best(List.of(taken, other), Optional.empty())).contains(taken);
        assertThat(LatestPrimary.best(List.of(other, taken), Optional.empty())).contains(taken);
    }
}
