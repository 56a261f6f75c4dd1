package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.RestoreBackupResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that export, verify and restore channel backups. */
@Tag("ci")
class BackupVerbsTest extends VerbsFixture {
    /** A backup is "hubscb1", and then each channel behind its length. */
    private static final String START = "68756273636231";
    private static final String KNOWN = "0000000101";
    private static final String LOST = "0000000105";
    private static final String DAMAGED = "0000000109";

    @Override
    void register(Rpcs rpcs, ServerAccess access) {
        rpcs.immediate(LightningGrpc.getRestoreChannelBackupsMethod(), request -> {
            String backup = HexFormat.of().formatHex(request.getMultiChanBackup().toByteArray());
            if (backup.contains(DAMAGED)) {
                throw Status.INVALID_ARGUMENT.withDescription("it is damaged").asRuntimeException();
            }
            if (!backup.contains(LOST)) {
                throw Status.FAILED_PRECONDITION.withDescription("it knows every channel").asRuntimeException();
            }
            return RestoreBackupResponse.newBuilder().setNumRestored(backup.split(LOST, -1).length - 1).build();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exportchanbackup ab:1  | ExportChannelBackup chan_backup: x'beef' | "ab:1", "chan_backup": "beef"
            exportchanbackup --all | ExportAllChannelBackups multi_chan_backup { multi_chan_backup: x'beef' } \
                | "multi_chan_backup": "beef"
            """)
    void prints(String line, String responses, String printed) {
        assertPrints(line, responses, 0, printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exportchanbackup                                 | name a channel, or say --all
            restorechanbackup                                | name a backup
            restorechanbackup --multi_backup 00              | another form than lnd's
            verifychanbackup --multi_backup 6875627363623100 | ends in the middle of channel 1
            """)
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }

    @Test
    void anExportedFileCanBeVerified() throws Exception {
        String backup = " multi_chan_backup { multi_chan_backup: x'" + START + KNOWN + "' }";
        respond("ExportAllChannelBackups" + backup + "; VerifyChanBackup chan_points: 'ab:1'");
        Path file = folder.resolve("channel.backup");
        assertThat(run("exportchanbackup", "--all", "--output_file", file.toString())).isZero();
        assertThat(json("verifychanbackup", "--multi_file", file.toString()).at("/chan_points/0").asText())
                .isEqualTo("ab:1");
        assertSent("VerifyChanBackup" + backup);
    }

    /** A damaged backup may be the only copy. One request takes 400 channels, and the lost ones come last. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --single_backup | LOST              | 0 | "num_restored": 1 |
            --multi_backup  | 400_KNOWN LOST    | 0 | "num_restored": 1 |
            --multi_backup  | 400_KNOWN         | 1 |                   | knows every channel
            --multi_backup  | LOST DAMAGED LOST | 0 | "num_restored": 2 | a channel is left out: it is damaged
            --multi_backup  | LOST 00000001     | 0 | "num_restored": 1 | look for another copy
            --multi_backup  | DAMAGED           | 1 |                   | the node refused: it is damaged
            """)
    void restoresWhatCanBeRestored(String flag, String channels, int status, String printed, String warned) {
        assertThat(run("restorechanbackup", flag, START + channels.replace("400_KNOWN", KNOWN.repeat(400))
                .replace("LOST", LOST).replace("DAMAGED", DAMAGED).replace(" ", ""))).isEqualTo(status);
        assertThat(out.toString()).contains(Objects.toString(printed, ""));
        assertThat(err.toString()).contains(Objects.toString(warned, ""));
    }
}
