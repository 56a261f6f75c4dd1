package lnhub.node.lnd.store;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** The files, locks and connections of one store. They are closed in reverse order, even if one fails. */
final class Resources implements Closeable {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    <T extends AutoCloseable> T add(T resource) {
        open.push(resource);
        return resource;
    }

    @Override
    public void close() throws IOException {
        if (open.isEmpty()) {
            return;
        }
        AutoCloseable last = open.pop();
        try (Closeable _ = this) {
            last.close();
        } catch (Exception failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }
}
