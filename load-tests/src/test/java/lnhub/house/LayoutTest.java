package lnhub.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What lies at the top of the repository, and that each package says what lies in it. */
class LayoutTest {
    private static final Set<String> TOP = Set.of("pom.xml", "README.md", "LICENSE", "CHANGELOG.md");

    @TempDir
    Path folder;

    @Test
    void theTopHoldsTheModulesAndTheUsualFiles() throws IOException {
        assertThat(strangers(Repository.ROOT)).isEmpty();
        assertThat(TOP).allSatisfy(name -> assertThat(Repository.ROOT.resolve(name)).exists());
    }

    @Test
    void aStrangerAtTheTopIsFound() throws IOException {
        for (String name : List.of("pom.xml", ".ci", "actors", "docs", "target", "notes.txt")) {
            Files.createFile(folder.resolve(name));
        }
        Files.writeString(folder.resolve(".gitignore"), "target/\n*.log\n");
        assertThat(strangers(folder)).containsExactlyInAnyOrder("docs", "notes.txt");
    }

    /** Checkstyle sees new files only, and so would miss a new package of files that were moved. */
    @Test
    void everyPackageSaysWhatLivesInIt() {
        SourceFile type = new SourceFile("routing/src/main/java/lnhub/routing/planted/A.java", "class A {}");
        SourceFile silent = new SourceFile(type.folder() + "/package-info.java", "package lnhub.routing.planted;");
        SourceFile speaking = new SourceFile(silent.path(), "/** What lives here. */\n" + silent.text());
        assertThat(undocumentedPackages(List.of(type))).containsExactly(type.folder());
        assertThat(undocumentedPackages(List.of(type, silent))).containsExactly(type.folder());
        assertThat(undocumentedPackages(List.of(type, speaking))).isEmpty();

        List<SourceFile> main = Repository.SOURCES.stream().filter(SourceFile::isMain).toList();
        assertThat(main).extracting(SourceFile::module).containsAll(Repository.MODULES);
        assertThat(undocumentedPackages(main)).isEmpty();
    }

    private static List<String> undocumentedPackages(List<SourceFile> sources) {
        Set<String> documented = sources.stream()
                .filter(source -> source.fileName().equals("package-info.java") && source.text().startsWith("/**"))
                .map(SourceFile::folder).collect(Collectors.toSet());
        return sources.stream().map(SourceFile::folder).distinct().filter(name -> !documented.contains(name)).toList();
    }

    /** What git ignores by a plain name may lie anywhere. */
    private static List<String> strangers(Path root) throws IOException {
        Set<String> ignored = new HashSet<>();
        Files.readAllLines(root.resolve(".gitignore")).forEach(line -> ignored.add(line.replace("/", "")));
        try (Stream<Path> entries = Files.list(root)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith(".") && !TOP.contains(name)
                            && !Repository.MODULES.contains(name) && !ignored.contains(name))
                    .sorted().toList();
        }
    }
}
