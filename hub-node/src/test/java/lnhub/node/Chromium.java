package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import lnhub.node.sandbox.processes.FreePort;
import org.junit.jupiter.api.Assumptions;

/** One tab of a Chromium without a window, driven over its DevTools protocol. */
final class Chromium implements AutoCloseable {
    private static final int HEIGHT = 900;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final Process process;
    private final WebSocket tab;

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                answers.add(text.toString());
                text.setLength(0);
            }
            return WebSocket.Listener.super.onText(socket, part, last);
        }
    }

    /** Skips the test where there is none. */
    Chromium(Path profile) throws IOException, InterruptedException {
        Optional<Path> program = Stream.of(System.getenv("PATH").split(":")).map(path -> Path.of(path, "chromium"))
                .filter(Files::isExecutable).findFirst();
        Assumptions.assumeTrue(program.isPresent(), "there is no Chromium on this machine");
        int port = FreePort.find();
        process = new ProcessBuilder(program.get().toString(), "--headless=new", "--no-sandbox", "--disable-gpu",
                "--disable-background-networking", "--hide-scrollbars", "--user-data-dir=" + profile,
                "--remote-debugging-port=" + port, "about:blank").redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        tab = Await.get(http.newWebSocketBuilder().buildAsync(Await.value("the browser", () -> tabAt(port)),
                new Answers()));
        width(1_280);
    }

    private static Optional<URI> tabAt(int port) {
        try (InputStream list = URI.create("http://127.0.0.1:" + port + "/json/list").toURL().openStream()) {
            return JSON.readTree(list).valueStream().filter(each -> each.path("type").asText().equals("page"))
                    .map(each -> URI.create(each.path("webSocketDebuggerUrl").asText())).findFirst();
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** No events are turned on, so the next message is the answer. */
    private JsonNode call(String method, Map<String, Object> parameters) {
        try {
            Await.get(tab.sendText(JSON.writeValueAsString(Map.of("id", 1, "method", method, "params", parameters)),
                    true));
            return JSON.readTree(answers.poll(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).required("result");
        } catch (IOException | InterruptedException failed) {
            throw new IllegalStateException(failed);
        }
    }

    void width(int pixels) {
        call("Emulation.setDeviceMetricsOverride",
                Map.of("width", pixels, "height", HEIGHT, "deviceScaleFactor", 1, "mobile", false));
    }

    void timezone(String name) {
        call("Emulation.setTimezoneOverride", Map.of("timezoneId", name));
    }

    void open(URI address) {
        call("Page.navigate", Map.of("url", address.toString()));
    }

    /** @return its value as text */
    String run(String script) {
        return call("Runtime.evaluate", Map.of("expression", script)).at("/result/value").asText();
    }

    /** What an element shows, with single spaces. */
    String text(String selector) {
        return run("document.querySelector('" + selector + "')?.innerText ?? ''").replaceAll("\\s+", " ");
    }

    /** Until an element shows all of these. @return what it shows then */
    String await(String selector, String... wanted) {
        AtomicReference<String> last = new AtomicReference<>();
        Await.holds(selector, Await.LIMIT, () -> {
            last.set(text(selector));
            return Stream.of(wanted).allMatch(last.get()::contains);
        });
        assertThat(last.get()).as("%s of %s", selector, text("body")).contains(wanted);
        return last.get();
    }

    /** @param whole the page, and not only what the window shows of it */
    void screenshot(Path file, boolean whole) throws IOException {
        JsonNode size = call("Page.getLayoutMetrics", Map.of()).path("cssContentSize");
        JsonNode image = call("Page.captureScreenshot", !whole ? Map.of() : Map.of("captureBeyondViewport", true,
                "clip", Map.of("x", 0, "y", 0, "width", size.path("width"), "height", size.path("height"),
                        "scale", 1)));
        Files.write(file, Base64.getDecoder().decode(image.path("data").asText()));
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        Await.get(process.onExit());
        http.shutdownNow();
    }
}
