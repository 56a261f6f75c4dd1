package lnhub.load.idle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodSettings;
import lnhub.load.flood.FloodedHub;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.ops.hubrpc.ChannelFees;
import lnhub.ops.hubrpc.ListFeesRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How long the fee engine's rounds take in the hub of {@code bin/idle}. It prints the hub's own line for each. */
@Tag("benchmark")
@Timeout(1_800)
class FeeRoundIT {
    private static final int CHANNELS = 10_000;
    private static final int BUSY = 200;
    private static final int ROUNDS = 8;
    /** So that every channel is due in every round. */
    private static final int HOURS_BETWEEN = 13;
    private static final int PATIENCE_SECONDS = 300;
    /** For the gossip of the last round to be sent. */
    private static final int PAUSE_SECONDS = 10;

    @TempDir
    private Path folder;

    @Test
    void roundsOverTenThousandChannels() throws Exception {
        Path clock = folder.resolve("hours");
        // The payers keep to the default fee of 100 ppm, which a lower ceiling lets pass.
        FloodSettings settings = new IdleSettings(CHANNELS, BUSY, 0, false, false).flood("fees { mode = auto,"
                + " ceiling-millionths = 99, clock-file = " + HubProcess.quoted(clock.toString()) + " }");
        try (Flood flood = new Flood(settings); FloodedHub hub = FloodedHub.open(settings, folder, flood, false)) {
            Path log = hub.hub().cluster().orElseThrow().folder(0).resolve("hub.log");
            flood.warmUp();
            hub.settleIn();
            hub.connectIdle();
            for (int round = 1; round <= ROUNDS; round++) {
                flood.warmUp(BUSY);
                new Await(PAUSE_SECONDS).holds("time to pass", () -> false);
                int before = rounds(log).size();
                Files.move(Files.writeString(folder.resolve("next"), String.valueOf(round * HOURS_BETWEEN)), clock,
                        StandardCopyOption.ATOMIC_MOVE);
                new Await(PATIENCE_SECONDS).until("a round", () -> rounds(log).size() > before);
                System.out.println(rounds(log).getLast());
            }
            assertThat(hub.hub().client().fees().listFees(ListFeesRequest.getDefaultInstance()).getChannelsList())
                    .hasSize(CHANNELS).extracting(ChannelFees::getControl).containsOnly(ChannelFees.Control.ENGINE);
        }
    }

    private static List<String> rounds(Path log) throws IOException {
        return Files.readAllLines(log).stream().filter(line -> line.contains("fee round: ")).toList();
    }
}
