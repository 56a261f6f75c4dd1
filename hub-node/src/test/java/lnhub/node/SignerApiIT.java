package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.ops.api.Messages;
import lnhub.ops.command.NodeClient;
import lnhub.ops.signrpc.KeyDescriptor;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.MuSig2CleanupRequest;
import lnhub.ops.signrpc.MuSig2GetCombinedNonceRequest;
import lnhub.ops.signrpc.MuSig2RegisterCombinedNonceRequest;
import lnhub.ops.signrpc.MuSig2SessionRequest;
import lnhub.ops.signrpc.MuSig2SessionResponse;
import lnhub.ops.signrpc.MuSig2SignRequest;
import lnhub.ops.signrpc.MuSig2Version;
import lnhub.ops.signrpc.SharedKeyRequest;
import lnhub.ops.signrpc.SignDescriptor;
import lnhub.ops.signrpc.SignMessageReq;
import lnhub.ops.signrpc.SignMethod;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.signrpc.TweakDesc;
import lnhub.ops.signrpc.VerifyMessageReq;
import lnhub.ops.walletrpc.AddrRequest;
import lnhub.ops.walletrpc.AddressType;
import lnhub.ops.walletrpc.KeyReq;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls that derive keys and sign for lnd's tools, on a real node. */
@Tag("ci")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignerApiIT {
    private static final ByteString DIGEST = ByteString.copyFromUtf8("d".repeat(32));

    private final RegtestChain chain = RegtestChain.inMemory(Clock.systemUTC());
    private TestNetwork network;
    private HubNode hub;
    private NodeClient client;
    private SignerGrpc.SignerBlockingStub signer;
    private KeyDescriptor key;
    private KeyDescriptor other;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        network = new TestNetwork(folder, chain);
        hub = network.start("hub");
        client = hub.client();
        signer = client.signer();
        key = nextKey(99);
        other = nextKey(99);
    }

    @AfterAll
    void stop() {
        client.close();
        network.close();
    }

    @Test
    void eachFamilyCountsItsOwnKeys() {
        assertThat(List.of(key, other, nextKey(42069))).map(KeyDescriptor::getKeyLoc)
                .containsExactly(locator(99, 0), locator(99, 1), locator(42069, 0));
        assertThat(client.walletKit().deriveKey(other.getKeyLoc())).isEqualTo(other);
    }

    @Test
    void signsWithEveryMethodSighashTypeAndTweak() {
        assertThat(RawSignatures.verifyAll(client, key))
                .isEqualTo(RawSignatures.verifyAll(client, key.toBuilder().clearKeyLoc().build()));
    }

    @Test
    void signsMessagesAndDerivesSharedKeys() {
        ByteString signature = signer.signMessage(SignMessageReq.newBuilder().setMsg(DIGEST).setKeyLoc(key.getKeyLoc())
                .build()).getSignature();
        assertThat(signature.size()).as("DER").isEqualTo(signature.byteAt(1) + 2);
        assertThat(signer.verifyMessage(VerifyMessageReq.newBuilder().setMsg(DIGEST).setSignature(signature)
                .setPubkey(key.getRawKeyBytes()).build()).getValid()).isTrue();
        assertThat(signer.deriveSharedKey(shared(other).setKeyLoc(key.getKeyLoc()).build()))
                .isEqualTo(signer.deriveSharedKey(shared(key).setKeyDesc(other.toBuilder().clearKeyLoc()).build()));
    }

    @Test
    void loopsHtlcIsSweptIntoTheWalletByBothPaths() {
        LoopHtlc htlc = new LoopHtlc(client, other, client, key);
        List<ChainTransaction> fundings = chain.generate(2, htlc.script()).stream()
                .map(block -> ChainTransaction.parse(chain.transactions(block).getFirst())).toList();
        network.mine(100);
        chain.submit(htlc.cooperativeSpend(fundings.get(0), nextScript(AddressType.TAPROOT_PUBKEY, 34)));
        chain.submit(htlc.successSpend(fundings.get(1), nextScript(AddressType.UNKNOWN, 22)));
        network.mine(1);
        Await.until("both sweeps to be the wallet's", () -> client.walletKit()
                .listUnspent(lnhub.ops.walletrpc.ListUnspentRequest.getDefaultInstance()).getUtxosCount() == 2);
    }

    @Test
    void aSessionSignsOnceAndEnds() {
        ByteString nonce = signer.muSig2CreateSession(session().build()).getLocalPublicNonces();
        MuSig2SessionResponse session = signer.muSig2CreateSession(session().build());
        ByteString id = session.getSessionId();
        MuSig2SignRequest sign = MuSig2SignRequest.newBuilder().setSessionId(id).setMessageDigest(DIGEST).build();
        assertThatThrownBy(() -> signer.muSig2Sign(sign)).hasMessageContaining("1 of 2 nonces");
        signer.muSig2RegisterCombinedNonce(MuSig2RegisterCombinedNonceRequest.newBuilder().setSessionId(id)
                .setCombinedPublicNonce(nonce).build());
        assertThat(signer.muSig2GetCombinedNonce(MuSig2GetCombinedNonceRequest.newBuilder().setSessionId(id).build())
                .getCombinedPublicNonce()).isEqualTo(nonce);
        signer.muSig2Sign(sign);
        assertThatThrownBy(() -> signer.muSig2Sign(sign)).hasMessageStartingWith("FAILED_PRECONDITION")
                .hasMessageContaining("used up");
        signer.muSig2Cleanup(MuSig2CleanupRequest.newBuilder().setSessionId(id).build());
        assertThatThrownBy(() -> signer.muSig2Sign(sign)).hasMessageStartingWith("NOT_FOUND");
    }

    /** Of family 6, only the identity at index 0 answers, and never for a transaction. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 212})
    void noCallReachesAnotherFamily(int family) {
        KeyLocator first = locator(family, 0);
        KeyLocator second = locator(family, 1);
        assertThat(List.<ThrowingCallable>of(() -> nextKey(family), () -> client.walletKit().deriveKey(second),
                () -> signer.signMessage(SignMessageReq.newBuilder().setMsg(DIGEST).setKeyLoc(second).build()),
                () -> signer.deriveSharedKey(shared(key).setKeyLoc(second).build()),
                () -> signRaw(input -> input.setKeyDesc(KeyDescriptor.newBuilder().setKeyLoc(first))),
                () -> signRaw(input -> input.setKeyDesc(key.toBuilder().setKeyLoc(second))),
                () -> signer.muSig2CreateSession(session().setKeyLoc(first).build())))
                .allSatisfy(call -> assertThatThrownBy(call)
                        .hasMessageStartingWith("INVALID_ARGUMENT: key_family " + family + " is refused"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void refuses(String cause, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining(cause);
    }

    Stream<Arguments> refuses() {
        return Stream.of(row("Loop's static addresses", () -> nextKey(42060)),
                row("key_index must be 0 or more", () -> client.walletKit().deriveKey(locator(99, -1))),
                row("NOT_FOUND: the key " + hub.nodeId(), () -> signRaw(input -> input
                        .setKeyDesc(KeyDescriptor.newBuilder().setRawKeyBytes(Messages.bytes(hub.nodeId()))))),
                row("is not the key of key_loc",
                        () -> signRaw(input -> input.setKeyDesc(key.toBuilder().setKeyLoc(other.getKeyLoc())))),
                row("INVALID_ARGUMENT: input 0: sighash must be", () -> signRaw(input -> input.setSighash(0))),
                row("has no input 2", () -> signRaw(input -> input.setInputIndex(2))),
                row("needs a witness_script", () -> signRaw(SignDescriptor.Builder::clearWitnessScript)),
                row("tap_tweak is not supported", () -> signRaw(input -> input.setTapTweak(DIGEST))),
                row("not a valid point or secret",
                        () -> signRaw(input -> input.setSingleTweak(ByteString.fromHex("ff".repeat(32))))),
                row("does not fit output.pk_script",
                        () -> signRaw(input -> input.setSignMethod(SignMethod.SIGN_METHOD_TAPROOT_SCRIPT_SPEND))),
                row("0 spent outputs for 2 inputs", () -> signer.signOutputRaw(RawSignatures.request(SignDescriptor
                        .newBuilder().setKeyDesc(key).setOutput(RawSignatures.output(1)).setInputIndex(1)
                        .setSignMethod(SignMethod.SIGN_METHOD_TAPROOT_KEY_SPEND_BIP0086)).toBuilder()
                        .clearPrevOutputs().build())),
                row("MUSIG2_VERSION_V040 is not supported", () -> signer.muSig2CreateSession(
                        session().setVersion(MuSig2Version.MUSIG2_VERSION_V040).build())),
                row("pregenerated_local_nonce is not supported",
                        () -> signer.muSig2CreateSession(session().setPregeneratedLocalNonce(DIGEST).build())),
                row("not among the signers",
                        () -> signer.muSig2CreateSession(session().setKeyLoc(locator(99, 9)).build())),
                row("not on the curve", () -> signer.muSig2CreateSession(
                        session().addAllSignerPubkeys(ByteString.fromHex("02" + "00".repeat(32))).build())),
                row("a tweak is out of range", () -> signer.muSig2CreateSession(session()
                        .addTweaks(TweakDesc.newBuilder().setTweak(ByteString.fromHex("ff".repeat(32)))).build())),
                row("change is not supported",
                        () -> client.walletKit().nextAddr(AddrRequest.newBuilder().setChange(true).build())),
                row("type must be", () -> nextScript(AddressType.NESTED_WITNESS_PUBKEY_HASH, 23)));
    }

    private static Arguments row(String cause, ThrowingCallable call) {
        return Arguments.of(cause, call);
    }

    private Bytes nextScript(AddressType type, int size) {
        Bytes script = hub.assembly().wallet().scriptOf(client.walletKit()
                .nextAddr(AddrRequest.newBuilder().setAccount("default").setType(type).build()).getAddr());
        assertThat(script.length()).isEqualTo(size);
        return script;
    }

    private KeyDescriptor nextKey(int family) {
        return client.walletKit().deriveNextKey(KeyReq.newBuilder().setKeyFamily(family).build());
    }

    private void signRaw(Consumer<SignDescriptor.Builder> change) {
        SignDescriptor.Builder input = SignDescriptor.newBuilder().setKeyDesc(key).setOutput(RawSignatures.output(0))
                .setWitnessScript(DIGEST).setSighash(1);
        change.accept(input);
        signer.signOutputRaw(RawSignatures.request(input));
    }

    private MuSig2SessionRequest.Builder session() {
        return MuSig2SessionRequest.newBuilder().setKeyLoc(key.getKeyLoc()).addAllSignerPubkeys(key.getRawKeyBytes())
                .addAllSignerPubkeys(other.getRawKeyBytes()).setVersion(MuSig2Version.MUSIG2_VERSION_V100RC2);
    }

    private static SharedKeyRequest.Builder shared(KeyDescriptor with) {
        return SharedKeyRequest.newBuilder().setEphemeralPubkey(with.getRawKeyBytes());
    }

    private static KeyLocator locator(int family, int index) {
        return KeyLocator.newBuilder().setKeyFamily(family).setKeyIndex(index).build();
    }
}
