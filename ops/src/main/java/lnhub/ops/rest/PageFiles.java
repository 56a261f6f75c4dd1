package lnhub.ops.rest;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of the page that the hub serves itself, for everybody: what it shows comes from the API. */
final class PageFiles {
    private static final String FOLDER = "/hub/";
    private static final Map<String, String> TYPES = Map.of("html", "text/html; charset=utf-8", "css", "text/css",
            "js", "text/javascript", "svg", "image/svg+xml");
    private static final Map<String, byte[]> FILES = Stream.of("index.html", "page.css", "page.js", "dom.js",
            "charts.js", "show.js", "story.js", "table.js", "icon.svg").collect(Collectors.toUnmodifiableMap(
                    name -> name.equals("index.html") ? "/" : FOLDER + name, PageFiles::read));
    /** Nothing but these files runs or is shown, and nobody puts the page into one of his own. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    /** What browsers of this machine call it. Other sites may have their names lead here, to read what it shows. */
    private static final Pattern HERE = Pattern.compile("(localhost|127(\\.[0-9]+){3}|\\[::1])(:[0-9]+)?");

    private PageFiles() {
    }

    private static byte[] read(String name) {
        try (InputStream file = PageFiles.class.getResourceAsStream("page/" + name)) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a request without TLS is one of the page, which only looks. Any site may open web sockets, and read. */
    static boolean isForPage(HttpRequest request, String path) {
        String host = request.headers().get(HttpHeaderNames.HOST, "").toLowerCase(Locale.ROOT);
        return request.method().equals(HttpMethod.GET) && HERE.matcher(host).matches()
                && (path.equals("/") || path.startsWith(FOLDER)) && !Upgrade.isWanted(request.headers());
    }

    static Optional<HttpObject> find(HttpMethod method, String path) {
        return method.equals(HttpMethod.GET) ? Optional.ofNullable(FILES.get(path)).map(bytes -> file(path, bytes))
                : Optional.empty();
    }

    private static HttpObject file(String path, byte[] bytes) {
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK,
                Unpooled.wrappedBuffer(bytes));
        HttpHeaders headers = response.headers();
        headers.set(HttpHeaderNames.CONTENT_TYPE,
                TYPES.get(path.equals("/") ? "html" : path.substring(path.lastIndexOf('.') + 1)));
        headers.set(HttpHeaderNames.CONTENT_LENGTH, bytes.length);
        headers.set(HttpHeaderNames.CACHE_CONTROL, "no-cache");
        headers.set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        return response;
    }
}
