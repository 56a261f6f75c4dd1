package lnhub.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The levels of the log, as the setting and "hub debuglevel" give them. */
@Isolated("it changes the log, which all tests share")
class LogLevelsTest {
    private final LogLevels levels = new LogLevels();

    @AfterEach
    void restore() {
        levels.set("warn");
    }

    @ParameterizedTest
    @CsvSource({"debug, true, true", "'info, PEER=Debug', true, false", "'peer=debug,info', true, false",
        "warning, false, false"})
    void aLevelHoldsForAllOrForOneSubsystem(String spec, boolean peers, boolean gossip) {
        levels.set("gossip=trace");
        assertThat(levels.set(spec)).contains(peers ? "peer=debug" : "peer=warn");
        assertThat(LoggerFactory.getLogger("lnhub.actors.peer.Dialler").isDebugEnabled()).isEqualTo(peers);
        assertThat(LoggerFactory.getLogger("lnhub.actors.gossip.GossipActor").isDebugEnabled()).isEqualTo(gossip);
        assertThat(LoggerFactory.getLogger("org.postgresql.Driver").isInfoEnabled()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "loud", "debug,akka=debug", "debug,"})
    void aWrongOneChangesNothing(String spec) {
        levels.set("warn");
        assertThatThrownBy(() -> levels.set(spec)).hasMessageContaining("subsystems api");
        assertThat(LoggerFactory.getLogger("lnhub.actors.peer.Dialler").isInfoEnabled()).isFalse();
    }
}
