package lnhub.protocol.channel.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.SpliceCheater;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.splicing.SplicePlan;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TxAbort;
import lnhub.protocol.wire.TxSignatures;

/**
 * One channel whose ends pay each other and splice both ways, with a disconnection, a crash or a reorganisation
 * between any two steps. In some runs one end aborts splices that the other has signed, and proposes them again.
 * {@link SpliceEnding} then closes the channel and counts the money.
 */
final class SpliceSimulation {
    private static final int MOST_STEPS = 600;
    private static final int MOST_BLOCKS = 40;
    private static final int EXPIRY_BLOCKS = 80;
    /** More than a side pays in any run. */
    private static final long OWN_PAYMENTS_SAT = 50_000_000;
    /** A rival is mined only by a reorganisation that is shallower than minimum-depth: the manual's table of risks. */
    private static final int SHALLOW_BLOCKS = ChannelPolicy.DEFAULT.minimumDepth() - 1;

    final SplicedPair channel;
    final Schedule schedule;
    final SpliceInvariants invariants;
    /** What has happened in this run, so that a test can tell that its seeds reach each case. */
    final Set<String> seen = new TreeSet<>();
    /** In splice-outs to a stranger, which a signer charges also if they never confirm. */
    final Map<SplicedPair.Side, Long> orderedAwaySat = new HashMap<>();

    private final SpliceFault fault;
    private final Map<Bytes32, Long> amountsSat = new HashMap<>();
    private final List<Runnable> held = new ArrayList<>();
    private final int troublePercent;
    private final int minersPassPercent;
    private final Optional<SplicedPair.Side> aborter;
    private final List<SpliceCheater> aborted = new ArrayList<>();
    private boolean connected = true;
    private boolean holds = true;
    private boolean tight;
    /** Up to this height blocks are mined again that a deep reorganisation has removed. */
    private int deeplyUndoneUntil;
    private int highest = TestNode.HEIGHT;

    SpliceSimulation(Schedule schedule, SpliceFault fault) {
        this.schedule = schedule;
        this.fault = fault;
        CommitmentFormat format = schedule.pick(CommitmentFormat.ALL.stream().filter(CommitmentFormat::allowsCpfp)
                .toList());
        this.channel = new SplicedPair(pair -> {
            pair.announced = true;
            pair.opened(format, ChainedPair.CAPACITY_SAT, ChainedPair.CAPACITY_SAT / 2 * 1000);
        });
        this.invariants = new SpliceInvariants(channel);
        this.troublePercent = (int) schedule.pick(1, 3, 8);
        this.minersPassPercent = (int) schedule.pick(20, 60, 90);
        this.aborter = Optional.of(schedule.pick(channel.sides())).filter(_ -> schedule.percent(40));
        for (SplicedPair.Side side : channel.sides()) {
            side.chain.payee = deliver -> receive(side, deliver);
            fault.plant(side);
        }
    }

    /** Before it runs. */
    void signWith(SignerMode mode) {
        tight = mode == SignerMode.TIGHT;
        for (SplicedPair.Side side : channel.sides()) {
            if (mode != SignerMode.NONE && !aborter.equals(Optional.of(side))) {
                new ValidatingSigner(side.end.node, mode, List.of(side.end.state()))
                        .limit("dailyBudgetSat", tight ? schedule.pick(100_000, 1_500_000) : OWN_PAYMENTS_SAT)
                        .follow(channel.ledger, side == channel.alice ? (int) (schedule.seed % 3) : 0);
            }
        }
    }

    void run() {
        SpliceEnding ending = new SpliceEnding(this);
        int least = 40 + schedule.below(MOST_STEPS / 2);
        int candidates = schedule.below(4);
        for (int steps = 0; steps < least || steps < MOST_STEPS && !hasRevokedOn(candidates); steps++) {
            schedule.nextStep();
            step(schedule.pick(channel.sides()));
            channel.sides().forEach(side -> side.chain.react());
            channel.sides().forEach(fault::steps);
            if (tight && steps == least / 2) {
                schedule.pick(channel.sides()).end.node.validator.ifPresent(ValidatingSigner::stop);
            }
            invariants.check();
        }
        ending.run();
    }

    /** Whether a splice with so many candidates is pending, and a commitment on each of them revoked. */
    private boolean hasRevokedOn(int candidates) {
        Funded funded = channel.alice.funded();
        return candidates == 0 || funded.splices().unlocked().filter(splice -> splice.confirmed().isEmpty()
                && splice.attempts().size() >= Math.min(candidates, 2)
                && splice.latest().firstNumber() < funded.commitments().remote().number()).isPresent();
    }

    private void step(SplicedPair.Side side) {
        if (channel.sides().stream().anyMatch(each -> each.end.wantsDisconnect)) {
            disconnect();
        } else if (!connected && schedule.percent(50)) {
            connect();
        } else if (schedule.percent(troublePercent)) {
            trouble(side);
        } else if (!side.end.wire.isEmpty() && schedule.percent(
                End.decode(side.end.wire.element()) instanceof TxSignatures ? 10 : 1)) {
            loseAnswer(side);
        } else if (!schedule.percent(85) || !advance(side) && !advance(channel.peerOf(side))) {
            begin(side);
        }
    }

    /** Something that this side has under way goes one step further. */
    private boolean advance(SplicedPair.Side side) {
        if (isAborter(side) && SpliceCheater.canAbort(side)) {
            schedule.trace(() -> side.end.node + " keeps the signature and aborts");
            aborted.add(SpliceCheater.abort(channel, side));
        } else if (side.preparing.isPresent() && schedule.percent(isAborter(side) ? 10 : 60)) {
            prepare(side);
        } else if (side.end.signRequested && (side.end.wire.isEmpty() || schedule.percent(40))) {
            schedule.trace(() -> side.end.node + " signs");
            side.end.sign();
        } else if (!side.end.wire.isEmpty()) {
            deliver(side);
        } else {
            return side.preparing.isPresent();
        }
        return true;
    }

    /** It lets the splices that it repeats go through. */
    private boolean isAborter(SplicedPair.Side side) {
        return aborter.equals(Optional.of(side)) && side.preparing.filter(splice -> aborted.stream()
                .noneMatch(earlier -> earlier.funding().equals(splice.sharedOutPoint()))).isPresent();
    }

    private Message next(SplicedPair.Side from) {
        Message message = fault.sends(End.decode(from.end.wire.remove()));
        for (SpliceCheater cheater : aborted) {
            message = cheater.side() == from ? cheater.rewritten(message) : message;
        }
        if (message instanceof TxAbort abort && new String(abort.data().toArray(), US_ASCII).contains("already")) {
            seen.add("a repeated txid is refused");
        }
        return message;
    }

    private void deliver(SplicedPair.Side from) {
        Message message = next(from);
        schedule.trace(() -> from.end.node + " sends " + Trace.of(message));
        channel.peerOf(from).end.receive(message);
    }

    /** The peer stores what a message leads to, and crashes before its signer has answered. */
    private void loseAnswer(SplicedPair.Side from) {
        Message message = next(from);
        schedule.trace(() -> from.end.node + " sends " + Trace.of(message) + ", for which the signer is late");
        if (channel.peerOf(from).end.receiveAndLoseTheAnswer(message)) {
            seen.add("an answer is lost after " + message.getClass().getSimpleName());
            crash(channel.peerOf(from));
        }
    }

    private void prepare(SplicedPair.Side side) {
        boolean fails = schedule.percent(4);
        schedule.trace(() -> side.end.node + (fails ? " cannot prepare" : " prepares"));
        if (fails) {
            side.chain.tell(new Command.SpliceUnprepared(side.preparing.orElseThrow().sharedOutPoint().txid(), "no"));
            side.preparing = Optional.empty();
        } else {
            side.prepare();
        }
    }

    private void begin(SplicedPair.Side side) {
        switch (schedule.below(12)) {
            case 0, 1, 2 -> pay(side);
            case 3 -> settleOne();
            case 4, 5, 6 -> splice(side);
            case 7 -> tick(side);
            case 8 -> side.chain.tell(new Command.ChangeFeerate((int) schedule.pick(1_000, 1_500, 2_500)));
            default -> mine(1 + schedule.below(3));
        }
    }

    private void trouble(SplicedPair.Side side) {
        switch (schedule.below(4)) {
            case 0 -> disconnect();
            case 1 -> reorganise();
            default -> crash(side);
        }
    }

    // --- payments ---

    private void pay(SplicedPair.Side side) {
        long payment = amountsSat.size() + 1;
        long amountSat = schedule.pick(30_000, 100_000, 400_000, 2_000_000) + payment;
        schedule.trace(() -> side.end.node + " pays " + amountSat);
        amountsSat.put(Onions.hash(payment), amountSat);
        channel.pair.pay(side.end, payment, amountSat * 1000, side.end.node.height + EXPIRY_BLOCKS);
    }

    private Optional<Settlement> receive(SplicedPair.Side side, Effect.Deliver deliver) {
        Settlement settlement = amountsSat.get(deliver.paymentHash()) % 5 == 0
                ? new Settlement.Rejected(new FailureMessage.TemporaryNodeFailure().encode())
                : new Settlement.Fulfilled(channel.pair.preimage(deliver.paymentHash()).orElseThrow());
        if (holds && schedule.percent(50)) {
            held.add(() -> side.chain.tell(new Command.Settle(deliver.htlcId(), settlement, Optional.empty())));
            return Optional.empty();
        }
        return Optional.of(settlement);
    }

    private void settleOne() {
        if (!held.isEmpty()) {
            schedule.trace(() -> "an HTLC is settled");
            held.remove(schedule.below(held.size())).run();
        }
    }

    void settleAll() {
        holds = false;
        while (!held.isEmpty()) {
            settleOne();
        }
    }

    /** What this side was told that it has paid. */
    long paidSat(SplicedPair.Side side) {
        return side.chain.outcomes.entrySet().stream().filter(outcome -> outcome.getValue().isFulfilled())
                .mapToLong(outcome -> amountsSat.get(((Origin.Local) outcome.getKey()).paymentHash())).sum();
    }

    // --- splices and the chain ---

    private void splice(SplicedPair.Side side) {
        List<SpliceCheater> repeatable = aborted.stream().filter(each -> each.side() == side && each.canRepeat())
                .toList();
        if (!repeatable.isEmpty() && schedule.percent(70)) {
            schedule.trace(() -> side.end.node + " repeats an aborted splice");
            schedule.pick(repeatable).repeat();
            return;
        }
        boolean bumps = side.funded().splices().unlocked().filter(splice -> splice.latest().initiator()).isPresent();
        long amountSat = schedule.pick(60_000, 1_000_000, 4_500_000) * (schedule.percent(50) ? 1 : -1);
        schedule.trace(() -> side.end.node + (bumps ? " bumps" : " splices " + amountSat));
        if (bumps) {
            side.bump();
        } else if (amountSat > 0) {
            side.spliceIn(amountSat);
        } else if (tight) {
            orderedAwaySat.merge(side, -amountSat, Long::sum);
            side.ask(false, SplicedPair.FEERATE, SplicePlan.out(CoinSpend.toStranger(-amountSat), SplicedPair.FEERATE));
        } else {
            side.spliceOut(-amountSat);
        }
    }

    private void tick(SplicedPair.Side side) {
        side.end.node.nowMs += schedule.pick(100, 5_000, 5_000, 61_000);
        schedule.trace(() -> side.end.node + " ticks");
        side.chain.tell(new Command.PayDebts());
        tellMempool(side);
    }

    void tellMempool(SplicedPair.Side side) {
        for (OutPoint funding : channel.fundings) {
            if (side.end.state() instanceof Live live && Live.watch(live.funded()).funding().equals(funding)) {
                channel.ledger.waitingSpends(List.of(funding))
                        .forEach(spend -> side.chain.tell(new Command.OutputSpentUnconfirmed(funding, spend.raw())));
            }
        }
    }

    private void mine(int blocks) {
        for (int i = 0; i < blocks && channel.ledger.height() < TestNode.HEIGHT + MOST_BLOCKS; i++) {
            mineOne();
        }
    }

    /** Miners may have an older candidate than the ends' mempools, or none. */
    void mineOne() {
        List<Bytes32> candidates = candidates();
        if (!candidates.isEmpty() && channel.ledger.height() >= deeplyUndoneUntil) {
            channel.prefer(schedule.pick(candidates));
            if (schedule.percent(minersPassPercent) && holds) {
                candidates.forEach(channel.ledger::forget);
            }
        }
        int transactions = channel.chain.mine(1).size();
        highest = Math.max(highest, channel.ledger.height());
        schedule.trace(() -> "block " + channel.ledger.height() + " has " + transactions);
    }

    /** The funding output that the chain has last created. */
    OutPoint tip() {
        Set<Bytes32> mined = channel.book().chain().stream().map(each -> each.transaction().txid())
                .collect(Collectors.toSet());
        return channel.fundings.reversed().stream().filter(funding -> mined.contains(funding.txid())).findFirst()
                .orElse(channel.fundings.getFirst());
    }

    /** The published splices that a block could have next. */
    List<Bytes32> candidates() {
        OutPoint tip = tip();
        return !channel.book().spends(Set.of(tip)).isEmpty() ? List.of() : channel.published.entrySet().stream()
                .filter(splice -> ChainTransaction.parse(splice.getValue()).inputSpending(tip).isPresent())
                .map(Map.Entry::getKey).toList();
    }

    private void reorganise() {
        int blocks = 1 + schedule.below(SHALLOW_BLOCKS + 2);
        if (channel.ledger.height() == highest && highest - blocks >= TestNode.HEIGHT) {
            deeplyUndoneUntil = blocks > SHALLOW_BLOCKS ? highest : deeplyUndoneUntil;
            undo(blocks);
        }
    }

    /** Whether no end can have locked what so many blocks have. */
    boolean isShallow(int blocks) {
        return channel.ledger.height() == highest && blocks <= SHALLOW_BLOCKS && highest - blocks >= TestNode.HEIGHT;
    }

    void mineWhatWasUndone() {
        while (channel.ledger.height() < highest) {
            mineOne();
        }
    }

    boolean isDeeplyUndone() {
        return channel.ledger.height() < deeplyUndoneUntil;
    }

    void undo(int blocks) {
        schedule.trace(() -> blocks + " blocks are undone");
        OutPoint before = tip();
        channel.chain.undo(blocks);
        if (!before.equals(tip())) {
            seen.add(blocks > SHALLOW_BLOCKS ? "deep reorganisation of a splice" : "reorganisation of a splice");
        }
    }

    // --- the connection ---

    void disconnect() {
        schedule.trace(() -> "disconnected");
        note("disconnect");
        channel.pair.disconnect();
        channel.sides().forEach(side -> side.end.wantsDisconnect = false);
        connected = false;
    }

    void connect() {
        if (!connected) {
            schedule.trace(() -> "connected");
            channel.pair.connect();
            connected = true;
        }
    }

    void crash(SplicedPair.Side side) {
        schedule.trace(() -> side.end.node + " crashes");
        note("crash");
        fault.crashes(side);
        side.restart();
        connected = false;
    }

    private void note(String trouble) {
        for (SplicedPair.Side side : channel.sides()) {
            if (side.end.state() instanceof Normal && side.end.entity.link.quiescence().isActive()) {
                seen.add(trouble + " at " + side.funded().splices().incomplete().map(last -> last.stage().name())
                        .orElse(side.end.entity.link.quiescence().step().getClass().getSimpleName()));
            }
        }
    }

    /** No more trouble: all that is under way comes to its end. */
    void calm() {
        connect();
        boolean busy = true;
        while (busy) {
            if (channel.sides().stream().anyMatch(side -> side.end.wantsDisconnect)) {
                disconnect();
                connect();
            }
            busy = advance(channel.alice) | advance(channel.bob);
            channel.sides().forEach(side -> side.chain.react());
            invariants.check();
        }
    }
}
