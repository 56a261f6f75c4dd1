package lnhub.node.lnd.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.lnd.records.LndChannel.Commit;
import lnhub.node.lnd.records.LndChannel.Config;
import lnhub.node.lnd.records.LndChannel.Key;
import lnhub.node.lnd.records.LndWallet.LastBlock;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.LndFolder;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What is read equals what lncli said, and what cannot be read is named. */
class LndNodeTest {
    @TempDir
    private Path folder;

    private LndNode read(LndFixture fixture) throws IOException {
        try (LndDatabase database = fixture.read(folder)) {
            return LndNode.read(database, "regtest");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_REST", "SQLITE"})
    void theNodeIsThatOfGetinfo(LndFixture fixture) throws IOException {
        LndNode node = read(fixture);
        JsonNode info = fixture.json("getinfo");
        assertThat(List.of(node.nodeId().toHex(), node.alias(), "#%06x".formatted(node.rgbColor())))
                .isEqualTo(texts(info, "identity_pubkey alias color"));
        assertThat(node.addresses()).containsExactly(info.at("/uris/0").asText().split("@")[1]);
        assertThat(node.canMove()).isTrue();
    }

    @Test
    void theWalletTellsTheLastBlockAndTheUsedAddresses() throws IOException {
        LndNode node = read(LndFixture.AT_REST);
        JsonNode info = LndFixture.AT_REST.json("getinfo");
        assertThat(node.wallet().lastBlock()).contains(new LastBlock(info.get("block_height").asInt(),
                Instant.ofEpochSecond(info.get("best_header_timestamp").asLong())));
        assertThat(node.wallet().usedAddresses()).isEqualTo(4);
        assertThat(node.wallet().nextKeyIndexes()).containsEntry(99, 0).containsEntry(42069, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_REST", "SQLITE"})
    void channelsAreThoseOfListchannels(LndFixture fixture) throws IOException {
        List<LndChannel> channels = read(fixture).channels();
        JsonNode listed = fixture.json("listchannels").get("channels");
        assertThat(channels).hasSize(listed.size());
        for (LndChannel channel : channels) {
            JsonNode lnd = find(listed, "channel_point", channel);
            Commit commit = channel.localCommit();
            assertThat(strings(channel.peer().toHex(), channel.peerAlias(), channel.capacitySat(), channel.initiator(),
                    !channel.announced(), !channel.anchors(), channel.zeroConf(), channel.shortChannelId().value(),
                    channel.sentMsat() / 1000, channel.receivedMsat() / 1000, commit.height(), commit.feePerKw(),
                    commit.localBalanceMsat() / 1000, commit.remoteBalanceMsat() / 1000,
                    Long.toUnsignedString(channel.remoteAlias().orElseThrow().value())))
                    .isEqualTo(texts(lnd, "remote_pubkey peer_alias capacity initiator private static_remote_key"
                            + " zero_conf " + (channel.zeroConf() ? "zero_conf_confirmed_scid" : "scid")
                            + " total_satoshis_sent total_satoshis_received num_updates fee_per_kw local_balance"
                            + " remote_balance peer_scid_alias"));
            assertThat(Long.toUnsignedString(channel.localAlias().orElseThrow().value()))
                    .isEqualTo(lnd.at("/alias_scids/0").asText());
            assertThat(channel.local().upfrontShutdownScript().isEmpty())
                    .isEqualTo(lnd.get("close_address").asText().isEmpty());
            assertLimits(channel.local(), lnd.get("local_constraints"));
            assertLimits(channel.remote(), lnd.get("remote_constraints"));
        }
    }

    private static void assertLimits(Config config, JsonNode lnd) {
        assertThat(strings(config.csvDelay(), config.reserveSat(), config.dustLimitSat(), config.maxPendingMsat(),
                config.minHtlcMsat(), config.maxAcceptedHtlcs())).isEqualTo(texts(lnd,
                        "csv_delay chan_reserve_sat dust_limit_sat max_pending_amt_msat min_htlc_msat"
                                + " max_accepted_htlcs"));
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_REST", "SQLITE"})
    void policiesAndAnnouncementsAreThoseOfDescribegraph(LndFixture fixture) throws IOException {
        LndNode node = read(fixture);
        for (LndChannel channel : node.channels()) {
            JsonNode edge = find(fixture.json("describegraph").get("edges"), "chan_point", channel);
            int peer = edge.get("node1_pub").asText().equals(channel.peer().toHex()) ? 1 : 2;
            RelayPolicy policy = channel.policy().orElseThrow();
            assertThat(strings(policy.cltvExpiryDelta(), policy.htlcMinimumMsat(), policy.htlcMaximumMsat()))
                    .isEqualTo(texts(edge.get("node" + (3 - peer) + "_policy"),
                            "time_lock_delta min_htlc max_htlc_msat"));
            assertThat(strings(policy.feeBaseMsat(), policy.feeProportionalMillionths(), policy.inbound().baseMsat(),
                    policy.inbound().proportionalMillionths())).isEqualTo(texts(
                            find(fixture.json("feereport").get("channel_fees"), "channel_point", channel),
                            "base_fee_msat fee_per_mil inbound_base_fee_msat inbound_fee_per_mil"));
            assertThat(channel.remoteAnnouncement().map(half ->
                    List.of(der(half.nodeSignature()), der(half.bitcoinSignature())))).isEqualTo(channel.announced()
                            ? Optional.of(texts(edge.get("auth_proof"), "node_sig" + peer + " bitcoin_sig" + peer))
                            : Optional.empty());
        }
    }

    private static String der(Signature signature) {
        return Bytes.wrap(DerSignature.encode(signature, 1)).toHex().replaceAll("01$", "");
    }

    @Test
    void keysSecretsAndCommitmentsAreRead() throws IOException {
        LndNode node = read(LndFixture.AT_REST);
        for (LndChannel channel : node.channels()) {
            Config own = channel.local();
            assertThat(List.of(own.multiSig(), own.revocation(), own.htlc(), own.payment(), own.delay()))
                    .extracting(Key::family).containsExactly(0, 1, 2, 3, 4);
            assertThat(channel.shachainKeyIndex()).hasValue(own.multiSig().index() + 1);
            assertThat(channel.remoteSecrets().count()).isEqualTo(channel.remoteCommit().height());
            // SecretStore checks that each secret derives the earlier ones.
            SecretStore again = SecretStore.EMPTY;
            while (again.count() < channel.remoteSecrets().count()) {
                again = again.add(again.count(), channel.remoteSecrets().get(again.count()).orElseThrow());
            }
            assertThat(again).isEqualTo(channel.remoteSecrets());
            assertThat(DerSignature.decode(channel.localCommit().signature())).isPresent();
            assertThat(List.of(channel.localCommit(), channel.remoteCommit())).allSatisfy(commit -> assertThat(
                    ChainTransaction.parse(commit.transaction()).inputs().getFirst().outPoint())
                    .isEqualTo(channel.funding()));
            assertThat(channel.aliasOnly()).isEqualTo(channel == LndFixture.AT_REST.channel(node, "alias-private"));
            assertThat(channel.remote().upfrontShutdownScript().isPresent())
                    .isEqualTo(channel == LndFixture.AT_REST.channel(node, "unused"));
            assertThat(node.toString()).doesNotContain(channel.shachainRoot().toHex());
        }
    }

    /** The peer announces [::1] first, and lnd has reached it at the other. */
    @ParameterizedTest
    @EnumSource(names = {"AT_REST", "SQLITE"})
    void anAddressThatLndReachedComesFirst(LndFixture fixture) throws IOException {
        assertThat(String.join(" ", fixture.channel(read(fixture), "anchors-ours").peerAddresses()))
                .matches("127.0.0.1:(\\d+) \\[::1]:\\1");
    }

    @Test
    void whatOldChannelsLackIsLeftOut() throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "anchors-theirs");
        lnd.root.remove("alias-bucket").remove("invoice-alias-bucket").remove("graph-edge");
        // Two sides of 246 bytes end the record of a channel from before lnd 0.13.
        int end = 146 + 2 * 246;
        lnd.replace("chan-info-key", end, lnd.length("chan-info-key") - end, "");
        LndChannel channel = lnd.channel();
        assertThat(channel.movable()).isTrue();
        assertThat(channel.shachainKeyIndex()).isEmpty();
        assertThat(List.of(channel.localAlias(), channel.remoteAlias(), channel.policy(), channel.remoteAnnouncement()))
                .allMatch(Optional::isEmpty);
        lnd.replace("chan-info-key", end, 0, "0108" + "00".repeat(8));
        assertThat(lnd.channel().shachainKeyIndex()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"29, upgrade lnd", "31,", "35,", ",", "36, a later hub"})
    void anotherVersionIsRefusedByItsNumber(Integer version, String remedy) throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "unused");
        lnd.root.child("metadata").remove("dbp");
        if (version != null) {
            lnd.root.child("metadata").put("dbp", Bytes.fromHex("%08x".formatted(version)));
        }
        if (remedy == null) {
            assertThat(lnd.node().canMove()).isTrue();
        } else {
            assertThatIOException().isThrownBy(lnd::node).withMessageContainingAll("version " + version, remedy);
        }
    }

    /** Before lnd's migration 10 the graph is in the key-value table, where this fixture has none. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UPDATE migration_tracker SET version = 22 WHERE version = 18 | (db.use-native-sql) have version 22
        DELETE FROM migration_tracker WHERE version > 9              | source in graph-node
        DROP TABLE migration_tracker                                 | source in graph-node
        DELETE FROM graph_source_nodes                               | graph_source_nodes
        UPDATE graph_channels SET bitcoin_1_signature = x'30', bitcoin_2_signature = x'30' | graph_channels of channel
        """)
    void nativeSqlIsReadByItsVersion(String change, String error) throws IOException, SQLException {
        Path file = LndFixture.SQLITE.unpack(folder).resolve("data/graph/regtest/lnd.sqlite");
        try (Connection sql = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = sql.createStatement()) {
            statement.execute(change);
        }
        try (LndDatabase database = LndDatabase.read(LndFolder.of(folder, Optional.empty(), Optional.empty()))) {
            assertThatIOException().isThrownBy(() -> LndNode.read(database, "regtest")).withMessageContaining(error);
        }
    }

    /** lnd 0.22's wallet, with only the columns that are read. Of three outputs one is spent, and one unconfirmed. */
    @Test
    void aWalletInNativeSqlIsRead() throws IOException, SQLException {
        Path chain = Files.createDirectories(LndFixture.SQLITE.unpack(folder).resolve("data/chain/bitcoin/regtest"));
        try (Connection sql = DriverManager.getConnection("jdbc:sqlite:" + chain.resolve("wallet.sqlite"));
                Statement statement = sql.createStatement()) {
            for (String table : List.of("wallet_sync_states(wallet_id, synced_height) = (1, 120)",
                    "wallet_blocks(wallet_id, block_height, block_timestamp) = (1, 119, 600), (1, 120, 1200)",
                    "key_scopes(id, purpose, coin_type) = (1, 84, 0), (2, 1017, 1)",
                    "accounts(scope_id, account_number, next_external_index, next_internal_index)"
                            + " = (1, 0, 3, 7), (2, 99, 5, 0)",
                    "transactions(id, wallet_id, tx_hash, block_height) = (1, 1, 'a', 100), (2, 1, 'b', 110),"
                            + " (3, 1, 'c', NULL)",
                    "utxos(tx_id, output_index, amount) = (1, 0, 900), (2, 0, 800), (3, 0, 700)",
                    "tx_inputs(wallet_id, tx_id, prev_tx_hash, prev_output_index) = (1, 2, 'a', 0)")) {
                statement.execute("CREATE TABLE " + table.split(" = ")[0]);
                statement.execute("INSERT INTO " + table.replace(" = ", " VALUES "));
            }
        }
        try (LndDatabase database = LndDatabase.read(LndFolder.of(folder, Optional.empty(), Optional.empty()))) {
            LndWallet wallet = LndNode.read(database, "regtest").wallet();
            assertThat(wallet.lastBlock()).contains(new LastBlock(120, Instant.ofEpochSecond(1_200)));
            assertThat(wallet.usedAddresses()).isEqualTo(7);
            assertThat(wallet.nextKeyIndexes()).containsEntry(99, 5);
            assertThat(wallet.confirmedSat()).hasValue(800);
        }
    }

    @Test
    void anotherChainIsRefused() throws IOException {
        try (LndDatabase database = LndFixture.AT_REST.read(folder)) {
            assertThatIOException().isThrownBy(() -> LndNode.read(database, "mainnet"))
                    .withMessageContaining("is not on mainnet");
        }
    }

    @Test
    void aChannelThatOnlyTheIndexHasIsMissed() throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "unused");
        lnd.chain().remove(Fields.key(lnd.original.funding()));
        assertThatIOException().isThrownBy(lnd::node).withMessageContainingAll(lnd.original.channelPoint(), "missing");
    }

    /** @param optional how many bytes at the end may be missing from a valid record */
    @ParameterizedTest
    @CsvSource({"chan-info-key, , 46", "chan-commitment-key, 0, 0", "chan-commitment-key, 1, 0",
        "revocation-state-key, , 33", "local-upfront-shutdown-key, , 0", "last-was-revoke, , 0"})
    void aShortRecordIsNamedWithItsChannel(String name, Integer side, int optional) throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "static-ours-upfront");
        String key = side == null ? name : name + (char) side.intValue();
        Bytes whole = lnd.bucket.get(key).orElseThrow();
        for (int length = whole.length() - optional - 1; length >= 0; length -= 7) {
            lnd.bucket.put(key, whole.slice(0, length));
            assertThatIOException().isThrownBy(lnd::node).withMessageContainingAll(name, lnd.original.channelPoint())
                    .withMessageNotContaining(lnd.original.shachainRoot().toHex());
        }
    }

    private static JsonNode find(JsonNode array, String key, LndChannel channel) {
        return array.findParents(key).stream().filter(each -> each.get(key).asText().equals(channel.channelPoint()))
                .findFirst().orElseThrow();
    }

    private static List<String> texts(JsonNode object, String keys) {
        return Stream.of(keys.split(" ")).map(key -> object.required(key).asText()).toList();
    }

    private static List<String> strings(Object... values) {
        return Stream.of(values).map(String::valueOf).toList();
    }
}
