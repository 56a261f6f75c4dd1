package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerConnection;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ErrorMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dialling through a SOCKS5 proxy: what it is asked for, and what the system's resolver is not. */
@Timeout(120)
class TorProxyTest {
    private final RecordingPeer alice = new RecordingPeer(1, RecordingPeer.SETTINGS);
    private final RecordingPeer bob = new RecordingPeer(2, RecordingPeer.SETTINGS);
    private final int bobsPort = bob.transport.listen("127.0.0.1", 0).getPort();
    private final SocksServer socks;
    private final String onion;
    private final String label;

    TorProxyTest() throws IOException, GeneralSecurityException {
        socks = new SocksServer();
        onion = SocksServer.newOnion();
        label = onion.substring(0, onion.indexOf('.'));
    }

    @AfterEach
    void stop() throws IOException {
        alice.close();
        bob.close();
        socks.close();
    }

    private void proxy(boolean onionOnly) {
        alice.transport.through(new TorProxy(Optional.of(socks.address()), onionOnly));
    }

    /** With this test's own name in place of "label" and "LABEL". */
    private String named(String pattern) {
        return pattern.replace("label", label).replace("LABEL", label.toUpperCase(Locale.ROOT));
    }

    private PeerConnection dial(String host, int port) {
        return alice.transport.dial(bob.nodeId(), host, port).toCompletableFuture().join();
    }

    @ParameterizedTest
    @CsvSource({
        "true, label.onion, name, label.onion",
        "true, LABEL.ONION, name, label.onion",
        "true, label.Onion., name, label.onion",
        "false, label.onion, name, label.onion",
        "false, label.test, name, label.test",
        "false, 127.0.0.2, address, 127.0.0.2",
        "false, ::1, address, 0:0:0:0:0:0:0:1"})
    void theProxyGetsTheHostAndNoNameIsResolved(boolean onionOnly, String dialled, String kind, String asked)
            throws InterruptedException {
        proxy(onionOnly);
        socks.route(named(asked), bobsPort);

        PeerConnection connection = dial(named(dialled), 9735);

        ErrorMessage message = ErrorMessage.of(Bytes32.ZEROES, "through the proxy");
        connection.send(message);
        assertThat(next(bob.messages)).isEqualTo(message);
        next(bob.opened).send(message);
        assertThat(next(alice.messages)).isEqualTo(message);
        assertThat(socks.requests()).containsExactly(kind + " " + named(asked) + ":9735");
        assertThat(PeerCommand.Address.of(connection.remote())).as("where it is dialled again")
                .isEqualTo(new PeerCommand.Address(named(asked), 9735));
        assertThat(ResolvedNames.contain(label)).isFalse();
    }

    /** Also shows that a lookup would be noticed. */
    @Test
    void otherHostsMayBeDialledDirectly() {
        proxy(true);
        assertThat(dial("127.0.0.1", bobsPort).isOpen()).isTrue();
        assertThatThrownBy(() -> dial(label + ".test", bobsPort)).hasMessageContaining("UnknownHost");
        assertThat(ResolvedNames.contain(label)).isTrue();
        assertThat(socks.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "false, label.onion, only be dialled through Tor: set hub.tor.socks",
        "false, LABEL.ONION., only be dialled through Tor: set hub.tor.socks",
        "false, www.label.onion, not a valid onion address",
        "true, label.onion.., not a valid onion address",
        "true, alabel.onion, not a valid onion address"})
    void anOnionNameThatCannotBeDialledGoesNowhere(boolean withProxy, String host, String reason) {
        if (withProxy) {
            proxy(true);
        }
        assertThatThrownBy(() -> dial(named(host), 9735)).hasMessageContaining(reason);
        assertThat(socks.requests()).isEmpty();
        assertThat(ResolvedNames.contain(label)).isFalse();
    }

    @Test
    void whatTheProxyCannotReachIsNotDialledDirectly() throws IOException {
        proxy(false);
        String through = "through the proxy 127.0.0.1:" + socks.address().getPort() + " (hub.tor.socks)";
        assertThatThrownBy(() -> dial("127.0.0.1", bobsPort)).hasMessageContainingAll(through, "HOST_UNREACHABLE");

        alice.transport.through(new TorProxy(Optional.of(InetSocketAddress.createUnresolved("tor.test", 9050)), false));
        assertThatThrownBy(() -> dial("127.0.0.1", bobsPort)).hasMessageContaining("through the proxy tor.test:9050");
        assertThat(bob.opened).isEmpty();
    }

    /** Other ports of this machine get only a few dials at a time. */
    @Test
    void manyPeersAreDialledAtOnceThroughAProxyOnThisMachine() {
        proxy(true);
        socks.route(onion, bobsPort);
        List<CompletableFuture<PeerConnection>> dials = Stream.generate(() ->
                alice.transport.dialAgain(bob.nodeId(), onion, 9735).toCompletableFuture()).limit(40).toList();
        assertThat(dials).allSatisfy(dial -> assertThat(dial.join().isWanted()).isFalse());
    }
}
