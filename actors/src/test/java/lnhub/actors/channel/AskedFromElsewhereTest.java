package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who restores a backup asks each of its channels, in whatever process, and restores none unless all answer. */
@Timeout(60)
class AskedFromElsewhereTest extends ChannelEntityFixture {

    @Test
    void theAnswerFitsIntoAFrameWhateverReasonsThePeerGives() {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(1));
        events.addAll(TestStates.longReasons());
        TestProbe<ChannelCommand.Snapshot> asker = kit.createTestProbe();
        recovered(events).tell(new ChannelCommand.Query(asker.ref()));
        long bytes = new KryoCodec(NodeRegistry.create()).encode(asker.receiveMessage(SOON)).length;
        assertThat(bytes).isLessThan(ConfigFactory.parseResources("lnhub/actors/cluster.conf")
                .getBytes("akka.remote.artery.advanced.maximum-frame-size"));
    }
}
