package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.OnChain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A connection stalls right after its handshake. The peer gives it up and goes on over another one; then the first is
 * heard after all, with a channel_reestablish that was right when it was sent.
 */
@Tag("proof")
@Timeout(300)
class StalledConnectionIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final int ACT_ONE = 50;
    private static final int ACT_THREE = 66;

    @TempDir
    private Path folder;

    /** Lets the handshake pass, and all that the hub says; keeps the rest until it is released. */
    private static final class Stall implements AutoCloseable {
        private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final Socket toHub;
        private final CompletableFuture<byte[]> kept = new CompletableFuture<>();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        Stall(InetSocketAddress hub) throws IOException {
            toHub = new Socket(hub.getAddress(), hub.getPort());
            Thread.startVirtualThread(this::keep);
        }

        private void keep() {
            try (Socket peer = listening.accept()) {
                OutputStream back = peer.getOutputStream();
                Thread.startVirtualThread(() -> answer(back));
                toHub.getOutputStream().write(peer.getInputStream().readNBytes(ACT_ONE));
                toHub.getOutputStream().write(peer.getInputStream().readNBytes(ACT_THREE));
                kept.complete(peer.getInputStream().readAllBytes());
            } catch (IOException failed) {
                kept.completeExceptionally(new UncheckedIOException(failed));
            }
        }

        private void answer(OutputStream back) {
            try {
                for (int next = toHub.getInputStream().read(); next >= 0; next = toHub.getInputStream().read()) {
                    if (!kept.isDone()) {
                        back.write(next);
                    }
                }
                ended.complete(null);
            } catch (IOException reset) {
                ended.complete(null);
            }
        }

        void release(boolean withItsEnd) throws IOException {
            toHub.getOutputStream().write(Await.get(kept));
            if (withItsEnd) {
                toHub.shutdownOutput();
            }
            Await.get(ended);
        }

        @Override
        public void close() throws IOException {
            listening.close();
            toHub.close();
        }
    }

    private static void disconnect(HubNode alice, HubNode hub) {
        Entities entities = alice.assembly().actors().entities();
        // Once it answers it has said its channel_reestablish.
        Balances.live(alice).forEach(state -> Await.get(entities.channel(state.funded().params().ref())
                .ask(ChannelCommand.Query::new, Await.LIMIT)));
        Await.get(entities.peer(hub.nodeId()).ask(PeerCommand.Disconnect::new, Await.LIMIT));
    }

    /** @param withItsEnd whether the hub hears, right behind the rest, that the peer has closed it */
    @ParameterizedTest
    @CsvSource({"false, false", "true, true", "true, false"})
    void itsOldNumbersCloseNoChannel(boolean paidMeanwhile, boolean withItsEnd) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            HubNode hub = network.start("hub");
            network.fund(alice, 1);
            network.connect(alice, hub.nodeId(), hub.lightningAddress());
            network.open(alice, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 1000 / 2);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(hub, 1);
            network.awaitUsable(alice, 1);
            disconnect(alice, hub);
            network.awaitUsable(hub, 0);
            try (Stall stall = new Stall(hub.lightningAddress())) {
                network.connect(alice, hub.nodeId(), (InetSocketAddress) stall.listening.getLocalSocketAddress());
                disconnect(alice, hub);
                Await.get(stall.kept);

                network.connect(alice, hub.nodeId(), hub.lightningAddress());
                network.awaitUsable(alice, 1);
                if (paidMeanwhile) {
                    TestPayments.requirePaid(alice, hub, 10_000_000, List.of());
                }
                Await.until("rest", () -> Balances.of(hub).atRest() && Balances.of(alice).atRest());
                stall.release(withItsEnd);
            }
            Await.until("the channel", () -> TestNetwork.usableChannels(hub) == 1 || !Balances.allNormal(hub));
            assertThat(Balances.live(hub).stream().filter(OnChain.class::isInstance)
                    .map(state -> ((OnChain) state).reason())).as("why the hub has closed by force").isEmpty();
        }
    }
}
