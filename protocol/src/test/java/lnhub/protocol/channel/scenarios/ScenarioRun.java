package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.channel.simulation.SimChain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Plays a {@link Scenario} with real channels, the real planner and real scripts. The hub has three processes; the
 * first owns the wallet.
 */
public final class ScenarioRun {
    static final int PROCESSES = 3;
    /** After its last lock time a scenario has so many blocks to end. */
    static final int ENDS_WITHIN = 200;
    private static final int MOST_ROUNDS = 50;
    private static final int PER_KW = 250;

    final Scenario scenario;
    final SimChain chain = new SimChain();
    final TestNode hub = new TestNode(100);
    public final List<ScenarioChannel> channels = new ArrayList<>();
    /** Every claim that the hub has handed to the mempool, with its channel. */
    public final Map<Publication, ScenarioChannel> published = new LinkedHashMap<>();
    private final SweepFault fault;
    private final Random crashes;
    private final int[] followedSince = new int[PROCESSES];
    private final Map<ScenarioChannel, Set<Bytes32>> toldOfMempool = new HashMap<>();
    private final Set<Integer> dead = new TreeSet<>();
    private boolean collecting;
    private boolean recorded;
    private int awayUntil = -1;
    private int lastLockTime;

    private ScenarioRun(Scenario scenario, SweepFault fault) {
        this.scenario = scenario;
        this.fault = fault;
        this.crashes = new Random(scenario.seed);
        hub.admittedWeight = () -> channels.stream().mapToLong(channel -> channel.hub.state().claimWeight()).sum();
        hub.policy = Records.with(hub.policy, "toSelfDelay", scenario.toSelfDelay);
        // An outage that outlasts the usual run must not end it.
        scenario.outages.forEach((from, blocks) ->
                lastLockTime = Math.max(lastLockTime, blocks < ENDS_WITHIN ? 0 : from + blocks));
        chain.earn(hub, 0, 0);
        scenario.utxos.forEach(sat -> chain.earn(hub, 1, sat));
        for (ChannelPlan plan : scenario.channels) {
            channels.add(new ScenarioChannel(plan, channels.size(), hub, chain));
            plan.htlcs.forEach(htlc -> lastLockTime = Math.max(lastLockTime, htlc.expiry()));
            lastLockTime = Math.max(lastLockTime, Math.min(plan.hubClosesAt, plan.peerClosesAt) % Scenario.NEVER);
        }
        chain.ledger.keptOut = tx -> tx.inputs().stream()
                .anyMatch(input -> channels.stream().anyMatch(each -> each.pinnedUnseen.contains(input.outPoint())));
    }

    /** The forwards have no incoming channel here, so the signer needs a budget for them as for payments. */
    private void adopt() {
        long offeredSat = channels.stream().flatMap(channel -> channel.hub.commitments().offered().htlcs().stream())
                .mapToLong(htlc -> htlc.amountMsat() / 1000).sum();
        ValidatingSigner signer = new ValidatingSigner(hub, scenario.signer,
                channels.stream().map(channel -> channel.hub.state()).toList()).follow(chain.ledger, 0);
        signer.limit("dailyBudgetSat", signer.policy().dailyBudgetSat() + offeredSat);
        if (scenario.outsideBounds) {
            signer.expectUnboundedFees();
        }
    }

    public static ScenarioRun of(Scenario scenario, SweepFault fault) {
        return until(Scenario.NEVER, scenario, fault);
    }

    public static ScenarioRun until(int lastBlock, Scenario scenario, SweepFault fault) {
        ScenarioRun run = new ScenarioRun(scenario, fault);
        if (scenario.signer != SignerMode.NONE) {
            run.adopt();
        }
        run.act();
        while (!run.hasEnded() && run.block() < Math.min(lastBlock, run.lastLockTime + ENDS_WITHIN)) {
            run.mine();
            Optional.ofNullable(scenario.reorganisations.get(run.block())).ifPresent(run::reorganise);
            run.act();
        }
        return run;
    }

    int block() {
        return chain.ledger.height() - TestNode.HEIGHT;
    }

    boolean hasEnded() {
        return channels.stream().allMatch(channel -> channel.hub.state() instanceof Closed);
    }

    private void mine() {
        List<Bytes> mined = chain.ledger.mine();
        chain.book.mined(chain.ledger.height(), mined);
        channels.forEach(channel -> chain.mined(channel.hub.ref, chain.ledger.height(), mined));
        trace(() -> "mined " + mined.stream().map(ScenarioRun::name).toList());
        if (scenario.outages.containsKey(block())) {
            awayUntil = Math.max(awayUntil, block() + scenario.outages.get(block()));
        }
    }

    /** The hub may have missed the undone blocks: it is told of the new branch as after a start. */
    private void reorganise(int depth) {
        chain.ledger.undo(depth);
        chain.book.undone(chain.ledger.height() + 1);
        IntStream.rangeClosed(0, depth).forEach(_ -> mine());
        IntStream.range(0, PROCESSES).forEach(dead::add);
    }

    private void act() {
        int block = block();
        Scenario.Fees fees = scenario.fees.floorEntry(block).getValue();
        chain.ledger.fullBelowPerKw = (long) fees.blocksAsk() * PER_KW;
        if (scenario.emptiedMempools.contains(block)) {
            chain.ledger.crash();
        }
        if (block == scenario.walletEmptiedAt) {
            chain.utxos(hub).forEach(utxo -> chain.ledger.publish(List.of(CoinSpend.signed(utxo, hub, List.of(
                    new TransactionOutput(utxo.amountSat() / 2, new TestNode(0).coinScript()))))));
        }
        chain.ledger.evictBelow(fees.minimum() * PER_KW);
        Optional.ofNullable(scenario.deposits.get(block)).ifPresent(sat -> chain.earn(hub, 1, sat));
        if (scenario.restarts.contains(block)) {
            IntStream.range(0, PROCESSES).forEach(dead::add);
        }
        channels.stream().filter(channel -> channel.plan.bidSat > 0)
                .forEach(channel -> channel.peerActs(block, chain.ledger.fullBelowPerKw));
        boolean up = block >= awayUntil;
        if (up) {
            hear(fees);
            look();
        }
        channels.forEach(channel -> channel.peerActs(block, chain.ledger.fullBelowPerKw));
        chain.ledger.pin(channels.stream().flatMap(channel -> channel.pins.stream()).collect(Collectors.toSet()));
        if (up && !chain.ledger.isMempoolEmpty()) {
            look();
        }
    }

    private void hear(Scenario.Fees fees) {
        if (block() == awayUntil) {
            Arrays.fill(followedSince, chain.ledger.height());
        }
        hub.height = chain.ledger.height();
        hub.feeratePerKw = fees.estimate() * PER_KW + 3;
        hub.dayPerKw = fees.dayEstimate() * PER_KW + 3;
        hub.mempoolMinimum = fees.minimum() * PER_KW + 3;
        for (ScenarioChannel channel : channels) {
            chain.news(channel.hub.ref, false).forEach(news -> tell(channel, news));
        }
    }

    /**
     * Channels look every few seconds; here they do until a round has changed nothing. A process that has died is back
     * within the block.
     */
    private void look() {
        for (int round = 0; !dead.isEmpty() || round == 0 || recorded; round++) {
            assertThat(round).as("rounds of one block in which channels record something").isLessThan(MOST_ROUNDS);
            restartDead();
            for (ScenarioChannel channel : channels) {
                channel.commands(block()).forEach(command -> tell(channel, command));
                tellOfMempool(channel);
            }
            boolean changed = recorded || !chain.ledger.isMempoolEmpty();
            recorded = false;
            channels.stream().filter(_ -> changed).forEach(channel -> tell(channel, new Command.PayDebts()));
        }
    }

    private void restartDead() {
        List<ScenarioChannel> restarted = channels.stream().filter(channel -> dead.contains(process(channel))).toList();
        boolean newOwner = dead.contains(0);
        dead.forEach(process -> followedSince[process] = chain.ledger.height());
        dead.clear();
        for (ScenarioChannel channel : restarted) {
            channel.hub.crash();
            chain.forget(channel.hub.ref);
            toldOfMempool.remove(channel);
        }
        collecting = newOwner;
        if (newOwner) {
            chain.sweeper(hub).restart();
        }
        (newOwner ? channels : restarted).forEach(channel -> tell(channel, new Command.PayDebts()));
        collecting = false;
        restarted.forEach(channel -> tell(channel, new Command.NewBlock(hub.height)));
    }

    private void tellOfMempool(ScenarioChannel channel) {
        List<OutPoint> watched = List.copyOf(chain.watched(channel.hub.ref));
        for (ChainTransaction waiting : chain.ledger.waitingSpends(watched)) {
            if (toldOfMempool.computeIfAbsent(channel, _ -> new HashSet<>()).add(waiting.txid())) {
                watched.stream().filter(output -> waiting.inputSpending(output).isPresent()).sorted().findFirst()
                        .ifPresent(output -> tell(channel, new Command.OutputSpentUnconfirmed(output, waiting.raw())));
            }
        }
    }

    private int process(ScenarioChannel channel) {
        return channels.indexOf(channel) % PROCESSES;
    }

    private void tell(ScenarioChannel channel, Command command) {
        Queue<Command> mail = new ArrayDeque<>(List.of(command));
        while (!mail.isEmpty() && !dead.contains(process(channel))) {
            hub.followedSince = followedSince[process(channel)];
            Decision decision = channel.hub.tell(mail.remove());
            channel.hub.effects.clear();
            recorded |= decision instanceof Decision.Recorded;
            if (decision instanceof Decision.Recorded && crashes.nextInt(1000) < scenario.crashesPerMille) {
                trace(() -> "process " + process(channel) + " dies");
                dead.add(process(channel));
            } else {
                decision.effects().forEach(effect -> mail.addAll(run(channel, effect)));
            }
        }
    }

    private List<Command> run(ScenarioChannel channel, Effect effect) {
        switch (effect) {
            case Effect.RequestSweeps(ChannelSweeps sweeps) -> {
                return sweep(sweeps);
            }
            case Effect.SettleUpstream settle -> {
                channel.toldUpstream(settle.settlement(), block());
                return List.of(new Command.SettleAcked(settle.origin()));
            }
            case Effect.PublishTx publish -> assertThat(publish.transaction()).as("what a crash lets the hub publish")
                    .isEqualTo(((OnChain) channel.hub.journal.durable()).transaction().orElseThrow());
            case Effect.PublishClaim publish -> published.put(publish.publication(), channel);
            case Effect.PublishClaimAgain publish -> published.put(publish.publication(), channel);
            default -> { }
        }
        return chain.run(hub, channel.hub.ref, effect);
    }

    private List<Command> sweep(ChannelSweeps sweeps) {
        sweeps.requests().forEach(request ->
                lastLockTime = Math.max(lastLockTime, request.fromHeight() - TestNode.HEIGHT));
        boolean away = dead.contains(0) || scenario.walletAwayFrom <= block() && block() < scenario.walletAwayUntil;
        List<Command> answer = fault.heard(sweeps).filter(_ -> !away || !sweeps.needsUtxos())
                .flatMap(chain.sweeper(hub)::answer).filter(_ -> !collecting || !sweeps.needsUtxos()).stream().toList();
        answer.forEach(ordered -> ((Command.SweepsOrdered) ordered).orders().forEach(order -> trace(() -> "order for "
                + order.channel().toString().substring(0, 6) + ": " + order.outputs().size() + " outputs, "
                + order.utxos().size() + " UTXOs, " + order.feeSat() + " sat, " + order.feeratePerKw() / PER_KW
                + " sat/vB; last refusal " + chain.book.refusals.stream().reduce((_, last) -> last))));
        return answer;
    }

    private static String name(Bytes transaction) {
        ChainTransaction parsed = ChainTransaction.parse(transaction);
        return parsed.txid().reversed().toHex().substring(0, 6) + "/" + parsed.inputs().size();
    }

    private void trace(Supplier<String> what) {
        if (Boolean.getBoolean("scenario.trace")) {
            System.out.println(block() + ": " + what.get());
        }
    }
}
