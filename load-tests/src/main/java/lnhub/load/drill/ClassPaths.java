package lnhub.load.drill;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Loads the classes of another build beside the drill's own. */
final class ClassPaths {
    private ClassPaths() {
    }

    /** Only Java's launcher knows "lib/*". */
    static List<Path> expand(String classPath) throws IOException {
        List<Path> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            if (entry.endsWith("*")) {
                try (Stream<Path> jars = Files.list(Path.of(entry).getParent())) {
                    entries.addAll(jars.sorted().toList());
                }
            } else {
                entries.add(Path.of(entry));
            }
        }
        return entries;
    }

    /** It shares only the JDK's classes with the drill. */
    static URLClassLoader loader(List<Path> path) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : path) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
