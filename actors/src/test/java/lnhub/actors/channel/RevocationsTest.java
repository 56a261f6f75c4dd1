package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import lnhub.actors.rpc.TestStates;
import org.junit.jupiter.api.Test;

class RevocationsTest extends ChannelEntityFixture {
    @Test
    void theJournalsRevocationsAreHandedToTheTowersAgain() {
        recovered(Stream.concat(TestStates.normalEvents(1).stream(), TestStates.offered(5_000_000, 900).stream())
                .toList());

        chain.receiveMessage(Duration.ofMinutes(1));
        assertThat(handedToTowers).containsExactly(true);
    }
}
