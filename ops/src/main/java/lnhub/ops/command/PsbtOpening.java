package lnhub.ops.command;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import lnhub.ops.lnrpc.FundingPsbtVerify;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingShimCancel;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.lnrpc.ReadyForPsbtFunding;

/**
 * Opens a channel that another wallet pays for. Whoever has that is told what to pay, and gives the transaction, first
 * to be looked at, then signed. Until the node has it, everything that ends this ends the channel, and costs nothing.
 */
final class PsbtOpening implements Iterator<OpenStatusUpdate>, AutoCloseable {
    private static final int MOST_LINES = 100;
    private static final long CANCEL_WITHIN_S = 5;
    private static final int ID_SIZE = 32;
    private static final String PAY = """
            Pay %d satoshi to %s
            with inputs that are all segwit. A PSBT to begin with, which does:
            %s

            DO NOT PUBLISH the transaction: %s

            Within ten minutes, give the PSBT with its inputs here, in base 64, or the name of a file that has it:""";
    private static final String NODE_PUBLISHES =
            "the node does, once the peer has signed. The money can be lost otherwise.";
    private static final String ALL_FIRST =
            "not before all channels that it pays for are pending. The money can be lost otherwise.";
    private static final String SIGN = """
            The node agrees. Have it signed by all, and give it again: the PSBT, or the transaction in hexadecimal, or
            the name of a file:""";

    private final NodeClient node;
    private final InputStream input;
    private final Consumer<String> say;
    private final ByteString id;
    private final boolean publish;
    /** What the node and the person say, in their order. */
    private final BlockingQueue<News> news = new LinkedBlockingQueue<>();
    /** Whether the node may still wait for the transaction. */
    private final AtomicBoolean waiting = new AtomicBoolean(true);
    private Step step = Step.NOT_ASKED;
    private OpenStatusUpdate next;
    private boolean over;

    private enum Step { NOT_ASKED, VERIFY, SIGN, DONE }

    private sealed interface News {
    }

    private record Told(OpenStatusUpdate update) implements News {
    }

    /** @param why null when all is well */
    private record Ended(Throwable why) implements News {
    }

    private record Typed(String text) implements News {
    }

    private record NothingMore() implements News {
    }

    /**
     * @param base  a PSBT that pays for more than this channel; may be empty
     * @param input read line by line, once there is something to be paid
     * @param say   gets what is meant for a person
     */
    static PsbtOpening begin(NodeClient node, OpenChannelRequest request, ByteString base, boolean publish,
            InputStream input, Consumer<String> say) {
        PsbtOpening opening = new PsbtOpening(node, publish, input, say);
        Runtime.getRuntime().addShutdownHook(new Thread(opening::giveUp, "give-up-channel"));
        node.lightningAsync().openChannel(request.toBuilder().setFundingShim(FundingShim.newBuilder().setPsbtShim(
                PsbtShim.newBuilder().setPendingChanId(opening.id).setBasePsbt(base).setNoPublish(!publish))).build(),
                opening.new Listener());
        return opening;
    }

    private PsbtOpening(NodeClient node, boolean publish, InputStream input, Consumer<String> say) {
        this.node = node;
        this.publish = publish;
        this.input = input;
        this.say = say;
        byte[] random = new byte[ID_SIZE];
        new SecureRandom().nextBytes(random);
        this.id = ByteString.copyFrom(random);
    }

    private final class Listener implements StreamObserver<OpenStatusUpdate> {
        @Override
        public void onNext(OpenStatusUpdate update) {
            news.add(new Told(update));
        }

        @Override
        public void onError(Throwable why) {
            news.add(new Ended(why));
        }

        @Override
        public void onCompleted() {
            news.add(new Ended(null));
        }
    }

    /** Waits for the node and for the person. @throws StatusRuntimeException as the call itself fails */
    @Override
    public boolean hasNext() {
        try {
            while (next == null && !over) {
                switch (news.take()) {
                    case Told told when told.update.hasPsbtFund() -> ask(told.update.getPsbtFund());
                    case Told told -> {
                        waiting.set(false);
                        next = told.update;
                    }
                    case Ended ended when ended.why != null ->
                            throw Status.fromThrowable(ended.why)
                                    .asRuntimeException(Status.trailersFromThrowable(ended.why));
                    case Ended ended -> over = true;
                    case Typed typed -> typed(typed.text);
                    case NothingMore end -> over = step != Step.DONE;
                }
            }
            return next != null;
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public OpenStatusUpdate next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        OpenStatusUpdate update = next;
        next = null;
        return update;
    }

    private void ask(ReadyForPsbtFunding wanted) {
        say.accept(PAY.formatted(wanted.getFundingAmount(), wanted.getFundingAddress(),
                GivenTransaction.base64(wanted.getPsbt()), publish ? NODE_PUBLISHES : ALL_FIRST));
        step = Step.VERIFY;
        Thread.ofPlatform().daemon().name("read-psbt").start(this::read);
    }

    /** Nothing can interrupt who waits for a terminal, so this thread may outlive all others. */
    private void read() {
        try {
            new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8)).lines().map(String::strip)
                    .filter(line -> !line.isEmpty()).limit(MOST_LINES).forEach(line -> news.add(new Typed(line)));
        } catch (UncheckedIOException closed) {
            say.accept("nothing more can be read: " + closed.getMessage());
        }
        news.add(new NothingMore());
    }

    /** What is wrong with a transaction can be mended, and the node still waits for it. */
    private void typed(String text) {
        if (step == Step.DONE) {
            return;
        }
        try {
            GivenTransaction given = GivenTransaction.read(text);
            FundingTransitionMsg.Builder message = FundingTransitionMsg.newBuilder();
            node.lightning().fundingStateStep(step == Step.SIGN ? message.setPsbtFinalize(given.signed(id)).build()
                    : message.setPsbtVerify(FundingPsbtVerify.newBuilder().setFundedPsbt(given.psbt())
                            .setPendingChanId(id)).build());
            say.accept(step == Step.VERIFY ? SIGN : "The node has the transaction; the peer is to sign now.");
            step = step == Step.VERIFY ? Step.SIGN : Step.DONE;
        } catch (IllegalArgumentException unreadable) {
            say.accept(unreadable.getMessage() + ". Try again:");
        } catch (StatusRuntimeException refused) {
            if (refused.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                throw refused;
            }
            say.accept("the node refused: " + refused.getStatus().getDescription() + ". Try again:");
        }
    }

    /** Also when the command is interrupted. */
    void giveUp() {
        if (!waiting.getAndSet(false)) {
            return;
        }
        try {
            node.lightning().withDeadlineAfter(CANCEL_WITHIN_S, TimeUnit.SECONDS).fundingStateStep(
                    FundingTransitionMsg.newBuilder().setShimCancel(
                            FundingShimCancel.newBuilder().setPendingChanId(id)).build());
            say.accept("the channel is given up: do not publish its transaction");
        } catch (StatusRuntimeException refused) {
            // What it does not know has ended already.
            if (refused.getStatus().getCode() != Status.Code.NOT_FOUND) {
                say.accept("the channel could not be given up: " + refused.getStatus().getDescription()
                        + ". Look at the pending channels");
            }
        }
    }

    @Override
    public void close() {
        giveUp();
    }
}
