package lnhub.load.flood;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What the system says that a process and its descendants use. Only Linux tells; elsewhere all is 0. */
public final class ProcessUsage {
    private static final long TICK_MS = 10;
    private static final long PAGE_BYTES = 4_096;
    /** Fields of /proc/PID/stat: user and system time, of the process and of its children that have ended. */
    private static final List<Integer> TIMES = List.of(14, 15, 16, 17);
    private static final int RESIDENT_PAGES = 24;
    /** The first field behind the name, which may have anything in it. */
    private static final int STATE = 3;

    private ProcessUsage() {
    }

    /** Since it began. */
    public static long cpuMs(long pid) {
        return sum(pid, TIMES) * TICK_MS;
    }

    public static long rssBytes(long pid) {
        return sum(pid, List.of(RESIDENT_PAGES)) * PAGE_BYTES;
    }

    private static long sum(long pid, List<Integer> fields) {
        return ProcessHandle.of(pid).stream().flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                .mapToLong(process -> read(process.pid(), fields)).sum();
    }

    private static long read(long pid, List<Integer> fields) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            String[] values = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return fields.stream().mapToLong(field -> Long.parseLong(values[field - STATE])).sum();
        } catch (IOException endedOrNoLinux) {
            return 0;
        }
    }
}
