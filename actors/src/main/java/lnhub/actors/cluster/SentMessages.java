package lnhub.actors.cluster;

import akka.actor.ActorRef;
import akka.remote.artery.RemoteInstrument;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;

/** Counts all that this process sends to the others, Akka's heartbeats included. Named in {@code cluster.conf}. */
public final class SentMessages extends RemoteInstrument {
    /** Akka keeps 1 to 7 for known libraries. */
    private static final byte IDENTIFIER = 24;
    private static final LongAdder COUNT = new LongAdder();

    /** Since the process started. */
    public static long count() {
        return COUNT.sum();
    }

    @Override
    public byte identifier() {
        return IDENTIFIER;
    }

    @Override
    public void remoteMessageSent(ActorRef recipient, Object message, ActorRef sender, int size, long time) {
        COUNT.increment();
    }

    @Override
    public void remoteMessageReceived(ActorRef recipient, Object message, ActorRef sender, int size, long time) {
        // The sender has counted it.
    }

    @Override
    public void remoteWriteMetadata(ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
        // Without metadata the frames stay as a process without this instrument expects them.
    }

    @Override
    public void remoteReadMetadata(ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {
        // None is written.
    }
}
