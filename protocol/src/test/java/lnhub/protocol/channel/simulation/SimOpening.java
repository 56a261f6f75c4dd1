package lnhub.protocol.channel.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.signer.WalletRequest;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/** One attempt of Alice's operator to open a channel, with what wallet and chain watcher do for it in a node. */
final class SimOpening {
    static final long CAPACITY_SAT = 1_000_000;
    private static final int FUNDING_WEIGHT = 610;

    final Pair pair;
    final ChainEnd alice;
    final ChainEnd bob;
    final CommitmentFormat format;
    final long pushSat;
    /** Answers of Alice's wallet and bitcoind that are on their way. */
    final Deque<Runnable> answers = new ArrayDeque<>();
    /** What the wallet has signed. */
    Optional<ChainTransaction> funding = Optional.empty();
    /** The coin that the wallet keeps for that. */
    Optional<FeeInput> locked = Optional.empty();
    boolean toldYes;
    boolean toldNo;
    private final OpeningSimulation world;
    private final Set<ChainEnd> watching = new HashSet<>();
    private final Set<ChainEnd> toldDeep = new HashSet<>();

    SimOpening(OpeningSimulation world, Pair pair, CommitmentFormat format, long pushSat) {
        this.world = world;
        this.pair = pair;
        this.format = format;
        this.pushSat = pushSat;
        this.alice = new ChainEnd(pair.alice, world.ledger, world.book);
        this.bob = new ChainEnd(pair.bob, world.ledger, world.book);
        ends().forEach(end -> end.listener = effect -> run(end, effect));
    }

    List<ChainEnd> ends() {
        return List.of(alice, bob);
    }

    private void run(ChainEnd end, Effect effect) {
        world.schedule.trace(() -> "  " + name(end) + " " + Trace.of(effect));
        switch (effect) {
            case Effect.FundChannel fund -> answers.add(() -> alice.tell(fund(fund)));
            case Effect.FindFunding find -> answers.add(() ->
                    alice.tell(new Command.FundingFound(world.ledger.isKnown(find.funding().txid()))));
            case Effect.ReleaseFunding release -> release();
            case Effect.PublishTx(Bytes transaction) -> signIfFunding(transaction);
            case Effect.PublishAgain(Bytes transaction) -> signIfFunding(transaction);
            case Effect.WatchFunding watch when watching.add(end) -> look(end).ifPresent(end.end::tell);
            case Effect.Answer(Effect.Outcome.FundingPublished yes) -> toldYes = true;
            case Effect.Answer(Effect.Outcome.Refused no) when end == alice -> toldNo = true;
            default -> { }
        }
    }

    private Command fund(Effect.FundChannel wanted) {
        if (world.schedule.percent(5)) {
            return new Command.FundingFailed("the wallet is away");
        }
        FeeInput coin = world.freeCoins.pop();
        long changeSat = coin.amountSat() - wanted.amountSat() - (long) wanted.feeratePerKw() * FUNDING_WEIGHT / 1000;
        TransactionOutput change = new TransactionOutput(changeSat, pair.alice.node.coinScript());
        Bytes signed = CoinSpend.signed(coin, pair.alice.node,
                List.of(new TransactionOutput(wanted.amountSat(), wanted.script()), change));
        pair.alice.node.validator.ifPresent(signer -> signer.grants(new WalletRequest.Reserve(coin.outPoint(),
                coin.amountSat() - wanted.amountSat() - changeSat, List.of(change))));
        locked = Optional.of(coin);
        funding = Optional.of(ChainTransaction.parse(signed));
        return new Command.FundingPrepared(signed, funding.get().outPoint(0));
    }

    /** A validating signer is asked only when the funding is published. */
    private void signIfFunding(Bytes transaction) {
        funding.filter(ours -> ours.raw().equals(transaction) && !world.ledger.isKnown(ours.txid())).ifPresent(ours ->
                pair.alice.node.signCoins(ours.unsigned().encode(), Optional.empty(), world.book::paidSat));
    }

    /** The next attempt pays with the same coin. */
    private void release() {
        locked.ifPresent(world.freeCoins::push);
        locked = Optional.empty();
    }

    /** Of the block that has the funding transaction. */
    Optional<Integer> height() {
        return funding.flatMap(wanted -> world.book.chain().stream()
                .filter(mined -> mined.transaction().txid().equals(wanted.txid()))
                .map(Ledgerbook.Mined::height).findFirst());
    }

    /** The chain has changed. */
    void watch() {
        ends().stream().filter(watching::contains).forEach(end -> look(end).ifPresent(end::tell));
    }

    private Optional<Command> look(ChainEnd end) {
        if (height().isEmpty()) {
            return Optional.of(new Command.FundingUnconfirmed());
        }
        return height().filter(at -> world.ledger.height() - at + 1 >= end.end.node.policy.minimumDepth())
                .filter(at -> toldDeep.add(end)).map(at -> new Command.FundingDeep(ShortChannelId.of(at, 1, 0)));
    }

    /** What was to be done is lost. A wallet that starts frees the coins that no channel wants. */
    void restart(ChainEnd end) {
        end.end.effects.clear();
        watching.remove(end);
        toldDeep.remove(end);
        if (end == alice) {
            answers.clear();
            if (!(end.end.state() instanceof Live) && height().isEmpty()) {
                release();
            }
        }
        end.restart();
    }

    /** Neither open, nor over. */
    static boolean isPending(ChainEnd end) {
        return end.end.state() instanceof Live live ? !(live instanceof Normal)
                : end.end.entity.link.negotiation().isPresent();
    }

    String name(ChainEnd end) {
        return end.end.node.toString() + world.openings.indexOf(this) + " (" + end.end.state().name() + ")";
    }

    @Override
    public String toString() {
        return name(alice) + " with " + name(bob);
    }
}
