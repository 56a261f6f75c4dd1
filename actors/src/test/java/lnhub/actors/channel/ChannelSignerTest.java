package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel's actor beside a signer that answers on another thread, late, or never. */
@Timeout(120)
class ChannelSignerTest extends ChannelEntityFixture {
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private volatile boolean holdsSignatures = true;
    private ActorRef<ChannelCommand> channel;
    private TestProbe<ChannelCommand.Snapshot> answers;

    private record Call(List<SignerRequest> requests, LocalChannelSigner keys,
            CompletableFuture<List<SignerAnswer>> answer) {
        void complete() {
            answer.complete(keys.answer(requests));
        }
    }

    @BeforeEach
    void forceClose() {
        signing = keys -> requests -> {
            Call call = new Call(requests, keys, new CompletableFuture<>());
            if (holdsSignatures && requests.stream().anyMatch(SignerRequest.SignLocalCommitment.class::isInstance)) {
                calls.add(call);
            } else {
                CompletableFuture.runAsync(call::complete);
            }
            return call.answer;
        };
        answers = kit.createTestProbe();
        channel = openBesideASilentChain();
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("why")));
    }

    @Test
    void otherMessagesWaitForALateAnswer() throws InterruptedException {
        Call call = calls.take();
        channel.tell(new ChannelCommand.Query(answers.ref()));
        answers.expectNoMessage();

        call.complete();

        assertThat(((OnChain) answers.receiveMessage(SOON).state()).awaitsOurSignature()).isFalse();
    }

    @ParameterizedTest(name = "the answer fails: {0}")
    @ValueSource(booleans = {true, false})
    void theNextIncarnationAsksForTheSame(boolean fails) throws InterruptedException {
        Call lost = calls.take();
        if (fails) {
            lost.answer.completeExceptionally(new IllegalStateException("the signer is away"));
        } else {
            kit.stop(channel);
            channel = spawned(REF);
        }

        Call again = calls.take();
        assertThat(Set.copyOf(again.requests)).isEqualTo(Set.copyOf(lost.requests));
        holdsSignatures = false;
        lost.complete();
        again.complete();

        channel.tell(new ChannelCommand.Query(answers.ref()));
        assertThat(((OnChain) answers.receiveMessage(SOON).state()).awaitsOurSignature()).isFalse();
    }
}
