package lnhub.load.flood;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import lnhub.load.peer.Coins;
import lnhub.load.peer.SyntheticPeer;
import lnhub.protocol.wire.OnionMessage;

/** What goes on while payments are made: blocks come, peers leave and come back, and some flood. */
public final class Surroundings implements AutoCloseable {
    private static final long MINUTE_MS = 60_000;
    private static final long REFILL_MS = 5;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Set<SyntheticPeer> away = ConcurrentHashMap.newKeySet();
    private final Coins coins;
    private final Planner planner;
    private final Consumer<String> wrong;

    /** @param wrong is told what does not work */
    Surroundings(Coins coins, Planner planner, Consumer<String> wrong) {
        this.coins = coins;
        this.planner = planner;
        this.wrong = wrong;
    }

    void begin(FloodSettings.Surroundings wanted, long seed, List<SyntheticPeer> peers) {
        if (wanted.blockSeconds() > 0) {
            timer.scheduleWithFixedDelay(this::mine, wanted.blockSeconds(), wanted.blockSeconds(),
                    TimeUnit.SECONDS);
        }
        for (SyntheticPeer flooder : peers.subList(peers.size() - wanted.onionFlooders(), peers.size())) {
            OnionMessage message = flooder.onionMessageFor(peers.getFirst());
            timer.scheduleWithFixedDelay(() -> flooder.fillWith(message), 0, REFILL_MS, TimeUnit.MILLISECONDS);
        }
        if (wanted.leavingPerMinute() > 0) {
            SplittableRandom chance = new SplittableRandom(seed + 2);
            timer.scheduleAtFixedRate(() -> leave(peers.get(chance.nextInt(peers.size())), wanted.awaySeconds()), 0,
                    MINUTE_MS / wanted.leavingPerMinute(), TimeUnit.MILLISECONDS);
        }
    }

    /** Nobody leaves who is away: he would come back twice, and the hub keeps one connection of each. */
    private void leave(SyntheticPeer peer, int seconds) {
        if (peer.isConnected() && away.add(peer)) {
            peer.leave();
            timer.schedule(() -> comeBack(peer), seconds, TimeUnit.SECONDS);
        }
    }

    private void comeBack(SyntheticPeer peer) {
        if (away.remove(peer)) {
            peer.comeBack();
        }
    }

    private void mine() {
        try {
            coins.mineBlocks(1);
            planner.height(coins.height());
        } catch (InterruptedException ends) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failed) {
            wrong.accept("no block could be mined: " + failed.getMessage());
        }
    }

    /** Whoever has left comes back at once, and nothing more happens. */
    @Override
    public void close() {
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        timer.shutdown();
        try {
            if (!timer.awaitTermination(MINUTE_MS, TimeUnit.MILLISECONDS)) {
                timer.shutdownNow();
            }
        } catch (InterruptedException e) {
            timer.shutdownNow();
            Thread.currentThread().interrupt();
        }
        away.forEach(this::comeBack);
    }
}
