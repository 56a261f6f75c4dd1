package lnhub.node.wallet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Predicate;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.protocol.units.Bytes;

/** What a wallet must not forget, in memory; whoever took it last may write. */
final class MemoryWalletStore {
    private Bytes content;
    private WalletStore holder;
    private boolean refusing;
    private Predicate<String> silent = text -> false;

    /** @param takenOver run when a write finds that another has taken it */
    WalletStore store(Runnable takenOver) {
        return new WalletStore() {
            @Override
            public Bytes take(Bytes initial, Consumer<Bytes> check) {
                synchronized (MemoryWalletStore.this) {
                    Bytes found = content == null ? initial : content;
                    check.accept(found);
                    content = found;
                    holder = this;
                    return found;
                }
            }

            @Override
            public boolean isKept() {
                synchronized (MemoryWalletStore.this) {
                    return content != null;
                }
            }

            @Override
            public void write(Bytes next) {
                synchronized (MemoryWalletStore.this) {
                    requireHeld();
                    if (refusing) {
                        throw new UncheckedIOException(new IOException("nothing is kept"));
                    }
                    content = next;
                    if (silent.test(text())) {
                        throw new UncheckedIOException(new IOException("it is not said that it is kept"));
                    }
                }
            }

            @Override
            public void requireHeld() {
                synchronized (MemoryWalletStore.this) {
                    if (holder != this) {
                        takenOver.run();
                        throw new WalletTakenOver();
                    }
                }
            }
        };
    }

    WalletStore store() {
        return store(() -> { });
    }

    /** From now on no write succeeds, or every one again. */
    synchronized void refuse(boolean all) {
        refusing = all;
    }

    /** From now on such writes are kept and fail, as when the answer of the database is lost. */
    synchronized void loseAnswers(Predicate<String> written) {
        silent = written;
    }

    synchronized String text() {
        return new String(content.toArray(), StandardCharsets.UTF_8);
    }

    synchronized void put(String text) {
        content = Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    synchronized void delete() {
        content = null;
    }
}
