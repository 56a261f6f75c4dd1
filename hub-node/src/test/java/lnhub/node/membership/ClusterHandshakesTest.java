package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.remote.artery.tcp.SSLEngineProvider;
import com.typesafe.config.ConfigFactory;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import lnhub.node.Await;
import lnhub.protocol.crypto.Hashes;
import org.junit.jupiter.api.Test;
import scala.Option;

class ClusterHandshakesTest {
    private static final int ROOM = 1 << 16;
    private static final int TURNS = 20;

    /** Akka asks for the name late, and hands on what the engine gives it until then. */
    @Test
    void nothingIsReadFromWhomTheProviderRefusesAfterTheHandshake() throws Exception {
        SeedTls tls = new SeedTls(Hashes.sha256(new byte[1]));
        ActorSystem system = ActorSystem.create("hub", ConfigFactory.parseString("akka.actor.provider = local"));
        try {
            CompletableFuture<SSLEngine> made = new CompletableFuture<>();
            system.actorOf(Props.create(Connection.class, new ClusterHandshakes(new OtherName(tls), system), made));
            SSLEngine server = Await.get(made);

            assertThatThrownBy(() -> talk(tls.createClientSSLEngine("", 0), server)).hasRootCauseMessage("other name");
        } finally {
            system.terminate();
        }
    }

    private static void talk(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer up = ByteBuffer.allocate(ROOM);
        ByteBuffer down = ByteBuffer.allocate(ROOM);
        for (int i = 0; i < TURNS; i++) {
            turn(client, down, up);
            turn(server, up, down);
        }
    }

    private static void turn(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.unwrap(in.flip(), ByteBuffer.allocate(ROOM));
        in.compact();
        Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
        engine.wrap(ByteBuffer.allocate(engine.getUseClientMode() ? 1 : 0), out);
    }

    static final class Connection extends AbstractActor {
        Connection(SSLEngineProvider tls, CompletableFuture<SSLEngine> made) {
            made.complete(tls.createServerSSLEngine("", 0));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }

    private record OtherName(SeedTls tls) implements SSLEngineProvider {
        @Override
        public SSLEngine createServerSSLEngine(String host, int port) {
            return tls.createServerSSLEngine(host, port);
        }

        @Override
        public SSLEngine createClientSSLEngine(String host, int port) {
            return tls.createClientSSLEngine(host, port);
        }

        @Override
        public Option<Throwable> verifyClientSession(String host, SSLSession session) {
            return Option.empty();
        }

        @Override
        public Option<Throwable> verifyServerSession(String host, SSLSession session) {
            return Option.apply(new IllegalArgumentException("other name"));
        }
    }
}
