package lnhub.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Musig2SessionTest {
    private static final Bytes32 MESSAGE = number(100);
    private static final List<PrivateKey> KEYS =
            IntStream.range(0, 3).mapToObj(i -> PrivateKey.wrap(number(i).toArray())).toList();

    private final Musig2Key combined = Musig2Key.of(KEYS.stream().map(PrivateKey::publicKey).toList())
            .tweaked(number(7), false).taproot(Optional.of(number(8)));
    private final Musig2Session alice = new Musig2Session(KEYS.get(0), combined, number(10));
    private final Musig2Session bob = new Musig2Session(KEYS.get(1), combined, number(11));
    private final Musig2Session carol = new Musig2Session(KEYS.get(2), combined, number(12));

    private static Bytes32 number(int number) {
        return Hashes.sha256(new byte[number]);
    }

    private void exchangeNonces() {
        assertThat(alice.registerNonces(List.of(bob.publicNonce()))).isFalse();
        assertThat(alice.registerNonces(List.of(carol.publicNonce()))).isTrue();
        assertThat(bob.registerNonces(List.of(carol.publicNonce(), alice.publicNonce()))).isTrue();
        carol.registerCombinedNonce(alice.combinedNonce().orElseThrow());
    }

    /** BIP 327's key aggregation vectors whose keys are sorted, and one of them shuffled. */
    @ParameterizedTest
    @CsvSource({"0 0 0, b436e3bad62b8cd409969a224731c193d051162d8c5ae8b109306127da3aa935",
        "0 0 1 1, 69bc22bfa5d106306e48a20679de1d7389386124d07571d0d872686028c26a3e",
        "1 0 1 0, 69bc22bfa5d106306e48a20679de1d7389386124d07571d0d872686028c26a3e"})
    void combinesSortedKeys(String signers, String expected) {
        List<String> keys = List.of("02f9308a019258c31049344f85f89d5229b531c845836f99b08601f113bce036f9",
                "03dff1d77f2a671c5f36183726db2341be58feae1da2deced843240f7b502ba659");
        assertThat(Musig2Key.of(Stream.of(signers.split(" ")).map(Integer::parseInt).map(keys::get)
                .map(PublicKey::fromHex).toList()).key().toHex()).isEqualTo(expected);
    }

    @Test
    void threeSignAndAWrongPartialSignatureChangesNothing() {
        exchangeNonces();
        alice.sign(MESSAGE);
        assertThat(alice.combine(List.of(bob.sign(MESSAGE)))).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> alice.combine(List.of(number(1))))
                .withMessageContaining("a partial signature is wrong");
        assertThatIllegalArgumentException().isThrownBy(() -> alice.combine(List.of(Bytes32.fromHex("ff".repeat(32)))))
                .withMessageContaining("out of range");
        Signature signature = alice.combine(List.of(carol.sign(MESSAGE))).orElseThrow();
        assertThat(Secp256k1.verifySchnorr(MESSAGE, signature, PublicKey.fromHex("02" + combined.key().toHex())))
                .isTrue();
    }

    @Test
    void ofConcurrentCallsOneSigns() {
        exchangeNonces();
        List<CompletableFuture<Boolean>> calls = IntStream.range(0, 16).mapToObj(i -> CompletableFuture
                .supplyAsync(() -> alice.sign(number(i)), Thread::startVirtualThread)
                .handle((partial, _) -> partial != null)).toList();
        assertThat(calls).filteredOn(CompletableFuture::join).hasSize(1);
        assertThatIllegalStateException().isThrownBy(() -> alice.sign(MESSAGE)).withMessageContaining("used up");
    }

    @Test
    void stepsOutOfOrderAreRefused() {
        assertThatIllegalStateException().isThrownBy(() -> alice.sign(MESSAGE)).withMessageContaining("1 of 3 nonces");
        exchangeNonces();
        assertThatIllegalStateException().isThrownBy(() -> alice.combine(List.of(MESSAGE)))
                .withMessageContaining("must sign before");
        assertThatIllegalStateException().isThrownBy(() -> carol.registerNonces(List.of(bob.publicNonce())))
                .withMessageContaining("already has");
        assertThatIllegalStateException().isThrownBy(() -> alice.registerCombinedNonce(bob.publicNonce()))
                .withMessageContaining("already has");
        bob.eraseNonce();
        assertThatIllegalStateException().isThrownBy(() -> bob.sign(MESSAGE)).withMessageContaining("used up");
    }

    @Test
    void badInputChangesNothing() {
        Bytes good = bob.publicNonce();
        Bytes offCurve = Bytes.fromHex("04".repeat(66));
        assertThatIllegalArgumentException().isThrownBy(() -> alice.registerNonces(List.of(good, offCurve)))
                .withMessageContaining("not two points");
        assertThatIllegalArgumentException().isThrownBy(() -> alice.registerNonces(List.of(good, good, good)))
                .withMessageContaining("too many nonces");
        assertThatIllegalArgumentException().isThrownBy(() -> alice.registerNonces(List.of(good.slice(0, 65))))
                .withMessageContaining("66 bytes");
        assertThatIllegalArgumentException().isThrownBy(() -> carol.registerCombinedNonce(offCurve))
                .withMessageContaining("not two points");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Musig2Session(PrivateKey.wrap(MESSAGE.toArray()), combined, number(13)))
                .withMessageContaining("not among the signers");
        exchangeNonces();
    }
}
