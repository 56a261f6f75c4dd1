package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.UpdateBudget;
import org.junit.jupiter.api.Test;

/** An address is counted with its 7 bytes. Shown it takes over a hundred, and 49 more over REST. */
class StrangersInTheGraphTest extends HubFixture {
    private static final Signature SIGNED = Signature.wrap(new byte[Signature.SIZE]);
    private static final PublicKey STRANGER = TestStates.key(7);

    @Test
    void onlyAFewOfTheirAddressesAreShown() throws Exception {
        Bytes addresses = Bytes.fromHex(IntStream.range(0, GossipRules.MAX_FIELD_BYTES / 7)
                .mapToObj(n -> "01c8c8c8c8ff%02x".formatted(n)).collect(Collectors.joining()));
        Channel crumb = Channel.announced(new ChannelAnnouncement(SIGNED, SIGNED, SIGNED, SIGNED, Features.EMPTY,
                Bytes32.ZEROES, TestStates.id(1), STRANGER, TestStates.PEER, STRANGER, TestStates.PEER, Bytes.EMPTY),
                330);
        hub.graph.set(Graph.EMPTY.with(crumb).with(new Node.Announced(new NodeAnnouncement(SIGNED, Features.EMPTY, 1,
                STRANGER, Bytes.fromHex("000000"), Bytes32.ZEROES, addresses, Bytes.EMPTY), UpdateBudget.full(1, 0))));

        int shown = TestHub.get(hub.graphQueries.describe()).nodes().stream().mapToInt(node -> node.addresses().size())
                .sum();

        assertThat(shown).isBetween(1, 16);
    }
}
