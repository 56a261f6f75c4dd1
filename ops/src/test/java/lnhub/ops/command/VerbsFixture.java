package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.FeesGrpc;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.hubrpc.SplicesGrpc;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.verrpc.VersionerGrpc;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.ops.wtclientrpc.WatchtowerClientGrpc;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Runs commands against a gRPC server whose RPCs record the request and give a canned response, by default an empty
 * one.
 *
 * <p>Requests and responses are written as the RPC's name and the message in protobuf's text format, and several are
 * separated by semicolons: {@code LookupInvoice r_hash: x'beef'; GetInfo}. {@code x'beef'} stands for bytes, and
 * {@code $TXID} for {@link #TXID}, in command lines too.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class VerbsFixture {
    static final String TXID = "01" + "00".repeat(31);
    private static final Pattern BYTES = Pattern.compile("\\bx'(\\p{XDigit}*)'");
    private static final List<ServiceDescriptor> SERVICES = List.of(LightningGrpc.getServiceDescriptor(),
            RouterGrpc.getServiceDescriptor(), WalletKitGrpc.getServiceDescriptor(), HubGrpc.getServiceDescriptor(),
            InvoicesGrpc.getServiceDescriptor(), PeersGrpc.getServiceDescriptor(), StateGrpc.getServiceDescriptor(),
            VersionerGrpc.getServiceDescriptor(), BooksGrpc.getServiceDescriptor(), FeesGrpc.getServiceDescriptor(),
            OffersGrpc.getServiceDescriptor(), SplicesGrpc.getServiceDescriptor(),
            WatchtowerClientGrpc.getServiceDescriptor());

    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();
    Path folder;
    ApiServer server;
    private final List<Map.Entry<String, Message>> requests = new CopyOnWriteArrayList<>();
    private final Map<String, List<String>> responses = new ConcurrentHashMap<>();

    @Command(name = "hub")
    private static final class Root { }

    /** Registers the RPCs for which a canned response is not enough. Their requests are not recorded. */
    void register(Rpcs rpcs, ServerAccess access) {
    }

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        folder = data;
        server = serve(TestAccess.open(folder, "seed", new TestAccess.Ids()));
    }

    ApiServer serve(ServerAccess access) throws IOException {
        Rpcs rpcs = new Rpcs();
        register(rpcs, access);
        List<String> registered = rpcs.services().stream().flatMap(service -> service.getMethods().stream())
                .map(ServerMethodDefinition::getMethodDescriptor).map(MethodDescriptor::getFullMethodName).toList();
        SERVICES.stream().flatMap(service -> service.getMethods().stream())
                .filter(rpc -> rpc.getType().clientSendsOneMessage() && !registered.contains(rpc.getFullMethodName()))
                .forEach(rpc -> stub(rpcs, rpc));
        return ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, rpcs.services(), access);
    }

    private <Q, A> void stub(Rpcs rpcs, MethodDescriptor<Q, A> rpc) {
        Message empty = (Message) rpc.parseResponse(InputStream.nullInputStream());
        rpcs.streaming(rpc, (request, caller) -> {
            requests.add(Map.entry(rpc.getBareMethodName(), (Message) request));
            for (String response : responses.getOrDefault(rpc.getBareMethodName(), List.of(""))) {
                caller.onNext(rpc.parseResponse(parse(response, empty).toByteString().newInput()));
            }
            caller.onCompleted();
        });
    }

    @BeforeEach
    void forgetResponses() {
        responses.clear();
    }

    @AfterAll
    void stop() {
        server.close();
    }

    /** Sets what RPCs respond in this test. A stream is named once for each of its messages. */
    void respond(String messages) {
        split(messages).forEach(message -> responses.put(message.getKey(), new ArrayList<>()));
        split(messages).forEach(message -> responses.get(message.getKey()).add(message.getValue()));
    }

    private static List<Map.Entry<String, String>> split(String messages) {
        return Stream.of(messages.split(";")).map(message -> (message.strip() + " ").split("\\s", 2))
                .map(parts -> Map.entry(parts[0], parts[1])).toList();
    }

    static Message parse(String text, Message type) {
        Message.Builder message = type.newBuilderForType();
        try {
            TextFormat.merge(BYTES.matcher(text.replace("$TXID", TXID)).replaceAll(hex ->
                    Matcher.quoteReplacement("'" + hex.group(1).replaceAll("..", "\\\\x$0") + "'")), message);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(text, e);
        }
        return message.build();
    }

    /** The command succeeds, and sends these requests and no others. */
    void assertSends(String line, String expected) {
        assertThat(type(line)).as(err.toString()).isZero();
        assertSent(expected);
    }

    /** The last command has sent these requests and no others. */
    void assertSent(String expected) {
        assertThat(requests).zipSatisfy(split(expected), (sent, wanted) -> {
            assertThat(sent.getKey()).isEqualTo(wanted.getKey());
            assertThat(sent.getValue()).isEqualTo(parse(wanted.getValue(), sent.getValue()));
        });
    }

    /** @param printed part of the standard output and error, with one space for each run of white space */
    void assertPrints(String line, String responded, int status, String printed) {
        respond(responded);
        assertThat(type(line)).as(err.toString()).isEqualTo(status);
        assertThat((out.toString() + err).replaceAll("\\s+", " ")).contains(printed.replace("$TXID", TXID));
    }

    /** The command line is refused with this cause, and nothing is sent. */
    void assertUsageError(String line, String cause) {
        assertThat(type(line)).as(err.toString()).isEqualTo(2);
        assertThat(err.toString().lines().findFirst().orElseThrow()).contains(cause);
        assertThat(requests).isEmpty();
    }

    /** The last request of the last command. */
    <T extends Message> T sent(Class<T> type) {
        return type.cast(requests.getLast().getValue());
    }

    /** @param line words with spaces between them */
    int type(String line) {
        return run(line.replace("$TXID", TXID).split(" +"));
    }

    int run(String... arguments) {
        return plain(Stream.concat(Stream.of(arguments), Stream.of("--rpcserver",
                "127.0.0.1:" + server.address().getPort(), "--data-folder", folder.toString())).toArray(String[]::new));
    }

    /** Without the options that name the server. */
    int plain(String... arguments) {
        requests.clear();
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        CommandLine hub = new CommandLine(new Root());
        // Reading the annotations of all commands would take most of a test's time.
        Stream.concat(Verbs.all().stream(), Verbs.cluster().stream())
                .filter(verb -> List.of(arguments).contains(verb.getClass().getAnnotation(Command.class).name()))
                .forEach(hub::addSubcommand);
        return Arguments.readAsTyped(hub).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    JsonNode json(String... arguments) throws IOException {
        assertThat(run(arguments)).as(err.toString()).isZero();
        return new ObjectMapper().readTree(out.toString());
    }
}
