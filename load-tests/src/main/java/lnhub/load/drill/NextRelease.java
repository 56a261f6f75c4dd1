package lnhub.load.drill;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.StoredFormatException;

/**
 * A release after this one, made for the drill: this build with the next cluster version, a migration, a message, and a
 * new version of a record that every forward stores and sends. A few sources of the checkout are changed as
 * ops/guide/recipes.md says, and compiled into a jar that goes first on the class path.
 */
final class NextRelease implements Releases {
    /** In the log of a process that has received the new message. */
    private static final String GREETED = "the next release's message has arrived";
    private static final String OWN_FILES = "load-tests/src/next-release";
    private static final List<Edit> EDITS = List.of(
            new Edit("persistence/src/main/java/lnhub/persistence/tables/Release.java",
                    "new Release\\((\\d+), List.of\\(([^)]*)\\)",
                    "new Release($1 + 1, List.of($2, \"next-release.sql\")"),
            new Edit("persistence/src/main/java/lnhub/persistence/kryo/Capability.java", "enum Capability \\{",
                    "$0 GREETINGS(lnhub.persistence.tables.Release.OWN.clusterVersion()),"),
            new Edit("protocol/src/main/java/lnhub/protocol/channel/commitment/Origin.java",
                    "record Forwarded\\(ChannelRef incoming, long htlcId\\) implements Origin \\{", """
                    record Forwarded(ChannelRef incoming, long htlcId, int added) implements Origin {
                        public Forwarded(ChannelRef incoming, long htlcId) {
                            this(incoming, htlcId, 0);
                        }"""),
            new Edit("persistence/src/main/java/lnhub/persistence/kryo/Registrations.java",
                    "table.register\\((\\d+), Origin.Forwarded.class, 1\\);", """
                    record V1(ChannelRef incoming, long htlcId) { }
                    table.register($1, Origin.Forwarded.class, 2);
                    table.former(Origin.Forwarded.class, 1, V1.class,
                            old -> new Origin.Forwarded(old.incoming(), old.htlcId()));
                    table.since(lnhub.persistence.tables.Release.OWN.clusterVersion(), Origin.Forwarded.class,
                            now -> new V1(now.incoming(), now.htlcId()));"""),
            new Edit("actors/src/main/java/lnhub/actors/node/NodeRegistry.java",
                    "\\.build\\(\\);", ".with(Greetings::register).build();"),
            new Edit("actors/src/main/java/lnhub/actors/node/NodeActors.java",
                    "KryoCodec codec = .*;", "$0 Greetings.start(system, codec.registry().clusterVersion());"));

    private final HubProcess.Program program;
    private final URLClassLoader classes;
    private final Object downcast;
    private final Method apply;
    private final KryoCodec former = new KryoCodec(NodeRegistry.create());

    /** @param file from the top of the checkout. @param pattern must occur in it once */
    private record Edit(String file, String pattern, String replacement) {
        Path apply(Path checkout, Path folder) throws IOException {
            Matcher found = Pattern.compile(pattern).matcher(Files.readString(checkout.resolve(file)));
            if (found.results().count() != 1) {
                throw new IOException("the next release cannot be made: " + file + " must have once " + pattern);
            }
            return Files.writeString(folder.resolve(Path.of(file).getFileName()), found.replaceFirst(replacement));
        }
    }

    /** Builds it in this folder, from the checkout that the property {@code hub.checkout} names. */
    NextRelease(Path folder) throws IOException {
        List<Path> path = new ArrayList<>(ClassPaths.expand(HubProcess.Program.own().classPath()));
        Path checkout = Path.of(System.getProperty("hub.checkout", "."));
        path.addFirst(compile(checkout, Files.createDirectories(folder), path));
        program = new HubProcess.Program(joined(path),
                HubProcess.classArchive().map(_ -> folder.resolve("next-release.jsa")));
        classes = ClassPaths.loader(path);
        try {
            downcast = classes.loadClass("lnhub.actors.node.Downcast").getConstructor().newInstance();
            apply = downcast.getClass().getMethod("apply", byte[].class);
        } catch (ReflectiveOperationException broken) {
            throw new IOException("the next release cannot be loaded", broken);
        }
    }

    /** @return its jar */
    private static Path compile(Path checkout, Path folder, List<Path> classPath) throws IOException {
        Path own = checkout.resolve(OWN_FILES);
        Path output = folder.resolve("classes");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", joined(classPath), "-d",
                output.toString(), own.resolve("Greetings.java").toString(), own.resolve("Downcast.java").toString()));
        for (Edit edit : EDITS) {
            arguments.add(edit.apply(checkout, folder).toString());
        }
        run("javac", arguments);
        copy(own.resolve("next-release.sql"), output.resolve("lnhub/persistence/schema/postgresql"));
        copy(own.resolve("build.properties"), output.resolve("lnhub/node"));
        Path jar = folder.resolve("next-release.jar");
        run("jar", List.of("--create", "--file", jar.toString(), "-C", output.toString(), "."));
        return jar;
    }

    private static void copy(Path file, Path folder) throws IOException {
        Files.copy(file, Files.createDirectories(folder).resolve(file.getFileName()));
    }

    private static void run(String tool, List<String> arguments) throws IOException {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        if (ToolProvider.findFirst(tool).orElseThrow(() -> new IOException("an upgrade needs a JDK, with " + tool))
                .run(out, out, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("the next release cannot be made: " + said);
        }
    }

    private static String joined(List<Path> path) {
        return path.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    @Override
    public HubProcess.Program former() {
        return HubProcess.Program.own();
    }

    @Override
    public HubProcess.Program next() {
        return program;
    }

    @Override
    public boolean raisesClusterVersion() {
        return true;
    }

    @Override
    public boolean isReadByFormer(byte[] stored) {
        try {
            former.decode(stored);
            return true;
        } catch (StoredFormatException newer) {
            return false;
        }
    }

    @Override
    public void awaitNewFormats(Upgrade upgrade, Stage stage) throws IOException, InterruptedException {
        if (stage.until("the new version of a record to be stored", () -> !upgrade.isJournalReadByFormer())) {
            stage.note("the journal has records of the next release");
        }
        int processes = stage.cluster().size();
        if (processes > 1 && stage.until("the new message to arrive", () -> areGreeted(upgrade, processes))) {
            stage.note("every process has received the new message");
        }
    }

    private static boolean areGreeted(Upgrade upgrade, int processes) throws IOException {
        for (int i = 0; i < processes; i++) {
            if (!upgrade.log(i).contains(GREETED)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public byte[] readable(byte[] stored) {
        try {
            return (byte[]) apply.invoke(downcast, (Object) stored);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("the next release cannot read a record", failed);
        }
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
