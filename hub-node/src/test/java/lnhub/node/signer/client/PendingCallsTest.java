package lnhub.node.signer.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.node.signer.wire.Reply;
import lnhub.node.signer.wire.Wire;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What waits for the signer is bounded, and keeps its order. */
class PendingCallsTest {
    private final PendingCalls calls = new PendingCalls();

    @ParameterizedTest
    @CsvSource({"1, 1023", "4000000, 4"})
    void onlyAWindowIsSentAndAnAnswerMakesRoom(int bytes, int window) {
        byte[] body = new byte[bytes];
        IntStream.range(0, window + 2).forEach(_ -> add(body));

        assertThat(send()).hasSize(window);
        assertThat(calls.answered(1)).isPresent();
        assertThat(send()).containsExactly(window + 1L);
    }

    @Test
    void whatIsUnansweredAndStillWantedIsSentAgainInOrder() {
        List<CompletableFuture<List<SignerAnswer>>> futures = Stream.generate(() -> add(new byte[1])).limit(4).toList();
        send();
        add(new byte[1]);
        calls.answered(2);
        futures.get(2).cancel(false);

        calls.sendAgain();

        assertThat(send()).containsExactly(1L, 4L, 5L);
    }

    @Test
    void tooManyOrTooLargeCallsAreRejected() {
        byte[] body = new byte[1];
        CompletableFuture<?> first = add(body);
        IntStream.range(1, PendingCalls.MAX_CALLS).forEach(_ -> add(body));

        assertThatThrownBy(() -> add(body)).hasMessageEndingWith("wait for the signer already");
        first.cancel(false);
        calls.dropAbandoned();
        assertThatThrownBy(() -> add(new byte[Wire.MAX_MESSAGE_BYTES])).hasMessageContaining("too large");
        assertThat(add(body)).isNotDone();
    }

    @Test
    void aMalformedCallRefusesEachRequestAndAShortReplyFails() {
        SignerAnswer.Refused refused = new SignerAnswer.Refused(Rule.KNOWN_CHANNEL, "malformed");
        CompletableFuture<List<SignerAnswer>> malformed = add(new byte[1]);
        CompletableFuture<List<SignerAnswer>> cut = add(new byte[1]);
        send();

        calls.answered(1).orElseThrow().complete(new Reply.Malformed(refused));
        calls.answered(2).orElseThrow().complete(new Reply.Answers(List.of(refused)));

        assertThat(malformed).isCompletedWithValue(List.of(refused, refused));
        assertThat(cut).isCompletedExceptionally();
    }

    private CompletableFuture<List<SignerAnswer>> add(byte[] body) {
        CompletableFuture<List<SignerAnswer>> future = new CompletableFuture<>();
        calls.add(new PendingCalls.Pending<>(body, 2, Function.identity(), future));
        return future;
    }

    private List<Long> send() {
        List<Long> ids = new ArrayList<>();
        calls.send(frame -> ids.add(frame.id()));
        return ids;
    }
}
