package lnhub.actors.tower;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.signer.FakeRemoteSigner;
import lnhub.actors.signer.Signers;
import lnhub.persistence.tables.TowerBacklog;
import lnhub.persistence.tables.TowerBacklog.Row;
import lnhub.protocol.crypto.XChaCha20Poly1305;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.tower.JusticeBlob;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import org.junit.jupiter.api.Test;

class JusticeSignerTest {
    private static final int FEERATE = 2_500;
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "77".repeat(20));
    private static final Bytes32 ENTROPY = TestStates.bytes32(9);
    private static final Row FIRST = row(1, 1, 500_000);
    private static final Row OF_ANOTHER = row(2, 2, 400_000);
    private static final Row SECOND = row(3, 1, 300_000);
    /** Only with our own balance is it worth a fee. */
    private static final Row SMALL = row(4, 1, 1_000);
    private static final List<Row> WINDOW = List.of(FIRST, OF_ANOTHER, SECOND, SMALL);

    private final FakeRemoteSigner remote = new FakeRemoteSigner();

    @Test
    void withTheSeedBothBalancesAreTaken() throws MalformedMessage {
        JusticeSigner.Signed signed = signer(TestStates.SIGNERS).sign(WINDOW, FEERATE);

        assertThat(signed.blobs().keySet()).containsExactlyElementsOf(WINDOW);
        assertThat(signed.blobs().get(SMALL)).isEqualTo(blob(SMALL, Breach.decode(SMALL.state().breach())));
    }

    @Test
    void aRemoteSignerIsAskedOnceForEachChannelAndSignsOnlyThePeersBalance() throws MalformedMessage {
        JusticeSigner.Signed signed = signer(new Signers.Remote(remote)).sign(WINDOW, FEERATE);

        assertThat(remote.asked).map(List::size).containsExactlyInAnyOrder(2, 1);
        assertThat(signed.dust()).containsExactly(SMALL);
        assertThat(signed.blobs().keySet()).containsExactly(FIRST, OF_ANOTHER, SECOND);
        for (Row row : signed.blobs().keySet()) {
            assertThat(signed.blobs().get(row))
                    .isEqualTo(blob(row, Breach.decode(row.state().breach()).withoutOurOutput()));
        }
    }

    @Test
    void aRefusedStateIsNeitherSentNorDropped() {
        remote.refused.add(FIRST.state().channel());

        JusticeSigner.Signed signed = signer(new Signers.Remote(remote)).sign(WINDOW, FEERATE);

        assertThat(signed.blobs()).containsOnlyKeys(OF_ANOTHER);
        assertThat(signed.dust()).containsExactly(SMALL);
        assertThat(signed.refusal()).contains(FakeRemoteSigner.REFUSAL);
    }

    private static JusticeSigner signer(Signers signers) {
        return new JusticeSigner(new Watchtowers.Node(null, null, null, signers,
                () -> CompletableFuture.completedFuture(SCRIPT), () -> ENTROPY, null, null, null));
    }

    private static JusticeBlob blob(Row row, Breach breach) {
        return JusticeBlob.of(breach, SCRIPT, FEERATE, TestStates.SIGNERS.channel(row.state().channel()),
                ENTROPY.toBytes().slice(0, XChaCha20Poly1305.NONCE_SIZE)).orElseThrow();
    }

    private static Row row(int id, int channel, long peerSat) {
        Breach breach = new Breach(TestStates.bytes32(id), TestStates.bytes32(10 + id), TestStates.key(1),
                TestStates.key(2), 144, TestStates.key(3), new Breach.Output(3, peerSat),
                Optional.of(new Breach.Output(2, 100_000)));
        return new Row(id, new TowerBacklog.State(TestStates.ref(channel), peerSat, 0, breach.encode()));
    }
}
