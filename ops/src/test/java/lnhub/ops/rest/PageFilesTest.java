package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of the page, and what is answered without TLS. */
class PageFilesTest {
    private static final List<String> SCRIPTS = List.of("page.js", "dom.js", "charts.js", "show.js", "story.js");

    private static String text(String name) throws IOException {
        try (InputStream file = PageFiles.class.getResourceAsStream("page/" + name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static boolean isForPage(HttpMethod method, String host, String path) {
        HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, path);
        request.headers().set(HttpHeaderNames.HOST, host);
        return PageFiles.isForPage(request, path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:8080", "127.0.0.1", "127.0.0.1:80", "[::1]:8080", "LOCALHOST"})
    void browsersOfThisMachineGetThePage(String host) {
        assertThat(isForPage(HttpMethod.GET, host, "/")).isTrue();
        assertThat(isForPage(HttpMethod.GET, host, "/hub/overview")).isTrue();
    }

    /** The last ones are names that somebody else may have lead to this machine, to read what a browser here sees. */
    @ParameterizedTest
    @CsvSource({"GET, localhost, /v1/getinfo", "POST, localhost, /hub/overview", "GET, evil.example, /hub/overview",
        "GET, localhost.evil.example, /", "GET, 127.0.0.1.evil.example, /", "GET, '', /"})
    void nothingElseIsAnsweredWithoutTls(String method, String host, String path) {
        assertThat(isForPage(HttpMethod.valueOf(method), host, path)).isFalse();
    }

    @Test
    void whatThePageNamesIsServed() throws IOException {
        List<String> named = Pattern.compile("(?:href|src)=\"([^\"]+)\"").matcher(text("index.html")).results()
                .map(found -> found.group(1)).toList();
        assertThat(named).hasSize(3).allSatisfy(path ->
                assertThat(PageFiles.find(HttpMethod.GET, "/" + path)).isPresent());
        for (String script : SCRIPTS) {
            assertThat(Pattern.compile("from '\\./([^']+)'").matcher(text(script)).results()
                    .map(found -> found.group(1))).allSatisfy(path ->
                            assertThat(PageFiles.find(HttpMethod.GET, "/hub/" + path)).isPresent());
        }
        FullHttpResponse page = (FullHttpResponse) PageFiles.find(HttpMethod.GET, "/").orElseThrow();
        assertThat(page.headers().get(HttpHeaderNames.CONTENT_SECURITY_POLICY)).startsWith("default-src 'none'");
        assertThat(PageFiles.find(HttpMethod.POST, "/")).isEmpty();
        assertThat(PageFiles.find(HttpMethod.GET, "/hub/index.html")).isEmpty();
    }

    /** Whatever peers call themselves stays text. */
    @Test
    void noScriptWritesHtml() throws IOException {
        for (String script : SCRIPTS) {
            assertThat(text(script).replace("http://www.w3.org/2000/svg", "")).doesNotContain("innerHTML", "outerHTML",
                    "insertAdjacentHTML", "document.write", "eval(", "http:", "https:");
        }
    }

    @Test
    void linesAreNoWiderThanInJava() throws IOException {
        for (String name : List.of("index.html", "page.css", "page.js", "dom.js", "charts.js", "show.js", "story.js")) {
            assertThat(text(name).lines()).as(name)
                    .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(120));
        }
    }
}
