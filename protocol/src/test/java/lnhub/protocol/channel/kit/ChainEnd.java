package lnhub.protocol.channel.kit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * One end of a channel with its eyes on the chain, its node's wallet and its store of revoked HTLCs: what drives it in
 * a node, done at once and by hand.
 */
public final class ChainEnd {
    public final End end;
    private final TestLedger ledger;
    private final Ledgerbook book;
    private final Set<OutPoint> watched = new HashSet<>();
    /** When a node that is late publishes what takes outputs. */
    private int lateUntil = Integer.MAX_VALUE;
    private final TestSweeper sweeper;
    private final List<FeeInput> coins = new ArrayList<>();
    private final Map<Bytes32, Integer> returnedAt = new HashMap<>();
    public final List<RevokedHtlc> revoked = new ArrayList<>();
    private final Set<Long> storedChunks = new HashSet<>();
    /** So many of the next writes of revoked HTLCs fail. */
    public int failingStores;
    /** Outcomes told upstream, by origin, the first one of each. */
    public final Map<Origin, Settlement> outcomes = new LinkedHashMap<>();
    /** HTLCs of the peer's that this end could be asked to fulfil, by id: those that are irrevocably committed. */
    public final Set<Long> committed = new HashSet<>();
    public final List<String> alerts = new ArrayList<>();
    public final Set<Receipt> receipts = new LinkedHashSet<>();
    /** How a payee of this node answers an HTLC, if it does. */
    public Function<Effect.Deliver, Optional<Settlement>> payee = deliver -> Optional.empty();
    /** Hears of each effect before it is run, also of those that mean nothing here. */
    public Consumer<Effect> listener = effect -> { };
    /** While true nothing that this end wants published gets anywhere. */
    public boolean mute;
    /** While true the answers of the wallet are lost. */
    public boolean deafToWallet;
    /** Until {@link #walletCatchesUp} lists that need UTXOs wait for the wallet. */
    public boolean walletIsBusy;
    private final List<Effect.RequestSweeps> unanswered = new ArrayList<>();
    /** Blocks up to this height are seen only when the next one comes. */
    public int asleepUntil;
    private final List<Runnable> missed = new ArrayList<>();
    /** What is wrong with this node. */
    public ChainFault fault = ChainFault.NONE;
    /** Only a channel that splices is told where its funding is. */
    Optional<SpliceWatcher> spliceWatcher = Optional.empty();

    public ChainEnd(End end, TestLedger ledger, Ledgerbook book) {
        this.end = end;
        this.ledger = ledger;
        this.book = book;
        end.node.admittedWeight = () -> end.state().claimWeight();
        this.sweeper = new TestSweeper(ledger,
                () -> coins.stream().filter(coin -> isUnspent(coin) || fault == ChainFault.SPENT_COIN).toList());
    }

    /** Gives the wallet confirmed coins. */
    public void earn(int count) {
        earn(count, end.node.wallet.coinSat());
    }

    public void earn(int count, long coinSat) {
        Bytes script = end.node.coinScript();
        for (OutPoint outPoint : ledger.pay(script, coinSat, count)) {
            book.paid(outPoint, coinSat, script);
            coins.add(new FeeInput(outPoint, coinSat, FeeInput.P2WPKH_WITNESS_SIZE));
        }
    }

    /** A block is connected. */
    public void block(int height, Bytes32 hash, List<Bytes> transactions) {
        missed.add(() -> see(height, hash, transactions));
        if (height > asleepUntil) {
            if (missed.size() > 1) {
                end.node.followedSince = height;
            }
            missed.forEach(Runnable::run);
            missed.clear();
        }
    }

    private void see(int height, Bytes32 hash, List<Bytes> transactions) {
        end.node.height = height;
        for (Bytes raw : transactions) {
            ChainTransaction parsed = ChainTransaction.parse(raw);
            if (end.node.wallet.changeReturns()) {
                takeBack(parsed);
            }
            for (ChainTransaction.Input input : parsed.inputs()) {
                if (watched.contains(input.outPoint()) && hears(input.outPoint(), parsed)) {
                    tell(new Command.OutputSpent(input.outPoint(), raw, height, hash));
                }
            }
        }
        spliceWatcher.ifPresent(SpliceWatcher::connected);
        tell(new Command.NewBlock(height));
    }

    /** What pays to the wallet's own script is a coin again. */
    private void takeBack(ChainTransaction confirmed) {
        returnedAt.put(confirmed.txid(), end.node.height);
        for (int i = 0; i < confirmed.outputs().size(); i++) {
            TransactionOutput output = confirmed.outputs().get(i);
            if (output.scriptPubkey().equals(end.node.coinScript())) {
                coins.add(new FeeInput(new OutPoint(confirmed.txid(), i), output.amountSat(),
                        FeeInput.P2WPKH_WITNESS_SIZE));
            }
        }
    }

    private boolean hears(OutPoint output, ChainTransaction spender) {
        return fault != ChainFault.DEAF_TO_SECOND_STAGES || book.isFunding(output)
                || book.isMadeBy(spender.txid(), end.node);
    }

    public void undone(int fromHeight) {
        end.node.height = fromHeight - 1;
        if (fault == ChainFault.FORGETS_LOSS && end.state() instanceof OnChain state) {
            end.entity.state = Records.with(state, "lost", false);
        }
        coins.removeIf(this::isInNoBlock);
        spliceWatcher.ifPresent(watcher -> watcher.undone(fromHeight));
        tell(new Command.BlocksUndone(fromHeight));
    }

    private boolean isInNoBlock(FeeInput coin) {
        return returnedAt.getOrDefault(coin.outPoint().txid(), 0) > end.node.height;
    }

    /** What the sweeper keeps from payments. */
    public List<FeeInput> keptForFees() {
        return sweeper.kept();
    }

    /** It answers what it was asked meanwhile, in order. */
    public void walletCatchesUp() {
        walletIsBusy = false;
        for (Effect.RequestSweeps request : unanswered) {
            sweep(request);
            react();
        }
        unanswered.clear();
    }

    /** The operator pays with a coin that is kept for nothing. */
    public Bytes pay(FeeInput coin) {
        if (!coins.remove(coin)) {
            throw new AssertionError(coin + " is kept for fees");
        }
        Bytes payment = book.spending(coin, end.node);
        ledger.publish(List.of(payment)).ifPresent(refused -> {
            throw new AssertionError(refused);
        });
        return payment;
    }

    /** As it knows the tip at once, and looks up what it missed. */
    public void startAfterOutage() {
        missed.clear();
        asleepUntil = 0;
        end.node.height = ledger.height();
        end.node.followedSince = ledger.height();
        restart();
    }

    /** The process dies and comes back: what it watches is asked for again. */
    public void restart() {
        end.crash();
        spliceWatcher.ifPresent(SpliceWatcher::forget);
        watched.clear();
        tell(new Command.PayDebts());
    }

    public void tell(Command command) {
        if (fault == ChainFault.AGREED_IS_FINAL && command instanceof Command.ForceClose
                && end.state() instanceof Closing) {
            return;
        }
        end.tell(fault.heard(command));
        react();
    }

    /** Does what the end wants done, until it wants nothing more. */
    public void react() {
        while (!end.effects.isEmpty()) {
            List<Effect> effects = List.copyOf(end.effects);
            end.effects.clear();
            effects.forEach(listener.andThen(this::run));
        }
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.PublishTx publish -> publish(List.of(publish.transaction()));
            case Effect.PublishAgain publish when !isForgottenFunding(publish.transaction()) ->
                    again(List.of(publish.transaction()));
            case Effect.PublishClaim publish -> {
                lateUntil = Math.min(lateUntil, ledger.height() + TestNode.SHORT_DELAY);
                publish(signed(publish.publication()));
            }
            case Effect.PublishClaimAgain publish when !isForgottenChild() -> again(signed(publish.publication()));
            case Effect.WatchFunding watch -> {
                spliceWatcher.filter(watcher -> watcher.watch(watch)).ifPresent(_ -> watched.clear());
                watch(Set.of(watch.funding()));
            }
            case Effect.WatchOutputs watch -> {
                spliceWatcher.ifPresent(SpliceWatcher::knowsClose);
                watch(watch.outputs());
            }
            case Effect.RequestSweeps request when walletIsBusy && request.sweeps().needsUtxos() ->
                    unanswered.add(request);
            case Effect.RequestSweeps request -> sweep(request);
            case Effect.StoreRevoked store when failingStores > 0 -> failingStores--;
            case Effect.StoreRevoked store -> store(store);
            case Effect.FindRevokedHtlcs find -> end.tell(new Command.RevokedHtlcsFound(find.commitmentNumber(),
                    revoked.stream().filter(htlc -> htlc.isIn(find.commitmentNumber())
                            && fault != ChainFault.NO_REVOKED_HTLCS).toList()));
            case Effect.ForgetRevoked forget -> {
                revoked.clear();
                end.tell(new Command.RevokedForgotten());
            }
            case Effect.Alert alert -> alerts.add(alert.text());
            case Effect.SettleUpstream settle -> {
                outcomes.putIfAbsent(settle.origin(), settle.settlement());
                end.tell(new Command.SettleAcked(settle.origin()));
            }
            case Effect.Deliver deliver -> deliver(deliver);
            case Effect.SendReceipt send -> {
                receipts.add(send.receipt());
                end.tell(new Command.ForwardsStored(List.of(send.receipt().htlcId())));
            }
            case Effect.StoreForwards store -> end.tell(new Command.ForwardsStored(
                    store.forwards().stream().map(ForwardRecord::htlcId).toList()));
            default -> { }
        }
    }

    private boolean isForgottenFunding(Bytes transaction) {
        return fault == ChainFault.FORGETS_FUNDING && end.state() instanceof OnChain state
                && state.funded().fundingTx().filter(transaction::equals).isPresent();
    }

    private boolean isForgottenChild() {
        return fault == ChainFault.NO_CHILD_OF_A_CLOSE && end.state() instanceof Closing;
    }

    private void deliver(Effect.Deliver deliver) {
        committed.add(deliver.htlcId());
        if (fault != ChainFault.NO_PREIMAGES) {
            payee.apply(deliver).ifPresent(settlement ->
                    end.tell(new Command.Settle(deliver.htlcId(), settlement, Optional.empty())));
        }
    }

    private List<Bytes> signed(Publication publication) {
        return end.node.signed(publication, coin -> amountSat(coin, publication));
    }

    /** The child of a mutual close spends what no block has yet. */
    private long amountSat(OutPoint coin, Publication publication) {
        return publication.parent().map(ChainTransaction::parse).filter(parent -> parent.txid().equals(coin.txid()))
                .map(parent -> parent.outputs().get(coin.index()).amountSat()).orElseGet(() -> book.paidSat(coin));
    }

    private void again(List<Bytes> transactions) {
        if (fault != ChainFault.NEVER_AGAIN && !transactions.contains(Pair.FUNDING_TX)) {
            publish(transactions);
        }
    }

    public void publish(List<Bytes> transactions) {
        boolean late = fault == ChainFault.LATE && lateUntil != Integer.MAX_VALUE && ledger.height() < lateUntil;
        if (!mute && !late && !transactions.isEmpty()) {
            transactions.forEach(transaction -> book.madeBy(ChainTransaction.parse(transaction).txid(), end.node));
            ledger.publish(transactions).ifPresent(refused -> book.refused(end.node, refused));
        }
    }

    /** What is spent already is told at once. */
    private void watch(Set<OutPoint> outputs) {
        Set<OutPoint> fresh = new HashSet<>(outputs);
        fresh.removeAll(watched);
        watched.addAll(outputs);
        if (!fresh.isEmpty()) {
            book.spends(fresh).forEach((output, spend) -> {
                if (hears(output, spend.transaction())) {
                    end.tell(new Command.OutputSpent(output, spend.raw(), spend.height(),
                            ledger.hash(spend.height())));
                }
            });
        }
        if (fresh.size() == watched.size()) {
            end.tell(new Command.CaughtUp(ledger.height()));
        }
    }

    private void store(Effect.StoreRevoked store) {
        if (storedChunks.add(store.firstIndex())) {
            revoked.addAll(store.htlcs());
        }
        end.tell(new Command.RevokedStored(store.firstIndex() + store.htlcs().size()));
    }

    private void sweep(Effect.RequestSweeps request) {
        sweeper.answer(request.sweeps()).filter(_ -> !deafToWallet || !request.sweeps().needsUtxos())
                .ifPresent(end::tell);
    }

    private boolean isUnspent(FeeInput coin) {
        return book.spends(Set.of(coin.outPoint())).isEmpty();
    }
}
