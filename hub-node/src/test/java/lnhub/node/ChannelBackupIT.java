package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.ChanBackupSnapshot;
import lnhub.ops.lnrpc.MultiChanBackup;
import lnhub.ops.lnrpc.RestoreChanBackupRequest;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A machine is lost with all data of its hub: mnemonic and backup of the channels bring its money back. */
@Tag("proof")
@Timeout(900)
class ChannelBackupIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final long PAID_SAT = 10_000;
    private static final long FEES_SAT = 10_000;
    private static final int ENOUGH_BLOCKS = 60;
    private static final String SETTINGS = "channel { to-self-delay = 24, buried-depth = 3 }\n";
    private static final String BACKUP = "data/chain/bitcoin/regtest/channel.backup";

    private static TestNetwork network(Path folder) throws IOException {
        Optional<Path> bitcoind = BitcoindBinary.find();
        return bitcoind.isPresent() ? TestNetwork.onBitcoind(folder, bitcoind.get()) : new TestNetwork(folder);
    }

    private static ByteString read(Path backup) {
        try {
            return Files.exists(backup) ? ByteString.copyFrom(Files.readAllBytes(backup)) : ByteString.EMPTY;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> channels(NodeClient hub, Path backup) {
        ByteString bytes = read(backup);
        return bytes.isEmpty() ? List.of() : hub.lightning().verifyChanBackup(ChanBackupSnapshot.newBuilder()
                .setMultiChanBackup(MultiChanBackup.newBuilder().setMultiChanBackup(bytes)).build())
                .getChanPointsList();
    }

    private static int restore(NodeClient hub, Path backup) {
        return hub.lightning().restoreChannelBackups(RestoreChanBackupRequest.newBuilder()
                .setMultiChanBackup(read(backup)).build()).getNumRestored();
    }

    private static void mineUntil(TestNetwork network, String what, BooleanSupplier condition) {
        for (int block = 0; block < ENOUGH_BLOCKS; block++) {
            if (Await.holds(what, Duration.ofSeconds(1), condition)) {
                return;
            }
            network.mine(1);
        }
        throw new AssertionError(ENOUGH_BLOCKS + " blocks were not enough for " + what);
    }

    /** As the mnemonic's owner does: its words, and the latest copy of the backup, in an empty folder. */
    private static Path onAnotherMachine(TestNetwork network) throws IOException {
        Path config = network.configure("again", SETTINGS);
        Path folder = network.folder("again");
        Files.createDirectories(folder.resolve(BACKUP).getParent());
        Files.copy(network.folder("hub").resolve("seed.txt"), folder.resolve("seed.txt"));
        Files.copy(network.folder("hub").resolve(BACKUP), folder.resolve(BACKUP));
        return config;
    }

    @Test
    void theMoneyComesBackWithTheMnemonicAndTheBackup(@TempDir Path folder) throws Exception {
        try (TestNetwork network = network(folder)) {
            HubNode alice = network.start(network.configure("alice", SETTINGS));
            HubNode hub = network.start(network.configure("hub", SETTINGS));
            network.fund(alice, 1);
            network.connect(hub, alice.nodeId(), alice.lightningAddress());
            network.awaitConnected(alice, hub.nodeId());
            OutPoint funding = network.open(alice, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 1000 / 2);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(hub, 1);
            network.awaitUsable(alice, 1);
            TestPayments.requirePaid(alice, hub, PAID_SAT * 1000, List.of());
            Path backup = network.folder("hub").resolve(BACKUP);
            try (NodeClient client = hub.client()) {
                Await.until("the backup to have the channel", () ->
                        channels(client, backup).equals(List.of(Balances.name(funding))));
                assertThatThrownBy(() -> restore(client, backup)).hasMessageContaining("is in state Normal");
            }
            network.stop(hub);

            Path config = onAnotherMachine(network);
            HubNode again = network.start(config);
            assertThat(again.nodeId()).isEqualTo(hub.nodeId());
            restoreTwice(again, funding);
            Await.until("alice to close", () -> !network.isUnspent(funding));
            network.stop(again);
            requireItsMoney(network, network.start(config), funding);
            assertThat(Balances.live(alice)).noneMatch(Normal.class::isInstance);
        }
    }

    private static void restoreTwice(HubNode hub, OutPoint funding) throws IOException {
        Path backup = hub.dataFolder().resolve(BACKUP);
        try (NodeClient client = hub.client()) {
            assertThat(channels(client, backup)).as("an empty database leaves the file as it is")
                    .containsExactly(Balances.name(funding));
            assertThat(restore(client, backup)).isEqualTo(1);
            assertThat(restore(client, backup)).isZero();
            assertThat(Balances.live(hub)).singleElement().matches(Live::isLost);
        }
    }

    private static void requireItsMoney(TestNetwork network, HubNode hub, OutPoint funding) {
        NodeClient client = hub.client();
        try (Operator operator = new Operator(client)) {
            mineUntil(network, "the channel to be over", () -> operator.closed(funding).isPresent());
            long owedSat = CAPACITY_SAT / 2 + PAID_SAT;
            // It reads the blocks by itself, and may be behind the channel.
            Await.until("the wallet to have the money", () -> operator.balance().getConfirmedBalance() > 0);
            assertThat(operator.balance().getConfirmedBalance()).isBetween(owedSat - FEES_SAT, owedSat);
            assertThat(operator.closed(funding).orElseThrow().getSettledBalance()).isEqualTo(owedSat);
            Await.until("the backup to be without the channel", () ->
                    channels(client, hub.dataFolder().resolve(BACKUP)).isEmpty());
        }
    }
}
