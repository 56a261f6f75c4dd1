package lnhub.protocol.books;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes32;

/** The entries of one confirmed transaction, from what its channels and the wallet know of it. */
public final class TransactionEntries {
    /** No anchor is worth more (BOLT 3): a transaction that brings more is no CPFP. */
    private static final long ANCHOR_MSAT = 330_000;
    /** Outpoint, empty script and sequence. */
    private static final int INPUT_WEIGHT = 4 * (36 + 1 + 4);

    private final String reference;
    private final long atMs;
    private final List<Movement> movements;
    private final List<Entry> entries = new ArrayList<>();

    /**
     * The wallet's side.
     *
     * @param changeMsat of its balance
     * @param feeMsat if all inputs are the wallet's; else 0
     * @param claim whether it pays one of the wallet's scripts for closes
     * @param inputs empty if the transaction is too large to be stored
     * @param parents movements of the transactions whose outputs it spends
     */
    public record InWallet(int height, long changeMsat, long feeMsat, boolean claim,
            List<ChainTransaction.Input> inputs, BitSet ourInputs, List<Movement> parents) {
    }

    /** Who pays a part of the wallet's fee. */
    private record Share(Account about, EntryKind kind) {
        static Share of(Movement movement) {
            return new Share(Account.of(movement.channel()), movement.kind().fee());
        }
    }

    private TransactionEntries(Bytes32 txid, long atMs, List<Movement> movements) {
        this.reference = txid.reversed().toHex();
        this.atMs = atMs;
        this.movements = movements;
    }

    /** @param wallet empty if the transaction neither pays the wallet nor spends from it */
    public static List<Entry> of(Bytes32 txid, long atMs, List<Movement> movements, Optional<InWallet> wallet) {
        TransactionEntries all = new TransactionEntries(txid, atMs, movements);
        long transferredMsat = all.ofChannels(wallet.isPresent() ? Account.WALLET : Account.OUTSIDE);
        wallet.ifPresent(side -> all.ofWallet(side, side.changeMsat() + transferredMsat));
        return List.copyOf(all.entries);
    }

    /** A sweep of lnd's wallet. @param arrivedMsat what is left after the fee */
    public static List<Entry> ofImport(Bytes32 txid, long atMs, long arrivedMsat, long feeMsat) {
        TransactionEntries all = new TransactionEntries(txid, atMs, List.of());
        all.add(EntryKind.IMPORT, Account.OUTSIDE, Account.WALLET, arrivedMsat + feeMsat, Account.WALLET);
        all.add(EntryKind.WALLET_FEE, Account.WALLET, Account.EXPENSES, feeMsat, Account.WALLET);
        return List.copyOf(all.entries);
    }

    /** @return what has gone from {@code other} into channels */
    private long ofChannels(Account other) {
        Map<List<Object>, Movement> merged = new LinkedHashMap<>();
        movements.forEach(each -> merged.merge(List.of(each.channel(), each.kind()), each, (one, two) -> new Movement(
                one.kind(), one.channel(), one.output(), one.txid(), one.height(),
                one.transferMsat() + two.transferMsat(), one.feeMsat() + two.feeMsat())));
        long transferredMsat = 0;
        for (Movement movement : merged.values()) {
            Account channel = Account.of(movement.channel());
            boolean push = movement.kind() == Movement.Kind.PUSH;
            add(movement.kind().transfer(), push ? Account.OUTSIDE : other, channel, movement.transferMsat(), channel);
            add(movement.kind().fee(), channel, Account.EXPENSES, movement.feeMsat(), channel);
            transferredMsat += push ? 0 : movement.transferMsat();
        }
        return transferredMsat;
    }

    /** @param restMsat what the wallet has gained besides the transfers of channels */
    private void ofWallet(InWallet wallet, long restMsat) {
        Map<Share, Long> claims = claimWeights(wallet, restMsat);
        if (!claims.isEmpty()) {
            // A claim pays nobody but the wallet and the miner.
            split(-restMsat, claims);
            return;
        }
        split(wallet.feeMsat(), payers(wallet));
        long outsideMsat = restMsat + wallet.feeMsat();
        EntryKind kind = outsideMsat < 0 ? EntryKind.WITHDRAWAL : wallet.claim() ? EntryKind.SWEEP : EntryKind.DEPOSIT;
        add(kind, Account.OUTSIDE, Account.WALLET, outsideMsat, Account.WALLET);
    }

    /** By the weight of each channel's inputs. Channels do not follow their anchors, so a parent tells those. */
    private Map<Share, Long> claimWeights(InWallet wallet, long restMsat) {
        Map<OutPoint, Movement> sweeps = new HashMap<>();
        movements.stream().filter(each -> each.kind() == Movement.Kind.SWEEP)
                .forEach(sweep -> sweeps.put(sweep.output(), sweep));
        Map<Share, Long> weights = new LinkedHashMap<>();
        for (int index = 0; index < wallet.inputs().size(); index++) {
            ChainTransaction.Input input = wallet.inputs().get(index);
            boolean mayBeAnchor = !wallet.ourInputs().get(index) && restMsat <= ANCHOR_MSAT;
            Optional.ofNullable(sweeps.get(input.outPoint())).map(Share::of)
                    .or(() -> wallet.parents().stream().filter(parent -> mayBeAnchor
                                    && parent.kind() == Movement.Kind.CLOSING
                                    && parent.txid().equals(input.outPoint().txid())).findFirst()
                            .map(parent -> new Share(Account.of(parent.channel()), EntryKind.ANCHOR)))
                    .ifPresent(share -> weights.merge(share,
                            (long) INPUT_WEIGHT + UnsignedTransaction.encodeWitness(input.witness()).length(),
                            Long::sum));
        }
        return weights;
    }

    /** The channels that it opens, whose outputs weigh the same; or those whose transaction it bumps by CPFP. */
    private Map<Share, Long> payers(InWallet wallet) {
        boolean paysOnlyItsFee = wallet.changeMsat() == -wallet.feeMsat();
        Map<Share, Long> weights = new LinkedHashMap<>();
        Stream.concat(movements.stream().filter(each -> each.kind() == Movement.Kind.OPENING),
                        wallet.parents().stream().filter(parent -> paysOnlyItsFee && parent.height() == wallet.height()
                                && parent.transferMsat() != 0 && parent.kind() != Movement.Kind.PUSH))
                .forEach(movement -> weights.put(Share.of(movement), 1L));
        return weights.isEmpty() ? Map.of(new Share(Account.WALLET, EntryKind.WALLET_FEE), 1L) : weights;
    }

    /** The parts add up to the fee exactly. */
    private void split(long feeMsat, Map<Share, Long> weights) {
        long leftMsat = feeMsat;
        long leftWeight = weights.values().stream().mapToLong(Long::longValue).sum();
        for (Map.Entry<Share, Long> share : weights.entrySet()) {
            long partMsat = BigInteger.valueOf(leftMsat).multiply(BigInteger.valueOf(share.getValue()))
                    .divide(BigInteger.valueOf(leftWeight)).longValueExact();
            add(share.getKey().kind(), Account.WALLET, Account.EXPENSES, partMsat, share.getKey().about());
            leftMsat -= partMsat;
            leftWeight -= share.getValue();
        }
    }

    private void add(EntryKind kind, Account from, Account to, long msat, Account about) {
        if (msat != 0) {
            entries.add(Entry.of(atMs, kind, from, to, msat, about, reference));
        }
    }
}
