package lnhub.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Which build this is, as Maven has noted it. */
public final class Build {
    private Build() {
    }

    /** The version, and the commit if it was built in a git repository: "0.2.0 (1a2b3c4d)". */
    public static String text() {
        Properties noted = new Properties();
        try (InputStream file = Build.class.getResourceAsStream("build.properties")) {
            noted.load(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        // Without a repository Maven leaves the placeholder.
        String commit = noted.getProperty("commit");
        return noted.getProperty("version") + " (" + (commit.startsWith("$") ? "commit unknown" : commit) + ")";
    }
}
