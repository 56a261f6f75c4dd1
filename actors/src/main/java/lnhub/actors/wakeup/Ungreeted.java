package lnhub.actors.wakeup;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;

/**
 * A connection that waits behind its handshake: it has no actor, is not read, and hears no init. So its peer says
 * nothing of its channels either (BOLT 1, "The init Message").
 */
public final class Ungreeted implements Transport.Inbound {
    private final PeerConnection peer;
    private final Supplier<Transport.Inbound> begin;
    private final Runnable stopWaiting;
    /** Null until it is greeted. */
    private volatile Transport.Inbound greeted;
    private boolean closed;

    /**
     * To be made before the connection has delivered anything.
     *
     * @param begin sends init, and takes what comes from then on
     * @param wait runs what it is given once, in any thread; unless what it returns is run before
     */
    public Ungreeted(PeerConnection peer, Supplier<Transport.Inbound> begin, UnaryOperator<Runnable> wait) {
        this.peer = peer;
        this.begin = begin;
        peer.pauseReading();
        this.stopWaiting = wait.apply(this::greet);
    }

    private synchronized void greet() {
        if (!closed) {
            greeted = begin.get();
            peer.resumeReading();
        }
    }

    @Override
    public void message(Message message) {
        greeted.message(message);
    }

    @Override
    public void malformed(MalformedMessage why) {
        greeted.malformed(why);
    }

    @Override
    public synchronized void closed(String why) {
        closed = true;
        stopWaiting.run();
        if (greeted != null) {
            greeted.closed(why);
        }
    }

    @Override
    public boolean isStranger() {
        Transport.Inbound known = greeted;
        return known == null || known.isStranger();
    }
}
