package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.util.List;
import java.util.concurrent.TimeUnit;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.HubProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The demo with a validating signer. */
@Tag("proof")
@Timeout(900)
class SignerDemoIT {
    @Test
    void onlyTheWithdrawalAboveTheBudgetIsRefused() throws Exception {
        Process demo = new ProcessBuilder(HubProcess.command(Hub.class,
                List.of("demo", "--signer", "--payments", "100", "--in-flight", "10", "--json"),
                List.of("-XX:TieredStopAtLevel=1"), HubProcess.Program.own()))
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        List<String> lines;
        try (BufferedReader output = demo.inputReader()) {
            lines = output.lines().toList();
        } finally {
            demo.onExit().completeOnTimeout(demo, 1, TimeUnit.MINUTES).join().destroy();
        }

        String story = String.join("\n", lines);
        assertThat(demo.waitFor()).as(story).isZero();
        assertThat(story).containsPattern("5000001 sat: .*the signer refuses \\(daily-budget\\)");
        JsonNode signer = new ObjectMapper().readTree(lines.getLast()).path("signer");
        assertThat(signer.path("refusal").asText()).contains("(daily-budget)");
        assertThat(signer.path("refusals").fieldNames()).toIterable().containsExactly("daily-budget");
    }
}
