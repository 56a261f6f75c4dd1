package lnhub.protocol.channel.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.ChannelRef;

/** What the {@link Weather} of a {@link ChainSimulation} does, block by block. */
final class Troubles {
    /** For so many blocks at most a channel does not hear of them, or the mempool is full. */
    private static final int LONGEST = 12;
    /** So much time there is after that before the next. */
    private static final int PEACE = 20;
    private static final int LAST_HEIGHT = TestNode.HEIGHT + 250;
    /** More in a row would let deadlines pass for which nobody is to blame. */
    private static final int MOST_SLOW_BLOCKS = 2;
    /** Longer than any HTLC of a schedule has between its expiry and that of the one before it. */
    private static final int LONGEST_LAG = 150;
    private static final long SPENDING_FEE_SAT = 5_000;
    static final int LOWEST_PER_KW = 253;
    private static final int[] DEAR_PER_KW = {2_000, 5_000, 10_000};

    private final ChainSimulation simulation;
    private final Schedule schedule;
    private final SimChain chain;
    /** Until which height a channel hears of no block. */
    private final Map<ChannelRef, Integer> deafUntil = new HashMap<>();
    private int dearUntil;
    private int slowUntil;
    private int spentAt;
    /** What the mempool asks for. */
    int minimumPerKw = LOWEST_PER_KW;

    Troubles(ChainSimulation simulation) {
        this.simulation = simulation;
        this.schedule = simulation.schedule;
        this.chain = simulation.chain;
    }

    void beforeBlock() {
        int height = chain.ledger.height();
        if (simulation.weather == Weather.SPENDTHRIFT && height < LAST_HEIGHT && spentAt + PEACE < height) {
            simulation.nodes.stream().filter(node -> claimsUtxo(node).isPresent()).findFirst()
                    .ifPresent(node -> spend(node.keys, claimsUtxo(node).orElseThrow()));
        }
    }

    private Optional<FeeInput> claimsUtxo(SimNode node) {
        return chain.utxos(node.keys).stream()
                .filter(utxo -> !chain.ledger.waitingSpends(List.of(utxo.outPoint())).isEmpty()).findFirst();
    }

    /** To its own wallet, so that nobody has less for it. */
    private void spend(TestNode owner, FeeInput coin) {
        schedule.trace(() -> owner + " spends " + coin + " elsewhere");
        spentAt = chain.ledger.height();
        chain.ledger.crash();
        chain.publish(owner, List.of(CoinSpend.signed(coin, owner,
                List.of(new TransactionOutput(Math.max(coin.amountSat() - SPENDING_FEE_SAT, 0),
                        owner.coinScript())))));
    }

    void afterBlock(int height) {
        if (dearUntil == height) {
            mempoolMinimum(0);
        }
        if (height >= LAST_HEIGHT) {
            return;
        }
        switch (simulation.weather) {
            case SLEEPY -> entities().stream().filter(entity -> fallsDeaf(entity, height))
                    .forEach(entity -> deafUntil.put(entity.ref(), height + 1 + schedule.below(LONGEST)));
            case LAGGING -> entities().stream().filter(this::mayLag)
                    .forEach(entity -> deafUntil.putIfAbsent(entity.ref(), height + LONGEST_LAG));
            case SLOW -> {
                if (slowUntil + MOST_SLOW_BLOCKS < height && schedule.percent(50)) {
                    slowUntil = height + 1 + schedule.below(MOST_SLOW_BLOCKS);
                }
            }
            case DEAR -> {
                if (dearUntil + PEACE < height && schedule.percent(15)) {
                    fillMempool(height);
                }
            }
            case FAIR, POOR, SPENDTHRIFT -> { }
        }
    }

    private List<Entity> entities() {
        return simulation.nodes.stream().flatMap(node -> node.entities.values().stream()).toList();
    }

    /** Rather when it matters. */
    private boolean fallsDeaf(Entity entity, int height) {
        boolean matters = entity.state instanceof OnChain && !deafUntil.containsKey(entity.ref());
        return deafUntil.getOrDefault(entity.ref(), 0) + PEACE < height && schedule.percent(matters ? 50 : 5);
    }

    /** Who sleeps so long with a cheater or an HTLC to claim is to blame for what it loses. */
    private boolean mayLag(Entity entity) {
        return simulation.adversary != ChainSimulation.Adversary.CHEATER && entity.state instanceof OnChain closed
                && closed.funded().commitments().received().isEmpty()
                && !closed.funded().commitments().offered().isEmpty();
    }

    /** Who lags catches up with the next block after it was asked. */
    void told(ChannelRef ref, Command command) {
        if (simulation.weather == Weather.LAGGING && command instanceof Command.UpstreamExpiring) {
            deafUntil.put(ref, 0);
        }
    }

    /** An operator closes a channel just then. */
    private void fillMempool(int height) {
        dearUntil = height + 1 + schedule.below(LONGEST);
        chain.ledger.crash();
        mempoolMinimum(DEAR_PER_KW[schedule.below(DEAR_PER_KW.length)]);
        if (!simulation.calm) {
            SimNode node = schedule.pick(simulation.nodes);
            node.mail.add(new SimNode.Mail.ToChannel(schedule.pick(List.copyOf(node.entities.keySet())),
                    new Command.Close()));
        }
    }

    private void mempoolMinimum(int feeratePerKw) {
        schedule.trace(() -> "the mempool takes nothing below " + feeratePerKw + " sat/kw");
        chain.ledger.spike(feeratePerKw);
        minimumPerKw = Math.max(LOWEST_PER_KW, feeratePerKw);
    }

    /** Asked for each transaction of the mempool. */
    boolean isLeftOut() {
        return chain.ledger.height() < slowUntil && schedule.percent(50);
    }

    boolean hears(ChannelRef ref, int height) {
        return deafUntil.getOrDefault(ref, 0) <= height;
    }
}
