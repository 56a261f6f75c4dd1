package lnhub.load.sweep;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.load.flood.Scene;
import lnhub.load.report.FloodReport;
import lnhub.node.sandbox.processes.HubProcess;

/** Runs floods, each in a process of its own: none inherits what an earlier one has warmed up or left behind. */
public final class Sweep {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Class<?> flood;
    private final Consumer<String> progress;

    /** One flood of the table. @param settings as KEY=VALUE */
    public record Row(String group, String name, List<String> settings) {
        public static Row of(Scene scene) {
            return new Row("scene", scene.toString(), scene.settings());
        }

        /** @param more count more than its own */
        public Row with(List<String> more) {
            return new Row(group, name, Stream.concat(settings.stream(), more.stream()).toList());
        }
    }

    /** What came of it. @param build whose hub it was */
    public record Result(Row row, String build, FloodReport report) {
    }

    /** @param flood the command that runs one */
    public Sweep(Class<?> flood, Consumer<String> progress) {
        this.flood = flood;
        this.progress = progress;
    }

    /** Everything that a flood can be large or small in, one thing at a time. */
    public static List<Row> table(int payments) {
        List<Row> rows = new ArrayList<>();
        for (int inFlight : new int[] {10, 50, 200, 1_000, 5_000}) {
            add(rows, payments, "in flight", inFlight + "", "in-flight=" + inFlight, "senders=10", "receivers=10");
        }
        for (int channels : new int[] {2, 8, 100, 1_000}) {
            add(rows, payments, "channels", channels + "", "senders=" + channels / 2, "receivers=" + channels / 2,
                    "capacity-sat=20000000");
        }
        for (String amount : new String[] {"1", "1000", "100000"}) {
            add(rows, payments, "amount", amount + " sat", "amount-sat=" + amount);
        }
        add(rows, payments, "journal", "H2", "hub.journal=h2");
        for (int processes = 1; processes <= 4; processes++) {
            add(rows, payments, "journal", "PostgreSQL, " + processes + (processes == 1 ? " process" : " processes"),
                    "hub.journal=postgres", "hub.processes=" + processes);
        }
        return rows;
    }

    private static void add(List<Row> rows, int payments, String group, String name, String... settings) {
        List<String> all = new ArrayList<>(List.of("payments=" + payments, "warm-up=" + payments));
        all.addAll(List.of(settings));
        rows.add(new Row(group, name, all));
    }

    /** @param launcher the build's bin/hub: JVM options are part of what is compared */
    public Result run(Row row, String build, Path launcher) throws IOException, InterruptedException {
        progress.accept(row.group + ": " + row.name + " (" + build + ")");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(flood.getName(), "--json", "--set",
                "hub.launcher=" + HubProcess.quoted(launcher)));
        row.settings.forEach(setting -> command.addAll(List.of("--set", setting)));
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        process.getOutputStream().close();
        String last = "";
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                last = line;
            }
        }
        int status = process.waitFor();
        if (!last.startsWith("{")) {
            throw new IOException("the flood of " + row + " ended with status " + status + " and without a report");
        }
        return new Result(row, build, JSON.readValue(last, FloodReport.class));
    }
}
