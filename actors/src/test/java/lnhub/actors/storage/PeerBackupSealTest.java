package lnhub.actors.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.PeerStorage;
import lnhub.protocol.wire.WireWriter;
import org.junit.jupiter.api.Test;

class PeerBackupSealTest {
    private static final KryoCodec CODEC = new KryoCodec(NodeRegistry.create());
    private static final PeerBackupSeal SEAL = new PeerBackupSeal(CODEC, TestStates.bytes32(5));
    private static final SavedChannel CHANNEL = PeerStorageServiceTest.channel(1, TestStates.PEER);

    @Test
    void aBlobOpensOnlyWholeForItsPeerAndItsSeed() {
        Bytes blob = SEAL.seal(TestStates.PEER, List.of(SEAL.record(CHANNEL)), StoringPeer.SMALL_BLOB);

        assertThat(blob.length()).isEqualTo(StoringPeer.SMALL_BLOB);
        assertThat(SEAL.open(TestStates.PEER, blob)).contains(new PeerBackupSeal.Opened(List.of(CHANNEL), true));
        assertThat(SEAL.open(TestStates.key(9), blob)).isEmpty();
        assertThat(new PeerBackupSeal(CODEC, TestStates.bytes32(6)).open(TestStates.PEER, blob)).isEmpty();
        for (int length : List.of(0, 1, 47, 48, blob.length() - 1)) {
            assertThat(SEAL.open(TestStates.PEER, blob.slice(0, length))).isEmpty();
        }
    }

    /** Only this seed can seal content, so damage inside means a bug or a later release. */
    @Test
    void anyContentIsReadAsFarAsItCanBe() {
        byte[] content = new WireWriter(1_024).u8(1).bytesWithLength(SEAL.record(CHANNEL))
                .bytesWithLength(SEAL.record(CHANNEL)).toBytes().toArray();
        int second = content.length / 2 + 1;
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            byte[] mutated = Arrays.copyOf(content, second + random.nextInt(content.length - second) + 1);
            mutated[second + random.nextInt(mutated.length - second)] = (byte) random.nextInt();
            assertThat(SEAL.read(Bytes.wrap(mutated)).channels()).as("round %d", round).startsWith(CHANNEL);
        }
        content[0] = 2;
        assertThat(SEAL.read(Bytes.wrap(content))).isEqualTo(new PeerBackupSeal.Opened(List.of(), false));
    }

    @Test
    void aPeersOwnChannelComesFirstAndThenThoseOfPeersThatStoreNothing() {
        List<SavedChannel> channels = IntStream.rangeClosed(1, 300)
                .mapToObj(n -> PeerStorageServiceTest.channel(n, TestStates.key(n))).toList();
        Set<PublicKey> lnds = Set.of(TestStates.key(7), TestStates.key(8));
        PeerBackupPlan plan = new PeerBackupPlan(channels, SEAL, peer -> !lnds.contains(peer));
        PublicKey peer = TestStates.key(50);
        IntFunction<List<PublicKey>> peersIn = size -> SEAL.open(peer, SEAL.seal(peer, plan.records(peer, size), size))
                .orElseThrow().channels().stream().map(channel -> channel.params().remoteNodeId()).toList();

        assertThat(peersIn.apply(StoringPeer.SMALL_BLOB)).startsWith(peer);
        List<PublicKey> full = peersIn.apply(PeerStorage.MAX_BLOB);
        assertThat(full).startsWith(peer).doesNotHaveDuplicates().hasSizeBetween(100, 299);
        assertThat(full.subList(1, 3)).hasSameElementsAs(lnds);
    }
}
