package lnhub.actors.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.StartBatch;

/**
 * Keeps a channel's start_batch and its commitment_signed messages together on a connection that other channels and
 * gossip share: nothing may come between them (BOLT 2, "Batching channel messages").
 */
final class OutgoingBatches {
    private final Map<ChannelRef, List<Message>> open = new HashMap<>();

    void send(ChannelRef from, Message message, PeerConnection peer) {
        if (message instanceof StartBatch) {
            open.put(from, new ArrayList<>(List.of(message)));
            return;
        }
        List<Message> batch = open.get(from);
        if (batch == null) {
            peer.send(message);
            return;
        }
        batch.add(message);
        if (batch.size() > ((StartBatch) batch.getFirst()).batchSize()) {
            peer.sendTogether(open.remove(from));
        }
    }
}
