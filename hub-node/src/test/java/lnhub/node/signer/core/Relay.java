package lnhub.node.signer.core;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP relay on loopback, which gives a server a fixed address and can make it seem frozen. */
final class Relay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile int port;
    private volatile boolean silent;

    Relay(int port) throws IOException {
        this.port = port;
        Thread.ofVirtual().start(() -> {
            while (!listener.isClosed()) {
                try {
                    accept(listener.accept());
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    /** Connections stay open, and nothing passes. */
    void silence() {
        silent = true;
    }

    /** Ends all connections. New ones go to this port; with 0 they end at once. */
    void switchTo(int next) throws IOException {
        port = next;
        for (Socket socket : sockets) {
            socket.close();
        }
        silent = false;
    }

    private void accept(Socket client) throws IOException {
        sockets.add(client);
        int target = port;
        if (target == 0) {
            client.close();
            return;
        }
        Thread.ofVirtual().start(() -> {
            try (client; Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Thread.ofVirtual().start(() -> copy(server, client));
                copy(client, server);
            } catch (IOException refused) {
                sockets.remove(client);
            }
        });
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[8_192];
        try (to) {
            for (int read; (read = from.getInputStream().read(buffer)) > 0;) {
                if (!silent) {
                    to.getOutputStream().write(buffer, 0, read);
                }
            }
        } catch (IOException ended) {
            sockets.remove(from);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        switchTo(0);
    }
}
