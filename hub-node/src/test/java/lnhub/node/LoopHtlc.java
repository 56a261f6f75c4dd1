package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.ops.api.Messages;
import lnhub.ops.command.NodeClient;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.MuSig2CombineKeysRequest;
import lnhub.ops.signrpc.MuSig2CombineKeysResponse;
import lnhub.ops.signrpc.MuSig2CombineSigRequest;
import lnhub.ops.signrpc.MuSig2RegisterNoncesRequest;
import lnhub.ops.signrpc.MuSig2SessionRequest;
import lnhub.ops.signrpc.MuSig2SessionResponse;
import lnhub.ops.signrpc.MuSig2SignRequest;
import lnhub.ops.signrpc.MuSig2Version;
import lnhub.ops.signrpc.SignDescriptor;
import lnhub.ops.signrpc.SignMethod;
import lnhub.ops.signrpc.SignReq;
import lnhub.ops.signrpc.TaprootTweakDesc;
import lnhub.ops.signrpc.TxOut;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;

/** The taproot HTLC of a Loop Out, and its spends by the calls that loopd makes. Each side is a hub or an lnd. */
final class LoopHtlc {
    static final long FEE_SAT = 1_000;
    private static final Bytes32 PREIMAGE = Hashes.sha256(new byte[1]);

    private final NodeClient server;
    private final KeyDescriptor serverKey;
    private final NodeClient client;
    private final KeyDescriptor clientKey;
    private final Bytes success;
    private final Bytes timeout;
    private final Bytes32 root;
    private final MuSig2CombineKeysResponse combined;

    LoopHtlc(NodeClient server, KeyDescriptor serverKey, NodeClient client, KeyDescriptor clientKey) {
        this.server = server;
        this.serverKey = serverKey;
        this.client = client;
        this.clientKey = clientKey;
        // <client> CHECKSIGVERIFY SIZE 32 EQUALVERIFY HASH160 <hash> EQUALVERIFY 1 CHECKSEQUENCEVERIFY
        success = Bytes.fromHex("20" + hex(clientKey.getRawKeyBytes().substring(1)) + "ad82012088a914"
                + Bytes.wrap(Hashes.hash160(PREIMAGE.toArray())).toHex() + "8851b2");
        // <server> CHECKSIGVERIFY 10000 CHECKLOCKTIMEVERIFY
        timeout = Bytes.fromHex("20" + hex(serverKey.getRawKeyBytes().substring(1)) + "ad021027b1");
        root = Hashes.tagged("TapBranch",
                Stream.of(leaf(success).toBytes(), leaf(timeout).toBytes()).sorted().map(Bytes::toArray)
                        .toArray(byte[][]::new));
        MuSig2CombineKeysRequest request = MuSig2CombineKeysRequest.newBuilder().addAllAllSignerPubkeys(signers())
                .setTaprootTweak(tweak()).setVersion(MuSig2Version.MUSIG2_VERSION_V100RC2).build();
        combined = client.signer().muSig2CombineKeys(request);
        assertThat(server.signer().muSig2CombineKeys(request)).isEqualTo(combined);
    }

    Bytes script() {
        return Bytes.fromHex("5120" + hex(combined.getCombinedKey()));
    }

    String address() {
        return SegwitAddress.fromProgram(BitcoinNetwork.REGTEST, 1, combined.getCombinedKey().toByteArray()).toBech32();
    }

    /** By the key path. Both sides combine, and must come to the same signature. */
    Bytes cooperativeSpend(ChainTransaction funding, Bytes to) {
        UnsignedTransaction spend = spend(funding, to);
        ByteString digest = Messages.bytes(spend.taprootSighashes(List.of(output(funding))).apply(0));
        MuSig2SessionResponse ours = client.signer().muSig2CreateSession(session(clientKey).build());
        MuSig2SessionResponse theirs = server.signer().muSig2CreateSession(session(serverKey)
                .addOtherSignerPublicNonces(ours.getLocalPublicNonces()).build());
        assertThat(List.of(ours, theirs)).map(MuSig2SessionResponse::getHaveAllNonces).containsExactly(false, true);
        assertThat(List.of(ours, theirs)).allSatisfy(session -> {
            assertThat(session.getCombinedKey()).isEqualTo(combined.getCombinedKey());
            assertThat(session.getTaprootInternalKey()).isEqualTo(combined.getTaprootInternalKey());
        });
        assertThat(client.signer().muSig2RegisterNonces(MuSig2RegisterNoncesRequest.newBuilder()
                .setSessionId(ours.getSessionId()).addOtherSignerPublicNonces(theirs.getLocalPublicNonces()).build())
                .getHaveAllNonces()).isTrue();
        ByteString ourPart = sign(client, ours, digest);
        ByteString signature = combine(client, ours, sign(server, theirs, digest));
        assertThat(combine(server, theirs, ourPart)).isEqualTo(signature);
        return spend.signed(List.of(List.of(Bytes.wrap(signature.toByteArray()))));
    }

    /** By the script path with the preimage. As loopd does, it names the key by its public key alone. */
    Bytes successSpend(ChainTransaction funding, Bytes to) {
        UnsignedTransaction spend = spend(funding, to);
        TxOut spent = TxOut.newBuilder().setValue(output(funding).amountSat()).setPkScript(Messages.bytes(script()))
                .build();
        ByteString signature = client.signer().signOutputRaw(SignReq.newBuilder().addPrevOutputs(spent)
                .setRawTxBytes(Messages.bytes(spend.encode())).addSignDescs(SignDescriptor.newBuilder()
                        .setKeyDesc(clientKey.toBuilder().clearKeyLoc()).setWitnessScript(Messages.bytes(success))
                        .setOutput(spent).setSignMethod(SignMethod.SIGN_METHOD_TAPROOT_SCRIPT_SPEND)).build())
                .getRawSigs(0);
        PublicKey internal = PublicKey.fromHex("02" + hex(combined.getTaprootInternalKey()));
        boolean odd = outputKey(internal, Optional.of(root)).toArray()[0] == 3;
        Bytes control = Bytes.fromHex((odd ? "c1" : "c0") + hex(combined.getTaprootInternalKey())
                + leaf(timeout).toHex());
        return spend.signed(List.of(List.of(PREIMAGE.toBytes(), Bytes.wrap(signature.toByteArray()), success,
                control)));
    }

    /** BIP 341's tweak. */
    static PublicKey outputKey(PublicKey internal, Optional<Bytes32> root) {
        String x = internal.toHex().substring(2);
        return Secp256k1.add(PublicKey.fromHex("02" + x),
                Hashes.tagged("TapTweak", Bytes.fromHex(x + root.map(Bytes32::toHex).orElse("")).toArray()));
    }

    private UnsignedTransaction spend(ChainTransaction funding, Bytes to) {
        TransactionOutput output = output(funding);
        return new UnsignedTransaction(2,
                List.of(new UnsignedTransaction.Input(funding.outPoint(funding.outputs().indexOf(output)), 1)),
                List.of(new TransactionOutput(output.amountSat() - FEE_SAT, to)), 0);
    }

    private TransactionOutput output(ChainTransaction funding) {
        return funding.outputs().stream().filter(output -> output.scriptPubkey().equals(script())).findFirst()
                .orElseThrow();
    }

    private MuSig2SessionRequest.Builder session(KeyDescriptor key) {
        return MuSig2SessionRequest.newBuilder().setKeyLoc(key.getKeyLoc()).addAllAllSignerPubkeys(signers())
                .setTaprootTweak(tweak()).setVersion(MuSig2Version.MUSIG2_VERSION_V100RC2);
    }

    private static ByteString sign(NodeClient node, MuSig2SessionResponse session, ByteString digest) {
        return node.signer().muSig2Sign(MuSig2SignRequest.newBuilder().setSessionId(session.getSessionId())
                .setMessageDigest(digest).build()).getLocalPartialSignature();
    }

    private static ByteString combine(NodeClient node, MuSig2SessionResponse session, ByteString other) {
        return node.signer().muSig2CombineSig(MuSig2CombineSigRequest.newBuilder().setSessionId(session.getSessionId())
                .addOtherPartialSignatures(other).build()).getFinalSignature();
    }

    private List<ByteString> signers() {
        return List.of(serverKey.getRawKeyBytes(), clientKey.getRawKeyBytes());
    }

    private TaprootTweakDesc tweak() {
        return TaprootTweakDesc.newBuilder().setScriptRoot(Messages.bytes(root)).build();
    }

    private static Bytes32 leaf(Bytes script) {
        return Hashes.tagged("TapLeaf", new byte[] {(byte) 0xC0, (byte) script.length()}, script.toArray());
    }

    private static String hex(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray()).toHex();
    }
}
