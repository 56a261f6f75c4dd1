package lnhub.node.lnd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import lnhub.node.ImportedIdentity;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.LndFolder;
import lnhub.node.seed.LndKeyFile;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.LndImportTable;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PenaltyClaims;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At every point of a run and an undo, at most one of lnd and the hub can start. */
class HandoverTest {
    private static final LndFixture FIXTURE = LndFixture.AT_REST;
    private static final int CHANNELS = 7;

    private final NodeSeed seed = newSeed();
    @TempDir
    private Path folder;
    private Path lnddir;
    private Path data;

    private interface Step<T> {
        T with(Handover handover, LndDatabase lnd) throws IOException, SQLException;
    }

    @BeforeEach
    void unpack() throws IOException {
        lnddir = FIXTURE.unpack(folder.resolve("lnd"));
        data = folder.resolve("data");
    }

    @Test
    void aStateThatThePeerRevokedUnderLndIsPunishedWhole() throws Exception {
        VerifiedNode node = run(lnddir, data, _ -> { });
        JsonNode revoked = FIXTURE.json("revoked");
        long number = revoked.get("commitment_number").asLong();
        ImportedChannel channel = node.channels().stream()
                .filter(each -> each.lnd().channelPoint().equals(revoked.get("channel_point").asText())).findFirst()
                .orElseThrow();
        Commitments commitments = channel.commitments(Bytes.EMPTY);

        try (HikariDataSource tables = tables()) {
            PenaltyClaims.Found found = new PenaltyClaims(ChainClaims.channel(commitments),
                    new FundingSpend.Revoked(number, commitments.secrets().get(number).orElseThrow()))
                    .of(ChainTransaction.parse(Bytes.fromHex(revoked.get("transaction").asText())), number,
                            new RevokedHtlcs(tables).load(channel.ref().value(), number), 200);

            assertThat(found.unexplained()).isEmpty();
            assertThat(found.htlcs()).hasSize(4);
            assertThat(found.claims()).as("with both balances").hasSize(6);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"is disabled", "channel 3 of", "channel 7 of"})
    void anInterruptedRunHasNoChannelAndIsRepeated(String line) throws Exception {
        interrupt(line);
        assertThat(isDisabled()).isTrue();
        assertThat(channels()).isZero();
        assertThatIllegalStateException().isThrownBy(this::start).withMessageContaining("was interrupted");

        run(lnddir, data, _ -> { });
        assertThat(channels()).isEqualTo(CHANNELS);
        boolean complete = open(lnddir, data, (handover, _) -> handover.isComplete());
        assertThat(complete).isTrue();
        start();
    }

    @Tag("ci")
    @Test
    void aRunThatEndedBeforeItDisabledLndBeginsAnew() throws Exception {
        interrupt("is disabled");
        open(lnddir, data, (_, lnd) -> {
            lnd.enable();
            return lnd;
        });
        assertThatIllegalStateException().isThrownBy(this::start).withMessageContaining("was interrupted");

        run(lnddir, data, _ -> { });
        assertThat(channels()).isEqualTo(CHANNELS);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoGivesLndItsFileBackAndTheRunCanFollowAgain(boolean interrupted) throws Exception {
        Path file = lnddir.resolve("data/graph/regtest/channel.db");
        byte[] before = Files.readAllBytes(file);
        runOrInterrupt(interrupted);

        assertThat(undo(lnddir, data)).isTrue();
        assertThat(undo(lnddir, data)).isFalse();
        assertThat(file).hasBinaryContent(before);
        assertThat(channels()).isZero();
        assertThatIllegalStateException().isThrownBy(this::start).withMessageContaining("was undone");

        run(lnddir, data, _ -> { });
        assertThat(channels()).isEqualTo(CHANNELS);
    }

    @Tag("ci")
    @Test
    void anUndoThatEndedBeforeItEnabledLndIsRepeated() throws Exception {
        run(lnddir, data, _ -> { });
        try (HikariDataSource tables = tables()) {
            LndImportTable table = new LndImportTable(tables);
            table.undo(table.find().orElseThrow().id());
        }

        assertThatIOException().isThrownBy(() -> run(lnddir, data, _ -> { })).withMessageContaining("an undo");
        assertThat(undo(lnddir, data)).isTrue();
        assertThat(isDisabled()).isFalse();
    }

    @Test
    void afterAStartThereIsNoUndo() throws Exception {
        run(lnddir, data, _ -> { });
        start();

        assertThatIOException().isThrownBy(() -> undo(lnddir, data)).withMessageContaining("has been started");
        assertThat(isDisabled()).isTrue();
        assertThat(channels()).isEqualTo(CHANNELS);
    }

    @Tag("ci")
    @Test
    void anUndoDuringAStartEndsThatStart() throws Exception {
        run(lnddir, data, _ -> { });
        try (HikariDataSource tables = tables()) {
            ImportedIdentity starting = ImportedIdentity.check(tables, keys(seed), data,
                    NodeConfig.OlderDatabase.REFUSE);
            undo(lnddir, data);

            assertThatIllegalStateException().isThrownBy(starting::markStarted);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyThePairThatBelongsTogetherIsTouched(boolean interrupted) throws Exception {
        Path copy = FIXTURE.unpack(folder.resolve("copy"));
        Path voided = folder.resolve("voided");
        run(lnddir, voided, _ -> { });
        undo(lnddir, voided);
        runOrInterrupt(interrupted);

        for (Path other : List.of(voided, folder.resolve("empty"))) {
            assertThatIOException().isThrownBy(() -> run(lnddir, other, _ -> { })).withMessageContaining("another");
            assertThatIOException().isThrownBy(() -> undo(lnddir, other)).withMessageContaining("another");
        }
        assertThatIOException().isThrownBy(() -> run(copy, data, _ -> { })).withMessageContaining("earlier import");
        assertThatIOException().isThrownBy(() -> undo(copy, data)).withMessageContaining("earlier import");
        assertThat(channels()).isEqualTo(interrupted ? 0 : CHANNELS);
        assertThat(undo(lnddir, data)).isTrue();
    }

    @Tag("ci")
    @Test
    void theDatabaseOfAnotherNodeIsRefused() throws Exception {
        try (HikariDataSource tables = tables()) {
            Identity.claim(tables, seed.nodeKey().publicKey(), Networks.REGTEST.chainHash());
        }

        assertThatIOException().isThrownBy(() -> run(lnddir, data, _ -> { })).withMessageContaining("is not empty");
        assertThat(isDisabled()).isFalse();
    }

    @Tag("ci")
    @Test
    void theRootKeyOfAnotherLndIsNotReplaced() throws Exception {
        LndKeyFile other = new LndKeyFile(FixtureKey.of(LndFixture.SQLITE), 0);
        other.write(Files.createDirectories(data), seed);

        assertThatIOException().isThrownBy(() -> run(lnddir, data, _ -> { })).withMessageContaining("another lnd");
        assertThat(LndKeyFile.read(data, seed)).contains(other);
    }

    @Tag("ci")
    @Test
    void aStartNeedsBothSecrets() throws Exception {
        run(lnddir, data, _ -> { });

        assertThatIllegalStateException()
                .isThrownBy(() -> start(HubKeys.of(new NodeKeys(seed, Optional.empty(), false), Optional.empty()),
                        config(data)))
                .withMessageContaining(LndKeyFile.NAME + " is missing");
        assertThatIllegalStateException().isThrownBy(() -> start(keys(newSeed()), config(data)))
                .withMessageContaining("is not the one that this node has had");
    }

    @Tag("ci")
    @Test
    void theRootKeyTakesAnEmptyDatabaseOnlyForARestore() throws Exception {
        assertThatIllegalStateException().isThrownBy(this::start).withMessageContaining("nothing was imported");

        start(keys(seed), NodeConfig.of(NodeConfig.defaults(data)
                .withValue("hub.journal.older-database", ConfigValueFactory.fromAnyRef("recover"))));
        start();
        assertThatIOException().isThrownBy(() -> run(lnddir, data, _ -> { })).withMessageContaining("earlier import");
    }

    private void runOrInterrupt(boolean interrupted) throws Exception {
        if (interrupted) {
            interrupt("channel 3 of");
        } else {
            run(lnddir, data, _ -> { });
        }
    }

    private void interrupt(String atLine) {
        assertThatThrownBy(() -> run(lnddir, data, line -> {
            if (line.contains(atLine)) {
                throw new CancellationException();
            }
        })).isInstanceOf(CancellationException.class);
    }

    private VerifiedNode run(Path from, Path to, Consumer<String> progress) throws Exception {
        return open(from, to, (handover, lnd) -> {
            VerifiedNode node = VerifiedNode.of(LndNode.read(lnd, "regtest"), FixtureKey.of(FIXTURE), Networks.REGTEST);
            handover.run(node, new ImportChain(), seed, progress);
            return node;
        });
    }

    private static boolean undo(Path from, Path to) throws Exception {
        return open(from, to, (handover, _) -> handover.undo());
    }

    private static <T> T open(Path from, Path to, Step<T> step) throws Exception {
        Config raw = NodeConfig.defaults(to);
        try (LndDatabase lnd = LndDatabase.lock(LndFolder.of(from, Optional.empty(), Optional.empty()));
                Handover handover = Handover.open(lnd, NodeConfig.of(raw), raw)) {
            return step.with(handover, lnd);
        }
    }

    private boolean isDisabled() throws Exception {
        return open(lnddir, data, (_, lnd) -> lnd.disabledBy().isPresent());
    }

    private int channels() throws SQLException {
        try (HikariDataSource tables = tables()) {
            return new ChannelDirectory(tables).page(false, "", 100).size();
        }
    }

    private void start() throws SQLException {
        start(keys(seed), config(data));
    }

    /** The steps of a start that concern an import. */
    private void start(HubKeys keys, NodeConfig config) throws SQLException {
        try (HikariDataSource tables = tables()) {
            ImportedIdentity identity = ImportedIdentity.check(tables, keys, config.dataFolder(),
                    config.journal().olderDatabase());
            Identity.claim(tables, keys.nodeKey().publicKey(), Networks.REGTEST.chainHash());
            identity.markStarted();
        }
    }

    private HikariDataSource tables() {
        return JournalConfig.dataSource(JournalConfig.h2(data), 1);
    }

    private static NodeConfig config(Path dataFolder) {
        return NodeConfig.of(NodeConfig.defaults(dataFolder));
    }

    private static HubKeys keys(NodeSeed hub) {
        return HubKeys.of(new NodeKeys(hub, Optional.of(FixtureKey.of(FIXTURE)), false), Optional.empty());
    }

    private static NodeSeed newSeed() {
        return NodeSeed.of(Bytes.wrap(new SecureRandom().generateSeed(32)));
    }
}
