package lnhub.protocol.channel.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Message;

/**
 * Alice's operator opens a channel to Bob, and tries again when that has come to nothing, while connections, processes,
 * the mempool and blocks come and go. Who is told no has a no, and her money is in a channel or in her wallet at last.
 */
final class OpeningSimulation {
    private static final List<CommitmentFormat> FORMATS = List.of(CommitmentFormat.ANCHORS, CommitmentFormat.ZERO_FEE);
    private static final int MOST_ATTEMPTS = 3;
    private static final long COIN_SAT = SimOpening.CAPACITY_SAT + 100_000;
    private static final TestWallet FOR_FEES = new TestWallet(3, 200_000, false);
    /** For funding, commitment, its child and the claim, all while the mempool is full. */
    private static final long MOST_FEES_SAT = 25_000;
    private static final int FULL_PER_KW = 3_000;
    private static final int CALM_BLOCKS = 60;
    private static final int TWO_WEEKS = 2016;

    final Schedule schedule;
    final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    final Ledgerbook book = new Ledgerbook();
    final List<SimOpening> openings = new ArrayList<>();
    /** Those of Alice's that may pay for a channel. */
    final Deque<FeeInput> freeCoins = new ArrayDeque<>();
    private final ChainFault fault;
    final TestNode alice = new TestNode(0);
    final TestNode bob = new TestNode(1);
    private boolean connected = true;
    private boolean calm;
    private boolean tight;

    /** @param fault of Alice's node */
    OpeningSimulation(Schedule schedule, ChainFault fault) {
        this.schedule = schedule;
        this.fault = fault;
        for (TestNode node : List.of(alice, bob)) {
            node.policy = TestNode.shortDelay();
            node.wallet = FOR_FEES;
        }
        for (OutPoint coin : ledger.pay(alice.coinScript(), COIN_SAT, MOST_ATTEMPTS)) {
            book.paid(coin, COIN_SAT, alice.coinScript());
            freeCoins.add(new FeeInput(coin, COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE));
        }
    }

    /** Before it runs. */
    void signWith(SignerMode mode) {
        for (TestNode node : mode == SignerMode.NONE ? List.<TestNode>of() : List.of(alice, bob)) {
            ValidatingSigner signer = new ValidatingSigner(node, mode, List.of()).follow(ledger, 0);
            if (mode == SignerMode.TIGHT) {
                signer.limit("dailyBudgetSat", schedule.pick(100_000, 400_000));
            }
        }
        tight = mode == SignerMode.TIGHT;
    }

    void run() {
        open();
        for (int steps = 5 + schedule.below(60); steps > 0; steps--) {
            schedule.nextStep();
            step();
            if (tight && schedule.percent(4)) {
                schedule.pick(List.of(alice, bob)).validator.orElseThrow().stop();
            }
            openings.forEach(this::checkNo);
        }
        calm();
        openings.forEach(this::checkNo);
        openings.forEach(this::checkEnd);
        checkMoney();
        long pushedSat = openings.stream().filter(opening -> opening.height().isPresent())
                .mapToLong(opening -> opening.pushSat).sum();
        long offeredSat = openings.stream().filter(opening -> opening.funding.isPresent())
                .mapToLong(opening -> opening.pushSat).sum();
        alice.validator.ifPresent(signer -> signer.checkAccounts(pushedSat * 1000, offeredSat * 1000, 0));
        bob.validator.ifPresent(signer -> signer.checkAccounts(0, 0, 0));
    }

    private void step() {
        SimOpening last = openings.getLast();
        boolean failed = last.toldNo || last.height().isEmpty() && !SimOpening.isPending(last.alice);
        int draw = schedule.below(100);
        if (!connected && schedule.percent(40)) {
            connect();
        } else if (connected && failed && openings.size() < MOST_ATTEMPTS && schedule.percent(40)) {
            open();
        } else if (draw < 64 && !due().isEmpty()) {
            schedule.pick(due()).run();
        } else {
            trouble(last);
        }
        if (connected && ends().anyMatch(end -> end.end.wantsDisconnect)) {
            disconnect();
        }
    }

    private void trouble(SimOpening last) {
        switch (schedule.below(16)) {
            case 0 -> disconnect();
            case 1 -> restart(schedule.pick(List.of(alice, bob)));
            case 2, 3 -> timeOut(last);
            case 4, 5 -> forceClose(schedule.pick(ends().toList()));
            case 6 -> forget();
            case 7, 8 -> mempoolAsks(schedule.percent(60) ? FULL_PER_KW : Troubles.LOWEST_PER_KW);
            case 9 -> reorganise(Math.min(1 + schedule.below(2), ledger.height() - TestNode.HEIGHT));
            case 10, 11 -> tick();
            default -> mine(() -> schedule.percent(40));
        }
    }

    private Stream<ChainEnd> ends() {
        return openings.stream().flatMap(opening -> opening.ends().stream());
    }

    // --- the operator ---

    private void open() {
        Pair pair = new Pair(alice, bob, openings.size());
        SimOpening opening = new SimOpening(this, pair, schedule.pick(FORMATS), schedule.pick(0, 300_000));
        schedule.trace(() -> "the operator opens " + opening.format + ", and pushes " + opening.pushSat + " sat");
        openings.add(opening);
        opening.alice.fault = fault;
        opening.ends().forEach(end -> end.earn(FOR_FEES.coins()));
        pair.connect();
        opening.alice.tell(new Command.Open(pair.alice.ref, bob.id, pair.alice.ref.value(), SimOpening.CAPACITY_SAT,
                opening.pushSat * 1000, false, opening.format, ChainedPair.closeScript(opening.alice)));
    }

    /** As in a node the time is up whatever has become of the opening, and it is the channel that answers. */
    private void timeOut(SimOpening opening) {
        schedule.trace(() -> "the time is up for " + opening);
        if (fault == ChainFault.OPENS_ANYWAY) {
            opening.toldNo |= !opening.toldYes && opening.alice.end.entity.link.isUp();
        } else {
            opening.alice.tell(new Command.GiveUpOpening("the peer has not agreed"));
        }
    }

    private void forceClose(ChainEnd end) {
        if (end.end.state() instanceof Live) {
            // Else the funding is seldom missing just then, when the commitment needs it.
            if (schedule.percent(50)) {
                forget();
            }
            schedule.trace(() -> end.end.node + " closes by force");
            end.tell(new Command.ForceClose(OnChain.BY_OPERATOR));
        }
    }

    // --- wire and processes ---

    /** Messages and answers that may arrive next. */
    private List<Runnable> due() {
        List<Runnable> due = new ArrayList<>();
        for (SimOpening opening : openings) {
            if (!opening.answers.isEmpty()) {
                due.add(() -> opening.answers.remove().run());
            }
            for (ChainEnd to : opening.ends()) {
                if (connected && !opening.pair.peerOf(to.end).wire.isEmpty()) {
                    due.add(() -> deliver(opening, to));
                }
            }
        }
        return due;
    }

    private void deliver(SimOpening opening, ChainEnd to) {
        Message message = End.decode(opening.pair.peerOf(to.end).wire.remove());
        schedule.trace(() -> opening.name(to) + " gets " + Trace.of(message));
        if (!calm && schedule.percent(4)) {
            // Between the record and its effects, or the signer's answer.
            to.end.receiveAndLoseTheAnswer(message);
            restart(to.end.node);
        } else {
            to.end.receive(message);
        }
        to.react();
    }

    private void connect() {
        schedule.trace(() -> "connected");
        connected = true;
        ends().forEach(end -> end.end.wire.clear());
        ends().forEach(end -> end.tell(new Command.Connected(TestNode.FEATURES)));
    }

    private void disconnect() {
        part(ends());
    }

    private void part(Stream<ChainEnd> told) {
        if (connected) {
            schedule.trace(() -> "disconnected");
            connected = false;
            told.forEach(end -> end.tell(new Command.Disconnected()));
        }
        ends().forEach(end -> end.end.wantsDisconnect = false);
    }

    private void restart(TestNode node) {
        schedule.trace(() -> node + " restarts");
        openings.forEach(opening -> opening.restart(node == alice ? opening.alice : opening.bob));
        part(ends().filter(end -> end.end.node != node));
    }

    private void tick() {
        schedule.trace(() -> "a tick");
        ends().forEach(end -> end.tell(new Command.PayDebts()));
    }

    // --- the chain ---

    private void forget() {
        schedule.trace(() -> "the mempool forgets the funding");
        openings.forEach(opening -> opening.funding.ifPresent(funding -> ledger.forget(funding.txid())));
    }

    private void mempoolAsks(int perKw) {
        schedule.trace(() -> "the mempool asks for " + perKw);
        ledger.spike(perKw);
        List.of(alice, bob).forEach(node -> node.mempoolMinimum = perKw);
    }

    private void mine(BooleanSupplier leftOut) {
        List<Bytes> transactions = ledger.mine(leftOut);
        int height = ledger.height();
        schedule.trace(() -> "block " + height + " has " + transactions.size() + " transactions");
        book.mined(height, transactions);
        List.of(alice, bob).forEach(node -> node.nowMs += 600_000);
        ends().forEach(end -> end.block(height, ledger.hash(height), transactions));
        openings.forEach(SimOpening::watch);
    }

    /** Never as deep as a funding must be: one that was, and is lost then, is among the limits in the README. */
    private void reorganise(int blocks) {
        schedule.trace(() -> blocks + " blocks are undone");
        for (int i = 0; i < blocks; i++) {
            int height = ledger.height();
            ledger.undo(1);
            book.undone(height);
            ends().forEach(end -> end.undone(height));
        }
        openings.forEach(SimOpening::watch);
        if (schedule.percent(50)) {
            forget();
        }
        for (int i = 0; i <= blocks; i++) {
            mine(() -> schedule.percent(40));
        }
    }

    // --- the end ---

    /** Nobody restarts: what only a restart would bring to an end stays pending. */
    private void calm() {
        calm = true;
        mempoolAsks(Troubles.LOWEST_PER_KW);
        for (int i = 0; i < CALM_BLOCKS && (i == 0 || isFunderBusy()); i++) {
            calmBlock();
        }
        if (ends().anyMatch(SimOpening::isPending)) {
            // So long a fundee waits for a funding that never comes.
            Stream.generate(ledger::mine).limit(TWO_WEEKS + Funded.COINBASE_MATURITY)
                    .forEach(block -> book.mined(ledger.height(), block));
            calmBlock();
        }
    }

    private boolean isFunderBusy() {
        return openings.stream().anyMatch(opening -> SimOpening.isPending(opening.alice)
                || opening.height().isPresent() && SimOpening.isPending(opening.bob));
    }

    private void calmBlock() {
        schedule.nextStep();
        if (!connected) {
            connect();
        }
        tick();
        for (List<Runnable> due = due(); !due.isEmpty(); due = due()) {
            due.getFirst().run();
        }
        mine(() -> false);
    }

    private void checkNo(SimOpening opening) {
        if (opening.funding.filter(funding -> ledger.isKnown(funding.txid())).isPresent()) {
            check(!opening.toldNo, "who is told no has a no", opening + " is funded");
            check(opening.locked.isPresent(), "a funding whose coins are free is never published", opening);
        }
    }

    private void checkEnd(SimOpening opening) {
        check(opening.ends().stream().noneMatch(SimOpening::isPending), "nothing is pending for ever", opening);
        check(opening.alice.end.state() instanceof Normal == opening.bob.end.state() instanceof Normal,
                "a channel is open for both or for neither", opening);
        check(opening.height().isPresent() || !opening.toldYes && opening.locked.isEmpty(),
                "a funding is in the chain, or its coins are free and nobody was told yes", opening);
        check(opening.ends().stream().allMatch(end -> end.keptForFees().isEmpty()),
                "no coins are kept for fees in the end", opening);
    }

    private void checkMoney() {
        long missingSat = MOST_ATTEMPTS * COIN_SAT - unspentSat(alice.coinScript());
        long mostSat = 0;
        for (SimOpening opening : openings) {
            missingSat += FOR_FEES.coins() * FOR_FEES.coinSat() - unspentSat(ChainedPair.closeScript(opening.alice));
            if (opening.height().isPresent()) {
                missingSat -= opening.alice.end.state() instanceof Normal ? SimOpening.CAPACITY_SAT : opening.pushSat;
                mostSat += MOST_FEES_SAT;
            }
        }
        check(missingSat <= mostSat, "the funder loses nothing but fees", missingSat + " sat of " + openings);
    }

    private long unspentSat(Bytes script) {
        return book.unspentSat(script).values().stream().mapToLong(amountSat -> amountSat).sum();
    }

    private static void check(boolean holds, String invariant, Object what) {
        if (!holds) {
            Invariants.fail(invariant, what.toString());
        }
    }
}
