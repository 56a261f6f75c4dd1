package lnhub.actors.chain;

import static lnhub.actors.chain.SimChannel.REF;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.transactions.OutPoint;

/** The real {@link ChainWatcher} between a {@link SimBitcoind} and a {@link SimChannel}, in one thread. */
final class WatcherSimulation {
    private static final int DEEPEST = 3;
    private static final int TICKS_TO_RECOVER = 2;
    private static final int MOST_STEPS = 5_000;

    /** Names are made only where somebody reads them. */
    static final class Trace {
        private final List<Object[]> lines = new ArrayList<>();

        void add(Object... words) {
            lines.add(words);
        }

        @Override
        public String toString() {
            return lines.stream().map(words -> Stream.of(words).map(SimBranch::name).collect(Collectors.joining(" ")))
                    .collect(Collectors.joining("\n"));
        }
    }

    /** @param vouched the blocks that both the watcher and its bitcoind had then: no others can be searched */
    private record Told(Command command, int incarnation, SimBranch vouched) {
    }

    final Trace trace = new Trace();
    private final SteppedActor<ChainWatcher.Message> watcher;
    private final Predicate<Command> lost;
    private final Map<Tip, SimBranch> branches = new LinkedHashMap<>();
    private final Queue<Told> toChannel = new ArrayDeque<>();
    private final Queue<ChainWatcher.Message> toWatcher = new ArrayDeque<>();
    private final SimChannel channel = new SimChannel(toWatcher::add);
    private SimBitcoind bitcoind;
    /** Where the channel has come from: that branch may win after all. */
    private SimBranch former = SimBranch.FUNDED;
    private ChainView view;
    private int incarnation;
    private int answered;
    private int steps;

    /** @param lost a planted fault: what the watcher fails to tell */
    WatcherSimulation(SteppedActor<ChainWatcher.Message> watcher, Predicate<Command> lost) {
        this.watcher = watcher;
        this.lost = lost;
        branches.put(SimBranch.FUNDED.last().tip(), SimBranch.FUNDED);
    }

    /** @return the promise that was broken */
    Optional<String> run(WatcherSchedule schedule) {
        try {
            moveTo(SimBranch.FUNDED);
            schedule.steps().forEach(step -> take(step.kind(), new SplittableRandom(step.dice())));
            calmDown();
            return Optional.empty();
        } catch (AssertionError | RuntimeException broken) {
            return Optional.of(broken.toString());
        }
    }

    private void take(WatcherSchedule.Kind kind, SplittableRandom dice) {
        SimBranch now = bitcoind.active();
        switch (kind) {
            case MINE -> bitcoind.adopt(grown(whole(), now.height() + 1, dice));
            case FORK -> bitcoind.adopt(grown(fork(dice), whole().height() + 1, dice));
            case OTHER_BRANCH -> bitcoind.adopt(grown(known(dice), whole().height() + 1, dice));
            case CRASH -> bitcoind.crash(now.height() < whole().height() ? 0 : dice.nextInt(DEEPEST + 1));
            case FAIL -> bitcoind.fail(dice.nextInt(60));
            case RESTART -> restart(dice.nextInt(toChannel.size() + 1));
            case MOVE -> {
                moveTo(dice.nextInt(4) == 0 ? known(dice)
                        : grown(fork(dice), now.height() + dice.nextInt(-1, 2), dice));
                former = now;
            }
            case TICK -> channel.ask();
            case ASK -> {
                channel.ask();
                alone(() -> !toWatcher.isEmpty() && runChannel(), dice);
            }
            case SEARCH -> {
                while (runWatcher() || bitcoind.answerOfBlocks()) {
                    countStep();
                }
            }
            case FOLLOW -> alone(bitcoind::follow, dice);
            case ANSWER -> alone(() -> bitcoind.answer(dice.nextInt(60)), dice);
            case CHANNEL -> alone(this::runChannel, dice);
            case CLOSE -> bitcoind.adopt(mined(whole(), SimBranch.FUNDING::equals));
            case BURST -> burst(dice);
            case SETTLE -> drain();
        }
    }

    /** With the blocks that a crash has taken, which come back first. */
    private SimBranch whole() {
        return bitcoind.best();
    }

    private SimBranch fork(SplittableRandom dice) {
        return whole().upTo(whole().height() - 1 - dice.nextInt(1 + dice.nextInt(DEEPEST)));
    }

    private SimBranch known(SplittableRandom dice) {
        List<SimBranch> near = branches.values().stream()
                .filter(branch -> whole().height() - branch.sharedWith(whole()).height() <= DEEPEST).toList();
        return near.contains(former) && dice.nextBoolean() ? former : near.get(dice.nextInt(near.size()));
    }

    private SimBranch grown(SimBranch from, int height, SplittableRandom dice) {
        int full = dice.nextInt(4);
        return from.height() >= height ? from.upTo(height)
                : grown(mined(from, any -> dice.nextInt(4) < full), height, dice);
    }

    private SimBranch mined(SimBranch parent, Predicate<OutPoint> takes) {
        SimBranch next = parent.extended(ScriptedChain.hash("block " + branches.size()), takes);
        branches.put(next.last().tip(), next);
        return next;
    }

    /** Another process, with a bitcoind of its own. What the last one still says reaches nobody. */
    private void moveTo(SimBranch branch) {
        trace.add("new process at", branch);
        bitcoind = new SimBitcoind(branch, trace);
        view = new ChainView(branch.last().tip(), ScriptedChain.RATES, InstantSource.fixed(Instant.EPOCH),
                Duration.ofHours(1));
        watcher.start(ChainWatcher.create(bitcoind, view, (ref, command) -> tell(command), thrownToo -> { }));
        restart(toChannel.size());
    }

    /** As ChannelEntity.recovered. What was stashed behind a failed write is lost, what came later is not. */
    private void restart(int unheard) {
        trace.add("channel starts, and has lost", unheard);
        for (int i = 0; i < unheard; i++) {
            toChannel.remove();
        }
        int next = ++incarnation;
        channel.restart();
        toWatcher.clear();
        Stream.of(new ChainWatcher.Forget(REF), new ChainWatcher.InTurn(() -> answered = next),
                new ChainWatcher.Blocks(REF)).forEach(watcher::tell);
    }

    private void tell(Command command) {
        // The model has no use for these, and they would use up its steps.
        boolean idle = command instanceof Command.FundingDeep || command instanceof Command.FundingUnconfirmed;
        if (!idle && !lost.test(command)) {
            trace.add("  watcher tells", command);
            toChannel.add(new Told(command, answered, branches.get(view.tip()).sharedWith(bitcoind.active())));
        }
    }

    private boolean runWatcher() {
        return watcher.runOne(message -> trace.add("  watcher at", view.tip(), "takes", message));
    }

    /** Its question waits for its write, and until then it hears nothing. */
    private boolean runChannel() {
        if (!toWatcher.isEmpty()) {
            watcher.tell(toWatcher.remove());
            return true;
        }
        Told told = toChannel.poll();
        if (told != null && (told.incarnation() == incarnation || !(told.command() instanceof Command.CaughtUp))) {
            trace.add("channel hears", told.command());
            channel.hear(told.command());
            checkHeight(told);
        }
        return told != null;
    }

    /** One goes on, often as far as it can, and the watcher keeps up: by single steps nobody overtakes a look-up. */
    private void alone(BooleanSupplier party, SplittableRandom dice) {
        int left = dice.nextInt(3) == 0 ? MOST_STEPS : 1 + dice.nextInt(2 << dice.nextInt(4));
        while (runWatcher() || left-- > 0 && party.getAsBoolean()) {
            countStep();
        }
    }

    /** Some take turns while the others stand still, of which the watcher may be one. */
    private void burst(SplittableRandom dice) {
        List<BooleanSupplier> running = Stream.<BooleanSupplier>of(this::runChannel, this::runWatcher,
                bitcoind::follow, () -> bitcoind.answer(dice.nextInt(60))).filter(any -> dice.nextInt(3) > 0).toList();
        for (int rounds = 1 + dice.nextInt(4 << dice.nextInt(4)); rounds > 0; rounds--) {
            running.forEach(BooleanSupplier::getAsBoolean);
        }
    }

    private void checkHeight(Told told) {
        boolean isHeight = told.command() instanceof Command.CaughtUp || told.command() instanceof Command.NewBlock;
        if (isHeight && channel.height().isPresent()) {
            told.vouched().spends().forEach((output, spend) -> require(output.equals(SimBranch.SECOND_STAGE)
                    || channel.hasHeardOf(spend), "a height before a spend", told.command(), spend));
        }
    }

    private void calmDown() {
        trace.add("calm");
        bitcoind.adopt(whole());
        drain();
        bitcoind.upToDate();
        checkAgreement();
        // What is still unspent must be watched still.
        bitcoind.adopt(mined(whole(), any -> true));
        checkAgreement();
        bitcoind.adopt(mined(whole(), any -> false));
        drain();
        require(channel.height().orElse(-1) == whole().height(), "does not know the height", channel.height());
    }

    private void checkAgreement() {
        drain();
        for (int i = 0; i < TICKS_TO_RECOVER; i++) {
            channel.ask();
            drain();
        }
        List<Command.OutputSpent> spends = List.copyOf(whole().spends().values());
        require(channel.facts().equals(spends), "other facts than the chain", channel.facts(), spends);
        require(channel.height().orElse(-1) == whole().height(), "does not know the height", channel.height());
    }

    private void drain() {
        while (runChannel() | runWatcher() | bitcoind.follow() | bitcoind.answer(0)) {
            countStep();
        }
    }

    private void countStep() {
        require(++steps < MOST_STEPS, "no end of messages");
    }

    private static void require(boolean holds, String otherwise, Object... details) {
        if (!holds) {
            throw new AssertionError(otherwise + " " + SimBranch.name(List.of(details)));
        }
    }
}
