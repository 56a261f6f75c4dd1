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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import lnhub.ops.TestAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.SamplePage;
import lnhub.ops.command.NodeClient;
import lnhub.ops.command.PageLink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page in a Chromium without a window, whose clock runs ahead whenever it waits for nothing but time. */
@Tag("ci")
@Timeout(300)
class PageInBrowserTest {
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final String MACAROON = "Grpc-Metadata-macaroon";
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

    /** Uses the table, and tells the page around it each step's first row and what does not fit. */
    private static final String USE_TABLE = """
            const told = [];
            const one = selector => document.querySelector(selector);
            const type = (selector, value) => {
              one(selector).value = value;
              one(selector).dispatchEvent(new Event('input', {bubbles: true}));
            };
            const look = () => {
              const tooWide = [...document.querySelectorAll('html, .scroll, .figures dd, td.number')]
                  .filter(each => each.scrollWidth > each.clientWidth + 1).map(each => each.className || each.tagName);
              told.push([innerWidth, document.querySelectorAll('#channels tr').length, one('.by-id').textContent,
                one('.by-local').textContent, one('#others').textContent.split('.')[0], ...tooWide].join(' '));
              parent.document.body.dataset.told = told.join('|');
            };
            [() => one('[data-sort=local]').click(), () => one('#next').click(), () => type('#find', '1857x1'),
              () => { type('#find', ''); type('#show', 'closed'); }, () => { }]
                .forEach((step, i) => setTimeout(() => { look(); step(); }, 5000 * (i + 1)));
            """;

    @TempDir
    private Path folder;
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger looks = new AtomicInteger();
    /** The address and the Referer of each request. */
    private final Set<String> addresses = ConcurrentHashMap.newKeySet();
    private HttpServer address;
    /** The fragment of what "hub page" prints. */
    private String link;
    private volatile String script = LOOK;

    private ApiServer serve(int channels, String peerAlias) throws IOException {
        ApiServer server = new SamplePage(channels, peerAlias).serve(folder);
        try (NodeClient admin = NodeClient.of(server.address(), folder)) {
            link = "#" + PageLink.onLoopback(admin, "localhost").getFragment();
        }
        return server;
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
                answer(asked, 200, "text/javascript", script);
                return;
            }
            addresses.add(asked.getRequestURI() + " " + asked.getRequestHeaders().get("Referer"));
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                    + to.restAddress().getPort() + asked.getRequestURI()));
            asked.getRequestHeaders().getOrDefault(MACAROON, List.of()).forEach(hex -> request.header(MACAROON, hex));
            HttpResponse<String> told = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            told.headers().firstValue("content-security-policy").ifPresent(policy ->
                    asked.getResponseHeaders().set("Content-Security-Policy",
                            policy.replace("frame-ancestors 'none'", "frame-ancestors 'self'")));
            answer(asked, told.statusCode(), told.headers().firstValue("content-type").orElseThrow(),
                    told.body().replace("</head>", "<script src=\"look.js\"></script></head>"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange asked, int status, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        asked.getResponseHeaders().set("Content-Type", type);
        asked.sendResponseHeaders(status, bytes.length);
        asked.getResponseBody().write(bytes);
    }

    /** The page after ten minutes, 390 pixels wide. */
    private String open(String fragment) throws Exception {
        return open(fragment, OPEN_MS);
    }

    private String open(String fragment, int openMs) throws Exception {
        Optional<Path> browser = Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
                .flatMap(path -> NAMES.stream().map(name -> Path.of(path, name))).filter(Files::isExecutable)
                .findFirst();
        assumeTrue(browser.isPresent(), "there is no Chromium on this machine");
        Path dom = folder.resolve("dom.html");
        Process process = new ProcessBuilder(Stream.of(browser.get().toString(), "--headless=new", "--no-sandbox",
                "--disable-gpu", "--user-data-dir=" + folder.resolve("profile"), "--window-size=390,900",
                "--virtual-time-budget=" + openMs, "--dump-dom",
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
        try (ApiServer server = serve(1, "<img src=x onerror=\"document.body.dataset.taken=1\">")) {
            address.createContext("/", asked -> pass(asked, server));
            String page = open(link + "&channel/" + SampleNode.SCID.value());
            assertThat(page).contains("2 things need you.", "Process 10.0.0.2:25520 does not answer.",
                    ">596,530<", ">399,000<", ">15<", "Routed in, 14 days", "&lt;img src=x onerror=",
                    "Fee rate: from 400 to 520 ppm", "Local balance: from 600,000 to 150,000 sat",
                    "Fees earned by day: 325 sat in all");
            assertThat(page).doesNotContain("<img", "data-taken");
            String[] look = page.substring(page.indexOf("data-look=\"") + 11).split("\"", 2)[0].split(" ");
            assertThat(look[1]).as("elements after ten minutes").isEqualTo(look[0]);
            assertThat(look[2]).as("pixels that are wider than the screen").isEqualTo("0");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheLinkShowsDataAndItsMacaroonStaysInNoAddress(boolean withLink) throws Exception {
        script = "setTimeout(() => document.documentElement.dataset.address = location.href, 3000);";
        try (ApiServer server = serve(1, "a peer's alias")) {
            address.createContext("/", asked -> pass(asked, server));
            String page = open(withLink ? link : "", 5_000);
            assertThat(page.contains("a peer's alias")).isEqualTo(withLink);
            assertThat(page.contains("A macaroon is needed.")).isEqualTo(!withLink);
            assertThat(page).contains("data-address=\"http://127.0.0.1:" + address.getAddress().getPort() + "/\"");
            assertThat(addresses).isNotEmpty().noneMatch(sent -> sent.contains(link.split("=")[1]));
        }
    }

    @Test
    void goesOnWhenAnotherProcessAnswers() throws Exception {
        try (ApiServer dies = serve(1, "as the first tells"); ApiServer lives = serve(1, "as the other tells")) {
            address.createContext("/", asked -> {
                int look = asked.getRequestURI().getPath().endsWith("overview") ? looks.incrementAndGet()
                        : looks.get();
                if (look > 2 && look < 10) {
                    asked.close();
                } else {
                    pass(asked, look < 10 ? dies : lives);
                }
            });
            assertThat(open(link)).contains("as the other tells", "2 things need you.")
                    .doesNotContain("as the first tells");
        }
    }

    /** In a frame, since Chromium makes no window narrower than 500 pixels. */
    @ParameterizedTest
    @ValueSource(ints = {390, 1_280})
    void aThousandChannelsAreSortedSearchedAndPagedAndFit(int width) throws Exception {
        script = USE_TABLE;
        try (ApiServer server = serve(1_000, "a peer with 32 bytes of an alias")) {
            address.createContext("/", asked -> pass(asked, server));
            address.createContext("/frame", asked -> {
                try (asked) {
                    answer(asked, 200, "text/html",
                            "<iframe src='/" + link + "' width=" + width + " height=900></iframe>");
                }
            });
            String told = open("frame", 30_000).replaceAll("(?s).*data-told=\"(.*?)\".*", "$1");
            assertThat(told.split("\\|")).containsExactly(
                    width + " 25 103x1x1 596,530 1 to 25 of 1,006",
                    width + " 25 876226x1x1 88,800,595,642 1 to 25 of 1,006",
                    width + " 25 854301x1x1 9,253,442 26 to 50 of 1,006",
                    width + " 1 1857x1x1 614,306 1 to 1 of 1",
                    width + " 3 877103x1x1 \u2013 1 to 3 of 3");
        }
    }
}
