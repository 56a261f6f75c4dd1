package lnhub.node.transport;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bouncycastle.util.encoders.Base32;
import org.slf4j.LoggerFactory;

/** A SOCKS5 proxy on loopback (RFC 1928) in place of Tor. It reaches only what a test has put behind a host. */
public final class SocksServer implements AutoCloseable {
    private static final int IPV4 = 1;
    private static final int DOMAIN = 3;
    private static final byte HOST_UNREACHABLE = 4;

    private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    public SocksServer() throws IOException {
        run(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                sockets.add(client);
                run(() -> serve(client));
            }
        });
    }

    /** A new name with a right checksum (BOLT 7, "The node_announcement Message"). */
    public static String newOnion() throws GeneralSecurityException {
        byte[] onion = new byte[35];
        new SecureRandom().nextBytes(onion);
        onion[34] = 3;
        MessageDigest sha3 = MessageDigest.getInstance("SHA3-256");
        sha3.update(".onion checksum".getBytes(StandardCharsets.US_ASCII));
        sha3.update(Arrays.copyOf(onion, 32));
        System.arraycopy(sha3.digest(new byte[] {3}), 0, onion, 32, 2);
        return Base32.toBase32String(onion).toLowerCase(Locale.ROOT) + ".onion";
    }

    public InetSocketAddress address() {
        return InetSocketAddress.createUnresolved("127.0.0.1", server.getLocalPort());
    }

    /** Whoever asks for this host, at any port, gets this port of loopback. */
    public void route(String host, int loopbackPort) {
        ports.put(host, loopbackPort);
    }

    /** Like "name abc.onion:9735" or "address 192.0.2.1:9735". */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /** Ends the connections that there are. */
    public void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            in.skipNBytes(1);
            in.skipNBytes(in.readUnsignedByte());
            client.getOutputStream().write(new byte[] {5, 0});
            in.skipNBytes(3);
            int type = in.readUnsignedByte();
            String host = type == DOMAIN ? new String(in.readNBytes(in.readUnsignedByte()), StandardCharsets.US_ASCII)
                    : InetAddress.getByAddress(in.readNBytes(type == IPV4 ? 4 : 16)).getHostAddress();
            requests.add((type == DOMAIN ? "name " : "address ") + host + ":" + in.readUnsignedShort());
            Integer port = ports.get(host);
            client.getOutputStream().write(
                    new byte[] {5, port == null ? HOST_UNREACHABLE : 0, 0, IPV4, 0, 0, 0, 0, 0, 0});
            if (port != null) {
                relay(client, port);
            }
        }
    }

    private static void relay(Socket client, int port) throws IOException {
        try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
            run(() -> {
                try (client) {
                    target.getInputStream().transferTo(client.getOutputStream());
                }
            });
            client.getInputStream().transferTo(target.getOutputStream());
        }
    }

    interface Io {
        void run() throws IOException;
    }

    /** On a thread of its own, until its socket is closed. */
    static void run(Io io) {
        Thread.startVirtualThread(() -> {
            try {
                io.run();
            } catch (IOException closed) {
                LoggerFactory.getLogger(SocksServer.class).debug("a socket has ended", closed);
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}
