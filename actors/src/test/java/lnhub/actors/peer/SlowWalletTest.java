package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/**
 * The wallet may take two minutes for an address, as when it reads blocks after a start. An open_channel waits for
 * that also when its sender has left, and has come back under another name.
 */
class SlowWalletTest extends PeerFixture {
    private static final int LONG = 65_000;

    private final List<WeakReference<OpenChannel>> said = new ArrayList<>();

    private TestProbe<ConnectionCommand> opens(PublicKey key, int channels) {
        TestProbe<ConnectionCommand> own = kit.createTestProbe();
        peer = spawn(key);
        connected(own);
        own.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        for (int i = 0; i < channels; i++) {
            OpenChannel open = new OpenChannel(Bytes32.ZEROES, UNKNOWN, 100_000, 0, 354, 100_000_000, 1_000, 1, 1_000,
                    144, 30, key, key, key, key, key, key, 1, TlvStream.of(101, Bytes.wrap(new byte[LONG])));
            said.add(new WeakReference<>(open));
            peer.tell(new PeerCommand.Opening(own.ref(), open));
        }
        return own;
    }

    @Test
    void littleIsKeptOfStrangersWhoWantedChannelsAndHaveLeft() {
        CompletableFuture<Bytes> address = new CompletableFuture<>();
        script = () -> address;
        for (int stranger = 0; stranger < 150; stranger++) {
            opens(TestStates.key(50 + stranger), 8);
            awaitChannels(0);
            kit.stop(peer, SOON);
        }
        System.gc();
        assertThat(said.stream().filter(open -> open.get() != null).count() * LONG)
                .as("bytes that are kept of %d", said.size() * LONG).isLessThan(16L << 20);

        address.complete(Bytes.fromHex("0014"));
        opens(PEER, 1).expectMessageClass(ConnectionCommand.Route.class, SOON);
    }
}
