package lnhub.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages say and point to: the README, the changelog, the guide, the decisions. */
class PagesTest {
    private static final Pattern WORD = Pattern.compile("\\w+");
    /** Written like types of ours: other people's, and what the guide's examples would add. */
    private static final Set<String> STRANGERS = Set.of("BouncyCastle", "ArchUnit", "GetNodeInfo", "RecordSerializer",
            "HiddenServiceDir", "HiddenServicePort");

    @TempDir
    Path folder;

    @Test
    void whatThePagesPointToIsThere() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Page page : pages()) {
            dead.addAll(page.deadLinks());
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void aLinkToNothingIsFound() throws IOException {
        Files.writeString(folder.resolve("ChannelEntity.java"), "");
        Page page = page("""
                # To be read: first, `now`
                ```
                # no heading
                ```
                [itself](page.md#to-be-read-first-now) [here](#to-be-read-first-now) [outside](https://example.org/gone)
                [gone](gone.md) [nowhere](page.md#top) [code](#no-heading)
                [ChannelEntity](./ChannelEntity.java) [the entity](ChannelEntity.java)
                [ChannelActor](./ChannelEntity.java)
                """);
        assertThat(page.deadLinks()).containsExactly("page.md: [gone](gone.md)", "page.md: [nowhere](page.md#top)",
                "page.md: [code](#no-heading)", "page.md: [ChannelActor](./ChannelEntity.java)");
    }

    @Test
    void theTypesThatThePagesNameAreThere() throws IOException {
        Set<String> known = new HashSet<>(STRANGERS);
        Repository.SOURCES.stream().filter(source -> !source.fileName().equals("PagesTest.java")).forEach(source ->
                WORD.matcher(source.text()).results().forEach(word -> known.add(word.group())));
        try (Stream<Path> calls = Files.list(Repository.ROOT.resolve("ops/src/main/protobuf"))) {
            for (Path described : calls.toList()) {
                WORD.matcher(Files.readString(described)).results().forEach(word -> known.add(word.group()));
            }
        }
        WORD.matcher(Files.readString(Repository.ROOT.resolve("ops/deploy/alerts.yml"))).results()
                .forEach(word -> known.add(word.group()));
        List<String> unknown = new ArrayList<>();
        for (Page page : pages()) {
            unknown.addAll(page.unknownTypes(known));
        }
        assertThat(unknown).isEmpty();
    }

    @Test
    void aTypeThatIsGoneIsFound() throws IOException {
        Page page = page("""
                A Channel of PostgreSQL: `ChannelEntity.create`, [ChannelActor](actors/src/ChannelPath.java)
                ```
                PeerEntity --> PeerActor
                ```
                """);
        assertThat(page.unknownTypes(Set.of("ChannelEntity", "PeerEntity")))
                .containsExactly("page.md: ChannelActor", "page.md: PeerActor");
    }

    private Page page(String text) throws IOException {
        return Page.read(Files.writeString(folder.resolve("page.md"), text));
    }

    private static List<Page> pages() throws IOException {
        List<Page> pages = new ArrayList<>(List.of(Page.read(Repository.ROOT.resolve("README.md")),
                Page.read(Repository.ROOT.resolve("CHANGELOG.md")),
                Page.read(Repository.ROOT.resolve("load-tests/README.md"))));
        for (String pagesOf : List.of("ops/guide", "ops/decisions")) {
            try (Stream<Path> files = Files.list(Repository.ROOT.resolve(pagesOf))) {
                for (Path file : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
                    pages.add(Page.read(file));
                }
            }
        }
        return pages;
    }
}
