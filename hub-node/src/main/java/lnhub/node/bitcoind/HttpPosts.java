package lnhub.node.bitcoind;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * JSON that is posted to one address, and the answer: however slowly that comes, but not one that has stopped. By the
 * JDK's older client. The newer one took a young JVM a tenth of a start, and its timeout ends with an answer's head.
 */
final class HttpPosts implements AutoCloseable {
    /** Not let in, or busy: the body is of no matter, and behind a 401 the client keeps it back. */
    private static final Set<Integer> SAYS_ALL = Set.of(401, 403, 503);

    private final URI uri;
    private final Duration silence;
    private final int mostBytes;
    /** Virtual ones: whoever interrupts such a thread closes the socket that it waits for. */
    private final Set<Thread> underWay = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param body empty where it is too long */
    record Answer(int status, byte[] body, boolean isTooLong) {
    }

    /** @param silence for how long it may not connect, not take a request, or say nothing */
    HttpPosts(URI uri, Duration silence, int mostBytes) {
        this.uri = uri;
        this.silence = silence;
        this.mostBytes = mostBytes;
    }

    /**
     * Once, whatever happens: the client repeats nothing by itself.
     *
     * @param longer how much longer than usual the answer may take
     * @throws SocketTimeoutException after the silence
     */
    Answer post(String authorization, byte[] json, Duration longer) throws IOException, InterruptedException {
        FutureTask<Answer> answer = new FutureTask<>(() -> exchange(authorization, json, longer));
        Thread thread = Thread.ofVirtual().name("bitcoind").start(answer);
        try {
            return answer.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (InterruptedException ended) {
            thread.interrupt();
            throw ended;
        }
    }

    private Answer exchange(String authorization, byte[] json, Duration longer) throws IOException {
        underWay.add(Thread.currentThread());
        try {
            if (closed) {
                throw new IOException("closed");
            }
            HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
            http.setConnectTimeout((int) silence.toMillis());
            http.setReadTimeout((int) silence.plus(longer).toMillis());
            http.setInstanceFollowRedirects(false);
            http.setRequestProperty("Authorization", authorization);
            http.setRequestProperty("Content-Type", "application/json");
            http.setDoOutput(true);
            // What it has not kept it cannot send again.
            http.setFixedLengthStreamingMode(json.length);
            try {
                write(http, json);
                return read(http);
            } catch (IOException failed) {
                http.disconnect();
                throw failed;
            }
        } finally {
            underWay.remove(Thread.currentThread());
        }
    }

    /** No socket has a timeout for that. */
    private void write(HttpURLConnection http, byte[] json) throws IOException {
        http.connect();
        Thread writer = Thread.currentThread();
        CompletableFuture<Void> written = new CompletableFuture<>();
        written.orTimeout(silence.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> {
            writer.interrupt();
            return null;
        });
        try (OutputStream out = http.getOutputStream()) {
            out.write(json);
        } finally {
            written.complete(null);
        }
        // The client keeps quiet about a write that has failed.
        if (written.isCompletedExceptionally()) {
            throw new SocketTimeoutException("the request was not taken");
        }
    }

    private Answer read(HttpURLConnection http) throws IOException {
        int status = http.getResponseCode();
        long length = http.getContentLengthLong();
        if (length > mostBytes) {
            http.disconnect();
            return new Answer(status, new byte[0], true);
        }
        try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream()
                : http.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readNBytes(mostBytes + 1);
            // The client takes a head that has broken off for a whole one.
            boolean broken = body.length < length || body.length == 0 && length < 0;
            if (body.length > mostBytes || broken && !SAYS_ALL.contains(status)) {
                throw new IOException("the answer has broken off, or has no end, after " + body.length + " bytes");
            }
            return new Answer(status, body, false);
        }
    }

    /** What is under way fails. */
    @Override
    public void close() {
        closed = true;
        underWay.forEach(Thread::interrupt);
    }
}
