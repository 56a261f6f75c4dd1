package lnhub.ops;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.api.AcceptorApi;
import lnhub.actors.api.NodeApi.Updates;

/** Asks a program what the test wants, and remembers what it says. */
public final class FakeAcceptors implements AcceptorApi {
    public final CompletableFuture<Updates<Request>> program = new CompletableFuture<>();
    public final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    public final CompletableFuture<Void> left = new CompletableFuture<>();

    @Override
    public Acceptor accept(Updates<Request> requests) {
        program.complete(requests);
        return new Acceptor() {
            @Override
            public void answer(Answer answer) {
                answers.add(answer);
            }

            @Override
            public void cancel() {
                left.complete(null);
            }
        };
    }
}
