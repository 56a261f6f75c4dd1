package lnhub.ops.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.ops.api.ApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page in a Chromium without a window, whose clock runs ahead whenever it waits for nothing but time. */
@Tag("ci")
@Timeout(300)
class PageInBrowserTest {
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final int SECONDS = 120;
    private static final int OPEN_MS = 600_000;
    /** How many elements there are early and late, and what is wider than the screen. */
    private static final String LOOK = """
            const look = [];
            const count = () => look.push(document.querySelectorAll('*').length);
            setTimeout(count, 5000);
            setTimeout(() => {
              count();
              const root = document.documentElement;
              root.dataset.look = look.join(' ') + ' ' + (root.scrollWidth - root.clientWidth);
            }, 590000);
            """;

    @TempDir
    private Path folder;
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger looks = new AtomicInteger();
    private HttpServer address;

    private static FakeNode node(String peerAlias) {
        FakeNode node = new FakeNode();
        node.peerAlias = peerAlias;
        return node;
    }

    private ApiServer serve(FakeNode node) throws IOException {
        return ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, node,
                TestAccess.open(folder, "seed", new TestAccess.Ids()).pageHere(true), TestAccess.PROCESS);
    }

    @BeforeEach
    void listen() throws IOException {
        address = HttpServer.create(TestAccess.ANY_PORT, 0);
        address.start();
    }

    @AfterEach
    void stop() {
        address.stop(0);
        client.shutdownNow();
    }

    /** What a load balancer does; and it adds the script that looks. */
    private void pass(HttpExchange asked, ApiServer to) throws IOException {
        try (asked) {
            if (asked.getRequestURI().getPath().equals("/look.js")) {
                answer(asked, "text/javascript", LOOK);
                return;
            }
            HttpResponse<String> told = client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                    + to.restAddress().getPort() + asked.getRequestURI())).build(),
                    HttpResponse.BodyHandlers.ofString());
            told.headers().firstValue("content-security-policy").ifPresent(policy ->
                    asked.getResponseHeaders().set("Content-Security-Policy", policy));
            answer(asked, told.headers().firstValue("content-type").orElseThrow(),
                    told.body().replace("</head>", "<script src=\"look.js\"></script></head>"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange asked, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        asked.getResponseHeaders().set("Content-Type", type);
        asked.sendResponseHeaders(200, bytes.length);
        asked.getResponseBody().write(bytes);
    }

    /** The page after ten minutes, 390 pixels wide. */
    private String open(String fragment) throws Exception {
        Optional<Path> browser = Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
                .flatMap(path -> NAMES.stream().map(name -> Path.of(path, name))).filter(Files::isExecutable)
                .findFirst();
        assumeTrue(browser.isPresent(), "there is no Chromium on this machine");
        Path dom = folder.resolve("dom.html");
        Process process = new ProcessBuilder(Stream.of(browser.get().toString(), "--headless=new", "--no-sandbox",
                "--disable-gpu", "--user-data-dir=" + folder.resolve("profile"), "--window-size=390,900",
                "--virtual-time-budget=" + OPEN_MS, "--dump-dom",
                "http://127.0.0.1:" + address.getAddress().getPort() + "/" + fragment).toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD).redirectOutput(dom.toFile()).start();
        if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
            throw new IOException("the browser has not shown the page within " + SECONDS + " s");
        }
        return Files.readString(dom);
    }

    @Test
    void showsWhatTheApiSaysAndTakesNamesForText() throws Exception {
        try (ApiServer server = serve(node("<img src=x onerror=\"document.body.dataset.taken=1\">"))) {
            address.createContext("/", asked -> pass(asked, server));
            String page = open("#channel/" + FakeNode.SCID.value());
            assertThat(page).contains("2 things need you.", "Process 10.0.0.2:25520 does not answer.",
                    ">596,530<", ">399,000<", ">15.4<", "Came in by it", "&lt;img src=x onerror=",
                    "Fee rate: from 400 to 520 millionths", "Our balance: from 600,000 to 150,000 sat",
                    "Earned by day: 325 sat in all");
            assertThat(page).doesNotContain("<img", "data-taken");
            String[] look = page.substring(page.indexOf("data-look=\"") + 11).split("\"", 2)[0].split(" ");
            assertThat(look[1]).as("elements after ten minutes").isEqualTo(look[0]);
            assertThat(look[2]).as("pixels that are wider than the screen").isEqualTo("0");
        }
    }

    @Test
    void goesOnWhenAnotherProcessAnswers() throws Exception {
        try (ApiServer dies = serve(node("as the first tells")); ApiServer lives = serve(node("as the other tells"))) {
            address.createContext("/", asked -> {
                int look = asked.getRequestURI().getPath().endsWith("overview") ? looks.incrementAndGet() : 0;
                if (look > 2 && look < 10) {
                    asked.close();
                } else {
                    pass(asked, look < 10 ? dies : lives);
                }
            });
            assertThat(open("")).contains("as the other tells", "2 things need you.")
                    .doesNotContain("as the first tells");
        }
    }
}
