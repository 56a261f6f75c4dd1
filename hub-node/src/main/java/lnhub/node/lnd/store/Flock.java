package lnhub.node.lnd.store;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A lock by flock(2), as bbolt takes it. Java's {@code FileLock} uses fcntl(2), and the two do not see each other. */
final class Flock implements Closeable {
    private static final int LOCK_SH = 1;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;
    private static final int EWOULDBLOCK = System.getProperty("os.name").equals("Linux") ? 11 : 35;

    private final MemorySegment stream;
    private boolean closed;

    private record Result(Object value, int errno) {
    }

    private Flock(MemorySegment stream) {
        this.stream = stream;
    }

    /** Empty if another holder is in the way. */
    static Optional<Flock> tryLock(Path file, boolean exclusive) throws IOException {
        Result opened;
        try (Arena arena = Arena.ofConfined()) {
            // Not open(2), whose flags differ by platform. NFS wants write access for an exclusive lock, and "e"
            // keeps child processes from inheriting it.
            opened = call("fopen", FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS),
                    arena.allocateFrom(file.toString()), arena.allocateFrom(exclusive ? "r+e" : "re"));
        }
        if (opened.value().equals(MemorySegment.NULL)) {
            throw new IOException(file + " cannot be opened for locking: errno " + opened.errno());
        }
        Flock lock = new Flock((MemorySegment) opened.value());
        Object descriptor = call("fileno", FunctionDescriptor.of(JAVA_INT, ADDRESS), lock.stream).value();
        Result locked = call("flock", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT), descriptor,
                (exclusive ? LOCK_EX : LOCK_SH) | LOCK_NB);
        if (locked.value().equals(0)) {
            return Optional.of(lock);
        }
        lock.close();
        if (locked.errno() != EWOULDBLOCK) {
            throw new IOException(file + " cannot be locked, so a running lnd would go unnoticed: errno "
                    + locked.errno());
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            call("fclose", FunctionDescriptor.of(JAVA_INT, ADDRESS), stream);
        }
    }

    @SuppressWarnings("restricted")
    private static Result call(String function, FunctionDescriptor type, Object... arguments) throws IOException {
        Linker linker = Linker.nativeLinker();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            List<Object> all = new ArrayList<>(List.of(arguments));
            all.addFirst(state);
            Object value = linker.downcallHandle(linker.defaultLookup().findOrThrow(function), type,
                    Linker.Option.captureCallState("errno")).invokeWithArguments(all);
            // On Linux and macOS errno is the state's only field.
            return new Result(value, state.get(JAVA_INT, 0));
        } catch (Throwable failed) {
            throw new IOException("the C library's " + function + " cannot be called: " + failed, failed);
        }
    }
}
