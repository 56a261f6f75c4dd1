package lnhub.node.membership;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLParameters;

/** A client that shows its certificate and falls silent. */
final class HalfHandshake {
    private static final int ROOM = 1 << 16;
    /** The last two of such records hold "Finished" and the end of an RSA signature, but nothing before that. */
    private static final int SMALL_RECORD = 128;

    private HalfHandshake() {
    }

    static void upToTheSignature(SSLEngine client, Socket socket) throws IOException {
        client.setUseClientMode(true);
        SSLParameters small = client.getSSLParameters();
        small.setMaximumPacketSize(SMALL_RECORD);
        client.setSSLParameters(small);
        client.beginHandshake();
        List<byte[]> records = new ArrayList<>();
        while (client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            ByteBuffer buffer = ByteBuffer.allocate(ROOM);
            switch (client.getHandshakeStatus()) {
                case NEED_TASK -> client.getDelegatedTask().run();
                case NEED_WRAP -> records.add(Arrays.copyOf(buffer.array(),
                        client.wrap(ByteBuffer.allocate(0), buffer).bytesProduced()));
                default -> {
                    send(records, socket);
                    buffer.put(socket.getInputStream().readNBytes(5));
                    buffer.put(socket.getInputStream().readNBytes(buffer.getShort(3)));
                    if (client.unwrap(buffer.flip(), ByteBuffer.allocate(ROOM)).bytesConsumed() == 0) {
                        throw new IOException("hung up on before the certificate was shown");
                    }
                }
            }
        }
        send(records.subList(0, records.size() - 2), socket);
    }

    private static void send(List<byte[]> records, Socket socket) throws IOException {
        for (byte[] record : records) {
            socket.getOutputStream().write(record);
        }
        records.clear();
    }
}
