package lnhub.node.transport;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import lnhub.protocol.crypto.PublicKey;
import org.bitcoinj.base.Bech32;

/** A DNS seed (BOLT 10) on loopback, over TCP. Its names are compressed (RFC 1035, 4.1.4), as a resolver's may be. */
public final class SeedServer implements AutoCloseable {
    public static final String DOMAIN = "seed.test";
    private static final String NODES = "_nodes._tcp.";
    private static final int HEADER_SIZE = 12;
    private static final int POINTER = 0xc000;
    private static final int A = 1;
    private static final int AAAA = 28;
    private static final int SRV = 33;
    private static final int NAME_ERROR = 3;

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Map<String, InetSocketAddress> nodes = new ConcurrentHashMap<>();
    private final List<String> questions = new CopyOnWriteArrayList<>();
    /** Bytes of each answer that are left out, with a length that fits the rest. */
    volatile int cutBytes;
    volatile boolean hangsUp;

    public SeedServer() throws IOException {
        SocksServer.run(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                SocksServer.run(() -> serve(client));
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    public void add(PublicKey nodeId, InetSocketAddress address) {
        add(Bech32.encodeBytes(Bech32.Encoding.BECH32, "ln", nodeId.toArray()), address);
    }

    /** @param address unresolved for a node that has only its SRV record */
    void add(String label, InetSocketAddress address) {
        nodes.put(label, address);
    }

    /** The names that were asked for. */
    public List<String> questions() {
        return List.copyOf(questions);
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            byte[] answer = answer(ByteBuffer.wrap(in.readNBytes(in.readUnsignedShort())));
            if (!hangsUp) {
                DataOutputStream out = new DataOutputStream(client.getOutputStream());
                out.writeShort(answer.length - cutBytes);
                out.write(answer, 0, answer.length - cutBytes);
            }
        }
    }

    private byte[] answer(ByteBuffer query) throws IOException {
        List<String> labels = new ArrayList<>();
        query.position(HEADER_SIZE);
        for (int length = query.get(); length > 0; length = query.get()) {
            byte[] label = new byte[length];
            query.get(label);
            labels.add(new String(label, StandardCharsets.US_ASCII));
        }
        String name = String.join(".", labels);
        questions.add(name);
        int type = query.getShort();
        boolean isOurs = name.endsWith("." + DOMAIN);
        List<byte[]> records = isOurs ? records(name, labels.getFirst(), type) : List.of();

        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (int field : new int[] {query.getShort(0), 0x8180 | (isOurs ? 0 : NAME_ERROR), 1, records.size(), 0, 0}) {
            out.writeShort(field);
        }
        out.write(query.array(), HEADER_SIZE, query.limit() - HEADER_SIZE);
        for (byte[] data : records) {
            for (int field : new int[] {POINTER | HEADER_SIZE, type, 1, 0, 60, data.length}) {
                out.writeShort(field);
            }
            out.write(data);
        }
        return bytes.toByteArray();
    }

    private List<byte[]> records(String name, String label, int type) {
        if (type == SRV && name.equals(NODES + DOMAIN)) {
            return nodes.entrySet().stream().map(node -> ByteBuffer.allocate(9 + node.getKey().length()).putInt(0)
                    .putShort((short) node.getValue().getPort()).put((byte) node.getKey().length())
                    .put(node.getKey().getBytes(StandardCharsets.US_ASCII))
                    .putShort((short) (POINTER | HEADER_SIZE + NODES.length())).array()).toList();
        }
        InetAddress host = nodes.containsKey(label) ? nodes.get(label).getAddress() : null;
        return host != null && type == (host.getAddress().length == 4 ? A : AAAA) ? List.of(host.getAddress())
                : List.of();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
