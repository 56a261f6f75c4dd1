package lnhub.node.signer.core;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.node.signer.wire.Call;
import lnhub.node.signer.wire.Frame;
import lnhub.node.signer.wire.Reply;
import lnhub.node.signer.wire.Wire;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.ChannelRef;

/**
 * The stream of one hub process, which ends with the signer's term. It reads the next call only while few are open and
 * the hub reads its replies, so a hub cannot fill the signer's memory.
 */
final class HubStream extends ServerCall.Listener<Frame> {
    private final ServerCall<Frame, Frame> stream;
    private final ActiveSigner signer;
    private final Runnable onEnd;
    private int openCalls;
    private int openBytes;
    private boolean reading;
    private boolean closed;
    private boolean ended;

    HubStream(ServerCall<Frame, Frame> stream, ActiveSigner signer, Runnable onEnd) {
        this.stream = stream;
        this.signer = signer;
        this.onEnd = onEnd;
        stream.sendHeaders(new Metadata());
        readNext();
    }

    @Override
    public void onMessage(Frame frame) {
        long id = frame.id();
        int bytes = frame.body().length;
        synchronized (this) {
            reading = false;
            openCalls++;
            openBytes += bytes;
        }
        CompletableFuture.completedFuture(frame.body()).thenCompose(this::answer).thenApply(Wire.REPLY::encode)
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        close(Status.UNAVAILABLE.withDescription(failure.getCause().getMessage()));
                    }
                    finish(new Frame(id, reply), bytes);
                });
        readNext();
    }

    private CompletableFuture<Reply> answer(byte[] body) {
        SignerStatus status = signer.recentStatus().orElseThrow(Term::notActive);
        Call call;
        try {
            call = Wire.CALL.decode(body);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(new Reply.Malformed(signer.malformed(e)));
        }
        return switch (call) {
            case Call.ForChannel(ChannelRef channel, List<SignerRequest> requests) ->
                    signer.ask(channel, requests).thenApply(Reply.Answers::new);
            case Call.ForWallet(WalletRequest request) -> signer.ask(request).thenApply(Reply.Answers::new);
            case Call.GetStatus _ -> CompletableFuture.completedFuture(new Reply.Current(status));
        };
    }

    private synchronized void finish(Frame reply, int callBytes) {
        openCalls--;
        openBytes -= callBytes;
        if (!closed) {
            stream.sendMessage(reply);
            readNext();
        }
        endIfIdle();
    }

    /** Not before its calls are done: else a hub could pile them up by opening one stream after the other. */
    private void endIfIdle() {
        if (ended && openCalls == 0) {
            onEnd.run();
        }
    }

    private synchronized void readNext() {
        if (!reading && !closed && openCalls < Wire.MAX_OPEN_CALLS && openBytes < Wire.MAX_OPEN_BYTES
                && stream.isReady()) {
            reading = true;
            stream.request(1);
        }
    }

    private synchronized void close(Status status) {
        if (!closed) {
            closed = true;
            stream.close(status, new Metadata());
        }
    }

    @Override
    public void onReady() {
        readNext();
    }

    @Override
    public void onHalfClose() {
        close(Status.OK);
    }

    @Override
    public void onComplete() {
        onCancel();
    }

    @Override
    public synchronized void onCancel() {
        closed = true;
        ended = true;
        endIfIdle();
    }
}
