package lnhub.node.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;

/** A failure in one line. In our own refusals the text says all; of what nobody foresaw the kind matters too. */
final class Reason {
    private Reason() {
    }

    static String of(Throwable why) {
        return switch (why) {
            case UncheckedIOException unchecked when unchecked.getCause().toString().equals(unchecked.getMessage()) ->
                    of(unchecked.getCause());
            // Java's text for these is only the path.
            case AccessDeniedException denied -> "permission is denied for " + denied.getFile()
                    + ": give it, and its folder, to the user who runs the hub";
            case FileSystemException other when other.getReason() == null -> other.toString();
            case IOException _, IllegalStateException _, IllegalArgumentException _ -> why.getMessage();
            default -> why.toString();
        };
    }
}
