package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.transport.RawPeer;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.PinFeesRequest;
import lnhub.ops.hubrpc.UndoFeeDecisionRequest;
import lnhub.ops.lnrpc.ChannelGraphRequest;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.forward.InboundFee;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The end of the fee engine's inbound discount, as gossip shows it. lnd keeps a discount until it sees a record of
 * zeros. The hub's only channel is empty, so it gets a discount of 80 % of what Alice asks towards the hub.
 */
@Tag("proof")
@Timeout(600)
class FeeDiscountIT {
    /** Enough for a premium that is worth an update beside the margin of 400. */
    private static final int ALICE_PPM = 200;
    private static final InboundFee DISCOUNT = new InboundFee(0, -160);
    /** Type 55555 and eight bytes. */
    private static final Bytes ZEROS = Bytes.fromHex("fdd90308" + "00".repeat(8));

    @TempDir
    private Path folder;
    private byte listeners;

    enum End { ROUND, PIN, UNDO, UPDATECHANPOLICY, SUGGEST, OFF }

    @ParameterizedTest
    @EnumSource
    void everyEndIsAnnouncedAsARecordOfZeros(End end) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub = start(network, "auto");
            HubNode alice = network.start(network.configure("alice",
                    "relay.fee-proportional-millionths = " + ALICE_PPM));
            network.fund(alice, 2);
            network.connect(alice, hub.nodeId(), hub.lightningAddress());
            OutPoint funding = network.open(alice, hub.nodeId(), 1_000_000, 0);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(hub, 1);
            long id = network.place(funding).value();
            int direction = hub.nodeId().compareTo(alice.nodeId()) < 0 ? 0 : 1;
            try (NodeClient ofHub = NodeClient.of(hub.grpcAddress(), network.folder("hub"));
                    NodeClient ofAlice = NodeClient.of(alice.grpcAddress(), network.folder("alice"))) {
                moveClockOnceAliceAsks(ofHub, direction, ALICE_PPM, 13);
                long discounted = heard(hub, direction, DISCOUNT, 0).timestamp();

                switch (end) {
                    case ROUND -> {
                        ofAlice.lightning().updateChannelPolicy(policy(0));
                        moveClockOnceAliceAsks(ofHub, direction, 0, 26);
                    }
                    case PIN -> ofHub.fees().pinFees(PinFeesRequest.newBuilder().setChanId(id).build());
                    case UNDO ->
                            ofHub.fees().undoFeeDecision(UndoFeeDecisionRequest.newBuilder().setChanId(id).build());
                    case UPDATECHANPOLICY -> ofHub.lightning().updateChannelPolicy(policy(500));
                    case SUGGEST, OFF -> {
                        network.stop(hub);
                        hub = start(network, end == End.OFF ? "off" : "suggest");
                        network.connect(hub, alice.nodeId(), alice.lightningAddress());
                    }
                }

                assertThat(heard(hub, direction, InboundFee.NONE, discounted).extra()).isEqualTo(ZEROS);
            }
        }
    }

    private HubNode start(TestNetwork network, String mode) {
        return network.start(network.configure("hub", "fees { mode = " + mode + ", clock-file = "
                + HubProcess.quoted(folder.resolve("hours").toString()) + " }"));
    }

    private static PolicyUpdateRequest policy(int ppm) {
        return PolicyUpdateRequest.newBuilder().setGlobal(true).setBaseFeeMsat(1_000).setFeeRatePpm(ppm)
                .setTimeLockDelta(80).build();
    }

    private void moveClockOnceAliceAsks(NodeClient hub, int hubsDirection, int ppm, int hours) throws IOException {
        Await.until("Alice's fee of " + ppm + " ppm", () -> hub.lightning()
                .describeGraph(ChannelGraphRequest.getDefaultInstance()).getEdgesList().stream()
                .map(edge -> hubsDirection == 0 ? edge.getNode2Policy() : edge.getNode1Policy())
                .anyMatch(policy -> policy.getLastUpdate() > 0 && policy.getFeeRateMilliMsat() == ppm));
        Files.move(Files.writeString(folder.resolve("next"), String.valueOf(hours)), folder.resolve("hours"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Listens to the hub's gossip until a later update of its own has this inbound fee. */
    private ChannelUpdate heard(HubNode hub, int direction, InboundFee fee, long after) throws Exception {
        try (RawPeer peer = new RawPeer(hub.lightningAddress())) {
            peer.send(peer.actThree(PrivateKey.wrap(Hashes.sha256(new byte[] {++listeners}).toArray()), hub.nodeId()));
            while (true) {
                Message message = peer.read();
                if (message instanceof Init) {
                    peer.send(peer.frame(message));
                } else if (message instanceof GossipTimestampFilter its) {
                    peer.send(peer.frame(new GossipTimestampFilter(its.chainHash(), 0, 0xFFFF_FFFFL, TlvStream.EMPTY)));
                } else if (message instanceof ChannelUpdate update && (update.channelFlags() & 1) == direction
                        && update.timestamp() > after && InboundFee.of(update).equals(fee)) {
                    return update;
                }
            }
        }
    }
}
