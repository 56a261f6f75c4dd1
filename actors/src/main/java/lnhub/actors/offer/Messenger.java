package lnhub.actors.offer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.onionmessage.OnionRelay;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream;

/** Sends this node's own onion messages. */
public record Messenger(PathEntrances entrances, OnionRelay relay, SecretSource secrets) {
    PrivateKey freshKey() {
        return Stream.generate(() -> PrivateKey.wrap(secrets.next().toArray())).filter(Secp256k1::isValid).findFirst()
                .orElseThrow();
    }

    /**
     * @param replyId the path_id of a reply path, which leads back the same way
     * @throws IllegalArgumentException when it does not fit into a message
     */
    void send(RouteBlinding.BlindedRoute to, TlvStream.Tlv content, Optional<Bytes> replyId) {
        List<PublicKey> between = entrances.between(to.firstNodeId());
        List<PublicKey> back = new ArrayList<>(between.reversed());
        back.add(entrances.nodeId());
        if (to.hops().size() > 1 && !to.firstNodeId().equals(entrances.nodeId())) {
            back.addFirst(to.firstNodeId());
        }
        RouteBlinding.BlindedRoute whole = MessageOnion.prefixed(freshKey(), between, to);
        relay.send(whole.firstNodeId(), MessageOnion.build(freshKey(), whole, content,
                replyId.map(id -> BlindedPath.of(MessageOnion.path(freshKey(), back, Optional.of(id))))));
    }
}
