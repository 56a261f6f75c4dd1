package lnhub.actors.channel;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.RareWarning;
import lnhub.actors.wallet.MempoolConflicts;
import lnhub.protocol.channel.Command;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepPlanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a channel's lists to the sweeper, and brings its orders back. Claims that pay for themselves are planned here,
 * so that a penalty never waits for the wallet. Any thread may call it.
 */
final class SweepClient {
    private static final Logger LOG = LoggerFactory.getLogger(SweepClient.class);

    private final ChannelServices.ChainAccess chain;
    private final Consumer<Command> channel;
    private final Line selfPaying = new Line(this::planHere);
    private final Line walletPaid = new Line(this::askWallet);
    private final RareWarning trouble = new RareWarning();
    /** Whether the sweeper may have a list of this channel that is not empty. */
    private volatile boolean listed;

    /** One question at a time, with the latest list: a block may bring hundreds of changes. */
    private final class Line {
        private final Function<ChannelSweeps, CompletionStage<List<SweepOrder>>> ask;
        private Optional<ChannelSweeps> waiting = Optional.empty();
        private boolean asking;

        Line(Function<ChannelSweeps, CompletionStage<List<SweepOrder>>> ask) {
            this.ask = ask;
        }

        synchronized void offer(Optional<ChannelSweeps> sweeps) {
            waiting = sweeps;
            if (!asking) {
                askNext();
            }
        }

        private synchronized void askNext() {
            Optional<ChannelSweeps> now = waiting;
            waiting = Optional.empty();
            asking = now.isPresent();
            now.ifPresent(sweeps -> CompletableFuture.completedFuture(sweeps).thenComposeAsync(ask)
                    .whenComplete((orders, failure) -> {
                        answered(sweeps, orders, failure);
                        askNext();
                    }));
        }
    }

    /** @param channel tells the channel */
    SweepClient(ChannelServices.ChainAccess chain, Consumer<Command> channel) {
        this.chain = chain;
        this.channel = channel;
    }

    void request(ChannelSweeps sweeps) {
        (sweeps.needsUtxos() ? walletPaid : selfPaying).offer(Optional.of(sweeps));
    }

    /** What still waits here would replace the lists of the channel's next incarnation. */
    void stop() {
        walletPaid.offer(Optional.empty());
    }

    private CompletionStage<List<SweepOrder>> planHere(ChannelSweeps sweeps) {
        return MempoolConflicts.of(chain.publisher().chain(), List.of(sweeps), List.of())
                .thenApplyAsync(mempool -> SweepPlanner.plan(sweeps.estimates(), List.of(sweeps), List.of(), mempool));
    }

    private CompletionStage<List<SweepOrder>> askWallet(ChannelSweeps sweeps) {
        if (sweeps.requests().isEmpty() && !listed) {
            return CompletableFuture.completedFuture(List.of());
        }
        listed = true;
        return chain.wallet().sweep(sweeps).thenApply(orders -> {
            listed = !sweeps.requests().isEmpty();
            return orders;
        });
    }

    private void answered(ChannelSweeps sweeps, List<SweepOrder> orders, Throwable failure) {
        if (failure != null) {
            Throwable why = StageFailure.cause(failure);
            LOG.atLevel(trouble.level(why)).log("channel {}: its claims get no fee from the wallet, it is tried again"
                    + " all the time: {}", sweeps.channel(), why.toString());
        } else if (!orders.isEmpty()) {
            channel.accept(new Command.SweepsOrdered(orders));
        }
    }
}
