package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Unmined;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A claim is recorded, and its channel stops: it may not have reached a mempool. Hours later the channel comes to life
 * in a process that has followed the chain all the time.
 */
@Timeout(60)
class ClaimOfAnotherIncarnationTest extends ChannelEntityFixture {
    private static final int EXPIRY = 610;
    private static final long HTLC_SAT = 500_000;

    private final CompletableFuture<BlockListener> follower = new CompletableFuture<>();
    private final Semaphore plans = new Semaphore(0);
    private volatile List<PublishedClaim> mempool = List.of();
    private final Chain minesNothing = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {Chain.class}, (proxy, method, arguments) -> switch (method.getName()) {
                case "resume" -> {
                    follower.complete((BlockListener) arguments[1]);
                    yield null;
                }
                case "unconfirmedSpends" -> {
                    plans.release();
                    yield CompletableFuture.completedFuture(mempool.stream()
                            .filter(claim -> claim.outputs().stream().anyMatch(((Set<?>) arguments[0])::contains))
                            .map(claim -> ChainTransaction.parse(claim.transaction())).toList());
                }
                case "unmined" -> CompletableFuture.completedFuture(mempool.stream()
                        .filter(claim -> claim.txid().equals(arguments[0])).findFirst()
                        .map(claim -> new Unconfirmed(claim.feeSat() * 1000 / claim.feeratePerKw(), claim.feeSat()))
                        .map(paid -> new Unmined(paid, paid)));
                default -> CompletableFuture.failedFuture(new ChainException(ChainException.Kind.UNREACHABLE, "away"));
            });

    @Test
    void blocksBeforeTheChannelCameHereDoNotCountAsWaited() throws InterruptedException {
        publisher = new Publisher(minesNothing, null);
        kit.spawn(ChainWatcher.create(minesNothing, view, (ref, command) -> { }, failure -> { }));
        followUntil(EXPIRY);
        ActorRef<ChannelCommand> channel = closedByThePeer();
        long firstSat = feeSat(channel);
        kit.stop(channel);

        followUntil(EXPIRY + 17);
        channel = spawned(REF);
        assertThat(feeSat(channel)).as("fee for an HTLC of %d sat", HTLC_SAT).isEqualTo(firstSat);

        followUntil(EXPIRY + 2 * 17);
        assertThat(feeSat(channel)).as("after as many blocks in which it has waited").isGreaterThan(firstSat);
    }

    private void followUntil(int height) {
        for (int next = view.height() + 1; next <= height; next++) {
            follower.join().upToDate(true);
            follower.join().connected(new Block(next, Bytes32.ZEROES, Bytes32.ZEROES, 0, List.of()))
                    .toCompletableFuture().join();
        }
    }

    private ActorRef<ChannelCommand> closedByThePeer() {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(1));
        events.addAll(TestStates.offered(HTLC_SAT * 1000, EXPIRY));
        Commitments commitments = ((Live) ChannelState.NEW.apply(new Event.Recorded(events))).funded().commitments();
        Bytes peers = CommitmentTransactions.remote(commitments, commitments.remote().point(),
                commitments.remote().number(), View.REMOTE).unsignedTransaction();
        ActorRef<ChannelCommand> channel = recovered(events);
        channel.tell(new ChannelCommand.Tell(new Command.OutputSpent(TestStates.funding(1), peers, 601,
                Bytes32.ZEROES)));
        return channel;
    }

    /** Of its dearest claim, once it has planned for the chain as that is now. The mempool then has its claims. */
    private long feeSat(ActorRef<ChannelCommand> channel) throws InterruptedException {
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
        claims(channel);
        plans.drainPermits();
        // Plans are made one at a time: when the third begins, the second has seen this height and has answered.
        do {
            channel.tell(new ChannelCommand.Tell(new Command.PayDebts()));
        } while (!plans.tryAcquire(3, 20, TimeUnit.MILLISECONDS));
        mempool = claims(channel);
        return mempool.stream().mapToLong(PublishedClaim::feeSat).max().orElseThrow();
    }

    private List<PublishedClaim> claims(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> shown = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(shown.ref()));
        return ((OnChain) shown.receiveMessage(SOON).state()).claims();
    }
}
