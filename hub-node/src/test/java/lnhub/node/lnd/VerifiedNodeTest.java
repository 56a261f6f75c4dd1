package lnhub.node.lnd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.node.config.Networks;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The channels of a real lnd are rebuilt exactly, and each thing that is compared can refuse an import. */
class VerifiedNodeTest {
    private static final LndFixture FIXTURE = LndFixture.AT_REST;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"AT_REST", "SQLITE"})
    void everyChannelIsRebuilt(LndFixture fixture) throws IOException {
        VerifiedNode node = VerifiedNode.of(read(fixture), FixtureKey.of(fixture), Networks.REGTEST);

        assertThat(node.channels()).hasSize(fixture.json("listchannels").get("channels").size());
    }

    static Stream<Arguments> damage() {
        return Stream.of(
                row("shachainRoot", _ -> Bytes32.ZEROES, "shachain root does not follow"),
                row("local.htlc.index", _ -> 99, "keys do not follow"),
                row("local.multiSig.publicKey", LndChannel::peer, "keys do not follow"),
                row("localCommit.feePerKw", _ -> 999L, "our commitment, rebuilt"),
                row("localCommit.remoteBalanceMsat", _ -> 1_000_000L, "our commitment, rebuilt"),
                row("local.csvDelay", _ -> 7, "our commitment, rebuilt"),
                row("remote.csvDelay", _ -> 7, "the peer's commitment, rebuilt"),
                row("remoteCurrentPoint", LndChannel::peer, "the peer's commitment, rebuilt"),
                row("remote.multiSig.publicKey", LndChannel::peer, "our commitment, rebuilt"),
                row("localCommit.signature", _ -> Bytes.EMPTY, "signature cannot be read"),
                row("localCommit.signature", channel -> Bytes.wrap(DerSignature.encode(
                        channel.remoteAnnouncement().orElseThrow().bitcoinSignature(), 1)), "signature of our"),
                row("remoteSecrets", _ -> SecretStore.EMPTY, "per-commitment secrets"),
                row("remoteAnnouncement", channel -> channel.remoteAnnouncement().map(half ->
                        new LndChannel.Announcement(half.bitcoinSignature(), half.nodeSignature())), "announcement"));
    }

    private static Arguments row(String field, Function<LndChannel, Object> value, String error) {
        return arguments(field, value, error);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("damage")
    void aMismatchIsNamed(String field, Function<LndChannel, Object> value, String error) throws Exception {
        LndNode node = read(FIXTURE);
        LndChannel channel = FIXTURE.channel(node, "anchors-ours");
        LndNode damaged = with(node, "channels", List.of(with(channel, field, value.apply(channel))));

        assertThatIOException().isThrownBy(() -> verify(damaged))
                .withMessageContainingAll(channel.channelPoint(), error);
    }

    @Test
    void theKeyOfAnotherNodeIsRefused() throws IOException {
        LndNode node = read(FIXTURE);

        assertThatIOException().isThrownBy(() -> VerifiedNode.of(node, FixtureKey.of(LndFixture.SQLITE),
                Networks.REGTEST)).withMessageContaining("lnd's database is of " + node.nodeId());
    }

    @Test
    void aNodeWithAnObstacleIsRefused() throws IOException {
        LndNode node = read(LndFixture.OBSTACLES);

        assertThatIOException().isThrownBy(() -> verify(node)).withMessageContaining("not all channels can move");
    }

    /** lnd 0.12 took a private key of family 5 for the root, and later ones store index 0 for such a channel. */
    @Test
    void theShachainRootOfAnOldChannelIsSearchedFor() throws Exception {
        LndRootKey root = FixtureKey.of(FIXTURE);
        Bytes32 old = Bytes32.wrap(root.key(false, LndKeyPath.SHACHAIN_FAMILY, 321).unsafeArray());
        LndChannel channel = with(with(FIXTURE.channel(read(FIXTURE), "anchors-ours"), "shachainRoot", old),
                "shachainKeyIndex", OptionalInt.of(0));

        Optional<LndKeyPath> found = new KeyPaths(root, false).find(channel);

        assertThat(found.map(path -> path.keys(root, false).commitmentSeed())).contains(old);
    }

    /** Core Lightning asks for the greatest u64, which lnd stores as it is. */
    @Test
    void aPeerWithoutALimitOnHtlcsInFlightCanBePaid() throws Exception {
        LndNode node = read(FIXTURE);
        LndChannel channel = with(FIXTURE.channel(node, "anchors-ours"), "local.maxPendingMsat", -1L);

        ImportedChannel imported = verify(with(node, "channels", List.of(channel))).channels().getFirst();

        assertThat(imported.commitments(Bytes.EMPTY).params().remote().maxHtlcValueInFlightMsat())
                .isEqualTo(Long.MAX_VALUE);
    }

    private static VerifiedNode verify(LndNode node) throws IOException {
        return VerifiedNode.of(node, FixtureKey.of(FIXTURE), Networks.REGTEST);
    }

    private LndNode read(LndFixture fixture) throws IOException {
        try (LndDatabase database = fixture.read(folder)) {
            return LndNode.read(database, "regtest");
        }
    }

    private static LndNode with(LndNode node, String path, Object value) throws ReflectiveOperationException {
        return (LndNode) replace(node, path, value);
    }

    private static LndChannel with(LndChannel channel, String path, Object value) throws ReflectiveOperationException {
        return (LndChannel) replace(channel, path, value);
    }

    /** @param path the names of nested components, with dots between them */
    private static Object replace(Object record, String path, Object value) throws ReflectiveOperationException {
        String[] names = path.split("\\.", 2);
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = components[i].getAccessor().invoke(record);
            if (components[i].getName().equals(names[0])) {
                values[i] = names.length == 1 ? value : replace(values[i], names[1], value);
            }
        }
        return record.getClass().getConstructor(Stream.of(components).map(RecordComponent::getType)
                .toArray(Class<?>[]::new)).newInstance(values);
    }
}
