package lnhub.actors.tower;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.tower.TowerCodec;
import lnhub.protocol.tower.TowerMessage;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;

/** One connection to a tower, after Init. It blocks, and is used by one thread. */
final class TowerConnection implements Transport.Inbound, AutoCloseable {
    /** How many messages are sent before their replies are read. */
    static final int WINDOW = 128;

    private static final Features OURS = Features.of(TowerMessage.ALTRUIST_SESSIONS, TowerMessage.ANCHOR_COMMITMENTS);
    /** With the bit of taproot channels, which only offers more. */
    private static final Set<Integer> KNOWN =
            Set.of(TowerMessage.ALTRUIST_SESSIONS, TowerMessage.ANCHOR_COMMITMENTS, 4);
    /** The transport gives up sooner, also through Tor. */
    private static final Duration DIALLED_WITHIN = Duration.ofMinutes(3);
    private static final Duration HUNG_UP_WITHIN = Duration.ofSeconds(2);

    private final Duration timeout;
    /** An empty one: the connection has ended. A tower that says more than it is asked is not heard. */
    private final BlockingQueue<Optional<Message>> inbox = new ArrayBlockingQueue<>(WINDOW + 1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile String whyEnded = "";
    private PeerConnection connection;
    private long deadlineNanos;

    private TowerConnection(Duration timeout) {
        this.timeout = timeout;
    }

    /** Tries the tower's addresses in turn. */
    static TowerConnection open(TowerDialler dialler, PrivateKey sessionKey, List<PeerAddress> addresses,
            Bytes32 chainHash, Duration timeout) throws TowerFailure, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (PeerAddress address : addresses) {
            TowerConnection opened = new TowerConnection(timeout);
            try {
                opened.connection = dialler.dial(sessionKey, address, opened).toCompletableFuture()
                        .get(DIALLED_WITHIN.toSeconds(), TimeUnit.SECONDS);
                opened.init(chainHash);
                return opened;
            } catch (ExecutionException | TimeoutException | TowerFailure failed) {
                opened.close();
                Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
                failures.add(address.host() + ":" + address.port() + ": "
                        + Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()));
            }
        }
        throw new TowerFailure(String.join("; ", failures));
    }

    private void init(Bytes32 chainHash) throws TowerFailure, InterruptedException {
        send(List.of(new TowerMessage.Init(OURS, chainHash)));
        TowerMessage.Init theirs = read(TowerMessage.Init.class);
        if (!theirs.chainHash().equals(chainHash)) {
            throw new TowerFailure("it watches another chain");
        }
        if (!theirs.features().supports(TowerMessage.ANCHOR_COMMITMENTS)) {
            throw new TowerFailure("it takes no anchor channels");
        }
        if (theirs.features().unknownCompulsory(KNOWN).isPresent()) {
            throw new TowerFailure("it requires a feature that is unknown here");
        }
    }

    /** All replies are due within the timeout. */
    void send(List<? extends TowerMessage> messages) {
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        connection.sendTogether(messages.stream().<Message>map(TowerCodec::encode).toList());
    }

    <T extends TowerMessage> T read(Class<T> expected) throws TowerFailure, InterruptedException {
        Optional<Message> next = inbox.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (next == null) {
            throw new TowerFailure("it has not answered within " + timeout.toSeconds() + " s");
        }
        try {
            TowerMessage message = TowerCodec.decode(next.orElseThrow(() -> new TowerFailure(whyEnded)));
            if (!expected.isInstance(message)) {
                throw new TowerFailure(message instanceof TowerMessage.Failure failure
                        ? "it has answered with " + TowerMessage.describe(failure.code())
                        : "it has sent " + message.getClass().getSimpleName() + " out of turn");
            }
            return expected.cast(message);
        } catch (MalformedMessage malformed) {
            throw new TowerFailure("its answer cannot be read: " + malformed.getMessage());
        }
    }

    /** After the last reply. Until the tower has hung up it refuses another connection of the session. */
    void awaitEnd() throws InterruptedException {
        ended.await(HUNG_UP_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close("done");
        }
    }

    @Override
    public boolean takesAllTypes() {
        return true;
    }

    @Override
    public void message(Message message) {
        inbox.offer(Optional.of(message));
    }

    @Override
    public void malformed(MalformedMessage why) {
        closed(why.getMessage());
    }

    @Override
    public void closed(String why) {
        whyEnded = why;
        inbox.offer(Optional.empty());
        ended.countDown();
    }
}
