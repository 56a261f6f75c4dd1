package lnhub.ops.access;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Paths that begin with the home folder, written where no shell expands it: in a file, or after "--flag=". */
public final class HomePaths {
    private static final Pattern HOME = Pattern.compile("(~|\\$HOME|\\$\\{HOME})(/|$)");

    private HomePaths() {
    }

    /** Any other path is taken as it is, and so is one that exists under its literal name. */
    public static Path of(String text) {
        Path literal = Path.of(text);
        return Files.exists(literal) ? literal : expanded(text);
    }

    /** With a leading {@code ~}, {@code $HOME} or <code>${HOME}</code> replaced. */
    public static Path expanded(String text) {
        Matcher home = HOME.matcher(text);
        return home.lookingAt() ? Path.of(home(), text.substring(home.end())) : Path.of(text);
    }

    private static String home() {
        String home = System.getenv("HOME");
        return home == null || home.isEmpty() ? System.getProperty("user.home") : home;
    }
}
