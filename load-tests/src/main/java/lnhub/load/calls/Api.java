package lnhub.load.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.stub.ClientCalls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.rest.RestServer;

/** The interfaces of a running node. Each prepares a call, so that only the call itself is timed. */
final class Api implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    /** Verb, path and method. */
    private static final List<String[]> ROUTES = Call.lines(RestServer.class.getResourceAsStream("paths.txt")).stream()
            .map(line -> line.split(" ")).toList();

    private final Addresses addresses;
    private final String macaroon;
    private final NodeClient grpc;
    private final HttpClient http;

    /**
     * @param folder with the certificate and the macaroons
     * @param client {@code hub} or {@code lncli}, and the options that lead it to this node
     */
    record Addresses(InetSocketAddress lightning, InetSocketAddress grpc, InetSocketAddress rest, Path folder,
            UnaryOperator<List<String>> client) {

        static Addresses free(Path folder, BiFunction<String, List<String>, List<String>> client) throws IOException {
            InetSocketAddress grpc = freeAddress();
            return new Addresses(freeAddress(), grpc, freeAddress(), folder,
                    arguments -> client.apply(NodeFile.text(grpc), arguments));
        }

        private static InetSocketAddress freeAddress() throws IOException {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.find());
        }
    }

    /** @throws IOException while the node has not written its certificate and macaroons */
    Api(Addresses addresses) throws IOException {
        this.addresses = addresses;
        ClientAccess access = ClientAccess.of(addresses.folder());
        macaroon = access.macaroon().orElseThrow();
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trusting(access.certificate()))
                .build();
        grpc = new NodeClient(addresses.grpc(), access);
    }

    private static SSLContext trusting(Path certificate) throws IOException {
        return ((JdkSslContext) SslContextBuilder.forClient().sslProvider(SslProvider.JDK)
                .trustManager(certificate.toFile()).build()).context();
    }

    /** For what is not timed. @param request with single quotes. @return the last message of the answer */
    JsonNode ask(String method, String request) throws IOException {
        Message answer = grpc(Call.method(method), request.replace('\'', '"'), false).get();
        return JSON.readTree(JsonFormat.printer().preservingProtoFieldNames().print(answer));
    }

    /** @param first whether a stream is left at its first message, or read to its last */
    <Q, A> Supplier<Message> grpc(MethodDescriptor<Q, A> method, String request, boolean first) throws IOException {
        Message.Builder message = ((Message) ((PrototypeMarshaller<Q>) method.getRequestMarshaller())
                .getMessagePrototype()).newBuilderForType();
        JsonFormat.parser().merge(request, message);
        Q parsed = method.parseRequest(message.build().toByteString().newInput());
        return () -> {
            ClientCall<Q, A> call = grpc.lightning().getChannel().newCall(method,
                    CallOptions.DEFAULT.withDeadlineAfter(PATIENCE));
            if (method.getType().serverSendsOneMessage()) {
                return (Message) ClientCalls.blockingUnaryCall(call, parsed);
            }
            Iterator<A> stream = ClientCalls.blockingServerStreamingCall(call, parsed);
            A last = stream.next();
            while (!first && stream.hasNext()) {
                last = stream.next();
            }
            call.cancel("enough was read", null);
            return (Message) last;
        };
    }

    static boolean hasRoute(MethodDescriptor<?, ?> method) {
        return route(method).isPresent();
    }

    private static Optional<String[]> route(MethodDescriptor<?, ?> method) {
        return ROUTES.stream().filter(route -> route[2].equals(method.getFullMethodName())).findFirst();
    }

    Callable<String> rest(MethodDescriptor<?, ?> method, String request, boolean first) throws IOException {
        String[] route = route(method).orElseThrow();
        boolean hasBody = route[0].equals("POST");
        HttpRequest prepared = HttpRequest.newBuilder(URI.create("https://" + NodeFile.text(addresses.rest())
                        + target(route[1], JSON.readTree(request), hasBody)))
                .header("Grpc-Metadata-macaroon", macaroon).timeout(PATIENCE)
                .method(route[0], hasBody ? BodyPublishers.ofString(request) : BodyPublishers.noBody()).build();
        return () -> {
            HttpResponse<InputStream> response = http.send(prepared, BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                String text = first ? new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)).readLine()
                        : new String(body.readAllBytes(), StandardCharsets.UTF_8);
                if (response.statusCode() != HttpURLConnection.HTTP_OK || text.startsWith("{\"error\"")) {
                    throw new IOException("HTTP " + response.statusCode() + ": " + text);
                }
                return text;
            }
        };
    }

    /** The path with the request's fields in it, and the others in the query unless there is a body. */
    static String target(String pattern, JsonNode request, boolean hasBody) {
        String path = pattern;
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (Map.Entry<String, String> field : fields("", request).toList()) {
            // Bytes are in the base 64 of URLs there.
            String value = URLEncoder.encode(field.getValue().replace('+', '-').replace('/', '_'),
                    StandardCharsets.UTF_8);
            if (path.contains("{" + field.getKey() + "}")) {
                path = path.replace("{" + field.getKey() + "}", value);
            } else if (!hasBody) {
                query.add(URLEncoder.encode(field.getKey(), StandardCharsets.UTF_8) + "=" + value);
            }
        }
        return path + query;
    }

    private static Stream<Map.Entry<String, String>> fields(String name, JsonNode value) {
        if (value.isValueNode()) {
            return Stream.of(Map.entry(name, value.asText()));
        }
        // The only map that a query has here is that of lnd's amounts by address.
        String within = name.isEmpty() ? "%s" : name.equals("AddrToAmount") ? name + "[%s]" : name + ".%s";
        return value.propertyStream().flatMap(field -> fields(within.formatted(field.getKey()), field.getValue()));
    }

    Callable<String> commandLine(String arguments) {
        ProcessBuilder command = new ProcessBuilder(addresses.client().apply(List.of(arguments.split(" "))))
                .redirectErrorStream(true);
        return () -> {
            Process client = command.start();
            client.getOutputStream().close();
            String printed = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (client.waitFor() != 0) {
                throw new IOException("exit status " + client.exitValue() + ": " + printed);
            }
            return printed;
        };
    }

    @Override
    public void close() {
        grpc.close();
        http.shutdownNow();
    }
}
