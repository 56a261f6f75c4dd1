package lnhub.node;

import java.util.List;
import lnhub.ops.command.NodeClient;

/** Alice and Bob, who pay each other through a hub: each has a channel with it, and half of what is in there. */
record HubBetween(HubNode alice, HubNode bob, HubNode hub) {
    private static final long CAPACITY_SAT = 2_000_000;

    /** Without channels yet. */
    static HubBetween start(TestNetwork network) {
        return new HubBetween(network.start("alice"), network.start("bob"), network.start("hub"));
    }

    /** Ends when payments can go through. */
    void openChannels(TestNetwork network) {
        network.fund(List.of(alice, bob), 1);
        for (HubNode node : List.of(alice, bob)) {
            network.connect(node, hub.nodeId(), hub.lightningAddress());
            network.open(node, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 1000 / 2);
        }
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 2);
        network.awaitUsable(alice, 1);
        network.awaitUsable(bob, 1);
    }

    /** What its operator's programs have; the caller must close it. */
    static NodeClient client(HubNode node) {
        return NodeClient.of(node.grpcAddress(), node.dataFolder());
    }
}
