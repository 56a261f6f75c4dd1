package lnhub.load.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What channels cost that nobody uses. The names are those of its JSON.
 *
 * @param idle of the channels; with their peers' connections they are what the hub has more when it is full
 * @param wrong the first few things that must not be
 */
public record IdleReport(int channels, int idle, Rest few, Rest full, List<Answer> answers, Start start,
        List<String> wrong) {
    private static final double KB = 1024;
    private static final double MB = KB * KB;
    private static final int THOUSAND = 1_000;

    /**
     * The hub while nobody pays.
     *
     * @param aliveBytes on its heap
     * @param cpuMsPerSecond compiler and collector included
     * @param cpuMsPerBlock beside that: a difference of two times, which may be mostly noise
     * @param awake channels that the last block was told to
     */
    public record Rest(long aliveBytes, double cpuMsPerSecond, double cpuMsPerBlock, int awake) {
    }

    /** How long the API takes with all channels there. */
    public record Answer(String call, double ms) {
    }

    /**
     * After it was killed; all since its new process began.
     *
     * @param runsSeconds until it has said where it listens
     * @param busySeconds until those channels are up over which payments went lately
     * @param busyCpuMs   what the process had used by then
     * @param paidSeconds until as many payments have settled as there are busy channels
     * @param allSeconds  until all are
     * @param signerCpuMs what a signer had used by then, which is killed and started with the hub; else 0
     */
    public record Start(double runsSeconds, double busySeconds, long busyCpuMs, double paidSeconds, double allSeconds,
            long allCpuMs, long signerCpuMs) {
    }

    /** On the heap, with its share of the peer's connection. */
    @JsonProperty
    public double idleKb() {
        return (full.aliveBytes - few.aliveBytes) / KB / Math.max(1, idle);
    }

    /** For people. */
    public String text() {
        return String.format(Locale.ROOT, """

                %,d channels, %,d of them idle
                on the heap                  %8.0f MB, %.1f KB for each idle channel
                CPU while nothing happens    %8.1f ms a second, %.1f of it for 1,000 idle channels
                CPU for a block              %8.1f ms, %.1f of it for 1,000 idle channels
                the last block was told to   %,8d channels
                the API answers:
                %s
                killed and started again:
                  the process runs           %8.1f s
                  the busy channels are up   %8.1f s   (%,d ms of CPU)
                  as many payments settled   %8.1f s
                  all channels are up        %8.1f s   (%,d ms of CPU%s)
                %s
                """, channels, idle, full.aliveBytes / MB, idleKb(), full.cpuMsPerSecond,
                forThousand(full.cpuMsPerSecond - few.cpuMsPerSecond), full.cpuMsPerBlock,
                forThousand(full.cpuMsPerBlock - few.cpuMsPerBlock), full.awake, said(), start.runsSeconds,
                start.busySeconds, start.busyCpuMs, start.paidSeconds, start.allSeconds, start.allCpuMs,
                start.signerCpuMs == 0 ? "" : String.format(Locale.ROOT, ", and %,d of the signer", start.signerCpuMs),
                wrong.isEmpty() ? "Nothing was lost." : "Something went wrong: " + String.join("; ", wrong));
    }

    private String said() {
        return answers.stream().map(answer -> String.format(Locale.ROOT, "%10.1f ms  %s", answer.ms, answer.call))
                .collect(Collectors.joining("\n"));
    }

    private double forThousand(double all) {
        return all * THOUSAND / Math.max(1, idle);
    }
}
