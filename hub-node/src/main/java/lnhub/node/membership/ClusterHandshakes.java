package lnhub.node.membership;

import akka.Done;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.PoisonPill;
import akka.remote.artery.tcp.SSLEngineProvider;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import scala.Option;

/**
 * Bounds the connections to the cluster's port whose other end has not proved who it is, in number and in time: Akka
 * would keep all of them for ever, with 90 KB of buffers each. The oldest gives way, so that none can hold a place.
 */
final class ClusterHandshakes implements SSLEngineProvider {

    /** Another process needs two. */
    static final int MOST = 256;

    private final SSLEngineProvider tls;
    private final ActorSystem system;
    private final Duration within;
    private final SequencedMap<Handshake, Cancellable> begun = new LinkedHashMap<>();
    /** One that has ended is held by nobody else. */
    private final Set<ActorRef> dialled = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** @param connection ends the connection when it stops */
    private record Handshake(GuardedEngine engine, ActorRef connection) {

        void endUnlessVerified() {
            if (!engine.isVerified()) {
                connection.tell(PoisonPill.getInstance(), ActorRef.noSender());
            }
        }
    }

    ClusterHandshakes(SSLEngineProvider tls, ActorSystem system) {
        this.tls = tls;
        this.system = system;
        this.within = system.settings().config().getDuration("akka.remote.artery.advanced.handshake-timeout");
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "hang up",
                this::hangUpSoon);
    }

    /**
     * At its end Akka waits for the connections that it has dialled. It aborts each one's stream and also completes
     * it; where that comes first, its TLS ignores it, and Akka waits for as long as the other process lives.
     */
    private CompletionStage<Done> hangUpSoon() {
        Duration flush = system.settings().config().getDuration("akka.remote.artery.advanced.shutdown-flush-timeout");
        system.scheduler().scheduleWithFixedDelay(flush, flush,
                () -> dialled.forEach(connection -> connection.tell(PoisonPill.getInstance(), ActorRef.noSender())),
                system.dispatcher());
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    @Override
    public synchronized SSLEngine createServerSSLEngine(String host, int port) {
        Handshake handshake = new Handshake(new GuardedEngine(tls.createServerSSLEngine(host, port),
                session -> verifyServerSession(host, session)), actorBeingMade());
        begun.put(handshake, system.scheduler().scheduleOnce(within, () -> judge(handshake), system.dispatcher()));
        if (begun.size() > MOST) {
            judge(begun.firstEntry().getKey());
        }
        return handshake.engine();
    }

    /**
     * Akka has no public way to end a connection to its port. It asks for the engine in the constructor of the
     * connection's actor, which it keeps here meanwhile; ClusterTransportTest fails if a version does otherwise.
     */
    private static ActorRef actorBeingMade() {
        return ActorCell.contextStack().get().find(Objects::nonNull).get().self();
    }

    private synchronized void judge(Handshake handshake) {
        Cancellable limit = begun.remove(handshake);
        if (limit != null) {
            limit.cancel();
            handshake.endUnlessVerified();
        }
    }

    /** Who waits for the answer to his hello sends nothing, so TCP never tells him that the other machine has died. */
    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        Handshake handshake = new Handshake(new GuardedEngine(tls.createClientSSLEngine(host, port),
                session -> verifyClientSession(host, session)), actorBeingMade());
        dialled.add(handshake.connection());
        system.scheduler().scheduleOnce(within, handshake::endUnlessVerified, system.dispatcher());
        return handshake.engine();
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return tls.verifyClientSession(host, session);
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return tls.verifyServerSession(host, session);
    }
}
