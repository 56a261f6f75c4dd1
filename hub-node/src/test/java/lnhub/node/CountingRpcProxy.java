package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Passes one node's calls on to bitcoind, and counts some of them. */
final class CountingRpcProxy implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger count = new AtomicInteger();

    CountingRpcProxy(URI bitcoind, Predicate<JsonNode> counted) throws IOException {
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] call = exchange.getRequestBody().readAllBytes();
                count.addAndGet(counted.test(JSON.readTree(call)) ? 1 : 0);
                pass(exchange, call, bitcoind);
            }
        });
        server.start();
    }

    private void pass(HttpExchange exchange, byte[] call, URI bitcoind) throws IOException {
        HttpResponse<byte[]> answer = client.sendAsync(HttpRequest.newBuilder(bitcoind)
                .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(call)).build(), HttpResponse.BodyHandlers.ofByteArray())
                .join();
        exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
        exchange.getResponseBody().write(answer.body());
    }

    /** For the node, under hub. */
    String settings() {
        return "chain.rpc-url = \"http://" + NodeFile.text(server.getAddress()) + "\"";
    }

    int count() {
        return count.get();
    }

    @Override
    public void close() {
        server.stop(0);
        client.shutdownNow();
    }
}
