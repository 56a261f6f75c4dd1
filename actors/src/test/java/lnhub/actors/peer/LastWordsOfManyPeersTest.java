package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** Their entities answer nothing, as in a process that stands still: all that they are told is in the queue to it. */
class LastWordsOfManyPeersTest extends PeerFixture {
    private final AtomicInteger underWay = new AtomicInteger();
    private final Semaphore allCounted = new Semaphore(0);

    @Test
    void sixtyPeersWithASmallChannelEachDoNotFillTheQueue() throws InterruptedException {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            underWay.incrementAndGet();
            if (message instanceof PeerCommand.Next) {
                allCounted.release();
            }
            return Behaviors.same();
        })));
        Entities entities = new Entities(sharding);
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN, kit.system().ignoreRef(),
                Duration.ofHours(1), new Connections(anybody -> true), (node, introduce) -> {
                    introduce.run();
                    return () -> { };
                });

        for (byte number = 0; number < 60; number++) {
            PublicKey name = PrivateKey.wrap(Hashes.sha256(new byte[] {4, number}).toArray()).publicKey();
            for (int again = 0; again < 8; again++) {
                saysWhatAMailboxHoldsAndGoes(kit.spawn(ConnectionActor.create(
                        new FakeSocket(name, new ConcurrentLinkedQueue<>(), () -> 0), services, entities)));
            }
            entities.peer(name).tell(new PeerCommand.Next());
            allCounted.acquire();
        }

        assertThat(underWay).as("messages for a process that takes none").hasValueLessThan(
                TestClusters.config("").getInt("akka.remote.artery.advanced.outbound-message-queue-size"));
    }

    private void saysWhatAMailboxHoldsAndGoes(ActorRef<ConnectionCommand> brief) {
        brief.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY), 0));
        Collections.nCopies(320, new ErrorMessage(UNKNOWN, Bytes.EMPTY))
                .forEach(error -> brief.tell(new ConnectionCommand.Received(error, 0)));
        brief.tell(new ConnectionCommand.Closed("closed by the peer"));
        connection.expectTerminated(brief, SOON);
    }
}
