package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import lnhub.ops.command.NodeClient;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.MuSig2CombineKeysRequest;
import lnhub.ops.signrpc.MuSig2Version;
import lnhub.ops.signrpc.SharedKeyRequest;
import lnhub.ops.signrpc.SignMessageReq;
import lnhub.ops.signrpc.TaprootTweakDesc;
import lnhub.ops.signrpc.TweakDesc;
import lnhub.ops.walletrpc.AddrRequest;
import lnhub.ops.walletrpc.AddressType;
import lnhub.ops.walletrpc.KeyReq;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A hub that has moved in derives and signs as its lnd did, and spends Loop's HTLC with another lnd as the server. It
 * needs interop.lnd, built with the tags signrpc and walletrpc.
 */
@Tag("interop")
@Timeout(900)
class InteropSignerIT {
    private static final int SWAPS = 99;
    private static final int INSTANT_OUT = 42069;
    private static final long HTLC_SAT = 500_000;
    private static final ByteString TEXT = ByteString.copyFromUtf8("t".repeat(32));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void aHubThatHasMovedInSignsAsItsLndDid() throws Exception {
        try (ImportNetwork network = new ImportNetwork(folder)) {
            network.start();
            LndProcess lnd = network.lnd("mover");
            LndProcess server = network.lnd("server");
            network.mine(1);
            KeyDescriptor swapKey;
            List<Object> answers;
            try (NodeClient client = lnd.client()) {
                nextKey(client, SWAPS);
                swapKey = nextKey(client, SWAPS);
                nextKey(client, SWAPS);
                nextKey(client, INSTANT_OUT);
                answers = answers(client, swapKey);
            }
            ImportedHub hub = network.hub(lnd, 1);
            lnd.stop();
            hub.moveIn(lnd.folder);
            hub.start();

            try (NodeClient client = hub.running().getFirst().client(); NodeClient other = server.client()) {
                assertThat(answers(client, swapKey)).isEqualTo(answers);
                assertThat(List.of(SWAPS, INSTANT_OUT, 42068))
                        .map(family -> nextKey(client, family).getKeyLoc().getKeyIndex()).containsExactly(3, 1, 0);
                assertThatThrownBy(() -> client.walletKit().deriveKey(KeyLocator.getDefaultInstance()))
                        .hasMessageContaining("key_family 0 is refused");

                LoopHtlc htlc = new LoopHtlc(other, nextKey(other, SWAPS), client, swapKey);
                LiveChain chain = network.chain();
                List<ChainTransaction> fundings = List.of(fund(network, htlc), fund(network, htlc));
                hub.onChainSat();
                Bytes wallet = Bytes.fromHex(chain.call("validateaddress", client.walletKit().nextAddr(AddrRequest
                        .newBuilder().setType(AddressType.TAPROOT_PUBKEY).build()).getAddr()).path("scriptPubKey")
                        .asText());
                chain.call("sendrawtransaction", htlc.cooperativeSpend(fundings.get(0), wallet).toHex());
                chain.call("sendrawtransaction", htlc.successSpend(fundings.get(1), wallet).toHex());
                network.mine(1);
                Await.until("both sweeps to confirm", () -> hub.onChainSat() == 2 * (HTLC_SAT - LoopHtlc.FEE_SAT));
            }
        }
    }

    private static ChainTransaction fund(ImportNetwork network, LoopHtlc htlc) {
        LiveChain chain = network.chain();
        chain.pay(htlc.address(), 1, HTLC_SAT);
        String raw = chain.call("getrawtransaction", chain.call("getrawmempool").get(0).asText()).asText();
        network.mine(1);
        return ChainTransaction.parse(Bytes.fromHex(raw));
    }

    /** All that must be the same before and after the move. */
    private static List<Object> answers(NodeClient node, KeyDescriptor swapKey) {
        List<Object> answers = new ArrayList<>(RawSignatures.verifyAll(node, swapKey));
        answers.addAll(RawSignatures.verifyAll(node, swapKey.toBuilder().clearKeyLoc().build()));
        List<KeyLocator> keys = new ArrayList<>(List.of(KeyLocator.newBuilder().setKeyFamily(6).build()));
        ToolKeys.FAMILIES.forEach(family ->
                keys.add(KeyLocator.newBuilder().setKeyFamily(family).setKeyIndex(7).build()));
        MuSig2CombineKeysRequest.Builder signers = MuSig2CombineKeysRequest.newBuilder()
                .setVersion(MuSig2Version.MUSIG2_VERSION_V100RC2);
        for (KeyLocator key : keys) {
            signers.addAllSignerPubkeys(node.walletKit().deriveKey(key).getRawKeyBytes());
            answers.add(node.walletKit().deriveKey(key));
            answers.add(node.signer().signMessage(SignMessageReq.newBuilder().setMsg(TEXT).setKeyLoc(key).build()));
            answers.add(node.signer().deriveSharedKey(SharedKeyRequest.newBuilder().setKeyLoc(key)
                    .setEphemeralPubkey(swapKey.getRawKeyBytes()).build()));
        }
        List.of(signers, signers.clone().setTaprootTweak(TaprootTweakDesc.newBuilder().setKeySpendOnly(true)),
                signers.clone().addTweaks(TweakDesc.newBuilder().setTweak(TEXT))
                        .addTweaks(TweakDesc.newBuilder().setTweak(TEXT).setIsXOnly(true)))
                .forEach(request -> answers.add(node.signer().muSig2CombineKeys(request.build())));
        return answers;
    }

    private static KeyDescriptor nextKey(NodeClient node, int family) {
        return node.walletKit().deriveNextKey(KeyReq.newBuilder().setKeyFamily(family).build());
    }
}
