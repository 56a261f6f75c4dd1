package lnhub.load.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two synthetic channels play hub for each other. All that happens does so on one thread. */
@Tag("ci")
@Timeout(60)
class SyntheticChannelTest {
    private static final int PAYMENTS = 60;
    private static final long AMOUNT_MSAT = 1_000_000;
    /** As many arrive at most between two cuts. */
    private static final int MESSAGES = 150;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final SyntheticChannel[] ends = new SyntheticChannel[2];
    private final List<String> faults = new ArrayList<>();
    private final Set<Bytes32> over = new HashSet<>();
    private UnaryOperator<Message> tamper = UnaryOperator.identity();
    private int connection;
    private SplittableRandom chance = new SplittableRandom(0);
    private int cuts;
    private int untilCut;

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    private void open() {
        TwoEnds channel = TwoEnds.open();
        SyntheticChannel.Habits habits = new SyntheticChannel.Habits(thread, 0, 1,
                new SyntheticChannel.Heard());
        ShortChannelId place = ShortChannelId.of(1, 1, 0);
        ends[0] = new SyntheticChannel(channel.funder(), channel.funderKeys(), place, new Payee(), habits,
                message -> send(1, message));
        ends[1] = new SyntheticChannel(channel.fundee(), channel.fundeeKeys(), place, new Payee(), habits,
                message -> send(0, message));
    }

    /** Settles one of two, and fails the other. */
    private final class Payee implements SyntheticChannel.Payments {
        @Override
        public void arrived(SyntheticChannel channel, Htlc.Received htlc) {
            channel.settle(htlc.id(), isPaid(htlc.paymentHash())
                    ? new Settlement.Fulfilled(preimageOf(htlc.paymentHash())) : new Settlement.Failed(Bytes.EMPTY));
        }

        @Override
        public void ended(SyntheticChannel channel, Bytes32 paymentHash, Settlement settlement) {
            assertThat(settlement.isFulfilled()).isEqualTo(isPaid(paymentHash));
            over.add(paymentHash);
        }
    }

    /** What comes after a cut is lost, and both begin anew. */
    private void send(int to, Message message) {
        int now = connection;
        Message changed = tamper.apply(message);
        thread.execute(() -> {
            if (now != connection) {
                return;
            }
            if (cuts > 0 && untilCut-- == 0) {
                cuts--;
                untilCut = chance.nextInt(MESSAGES);
                reconnect();
                return;
            }
            try {
                ends[to].message((ChannelMessage) changed);
            } catch (IllegalStateException | IllegalArgumentException broken) {
                faults.add(broken.getMessage());
            }
        });
    }

    private void reconnect() {
        connection++;
        ends[0].disconnected();
        ends[1].disconnected();
        send(1, ends[0].reestablish());
        send(0, ends[1].reestablish());
    }

    private static Bytes32 preimage(int payment) {
        return Hashes.sha256(new byte[] {(byte) payment});
    }

    private static Bytes32 hash(int payment) {
        return Hashes.sha256(preimage(payment).toArray());
    }

    private static Bytes32 preimageOf(Bytes32 hash) {
        int payment = 0;
        while (!hash(payment).equals(hash)) {
            payment++;
        }
        return preimage(payment);
    }

    private static boolean isPaid(Bytes32 hash) {
        return hash.unsafeArray()[0] % 2 == 0;
    }

    private void pay() {
        for (int payment = 0; payment < PAYMENTS; payment++) {
            Bytes32 hash = hash(payment);
            int from = payment % 2;
            thread.execute(() -> offer(from, hash));
        }
    }

    /** While it is away it takes nothing. */
    private void offer(int from, Bytes32 hash) {
        if (!ends[from].offer(AMOUNT_MSAT, hash, 500, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]))) {
            thread.execute(() -> offer(from, hash));
        }
    }

    private void awaitRest() throws ExecutionException, InterruptedException {
        while (!thread.submit(() -> !faults.isEmpty() || over.size() == PAYMENTS && ends[0].isAtRest()
                && ends[1].isAtRest()).get()) {
            Thread.onSpinWait();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 30, 31, 32, 33, 34})
    void paymentsBothWaysAreRightHoweverOftenTheConnectionEnds(int times) throws Exception {
        chance = new SplittableRandom(times);
        cuts = times;
        untilCut = chance.nextInt(MESSAGES);
        open();
        pay();
        awaitRest();
        assertThat(faults).isEmpty();
        long gained = 0;
        for (int payment = 0; payment < PAYMENTS; payment++) {
            gained += !isPaid(hash(payment)) ? 0 : payment % 2 == 0 ? -AMOUNT_MSAT : AMOUNT_MSAT;
        }
        assertThat(ends[0].localMsat()).isEqualTo(TwoEnds.CAPACITY_SAT * 500 + gained)
                .isEqualTo(ends[1].remoteMsat());
        assertThat(ends[1].localMsat()).isEqualTo(ends[0].remoteMsat());
    }

    /** What a drill counts as forceCloses and revokedPublished. The second end plays the hub. */
    @Test
    void aCommitmentOnChainIsFoundAndARevokedOneIsToldFromTheLatest() throws Exception {
        open();
        Commitments first = ends[1].commitments();
        pay();
        awaitRest();
        assertThat(Closures.in(List.of(), List.of(ends[0]))).isEqualTo(new Closures(0, 0));
        assertThat(Closures.in(List.of(published(ends[1].commitments())), List.of(ends[0])))
                .isEqualTo(new Closures(1, 0));
        assertThat(Closures.in(List.of(published(first)), List.of(ends[0]))).isEqualTo(new Closures(1, 1));
    }

    private static JsonNode published(Commitments hub) {
        return AbsentHub.published(hub, TwoEnds.open().fundeeKeys());
    }

    @Test
    void aWrongSignatureIsFound() throws Exception {
        tamper = message -> message instanceof CommitmentSigned signed && !signed.htlcSignatures().isEmpty()
                ? new CommitmentSigned(signed.channelId(), signed.htlcSignatures().getFirst(),
                        signed.htlcSignatures(), signed.tlvs()) : message;
        open();
        pay();
        awaitRest();
        assertThat(faults).first().asString().contains("commitment_signed", "invalid signature");
    }
}
