package lnhub.persistence.tables;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.Callable;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RandomAccessStore;

/**
 * Keeps H2's file near the size of its contents. Each commit writes whole pages anew, and the old ones stay between
 * others that are still needed. H2 tidies that up by itself only where it may write commits later, and an event that a
 * peer was told of must not be written later.
 */
final class EmbeddedFile {
    /** Of a file with less in use, those parts are written anew of which no more is. */
    private static final int LEAST_IN_USE_PERCENT = 70;
    /** What is written anew at a time, in bytes: commits wait for it. */
    private static final int STEP = 2 << 20;
    /** Where more of the file is free, what lies at its end is moved into gaps, so many bytes at a time. */
    private static final int LEAST_TAKEN_PERCENT = 85;
    private static final long MOVED = 3 << 20;
    /** Not to gain fewer bytes: each time H2 flushes the disk up to five times, and all commits wait for it. */
    private static final long LEAST_FREE = 4 << 20;

    /**
     * What H2 does by itself. Its public way to the same takes what is oldest first, nearly all of which is in use: a
     * small node's contents were copied twice a second, and the copies were what filled the file.
     */
    private static final MethodHandle REWRITE = find(FileStore.class, "rewriteChunks",
            MethodType.methodType(boolean.class, int.class, int.class));
    private static final MethodHandle ALONE = find(MVStore.class, "tryExecuteUnderStoreLock",
            MethodType.methodType(Object.class, Callable.class));

    private EmbeddedFile() {
    }

    private static MethodHandle find(Class<?> of, String name, MethodType type) {
        try {
            return MethodHandles.privateLookupIn(of, MethodHandles.lookup()).findVirtual(of, name, type);
        } catch (ReflectiveOperationException otherVersion) {
            throw new ExceptionInInitializerError(otherVersion);
        }
    }

    /** Nobody else may write meanwhile, see {@link lnhub.persistence.journal.OneWriterH2}. */
    static void compact(MVStore store) {
        FileStore<?> file = store.getFileStore();
        if (file.getChunksFillRate() < LEAST_IN_USE_PERCENT) {
            Callable<Object> rewrite = () -> call(REWRITE, file, STEP, LEAST_IN_USE_PERCENT);
            call(ALONE, store, rewrite);
        }
        int takenPercent = file.getFillRate();
        if (takenPercent < LEAST_TAKEN_PERCENT && file.size() * (100 - takenPercent) / 100 >= LEAST_FREE
                && file instanceof RandomAccessStore gaps) {
            gaps.compactMoveChunks(LEAST_TAKEN_PERCENT, MOVED, store);
        }
    }

    private static Object call(MethodHandle method, Object... arguments) {
        try {
            return method.invokeWithArguments(arguments);
        } catch (RuntimeException | Error failed) {
            throw failed;
        } catch (Throwable failed) {
            throw new IllegalStateException(failed);
        }
    }
}
