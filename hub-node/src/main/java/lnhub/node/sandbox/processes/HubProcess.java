package lnhub.node.sandbox.processes;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.node.NodeFile;

/** A hub in a process of its own, run as {@code hub start --config FILE} runs it: its CPU and memory are its own. */
public final class HubProcess implements AutoCloseable {
    /**
     * The cheapest one. Whenever classes or compiled code outgrow their room it would stop everything, for up to two
     * seconds, which the JVM's usual one does not: they have enough from the start.
     */
    public static final String COLLECTOR = "-XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=512m";
    /** As bin/hub has it. */
    private static final List<String> LATE_COMPILER = List.of("-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000", "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=400000", "-XX:MaxInlineLevel=5", "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=800", "-XX:MetaspaceSize=256m", "-XX:SweeperThreshold=50");
    /** A start wants some twenty seconds of a slow CPU, which other processes may leave it a tenth of. */
    private static final long START_SECONDS = 300;
    private static final long STOP_SECONDS = 60;
    private static final int LOG_LINES = 20;

    private final Process process;
    private final Path folder;
    private volatile boolean frozen;

    private HubProcess(Process process, Path folder) {
        this.process = process;
        this.folder = folder;
    }

    /**
     * Writes a node's configuration file: all defaults but for names, places and ports.
     *
     * @param folder its data folder, where the file is put too
     * @param more   settings under {@code hub}
     */
    public static Path configure(String alias, Path folder, String more) throws IOException {
        Files.createDirectories(folder);
        return Files.writeString(folder.resolve("node.conf"), """
                hub {
                  network = regtest
                  alias = %s
                  data-folder = %s
                  listen { host = "127.0.0.1", port = 0 }
                  rpc { host = "127.0.0.1", port = 0 }
                  rest.port = 0
                  %s
                }
                """.formatted(quoted(alias), quoted(folder), more));
    }

    /** A value as HOCON wants it. */
    public static String quoted(Object value) {
        return ConfigUtil.quoteString(value.toString());
    }

    /**
     * @param main    the command line's class
     * @param config  the node's settings
     * @param folder  its data folder, where its log goes too
     * @param options of its JVM
     */
    public static HubProcess start(Class<?> main, Path config, Path folder, List<String> options) throws IOException {
        return start(command(main, config, options), folder);
    }

    /** @param command that runs {@code hub start}. @param folder its data folder, where its log goes too */
    public static HubProcess start(List<String> command, Path folder) throws IOException {
        // What a killed process left would be taken for an answer of this one.
        NodeFile.delete(folder);
        Process process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("hub.log").toFile())).start();
        process.getOutputStream().close();
        return new HubProcess(process, folder);
    }

    /**
     * What starts a hub in a JVM of its own.
     *
     * @param main    the command line's class
     * @param config  the node's settings
     * @param options of its JVM
     */
    public static List<String> command(Class<?> main, Path config, List<String> options) {
        return command(main, config, options, Program.own());
    }

    /** The same with another build. */
    public static List<String> command(Class<?> main, Path config, List<String> options, Program program) {
        return command(main, List.of("start", "--config", config.toString()), options, program);
    }

    /** The same with any arguments of {@code hub}. */
    public static List<String> command(Class<?> main, List<String> arguments, List<String> options, Program program) {
        if (program.launcher().isPresent()) {
            return Stream.concat(Stream.of("env", "HUB_JAVA_OPTS=" + String.join(" ", options),
                    program.launcher().get().toAbsolutePath().toString()), arguments.stream()).toList();
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        if (Files.isDirectory(Path.of("/sys/kernel/mm/transparent_hugepage"))) {
            command.add("-XX:+UseTransparentHugePages"); // as bin/hub has it
        }
        command.addAll(LATE_COMPILER);
        command.addAll(options);
        program.classArchive().ifPresent(archive -> command.addAll(List.of(
                "-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + archive, "-Xlog:disable",
                "-Dhub.class-archive=" + archive)));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp",
                program.classPath(), main.getName()));
        command.addAll(arguments);
        return command;
    }

    /**
     * Where the first JVM that ends in an orderly way leaves the classes that it has loaded: the next ones start in
     * half the time. The JVM does without them where there are none, or they do not fit: run-java removes those.
     */
    public static Optional<Path> classArchive() {
        return Optional.ofNullable(System.getProperty("hub.class-archive")).map(Path::of);
    }

    /** Whether the next JVM that ends in an orderly way makes one, since there is none. */
    public static boolean lacksClassArchive() {
        return classArchive().filter(Files::notExists).isPresent();
    }

    /**
     * A build of the hub.
     *
     * @param classArchive see {@link HubProcess#classArchive}
     * @param launcher     its {@code bin/hub}, which then chooses Java, the class path and the JVM's options
     */
    public record Program(String classPath, Optional<Path> classArchive, Optional<Path> launcher) {
        public Program(String classPath, Optional<Path> classArchive) {
            this(classPath, classArchive, Optional.empty());
        }

        public static Program launchedBy(Path launcher) {
            return new Program("", Optional.empty(), Optional.of(launcher));
        }

        public static Program own() {
            return new Program(System.getProperty("hub.class-path", System.getProperty("java.class.path")),
                    HubProcess.classArchive());
        }
    }

    /** Waits until it has written where it listens. */
    public NodeFile await() throws IOException, InterruptedException {
        Optional<NodeFile> file = new Await(START_SECONDS).value("the hub's process to start", () -> {
            requireAlive("the hub's");
            return NodeFile.read(folder);
        });
        if (file.isEmpty()) {
            throw new IOException("the hub's process has not started within " + START_SECONDS
                    + " s; the end of its log:\n" + endOfLog());
        }
        return file.get();
    }

    void requireAlive(String whose) throws IOException {
        if (!process.isAlive()) {
            throw new IOException(whose + " process ended with status " + process.exitValue()
                    + "; the end of its log:\n" + endOfLog());
        }
    }

    private String endOfLog() throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("hub.log"));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    }

    public long pid() {
        return process.pid();
    }

    public CompletionStage<?> onExit() {
        return process.onExit();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Its exit status, once it has ended. @throws IOException when it has not ended within so many seconds */
    public int awaitEnd(long seconds) throws IOException, InterruptedException {
        if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
            throw new IOException("the hub's process " + process.pid() + " has not ended within " + seconds + " s");
        }
        return process.exitValue();
    }

    /** SIGSTOP: it does nothing more, and neither says so nor loses anything. */
    public void freeze() throws IOException, InterruptedException {
        frozen = true;
        Signal.STOP.send(List.of(process.toHandle()));
    }

    /** SIGCONT: it goes on as if no time had passed. */
    public void wake() throws IOException, InterruptedException {
        Signal.CONT.send(List.of(process.toHandle()));
        frozen = false;
    }

    /** SIGKILL, and nothing after it. */
    public void kill() throws IOException, InterruptedException {
        process.toHandle().destroyForcibly();
        awaitEnd(STOP_SECONDS);
    }

    /** SIGTERM; SIGKILL when that does not help. */
    @Override
    public void close() {
        if (frozen) {
            process.destroyForcibly();
        }
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
