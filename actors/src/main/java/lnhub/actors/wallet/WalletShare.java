package lnhub.actors.wallet;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What of the wallet's coins a channel has for its end: an equal part, and whatever the HTLCs of the others leave. All
 * may end at once, on purpose, and together they are promised no more than there is, but for those equal parts.
 */
public final class WalletShare {
    private static final Logger LOG = LoggerFactory.getLogger(WalletShare.class);
    private static final long UNKNOWN = -1;
    /** In blocks. Claims have no more time than that, and spend only what is in a block. */
    private static final int SOON = FeePolicy.SECURITY_DELAY;
    /** In blocks: a wallet that is not opened or moved by then may stay away, and pay for no claim. */
    private static final int SILENT = 3;

    private final NodeChannels channels;
    private final long reserveSat;
    private final boolean assumed;
    private final AtomicBoolean askingForBlock = new AtomicBoolean();
    private final AtomicBoolean askingBetween = new AtomicBoolean();
    private volatile long walletSat = UNKNOWN;
    /** What it had when it answered last, whether or not all channels were counted. */
    private volatile long heardSat = UNKNOWN;
    private volatile long confirmedSat;
    private volatile int sharing = 1;
    private volatile int expected;
    private volatile int here = 1;
    private long knownSat;
    /** Of what is in no block, what did not count at the last look: it is not the change of what is spent later. */
    private long doubtedSat;
    /** What was in blocks, lately. */
    private final Deque<Sure> lately = new ArrayDeque<>();
    private boolean scarce;
    private OptionalInt silentSince = OptionalInt.empty();

    private record Sure(int height, long sat) {
    }

    /**
     * @param reserveSat that the wallet should have for each channel
     * @param assumed    whether it counts though it is not there: where nobody robs us
     */
    public WalletShare(NodeChannels channels, long reserveSat, boolean assumed) {
        this.channels = channels;
        this.reserveSat = reserveSat;
        this.assumed = assumed;
    }

    /**
     * @param counted whether all channels are awake: only then it is known how many there are
     * @return what to run every few seconds: coins are spent between blocks too, and until they are known few large
     *         HTLCs are taken on
     */
    public Runnable follow(ChainView view, Wallet wallet, BooleanSupplier counted) {
        view.claimsMayCost(ownWeight -> of(ownWeight, view.feerateWithin(FeePolicy.SECURITY_DELAY)),
                channels::promisedWeight);
        view.onBlock(tip -> askForBlock(wallet, view, counted));
        return () -> {
            count();
            if ((counted.getAsBoolean() || heardSat == UNKNOWN) && askingBetween.compareAndSet(false, true)) {
                ask(wallet, view, view.height(), counted).whenComplete((has, failure) -> askingBetween.set(false));
            }
        };
    }

    /** Missed blocks come faster than the wallet answers, and claims wait behind every question: they share one. */
    private void askForBlock(Wallet wallet, ChainView view, BooleanSupplier counted) {
        if (askingForBlock.compareAndSet(false, true)) {
            Tip tip = view.tip();
            ask(wallet, view, tip.height(), counted).whenComplete((has, failure) -> {
                askingForBlock.set(false);
                if (!view.tip().equals(tip)) {
                    askForBlock(wallet, view, counted);
                }
            });
        }
    }

    private CompletionStage<?> ask(Wallet wallet, ChainView view, int height, BooleanSupplier counted) {
        return wallet.balance().thenCompose(all -> wallet.utxos().thenCompose(coins -> {
            FreeUtxos free = FreeUtxos.of(coins);
            confirmedSat = free.forReserveSat(all);
            return staying(wallet, useful(all, free, view.feerateWithin(SOON)), coins);
        })).whenComplete((has, failure) -> {
            if (failure != null) {
                confirmedSat = 0;
                silent(height, StageFailure.cause(failure));
            } else if (counted.getAsBoolean()) {
                has(height, has);
            } else {
                uncounted(has);
            }
        });
    }

    /** What of the confirmed balance counted for the reserve at the last poll; 0 if that has failed. */
    public long confirmedSat() {
        return confirmedSat;
    }

    /** What is in no block counts no more than before: anybody can send it, and take it back. */
    private synchronized void uncounted(Wallet.Balance has) {
        long sureSat = has.confirmedSat() + has.lockedSat();
        heardSat = Math.clamp(heardSat == UNKNOWN ? Long.MAX_VALUE : heardSat, sureSat, sureSat + has.unconfirmedSat());
        silentSince = OptionalInt.empty();
        walletSat = UNKNOWN;
    }

    /** @param open so many channels the database has: each has its equal part before all are awake */
    public WalletShare among(int open) {
        expected = open;
        return this;
    }

    private synchronized void silent(int height, Throwable why) {
        silentSince = OptionalInt.of(silentSince.orElse(height));
        boolean stays = height - silentSince.getAsInt() >= SILENT;
        if (stays && walletSat == UNKNOWN) {
            LOG.error("the wallet pays for no claims, and few large payments are accepted and forwarded: {}",
                    why.getMessage());
        }
        walletSat = stays ? 0 : UNKNOWN;
    }

    /**
     * Without what it costs to spend the free coins: anybody can send so small ones that nothing else is left of them.
     * One coin is in the weight of every claim, and a claim has room for only so many small ones.
     */
    private static Wallet.Balance useful(Wallet.Balance all, FreeUtxos free, int feeratePerKw) {
        List<FeeInput> counted = free.worth().counted();
        long wastedSat = free.sumSat() - counted.stream().mapToLong(FeeInput::amountSat).sum();
        wastedSat += counted.stream().skip(1)
                .mapToLong(utxo -> Math.min(utxo.amountSat(), Math.ceilDiv((long) utxo.weight() * feeratePerKw, 1000)))
                .sum();
        return new Wallet.Balance(Math.max(0, all.confirmedSat() - wastedSat), all.unconfirmedSat(), all.lockedSat(),
                all.feeReserveSat());
    }

    /** Without the locked coins that no claim gets: what is leased, and what a funding will take when it is signed. */
    private static CompletionStage<Wallet.Balance> staying(Wallet wallet, Wallet.Balance all, List<Wallet.Coin> coins) {
        if (all.lockedSat() == 0) {
            return CompletableFuture.completedFuture(all);
        }
        return wallet.unseen().thenApply(unseen -> unseen.stream().mapToLong(WalletShare::takenSat).sum())
                .thenCombine(leasedSat(wallet, coins), Long::sum)
                .thenApply(goneSat -> new Wallet.Balance(all.confirmedSat(), all.unconfirmedSat(),
                        Math.max(0, all.lockedSat() - goneSat), all.feeReserveSat()));
    }

    /** One transaction may fund several channels. Their scripts are alike in length, and unlike that of change. */
    private static long takenSat(Wallet.FundedTransaction funding) {
        int length = funding.script().length();
        return funding.feeSat() + ChainTransaction.parse(funding.signedTx()).outputs().stream()
                .filter(output -> output.scriptPubkey().length() == length)
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    private static CompletionStage<Long> leasedSat(Wallet wallet, List<Wallet.Coin> coins) {
        return wallet.leases().thenApply(leases -> {
            Set<OutPoint> leased = leases.stream().map(Wallet.Lease::coin).collect(Collectors.toSet());
            return coins.stream().map(Wallet.Coin::output).filter(coin -> leased.contains(coin.outPoint()))
                    .mapToLong(Unspent::amountSat).sum();
        });
    }

    /**
     * What is promised comes back, but for its fees, and so does unconfirmed change: that counts while it can be what
     * was in a block a few hours ago. What has waited for longer may wait on, and more than there was may be anybody's,
     * who takes it back once we count on it.
     */
    synchronized void has(int height, Wallet.Balance balance) {
        count();
        if (lately.isEmpty()) {
            // After a start it may be our own change, and counts as far as any wallet is expected to have it.
            knownSat = reserveSat * sharing;
            lately.add(new Sure(height, knownSat));
        }
        long sureSat = balance.confirmedSat() + balance.lockedSat();
        lately.removeIf(before -> height - before.height > SOON || before.sat <= sureSat);
        lately.add(new Sure(height, sureSat));
        long beforeSat = Math.min(knownSat, lately.stream().mapToLong(Sure::sat).max().orElseThrow());
        long changeSat = balance.unconfirmedSat() - (balance.unconfirmedSat() >= doubtedSat ? doubtedSat : 0);
        long allSat = Math.max(sureSat, Math.min(beforeSat, sureSat + changeSat));
        doubtedSat = sureSat + balance.unconfirmedSat() - allSat;
        knownSat = allSat;
        boolean now = allSat < reserveSat && !assumed && sharing > 0;
        if (now && !scarce) {
            LOG.warn("the wallet has {} sat for claims, too little to take back HTLCs when a channel ends: few large"
                    + " payments are accepted and forwarded until it has {} sat", allSat, reserveSat);
        }
        scarce = now;
        silentSince = OptionalInt.empty();
        expected = 0;
        heardSat = allSat;
        walletSat = allSat;
    }

    /** Channels may have come since the last block. */
    void count() {
        sharing = channels.withAnchors();
        here = channels.withAnchorsHere();
    }

    /** Never 0 when it is known. @param ownWeight what the channel counts in {@link NodeChannels#claimWeight} */
    long of(long ownWeight, int feeratePerKw) {
        long allSat = walletSat;
        if (allSat != UNKNOWN) {
            return partOf(allSat, 0, ownWeight, feeratePerKw);
        }
        // A channel that is told nothing counts on a whole reserve, which must not be more than it would get else.
        int parts = Math.max(expected, channels.withAnchorsHere());
        long mostSat = heardSat == UNKNOWN ? reserveSat : partOf(heardSat, parts, ownWeight, feeratePerKw);
        return mostSat < reserveSat ? mostSat : 0;
    }

    private long partOf(long allSat, int leastParts, long ownWeight, int feeratePerKw) {
        long all = Math.max(1, sharing);
        long othersSat = Math.max(0, channels.claimWeight() - ownWeight) * feeratePerKw / 1000;
        // Another process may have promised more than its part: when it had more channels, or the wallet more coins.
        long elsewhereSat = Math.max(0, channels.promisedWeight() - channels.claimWeight()) * feeratePerKw / 1000;
        long leftSat = Math.min(allSat * Math.max(1, here) / all, allSat - elsewhereSat) - othersSat;
        return Math.max(assumed ? reserveSat : 1, Math.max(allSat / Math.max(all, leastParts), leftSat));
    }
}
