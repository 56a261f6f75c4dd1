package lnhub.node.transport;

import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.peer.Transport;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;

/**
 * A connection of a node that is made up, which hears the first message and hangs up. A process's first connection
 * takes it up to a second: that is not to be the one of a peer whose payments wait. It says no init, so nobody takes
 * it for a peer.
 */
public final class Knock implements Transport.Inbound {
    private final CompletableFuture<Message> heard = new CompletableFuture<>();

    private Knock() {
    }

    /** @return the first message, once the connection is gone again */
    public static CompletionStage<Message> at(PublicKey nodeId, InetSocketAddress address, SecureRandom random) {
        return CompletableFuture.supplyAsync(() -> {
            byte[] entropy = new byte[Bytes32.SIZE];
            random.nextBytes(entropy);
            Knock knock = new Knock();
            try (Transport transport = new LightningTransport(PrivateKey.wrap(entropy), _ -> knock,
                    TransportSettings.DEFAULT, random)) {
                return transport.dial(nodeId, address.getHostString(), address.getPort())
                        .thenCompose(_ -> knock.heard).toCompletableFuture().join();
            }
        }, Thread::startVirtualThread);
    }

    @Override
    public void message(Message message) {
        heard.complete(message);
    }

    @Override
    public void malformed(MalformedMessage why) {
        heard.completeExceptionally(why);
    }

    @Override
    public void closed(String why) {
        heard.completeExceptionally(new IllegalStateException(why));
    }
}
