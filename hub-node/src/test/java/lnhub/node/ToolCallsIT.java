package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.chainrpc.GetBestBlockRequest;
import lnhub.ops.chainrpc.GetBlockHashRequest;
import lnhub.ops.chainrpc.GetBlockHeaderRequest;
import lnhub.ops.chainrpc.GetBlockRequest;
import lnhub.ops.command.NodeClient;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.SharedKeyRequest;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls that only lnd's tools make, and no command of the hub. */
@Tag("ci")
@Timeout(300)
class ToolCallsIT {
    @TempDir
    private Path folder;

    @Test
    void chainKitGivesBitcoindsBlocks() throws IOException {
        Optional<Path> binary = BitcoindBinary.find();
        assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        try (TestNetwork network = TestNetwork.onBitcoind(folder, binary.get());
                LiveChain bitcoind = network.bitcoind(); NodeClient hub = network.start("hub").client()) {
            ChainKitGrpc.ChainKitBlockingStub kit = hub.chainKit();
            int height = bitcoind.height();
            String hash = bitcoind.call("getblockhash", height).asText();
            ByteString onWire = ByteString.copyFrom(Bytes32.fromHex(hash).reversed().toArray());

            Await.until("the tip", () -> kit.getBestBlock(GetBestBlockRequest.getDefaultInstance()).getBlockHash()
                    .equals(onWire));
            assertThat(kit.getBlockHash(GetBlockHashRequest.newBuilder().setBlockHeight(height).build()).getBlockHash())
                    .isEqualTo(onWire);
            assertThat(kit.getBlock(GetBlockRequest.newBuilder().setBlockHash(onWire).build()).getRawBlock())
                    .isEqualTo(ByteString.fromHex(bitcoind.call("getblock", hash, 0).asText()));
            assertThat(kit.getBlockHeader(GetBlockHeaderRequest.newBuilder().setBlockHash(onWire).build())
                    .getRawBlockHeader())
                    .isEqualTo(ByteString.fromHex(bitcoind.call("getblockheader", hash, false).asText()));
            assertThatThrownBy(() -> kit.getBlockHash(GetBlockHashRequest.newBuilder().setBlockHeight(height + 9)
                    .build())).hasMessageStartingWith("NOT_FOUND");
        }
    }

    @Test
    void twoNodesDeriveTheSameSharedKeyAndNoneOfAChannelsKey() throws IOException {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            HubNode bob = network.start("bob");

            assertThat(shared(alice, bob, 6)).isEqualTo(shared(bob, alice, 6)).isNotEqualTo(shared(alice, bob, 21));
            assertThatThrownBy(() -> shared(alice, bob, 0)).hasMessageContaining("key_family 0 is refused");
        }
    }

    private static ByteString shared(HubNode node, HubNode with, int family) {
        try (NodeClient client = node.client()) {
            return client.signer().deriveSharedKey(SharedKeyRequest.newBuilder()
                    .setEphemeralPubkey(ByteString.copyFrom(with.nodeId().toArray()))
                    .setKeyLoc(KeyLocator.newBuilder().setKeyFamily(family)).build()).getSharedKey();
        }
    }
}
