package lnhub.load.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a program reads of {@code bin/idle}. */
class IdleReportTest {
    @Test
    void itsJsonSaysWhatAnIdleChannelTakes() throws Exception {
        IdleReport report = new IdleReport(24, 8, new IdleReport.Rest(0, 0, 0, 0), new IdleReport.Rest(8_192, 0, 0, 0),
                List.of(), new IdleReport.Start(1, 2, 0, 3, 3, 0, 0), List.of());
        assertThat(new ObjectMapper().writeValueAsString(report)).contains("\"idleKb\":1.0");
    }
}
