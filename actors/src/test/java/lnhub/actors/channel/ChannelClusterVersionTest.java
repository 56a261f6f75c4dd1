package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.Command;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The connection's process can hear of a committed cluster version before the channel's process does. */
@Tag("ci")
class ChannelClusterVersionTest extends ChannelEntityFixture {
    private final ClusterVersion version = new ClusterVersion(1);

    @Override
    ClusterVersion clusterVersion() {
        return version;
    }

    @ParameterizedTest
    @CsvSource({
        Features.SIMPLE_CLOSE + ", true",
        Features.ZERO_FEE_COMMITMENTS + ", true",
        Features.ROUTE_BLINDING + ", false"})
    void aNegotiatedFeatureOfVersion2ShowsThatItIsCommitted(int feature, boolean committed) {
        ActorRef<ChannelCommand> channel = spawned(REF);
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        TestProbe<ChannelCommand.Snapshot> answers = kit.createTestProbe();

        channel.tell(new ChannelCommand.PeerConnected(connection.ref(),
                new Command.PeerFeatures(true, true, true, true, Features.of(feature))));
        channel.tell(new ChannelCommand.Query(answers.ref()));
        answers.receiveMessage(SOON);

        assertThat(version.allows(2)).isEqualTo(committed);
    }
}
